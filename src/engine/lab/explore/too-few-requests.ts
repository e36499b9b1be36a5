import type { FindingName } from '../../check/finding.ts'
import { isRead, type Operation } from '../../kernel/operation.ts'
import { requestMadeBy } from '../../sim/operations.ts'
import { expandKeyPress } from '../definition/key-press.ts'
import type { RequestCommand } from '../language/command.ts'
import { runLab } from '../runner/run-lab.ts'
import type { ExploreOptions } from './explore.ts'

type Request = Pick<Operation, 'kind'>

/** The fewest reads and writes with which a finding can occur. */
const MIN_REQUESTS: { readonly [name in FindingName]?: { readonly reads: number; readonly writes: number } } = {
  'stale-read': { reads: 1, writes: 1 },
  'dirty-read': { reads: 1, writes: 1 },
  'new-then-old': { reads: 2, writes: 1 },
  'lost-update': { reads: 2, writes: 2 },
  'acked-write-lost': { reads: 0, writes: 1 },
  'unacked-but-kept': { reads: 0, writes: 1 },
}

const describeShortage = (verb: 'read' | 'write', needed: number, { length }: readonly Request[]): string | null => {
  if (length >= needed) return null
  return length === 0 ? `nobody ${verb}s` : `it takes ${needed} ${verb}s and there is only ${length}`
}

/** A reason to skip the search, such as "nobody reads", or null if there may be enough requests. */
export const explainTooFewRequests = ({ lab, inputs, finding, requests }: ExploreOptions): string | null => {
  const needs = MIN_REQUESTS[finding]
  if (needs === undefined) return null
  const scripted = lab.script.flatMap(command => expandKeyPress(lab, command.do)).map(part => part.do)
  const { history, spec, world } = runLab(lab, inputs, { findings: [], tracksGoalsAndLinearizability: false })
  const madeBy = (client: string, { kind, key }: RequestCommand): Request => {
    const node = spec.nodes.find(({ id }) => id === client)
    return node ? requestMadeBy(node, world, { kind, key, input: null }) : { kind }
  }
  // Counting a request twice is harmless, but missing one could make us wrongly report that there are too few.
  const all: readonly Request[] = [
    ...history,
    ...[...scripted, ...requests].flatMap(command =>
      command.verb === 'request' ? command.clients.map(client => madeBy(client, command)) : [],
    ),
  ]
  // A compare-and-set or a transaction can both read and write, so it counts as both. A database's client also reads
  // in order to add, but does not return what it read.
  const readingKinds = ['cas', 'txn', ...(finding === 'lost-update' ? ['add'] : [])]
  const reads = all.filter(request => isRead(request) || readingKinds.includes(request.kind))
  const writes = all.filter(request => !isRead(request))
  return describeShortage('read', needs.reads, reads) ?? describeShortage('write', needs.writes, writes)
}
