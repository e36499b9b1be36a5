import { groupBy } from '../kernel/group-by.ts'
import type { Json } from '../kernel/json.ts'
import type { History } from '../kernel/operation.ts'
import { deriveCausality, patternEvidence } from './causal.ts'
import type { Access } from './causality/accesses.ts'
import type { Causality } from './causality/patterns.ts'
import { formatName, formatValue, toShortText } from './format.ts'
import type { ObjectModel } from './model.ts'
import { runSubtask, runToCompletion, type SlicedWork } from './sliced-work.ts'
import type { Consistency, Verdict } from './verdict.ts'

/** The four guarantees of Terry et al., "Session Guarantees for Weakly Consistent Replicated Data" (1994). */
export type SessionGuarantee = Exclude<Consistency, 'linearizable' | 'sequential' | 'causal'>

export const sessionGuarantees: readonly SessionGuarantee[] = [
  'read-your-writes',
  'monotonic-reads',
  'monotonic-writes',
  'writes-follow-reads',
]

interface Violation {
  readonly read: Access
  /** The write that the read should have reflected. */
  readonly missed: Access
  /** The access that obliges the read to reflect that write. */
  readonly because: Access
}

const formatAccess = ({ key, value: text }: Access): string =>
  `${key === '' ? '' : `${toShortText(key)}=`}${formatValue(JSON.parse(text))}`

const explainViolation = (guarantee: SessionGuarantee, { read, missed, because }: Violation): string => {
  const reader = formatName(read.op.client)
  const writer = formatName(missed.op.client)
  switch (guarantee) {
    case 'read-your-writes':
      return `${reader} wrote ${formatAccess(missed)} and afterwards read the older ${formatAccess(read)}.`
    case 'monotonic-reads':
      return `${reader} read ${formatAccess(because)} and afterwards read the older ${formatAccess(read)}.`
    case 'monotonic-writes':
      return `${writer} wrote ${formatAccess(missed)} and then ${formatAccess(because)}. ${reader} saw the second and then read ${formatAccess(read)}, older than the first.`
    case 'writes-follow-reads':
      return `${formatName(because.op.client)} had seen ${formatAccess(missed)} when it wrote ${formatAccess(because)}. ${reader} saw that write and then read ${formatAccess(read)}, older than what it built on.`
  }
}

/** The indexes of each client's accesses. Program order relates only accesses of the same client. */
type AccessesByClient = ReadonlyMap<number, readonly number[]>

/**
 * The writes that the read at index `at` must reflect under a guarantee, as pairs of indexes: the write, and the access
 * that requires it. `po(a, b)` says whether `a` precedes `b` in program order.
 */
function* requiredWrites(
  guarantee: SessionGuarantee,
  at: number,
  { accesses, sources }: Causality,
  programs: AccessesByClient,
  po: (a: number, b: number) => boolean,
): Generator<readonly [number, number]> {
  const programOf = (access: number) => programs.get((accesses[access] as Access).client) ?? []
  const known = new Set<number>()
  for (const earlier of programOf(at)) {
    if (!po(earlier, at)) continue
    const source = sources[earlier]
    if (guarantee === 'read-your-writes' && accesses[earlier]?.type === 'write') yield [earlier, earlier]
    if (typeof source !== 'number' || known.has(source)) continue
    known.add(source)
    if (guarantee === 'monotonic-reads') yield [source, earlier]
    if (guarantee !== 'monotonic-writes' && guarantee !== 'writes-follow-reads') continue
    for (const first of programOf(source)) {
      if (!po(first, source)) continue
      if (guarantee === 'monotonic-writes' && accesses[first]?.type === 'write') yield [first, source]
      const seen = sources[first]
      if (guarantee === 'writes-follow-reads' && typeof seen === 'number') yield [seen, source]
    }
  }
}

function* findViolation(
  guarantee: SessionGuarantee,
  causality: Causality,
): Generator<void, Violation | undefined, void> {
  const { accesses, sources, co } = causality
  const programs = groupBy(accesses.keys(), at => accesses[at]!.client)
  const po = (a: number, b: number) =>
    accesses[a]?.client === accesses[b]?.client && accesses[a]?.op.outcome !== 'unknown' && co.before(a, b)
  for (const [at, read] of accesses.entries()) {
    const source = sources[at]
    if (source === undefined || source === 'nowhere') continue
    yield
    for (const [missed, because] of requiredWrites(guarantee, at, causality, programs, po)) {
      // A value counts as older only if it is the initial one, or causally precedes the missed write. Any other value
      // might be newer.
      const older = source === 'initial' || co.before(source, missed)
      if (accesses[missed]?.key === read.key && missed !== source && older) {
        return { read, missed: accesses[missed] as Access, because: accesses[because] as Access }
      }
    }
  }
  return undefined
}

/** Histories with more reads and writes are not checked, because the check compares them in pairs. */
const MAX_ACCESSES = 3_000

/**
 * Checks one session guarantee, with each client as a session. A read violates it by returning a value that is known to
 * be older than a write that it must reflect. The order of writes comes from causality alone, so it is never guessed.
 */
export function* checkSessionInSlices(
  history: History,
  model: ObjectModel,
  guarantee: SessionGuarantee,
  initial?: Json,
): SlicedWork<Verdict> {
  const consistency = guarantee
  const causality = deriveCausality(history, model, initial)
  if ('why' in causality) return { answer: 'unknown', consistency, steps: 0, why: causality.why }
  const steps = causality.accesses.length
  if (steps > MAX_ACCESSES) {
    return {
      answer: 'unknown',
      consistency,
      steps,
      why: `there are ${steps} reads and writes, but at most ${MAX_ACCESSES} can be checked; use a shorter history`,
    }
  }
  if (causality.co.cyclic !== undefined) {
    return {
      answer: 'unknown',
      consistency,
      steps,
      why: 'program order and reads-from form a cycle, so no value counts as older',
    }
  }
  const partialVerdict = (why: string): Verdict => ({ answer: 'unknown', consistency, steps, why })
  const violation = yield* runSubtask(findViolation(guarantee, causality), partialVerdict)
  if (violation === undefined) return { answer: 'holds', consistency, steps }
  const { read, missed, because } = violation
  const evidence = patternEvidence(
    { name: 'WriteCORead', accesses: [read, missed, because] },
    explainViolation(guarantee, violation),
  )
  return { answer: 'violated', consistency, steps, evidence }
}

/** Runs `checkSessionInSlices` to completion. */
export const checkSession = (
  history: History,
  model: ObjectModel,
  guarantee: SessionGuarantee,
  initial?: Json,
): Verdict => runToCompletion(checkSessionInSlices(history, model, guarantee, initial))
