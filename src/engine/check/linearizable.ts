import type { Json } from '../kernel/json.ts'
import type { History, Operation } from '../kernel/operation.ts'
import { runToCompletion } from '../kernel/sliced.ts'
import { sanitizeAndElideMiddle, type TimeFormat } from './format.ts'
import { type InterruptibleComputation, runInnerComputation } from './interruptible-computation.ts'
import { createViolationEvidence, findViolationEvidence } from './linearization/counterexample.ts'
import { checkInInvocationOrder, type OnePassCheckResult } from './linearization/invocation-order.ts'
import { findGrowOnlySetConflict } from './linearization/set-order.ts'
import { SubhistoryChecker } from './linearization/subhistory-checker.ts'
import type { ObjectModel } from './model.ts'
import { type Subhistory, splitByObject } from './subhistory.ts'
import type { ConsistencyVerdict, UndecidedObject, ViolationEvidence } from './verdict.ts'

export interface LinearizabilityOptions {
  /** The initial value of every object (default: the model's). */
  readonly initial?: Json
  /** How many steps to search before giving up, over all keys together. */
  readonly budget?: number
  /** In search steps. */
  readonly yieldEvery?: number
  /** The memory limit, shared by the searches of all keys. */
  readonly maxBytes?: number
  readonly timeFormat?: TimeFormat
  /** Default true. False saves time, but a violation may then name no operations and have no explanation. */
  readonly findsCounterexample?: boolean
  /**
   * Turns on `checkInOnePass` for objects with at least this many operations (default: off). The violation that it
   * reports may not be the earliest in the history.
   */
  readonly minOpsForOnePassCheck?: number
}

/**
 * The fixed part allows for backtracking, and the part for each operation lets a long but easy history finish. Both
 * numbers are rough choices, far above what histories from real tests have needed.
 */
export const defaultLinearizabilityBudget = (history: History): number => 600_000 + 4 * history.length

/**
 * How many search steps each object gets in its first turn. The objects take turns so that a hard one cannot use up the
 * budget and hide a violation in another. Each turn is twice as long as the last.
 */
const FIRST_TURN_STEPS = 2_000
/** A few milliseconds of work. */
const DEFAULT_STEPS_PER_YIELD = 250
const BYTES_PER_MEGABYTE = 1024 * 1024
export const MAX_SEARCH_BYTES = 256 * BYTES_PER_MEGABYTE
export const outOfMemoryReason = (bytes: number): string =>
  `the search reached its memory limit of ${Math.ceil(bytes / BYTES_PER_MEGABYTE)} MB; try a shorter history`
const TOO_CONCURRENT_REASON = 'there are too many concurrent operations to follow them all'

const progressOf = ({ key, operations }: Subhistory, checker: SubhistoryChecker | undefined): UndecidedObject => {
  const untilUs = checker?.endOfLinearizablePrefix?.returnedUs ?? null
  const isInLinearizablePrefix = (op: Operation): boolean =>
    op.returnedUs !== null && untilUs !== null && op.returnedUs <= untilUs
  return { key, operations: operations.length, explained: operations.filter(isInLinearizablePrefix).length, untilUs }
}

/**
 * The general search takes quadratic time on sets and transactions, but is better at finding the earliest violation.
 */
const checkInOnePass = (
  subhistory: Subhistory,
  single: ObjectModel,
  { minOpsForOnePassCheck, initial }: LinearizabilityOptions,
): OnePassCheckResult => {
  const { operations, model } = subhistory
  if (minOpsForOnePassCheck === undefined || operations.length < minOpsForOnePassCheck) return { answer: 'unknown' }
  if (model.name === 'set') {
    const [culprit, ...conflictsWith] = findGrowOnlySetConflict(subhistory)
    return culprit === undefined ? { answer: 'holds' } : { answer: 'violated', culprit, conflictsWith }
  }
  return operations.some(op => op.kind === 'txn')
    ? checkInInvocationOrder(operations, key => single.init(initial, key))
    : { answer: 'unknown' }
}

