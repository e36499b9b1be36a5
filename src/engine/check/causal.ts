import type { Json } from '../kernel/json.ts'
import type { History, Operation } from '../kernel/operation.ts'
import { explainAbortedRead } from './aborted-read.ts'
import { type Access, accessesOf } from './causality/accesses.ts'
import {
  type BadPattern,
  type BadPatternSearch,
  type Causality,
  findCausalConvergenceViolation,
  findCausalMemoryViolation,
  findCausalViolation,
} from './causality/patterns.ts'
import { resolveReadsFrom } from './causality/reads-from.ts'
import { transitiveClosureOf } from './causality/transitive-closure.ts'
import { formatHistoryValue, formatNodeId, sanitizeAndElideMiddle } from './format.ts'
import { type InterruptibleComputation, runInnerComputation } from './interruptible-computation.ts'
import type { ObjectModel } from './model.ts'
import { transactionAccessesOf } from './transaction.ts'
import type { ConsistencyModelName, ConsistencyVerdict, ViolationEvidence } from './verdict.ts'

/** Causal consistency (CC), and two incomparable stronger variants: causal convergence (CCv) and causal memory (CM). */
export type CausalVariant = 'CC' | 'CCv' | 'CM'

export interface CausalConsistencyOptions {
  /** The initial value of every object (default: the model's). */
  readonly initial?: Json
  readonly variant?: CausalVariant
}

/** The causal order takes one bit for each pair of accesses, which is 50 MB at this limit. */
const MAX_ACCESSES = 20_000
/** The check of causal memory recomputes the transitive closure many times. */
const MAX_ACCESSES_FOR_CM = 2_000

/** `thinAirRead` is a read of a value that nobody wrote. */
interface UnknownCausality {
  readonly why: string
  readonly thinAirRead?: Access | undefined
}

const resolveKvReadsFrom = (accesses: readonly Access[], startOf: (key: string) => string) => {
  // A key-value store treats nil as the empty string.
  const withoutNil = accesses.map(access => (access.value === 'null' ? { ...access, value: '""' } : access))
  // The kv model's state is a bare string, whereas the accesses hold their values as JSON text.
  return resolveReadsFrom(withoutNil, key => JSON.stringify(startOf(key)))
}

/** Whether `op` adds to a value without recording the sum, so that no later read can be matched to it. */
const addsBlindly = (op: Operation): boolean =>
  op.kind === 'add' || (op.kind === 'txn' && transactionAccessesOf(op).some(access => access.incrementBy !== undefined))

/** Returns the reason if the causal order cannot be derived. `initial` overrides the model's initial value. */
export const deriveCausality = (
  history: History,
  model: ObjectModel,
  initial: Json | undefined,
): Causality | UnknownCausality => {
  if (model.name !== 'register' && model.name !== 'kv' && model.name !== 'mixed')
    return { why: `causality is defined for reads and writes, and this is a ${model.name}` }
  const update = history.find(op => op.outcome !== 'fail' && (op.kind === 'append' || addsBlindly(op)))
  if (update !== undefined)
    return {
      why: `causality is defined for reads and writes, and there are ${update.kind === 'append' ? 'appends' : 'adds'}`,
    }
  const accesses = accessesOf(history)
  if (accesses.length > MAX_ACCESSES)
    return {
      why: `there are ${accesses.length} reads and writes, but at most ${MAX_ACCESSES} can be checked; use a shorter history`,
    }
  const sources = (model.name === 'kv' ? resolveKvReadsFrom : resolveReadsFrom)(accesses, key =>
    model.init(initial, key),
  )
  if ('ambiguousRead' in sources) {
    const { key, value } = sources.ambiguousRead
    const where = key === '' ? 'the register' : sanitizeAndElideMiddle(key)
    const why = `reads can only be matched to writes if every written value is unique, but ${sanitizeAndElideMiddle(value)} was written to ${where} more than once`
    return { why, thinAirRead: sources.thinAirRead }
  }
  const predecessors = accesses.map(({ programPredecessors }, at) => {
    const source = sources[at]
    return typeof source === 'number' ? [...programPredecessors, source] : programPredecessors
  })
  return { accesses, sources, predecessors, causalOrder: transitiveClosureOf(predecessors) }
}

const describeAccess = ({ type, key, value, op }: Access): string =>
  `${formatNodeId(op.client)} ${type === 'write' ? 'wrote' : 'read'} ${key === '' ? '' : `${sanitizeAndElideMiddle(key)}=`}${formatHistoryValue(JSON.parse(value))}`

