import { canonicalJson } from '../../kernel/json.ts'
import { type History, isRead, type Operation } from '../../kernel/operation.ts'
import { type ObjectState, withoutAnswer } from '../model.ts'
import type { Partition } from '../partition.ts'
import type { Evidence } from '../verdict.ts'
import type { Wording } from '../wording.ts'
import type { Decision } from './decision.ts'
import { explainClash, isWrite, overwrites, plainClash, wroteResultOf } from './explain.ts'
import { foresee } from './foresight.ts'
import { planOf } from './plan.ts'
import { Search } from './search.ts'
import { SourceSearch } from './sources.ts'
import { type Task, tasksOf } from './task.ts'

/** Evidence may be less small than it could be, but must not take longer than the verdict: the budgets of one try, and of all. */
const stepsATry = 3_000
const stepsInAll = 60_000
const stepsASlice = 250

/** Tells in slices, which have no results of their own. */
type Telling<Result> = Generator<void, Result, void>

/** Tries variants of a history within a budget of its own: the evidence may be less small, the verdict is never in doubt. */
class Trial {
  #left = stepsInAll
  readonly #partition: Partition
  readonly #provedBy: Decision['provedBy']
  constructor(partition: Partition, provedBy: Decision['provedBy']) {
    this.#partition = partition
    this.#provedBy = provedBy
  }

  get exhausted(): boolean {
    return this.#left <= 0
  }

