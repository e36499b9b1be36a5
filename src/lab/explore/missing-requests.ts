import type { PhenomenonName } from '../../check/phenomenon.ts'
import { isRead, type Operation } from '../../kernel/operation.ts'
import { runLab } from '../run/run-lab.ts'
import type { ExploreRequest } from './explore.ts'
import { partsOf } from './requests.ts'

type Request = Pick<Operation, 'kind'>

/** The fewest requests with which a finding is possible. Findings about the servers alone need none. */
const NEEDS: { readonly [name in PhenomenonName]?: { readonly reads: number; readonly writes: number } } = {
  'stale-read': { reads: 1, writes: 1 },
  'dirty-read': { reads: 1, writes: 1 },
  'new-then-old': { reads: 2, writes: 1 },
  'lost-update': { reads: 2, writes: 2 },
  'acked-write-lost': { reads: 0, writes: 1 },
  'unacked-but-kept': { reads: 0, writes: 1 },
}

const shortage = (verb: 'read' | 'write', needed: number, { length }: readonly Request[]): string | null => {
  if (length >= needed) return null
  return length === 0 ? `nobody ${verb}s` : `it takes ${needed} ${verb}s and there is only ${length}`
}

/** Why no order of these requests can show the finding, such as "nobody reads"; null if only a search can tell. */
export const missingRequests = ({ lab, choice, finding, requests }: ExploreRequest): string | null => {
  const needs = NEEDS[finding]
  if (needs === undefined) return null
  const scripted = lab.script.flatMap(command => partsOf(lab, command)).map(part => part.do)
  // The lab's own requests may be counted twice here, which at worst leads to a search.
  const all: readonly Request[] = [
    ...runLab(lab, choice, { phenomena: [], judging: false }).history,
    ...[...scripted, ...requests].flatMap(command =>
      command.verb === 'request' ? command.clients.map(() => command) : [],
    ),
  ]
  const reads = all.filter(one => isRead(one) || one.kind === 'cas' || one.kind === 'txn')
  const writes = all.filter(one => !isRead(one))
  return shortage('read', needs.reads, reads) ?? shortage('write', needs.writes, writes)
}