const explainPattern = ({ name, accesses }: BadPattern): string => {
  const [first, second, third] = accesses
  if (first === undefined) return name
  switch (name) {
    case 'ThinAirRead':
      return `${describeAccess(first)}, which nobody had written (${name}).`
    case 'CyclicCO':
      return `${describeAccess(first)}, which is in its own causal past: program order and reads-from form a cycle (${name}).`
    case 'WriteCOInitRead':
    case 'WriteHBInitRead':
      return `${describeAccess(first)}, the initial value, although in its causal past ${second === undefined ? '' : describeAccess(second)} (${name}).`
    case 'WriteCORead':
      return `${describeAccess(first)}, although in its causal past ${third === undefined ? '' : describeAccess(third)} and, causally after that, ${second === undefined ? '' : describeAccess(second)} (${name}).`
    case 'CyclicCF':
      return `${describeAccess(first)}: the write orders that different clients saw form a cycle, so the replicas could never converge (${name}).`
    case 'CyclicHB':
      return `${describeAccess(first)}: the write order that one client saw has a cycle (${name}).`
  }
}

export const evidenceOfBadPattern = (
  pattern: BadPattern,
  explanation: string = explainPattern(pattern),
): ViolationEvidence => {
  const ops: readonly Operation[] = [...new Set(pattern.accesses.map(access => access.op))]
  const conflictingIds = ops.map(op => op.id)
  // A pattern lists the offending access first, such as the read that returned an overwritten value.
  const [offendingAccess] = pattern.accesses
  return { ops, key: offendingAccess?.key ?? '', clash: conflictingIds, explanation }
}

const evidenceNamingFailedWrite = (history: History, pattern: BadPattern): ViolationEvidence => {
  const [read] = pattern.accesses
  const abortedRead =
    pattern.name === 'ThinAirRead' && read !== undefined ? explainAbortedRead(read.op, history) : undefined
  return evidenceOfBadPattern(
    pattern,
    abortedRead === undefined ? undefined : `${explainPattern(pattern)} ${abortedRead}`,
  )
}

function* findBadPattern(variant: CausalVariant, causality: Causality): BadPatternSearch {
  const found = yield* findCausalViolation(causality)
  if (found !== undefined || variant === 'CC') return found
  return yield* variant === 'CCv' ? findCausalConvergenceViolation(causality) : findCausalMemoryViolation(causality)
}

/**
 * Checks one variant of causal consistency:
 * - CC, plain causal consistency, is the default. A history that violates CC also violates the next two.
 * - CCv, causal convergence, adds that all clients agree on one order of conflicting writes.
 * - CM, causal memory, adds that each client's reads fit one order of the writes.
 *
 * The check searches for the "bad patterns" of Bouajjani et al. (POPL 2017, theorems 3 to 5), which is exact if no
 * value is written twice.
 */
export function* checkCausalInterruptibly(
  history: History,
  model: ObjectModel,
  options: CausalConsistencyOptions = {},
): InterruptibleComputation<ConsistencyVerdict> {
  const consistency: ConsistencyModelName = 'causal'
  const causality = deriveCausality(history, model, options.initial)
  const isOrderUnknown = 'why' in causality
  if (isOrderUnknown) {
    if (causality.thinAirRead === undefined) return { answer: 'unknown', consistency, steps: 0, why: causality.why }
    const evidence = evidenceNamingFailedWrite(history, { name: 'ThinAirRead', accesses: [causality.thinAirRead] })
    return { answer: 'violated', consistency, steps: 0, evidence }
  }
  // This check does not count its steps, so the verdict gives the number of reads and writes as the work done.
  const steps = causality.accesses.length
  const variant = options.variant ?? 'CC'
  if (variant === 'CM' && steps > MAX_ACCESSES_FOR_CM) {
    return {
      answer: 'unknown',
      consistency,
      steps,
      why: `there are ${steps} reads and writes, but at most ${MAX_ACCESSES_FOR_CM} can be checked for causal memory; use a shorter history`,
    }
  }
  const verdictIfStopped = (why: string): ConsistencyVerdict => ({ answer: 'unknown', consistency, steps, why })
  const pattern = yield* runInnerComputation(findBadPattern(variant, causality), verdictIfStopped)
  if (pattern === undefined) return { answer: 'holds', consistency, steps }
  return { answer: 'violated', consistency, steps, evidence: evidenceNamingFailedWrite(history, pattern) }
}
