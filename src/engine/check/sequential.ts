import type { Json } from '../kernel/json.ts'
import type { History, Operation } from '../kernel/operation.ts'
import { explainAbortedRead } from './aborted-read.ts'
import { checkCausalInterruptibly } from './causal.ts'
import { describeOperation, formatNodeId, sanitizeAndElideMiddle } from './format.ts'
import { type InterruptibleComputation, runInnerComputation } from './interruptible-computation.ts'
import {
  checkLinearizableInterruptibly,
  defaultLinearizabilityBudget,
  type LinearizabilityOptions,
  MAX_SEARCH_BYTES,
  outOfMemoryReason,
} from './linearizable.ts'
import type { ObjectModel } from './model.ts'
import { programOrderOf } from './program-order.ts'
import { MAX_OVERLAP_GROUP_SIZE, SequentialOrderSearch } from './sequential-order-search.ts'
import { shrinkByDroppingResponses, type ViolationTest } from './shrink.ts'
import { multiRegisterModel } from './transaction.ts'
import type { ConsistencyVerdict, ViolationEvidence } from './verdict.ts'

export interface SequentialConsistencyOptions extends Pick<LinearizabilityOptions, 'minOpsForOnePassCheck'> {
  /** The initial value of every object (default: the model's). */
  readonly initial?: Json
  /** In search steps. A step tries every candidate for the next position in the order. */
  readonly budget?: number
  /** Roughly how many search states to generate between yields. */
  readonly yieldEvery?: number
}

const NO_ORDER_SENTENCE = "No single order that keeps each client's own order explains all of these answers."

const explainConflict = (conflict: History): string => {
  const clients = new Map<string, string[]>()
  const hasSeveralKeys = new Set(conflict.map(op => op.key)).size > 1
  for (const op of conflict) {
    const where = hasSeveralKeys && op.kind !== 'txn' ? ` (${sanitizeAndElideMiddle(op.key)})` : ''
    clients.set(op.client, [...(clients.get(op.client) ?? []), `${describeOperation(op)}${where}`])
  }
  const clauses = [...clients].map(
    ([client, operations]) => `${formatNodeId(client)} ${operations.slice(0, 8).join(', then ')}`,
  )
  return `${clauses.slice(0, 6).join('; ')}. ${NO_ORDER_SENTENCE}`
}

function* findCounterexample(history: History, isViolation: ViolationTest): Generator<void, ViolationEvidence, void> {
  const conflict = yield* shrinkByDroppingResponses(history, history, isViolation)
  const keys = [...new Set(conflict.map(op => op.key))].sort()
  const last = conflict.reduce<Operation | undefined>(
    (latest, op) => (latest && (latest.returnedUs ?? 0) > (op.returnedUs ?? 0) ? latest : op),
    undefined,
  )
  const ids = conflict.filter(op => op !== last).map(op => op.id)
  const abortedRead = last && explainAbortedRead(last, history)
  return {
    ops: conflict,
    key: keys.join(','),
    clash: last === undefined ? ids : [last.id, ...ids],
    explanation: abortedRead === undefined ? explainConflict(conflict) : `${explainConflict(conflict)} ${abortedRead}`,
  }
}

/** Limits one attempt at shrinking a counterexample, so that later attempts get some budget. */
const MAX_STEPS_PER_ATTEMPT = 20_000

/** All calls of the test share one budget of `steps`. */
const createViolationTest = (
  searchFor: (operations: History) => SequentialOrderSearch,
  steps: number,
): ViolationTest => {
  let stepsLeft = steps
  return function* (operations) {
    if (stepsLeft <= 0) return false
    const search = searchFor(operations)
    const result = yield* search.runUntil(Math.min(stepsLeft, MAX_STEPS_PER_ATTEMPT))
    stepsLeft -= search.steps + operations.length
    return result === 'none'
  }
}

/**
 * Adjusts equal timestamps, so that each response is strictly before its client's next invocation.
 *
 * Linearizability implies sequential consistency only after this adjustment. Otherwise two consecutive operations of
 * one client could count as concurrent, and be swapped.
 */
const withTiesInProgramOrder = (history: History): History => {
  const instantOpCounts = new Map<string, number>()
  return history.map(op => {
    const clientAndTime = `${op.client} ${op.invokedUs}`
    const count = instantOpCounts.get(clientAndTime) ?? 0
    if (op.returnedUs === op.invokedUs) instantOpCounts.set(clientAndTime, count + 1)
    // Spread out a client's zero-duration operations that share a timestamp, so that they stay in order. For example,
    // three operations at 10 µs move to 10, 10.25 and 10.33 µs, always staying below 10.5 µs.
    const delayUs = (0.5 * count) / (count + 1)
    const invokedUs = op.invokedUs + delayUs
    // Move each response half a microsecond earlier, so that a write that returns at 10 µs strictly precedes a read
    // that starts at 10 µs. Ordering different clients' ties too is safe, because an extra constraint cannot make an
    // illegal history pass.
    return { ...op, invokedUs, returnedUs: op.returnedUs === null ? null : Math.max(invokedUs, op.returnedUs - 0.5) }
  })
}