  /** True when `operations` have no linearization from any of the states `from`, as far as the budget can tell. */
  *fails(operations: History, from: readonly ObjectState[] = [this.#partition.initial]): Telling<boolean> {
    if (this.#left <= 0) return false
    const search = this.#search(tasksOf(operations, this.#partition.model), from)
    const most = Math.min(stepsATry, this.#left)
    let result = search.run(stepsASlice)
    while (result === 'more' && search.steps < most) {
      yield
      result = search.run(stepsASlice)
    }
    // Looking ahead over growing states costs far more than the steps of the search.
    this.#left -= search.steps + operations.length * (this.#partition.model.excludes === undefined ? 1 : 5)
    yield
    return result === 'none'
  }

  /** The kind of search that found the failure is the quicker one for its parts, too. */
  #search(tasks: readonly Task[], from: readonly ObjectState[]): Search | SourceSearch {
    const { model } = this.#partition
    const sources = this.#provedBy === 'sources' ? SourceSearch.for(tasks, from) : undefined
    if (sources !== undefined) return sources
    const plan = planOf(tasks)
    const starts = from.map(state => Search.start(plan, model, state))
    return new Search(plan, starts, foresee(plan, tasks, model))
  }
}

/** What was known just after `answer`: later calls had not come, later answers were open. */
const upTo = (operations: History, answer: Operation): History => {
  const end = answer.returnedUs ?? Number.POSITIVE_INFINITY
  return operations
    .filter(op => op.invokedUs <= end)
    .map(op => (op.outcome !== 'unknown' && (op.returnedUs ?? Number.POSITIVE_INFINITY) > end ? withoutAnswer(op) : op))
}

/**
 * The first answer after which nothing can be right any more. Failing is monotone in the prefix, so halving finds it.
 */
function* firstFailure(partition: Partition, trial: Trial): Telling<Operation> {
  const answers = tasksOf(partition.operations, partition.model)
    .filter(task => task.returned !== Number.POSITIVE_INFINITY)
    .sort((a, b) => a.returned - b.returned)
    .map(task => task.op)
  let low = 0
  let high = answers.length - 1
  while (low < high) {
    const middle = (low + high) >> 1
    if (yield* trial.fails(upTo(partition.operations, answers[middle] as Operation))) high = middle
    else low = middle + 1
  }
  return answers[low] as Operation
}

/** Every state that a register or a mutex may have been in; undefined for objects whose states grow. */
const anyState = ({ model, initial, operations }: Partition): readonly ObjectState[] | undefined => {
  if ((model.name !== 'register' && model.name !== 'mutex') || operations.some(op => op.kind === 'txn'))
    return undefined
  const written = operations.flatMap(op => (isWrite(op) ? [overwrites(op)] : []))
  return [...new Set([initial, ...written.flatMap(value => (value === undefined ? [] : [canonicalJson(value)]))])]
}

/** What happened from `cutUs` on. What was open then may have taken effect before. */
const since = (operations: History, cutUs: number): History =>
  operations
    .filter(op => op.outcome === 'unknown' || (op.returnedUs ?? Number.POSITIVE_INFINITY) >= cutUs)
    .map(op => (op.invokedUs < cutUs ? withoutAnswer(op) : op))

interface Part {
  readonly operations: History
  readonly from: readonly ObjectState[]
}

/** The latest part of a failing prefix that fails by itself, whatever the register held before it. */
function* latestFailing(prefix: History, partition: Partition, trial: Trial): Telling<Part> {
  const whole = { operations: prefix, from: [partition.initial] }
  const from = anyState(partition)
  if (from === undefined || !(yield* trial.fails(prefix, from))) return whole
  const cuts = [...new Set(prefix.map(op => op.invokedUs))].sort((a, b) => a - b)
  let low = 0
  let high = cuts.length - 1
  while (low < high) {
    const middle = (low + high + 1) >> 1
    if (yield* trial.fails(since(prefix, cuts[middle] as number), from)) low = middle
    else high = middle - 1
  }
  return low === 0 ? { operations: prefix, from } : { operations: since(prefix, cuts[low] as number), from }
}

/**
 * Takes answers away, in ever smaller groups, as long as what remains still fails. Loosening is sound where leaving out would
 * not be: it can only allow more orders, so operations that still fail with all others loosened are truly at odds.
 */
function* essential({ operations, from }: Part, breaker: Operation, trial: Trial): Telling<History> {
  let left = operations
  // Other reads go first and the breaker last: that a write had finished is the plainer evidence.
  const rank = (op: Operation) => (op.id === breaker.id ? 2 : isRead(op) ? 0 : 1)
  let strict = left.filter(op => op.outcome !== 'unknown').sort((a, b) => rank(a) - rank(b))
  for (let size = Math.ceil(strict.length / 2); size >= 1; size = size === 1 ? 0 : Math.ceil(size / 2)) {
    for (let at = 0; at < strict.length && !trial.exhausted; ) {
      const group = new Set(strict.slice(at, at + size).map(op => op.id))
      const attempt = left.map(op => (group.has(op.id) ? withoutAnswer(op) : op))
      if (yield* trial.fails(attempt, from)) {
        left = attempt
        strict = strict.filter(op => !group.has(op.id))
      } else {
        at += size
      }
    }
  }
  return strict
}

/** Of a longer failing prefix only so many operations are handed on, the latest, and those at odds. */
const mostShown = 2_000

/**
 * The evidence against one object's history that has no linearization: the shortest failing prefix, and who is at odds in it.
 */
export function* clashEvidence(partition: Partition, decision: Decision, wording?: Wording): Telling<Evidence> {
  const trial = new Trial(partition, decision.provedBy)
  const last = decision.breaker ?? (yield* firstFailure(partition, trial))
  const prefix = upTo(partition.operations, last)
  const strict =
    plainClash(last, prefix, partition) ??
    (yield* essential(yield* latestFailing(prefix, partition, trial), last, trial))
  // Of several answers at one moment any may be the one that broke it; whichever is left over is.
  const breaker = strict.find(op => op.id === last.id) ?? strict.at(-1) ?? last
  return evidenceFor(partition, breaker, strict, last, wording)
}

/** The evidence that `breaker` is at odds with the operations `strict`, in the history up to the answer to `last`. */
export const evidenceFor = (
  partition: Partition,
  breaker: Operation,
  strict: History,
  last: Operation,
  wording?: Wording,
): Evidence => {
  const known = new Set(upTo(partition.operations, last).map(op => op.id))
  const ops = partition.operations.filter(op => known.has(op.id))
  const sources = isRead(breaker) ? ops.filter(op => wroteResultOf(breaker, op)) : []
  const clash = new Set([...strict, ...(sources.length === 1 ? sources : [])].map(op => op.id))
  clash.delete(breaker.id)
  const others = ops.filter(op => clash.has(op.id))
  return {
    ops: ops.filter((op, at) => at >= ops.length - mostShown || clash.has(op.id) || op.id === breaker.id),
    key: partition.key,
    clash: [breaker.id, ...others.map(op => op.id)],
    explanation: explainClash(breaker, others, ops, partition, wording),
  }
}