/** If interrupted, the verdict is still `violated`. */
function* violationVerdict(
  subhistory: Subhistory,
  checker: SubhistoryChecker,
  steps: number,
  { findsCounterexample, timeFormat }: LinearizabilityOptions,
): InterruptibleComputation<ConsistencyVerdict> {
  const { key } = subhistory
  const verdict = (found: ViolationEvidence): ConsistencyVerdict => ({
    answer: 'violated',
    consistency: 'linearizable',
    steps,
    evidence: found,
  })
  const withoutCounterexample = (explanation: string) => verdict({ ops: [], key, clash: [], explanation })
  if (findsCounterexample === false) return withoutCounterexample('')
  const where = key === '' ? '' : ` of key ${sanitizeAndElideMiddle(key)}`
  const certain = `No order of the operations${where} explains every answer`
  const partialVerdict = (why: string) =>
    withoutCounterexample(`${certain}. It is not known which of them conflict: ${why}.`)
  return verdict(yield* runInnerComputation(findViolationEvidence(subhistory, checker, timeFormat), partialVerdict))
}

/** Whether each operation can take effect between its invocation and its response, so that all responses are legal. */
export function* checkLinearizableInterruptibly(
  history: History,
  model: ObjectModel,
  options: LinearizabilityOptions = {},
): InterruptibleComputation<ConsistencyVerdict> {
  const consistency = 'linearizable'
  const budget = options.budget ?? defaultLinearizabilityBudget(history)
  const maxBytes = options.maxBytes ?? MAX_SEARCH_BYTES
  const subhistories = [...splitByObject(history, model, options.initial)].sort(
    (a, b) => a.operations.length - b.operations.length,
  )
  const undecided = new Map<Subhistory, SubhistoryChecker | undefined>(
    subhistories.map(subhistory => [subhistory, undefined]),
  )
  const tooConcurrent = new Set<Subhistory>()
  let steps = 0
  let bytes = 0
  const unknownVerdict = (why: string): ConsistencyVerdict => ({
    answer: 'unknown',
    consistency,
    steps,
    why,
    known: {
      holds: subhistories.filter(subhistory => !undecided.has(subhistory)).map(({ key }) => key),
      undecided: [...undecided].map(([subhistory, checker]) => progressOf(subhistory, checker)),
    },
  })
  for (const subhistory of subhistories) {
    const result = checkInOnePass(subhistory, model, options)
    if (result.answer === 'unknown') continue
    steps += subhistory.operations.length
    if (result.answer === 'violated') {
      const { culprit, conflictsWith } = result
      const last = conflictsWith.reduce((a, b) => ((b.returnedUs ?? 0) > (a.returnedUs ?? 0) ? b : a), culprit)
      const evidence = createViolationEvidence(subhistory, culprit, conflictsWith, last, options.timeFormat)
      return { answer: 'violated', consistency, steps, evidence }
    }
    undecided.delete(subhistory)
    yield unknownVerdict
  }
  for (let stepsPerTurn = FIRST_TURN_STEPS; undecided.size > tooConcurrent.size; stepsPerTurn *= 2) {
    for (const [subhistory, started] of undecided) {
      if (tooConcurrent.has(subhistory)) continue
      const checker = started ?? new SubhistoryChecker(subhistory)
      undecided.set(subhistory, checker)
      const end = checker.steps + stepsPerTurn
      let result: ReturnType<SubhistoryChecker['run']> = 'unfinished'
      while (result === 'unfinished' && checker.steps < end) {
        if (steps >= budget) return unknownVerdict(`${steps} steps were not enough to decide it`)
        if (bytes > maxBytes) return unknownVerdict(outOfMemoryReason(maxBytes))
        const before = { steps: checker.steps, bytes: checker.bytes }
        result = checker.run(Math.min(options.yieldEvery ?? DEFAULT_STEPS_PER_YIELD, budget - steps))
        steps += checker.steps - before.steps
        bytes += checker.bytes - before.bytes
        if (result === 'unfinished') yield unknownVerdict
      }
      if (result === 'none') return yield* violationVerdict(subhistory, checker, steps, options)
      if (result === 'intractable') tooConcurrent.add(subhistory)
      if (result === 'found') {
        undecided.delete(subhistory)
        bytes -= checker.bytes
      }
      yield unknownVerdict
    }
  }
  return tooConcurrent.size > 0 ? unknownVerdict(TOO_CONCURRENT_REASON) : { answer: 'holds', consistency, steps }
}

export const checkLinearizable = (
  history: History,
  model: ObjectModel,
  options?: LinearizabilityOptions,
): ConsistencyVerdict => runToCompletion(checkLinearizableInterruptibly(history, model, options))