/** A violation of linearizability proves nothing here, so no time is spent on a counterexample. */
const tryLinearizability = (history: History, model: ObjectModel, budget: number, options: LinearizabilityOptions) =>
  checkLinearizableInterruptibly(withTiesInProgramOrder(history), model, {
    ...options,
    budget: Math.min(budget, defaultLinearizabilityBudget(history)),
    findsCounterexample: false,
  })

const DEFAULT_BUDGET = 200_000
/**
 * How many steps the search takes before it pauses to run the causal consistency check. The causal check is quick and
 * may settle the verdict, because a history that fails it cannot be sequentially consistent.
 */
const STEPS_BEFORE_CAUSAL_CHECK = DEFAULT_BUDGET
const MAX_SHRINKING_STEPS = DEFAULT_BUDGET

/**
 * Checks sequential consistency (Lamport 1979): whether some order of all operations respects each client's program
 * order and makes every response legal, regardless of real time.
 *
 * It checks linearizability first, which implies sequential consistency and is quicker to decide, one key at a time.
 * Sequential consistency is not compositional, so the search that follows takes the whole history at once.
 *
 * The counterexample is a set of operations, shrunk as far as the budget allows. It cannot be a prefix of the history,
 * as it is for linearizability, because a later write may explain an earlier read.
 */
export function* checkSequentialInterruptibly(
  history: History,
  model: ObjectModel,
  { budget = DEFAULT_BUDGET, yieldEvery, ...options }: SequentialConsistencyOptions = {},
): InterruptibleComputation<ConsistencyVerdict> {
  const consistency = 'sequential'
  let steps = 0
  const unknownVerdict = (why: string): ConsistencyVerdict => ({ answer: 'unknown', consistency, steps, why })
  const linearizable = yield* runInnerComputation(tryLinearizability(history, model, budget, options), unknownVerdict)
  steps = linearizable.steps
  if (linearizable.answer === 'holds') return { answer: 'holds', consistency, steps }
  const hasTransactions = history.some(op => op.kind === 'txn')
  const searchModel = hasTransactions ? multiRegisterModel(options.initial, model) : model
  const searchFor = (operations: History) =>
    new SequentialOrderSearch(
      programOrderOf(operations),
      searchModel,
      key => searchModel.init(options.initial, key),
      hasTransactions,
    )
  if (programOrderOf(history).programs.some(program => program.some(group => group.length > MAX_OVERLAP_GROUP_SIZE)))
    return unknownVerdict(`one client has more than ${MAX_OVERLAP_GROUP_SIZE} operations open at once`)
  const search = searchFor(history)
  let result = yield* runInnerComputation(
    search.runUntil(Math.min(budget, STEPS_BEFORE_CAUSAL_CHECK), yieldEvery),
    unknownVerdict,
  )
  if (result === 'unfinished') {
    // A history that violates causal memory (CM) cannot be sequentially consistent, and that is quick to check. CM
    // finds more violations than plain causal consistency does.
    const causal = yield* runInnerComputation(
      checkCausalInterruptibly(history, model, { ...options, variant: 'CM' }),
      unknownVerdict,
    )
    if (causal.answer === 'violated') return { ...causal, consistency, steps: steps + search.steps }
    result = yield* runInnerComputation(search.runUntil(budget, yieldEvery), unknownVerdict)
  }
  steps += search.steps
  if (result === 'found') return { answer: 'holds', consistency, steps }
  if (result === 'unfinished')
    return unknownVerdict(
      search.isOutOfMemory
        ? outOfMemoryReason(MAX_SEARCH_BYTES)
        : `no order was found in ${steps} steps, and not all were tried`,
    )
  const violated = (evidence: ViolationEvidence): ConsistencyVerdict => ({
    answer: 'violated',
    consistency,
    steps,
    evidence,
  })
  const partialVerdict = (why: string) =>
    violated({
      ops: [],
      key: '',
      clash: [],
      explanation: `${NO_ORDER_SENTENCE} It is not known which of them conflict: ${why}.`,
    })
  return violated(
    yield* runInnerComputation(
      findCounterexample(history, createViolationTest(searchFor, Math.min(budget, MAX_SHRINKING_STEPS))),
      partialVerdict,
    ),
  )
}
