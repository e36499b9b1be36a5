import type { OperationKind } from '../../kernel/operation.ts'
import { OPERATION_KINDS } from '../../kernel/operation.ts'
import { toShortText } from '../format.ts'
import { BadHistory } from './bad-history.ts'
import { ednText, ednToName } from './edn-json.ts'
import { isNemesis, type JepsenEntry } from './entry.ts'

/** The kinds of operation in Jepsen's histories. Those of a mutex are converted to a cas; see `ModelName`. */
type RecordedKind = OperationKind | 'acquire' | 'release'

const recordedKinds: readonly RecordedKind[] = [...OPERATION_KINDS, 'acquire', 'release']
const types: readonly string[] = ['invoke', 'ok', 'fail', 'info']

/** A call with its completion, if the file has one. */
export interface EntryPair {
  readonly kind: RecordedKind
  readonly call: JepsenEntry
  /** When the call was made: its line number, or its position among the entries if a line holds several. */
  readonly invoked: number
  /** The completion, of type `ok`, `fail` or `info`. */
  readonly end?: JepsenEntry | undefined
  /** When `end` came, counted like `invoked`. */
  readonly returned?: number
}

interface PairingResult {
  readonly pairs: readonly EntryPair[]
  /** Times are line numbers, or positions among the entries if a line holds several. */
  readonly times: 'lines' | 'records'
  /** The number of nemesis entries. */
  readonly nemesis: number
  /** The number of :info entries that complete no call. */
  readonly withoutCall: number
}

const kindOf = ({ f }: JepsenEntry): RecordedKind | undefined => recordedKinds.find(kind => kind === f)

/** Tests with several nemeses give them names like :clock-nemesis. */
const injectsFault = (entry: JepsenEntry): boolean =>
  isNemesis(entry.process) || (kindOf(entry) === undefined && ednToName(entry.process).includes('nemesis'))

/**
 * Pairs each process's calls with their completions, and leaves out the entries of the nemesis, which injects faults.
 * The order of the entries is their order in time. An `:info` ends a call without an answer: the operation stays open
 * for good, and the process may call again. @throws BadHistory
 */
export const pairEntries = (all: readonly JepsenEntry[], file: string): PairingResult => {
  const entries = all.filter(entry => !injectsFault(entry))
  const byLine = entries.every((entry, at) => entry.line > (entries[at - 1]?.line ?? 0))
  const open = new Map<string, number>()
  const pairs: EntryPair[] = []
  let withoutCall = 0
  for (const [order, entry] of entries.entries()) {
    const { line, type, f } = entry
    const fail = (reason: string): never => {
      throw new BadHistory(file, line, reason)
    }
    const process = ednText(entry.process)
    const at = open.get(process) ?? pairs.length
    const running = pairs[at]
    if (type === 'info' && running === undefined) {
      withoutCall += 1
      continue
    }
    if (!types.includes(type)) fail(`unknown type "${toShortText(type)}"; use one of ${types.join(', ')}`)
    const kind = kindOf(entry) ?? fail(`unknown operation "${toShortText(f)}"; use one of ${recordedKinds.join(', ')}`)
    const now = byLine ? line : order + 1
    if (type === 'invoke') {
      if (running)
        fail(`process ${toShortText(process)} calls again while its call at line ${running.call.line} is open`)
      open.set(process, at)
      pairs.push({ kind, call: entry, invoked: now })
    } else if (running === undefined) {
      fail(
        `process ${toShortText(process)} returns from ${f} without an open call: it returned before it was called, or twice`,
      )
    } else if (running.kind !== kind) {
      fail(`process ${toShortText(process)} called ${running.kind} at line ${running.call.line}, but this answers ${f}`)
    } else {
      open.delete(process)
      pairs[at] = { kind, call: running.call, invoked: running.invoked, end: entry, returned: now }
    }
  }
  return { pairs, times: byLine ? 'lines' : 'records', nemesis: all.length - entries.length, withoutCall }
}

/** The completion of an operation that succeeded. Any other completion's value says no more than the call's. */
export const okCompletionOf = ({ end }: EntryPair): JepsenEntry | undefined => (end?.type === 'ok' ? end : undefined)
