import { type History, hasResponse, isAwaitingReply, type Operation } from '../kernel/operation.ts'
import { invokedRequestOf, type TraceEvent } from '../kernel/trace.ts'
import type { DetectorContext } from './detector-context.ts'
import { checkLinearizable } from './linearizable.ts'
import { type IndexedHistory, indexHistory } from './linearization/indexed-history.ts'
import type { PartialLinearization } from './linearization/partial-linearization.ts'
import { rankOperations } from './linearization/ranked-operation.ts'
import { WingGongSearch } from './linearization/wing-gong-search.ts'
import type { ObjectModel, ObjectState } from './model.ts'
import type { ConsistencyVerdict } from './verdict.ts'

/** Names operations by id, because every search numbers them anew and could not read another's masks. */
interface SavedLinearization {
  readonly state: ObjectState
  readonly linearizedIds: readonly string[]
  readonly skippableIds: readonly string[]
  readonly linearizedIndeterminateIds: readonly string[]
}

/**
 * The check of one key. To stay small, it discards the operations that completed before a moving point in time, the
 * checkpoint, and keeps only the states to which those operations (the prefix) can lead.
 */
interface ObjectCheck {
  /** The possible outcomes of the discarded operations, from which every new search starts. */
  readonly prefixLinearizations: readonly SavedLinearization[]
  /** In order of invocation: the recent and the pending ones, and older ones that will never get a response. */
  readonly operations: readonly Operation[]
  readonly answer: ConsistencyVerdict['answer']
  /**
   * The time of the response that made the history non-linearizable. An operation invoked at that same time could still
   * make the response legal, so the violation is final only once time has moved on.
   */
  readonly violatedUs: number | null
  /** A forgotten write may have taken effect, so a failed search then no longer proves a violation. */
  readonly hasDroppedOps: boolean
  /** The answer stays `unknown` for good, because the check exceeded a limit or met a transaction. */
  readonly hasGivenUp: boolean
}

/** Immutable, so an earlier state still gives the verdict of its moment. */
export interface IncrementalCheckState {
  readonly checksByKey: ReadonlyMap<string, ObjectCheck>
  readonly totalSearchSteps: number
}

export const INITIAL_INCREMENTAL_CHECK_STATE: IncrementalCheckState = { checksByKey: new Map(), totalSearchSteps: 0 }

/** A rough choice that keeps a run responsive. If a search needs more, the key's verdict is `unknown`. */
const MAX_STEPS_PER_RESPONSE = 3_000
/** An arbitrary limit beyond which the check gives up, because every later search would be slow. */
const MAX_SAVED_LINEARIZATIONS = 400
/**
 * An operation whose client gave up may still take effect at any time, so the check has to keep it. Beyond this many
 * for one key, the check forgets the oldest, and from then on reports `unknown` instead of a violation.
 */
const MAX_INDETERMINATE_OPS = 200

const createObjectCheck = (state: ObjectState): ObjectCheck => ({
  prefixLinearizations: [{ state, linearizedIds: [], skippableIds: [], linearizedIndeterminateIds: [] }],
  operations: [],
  answer: 'holds',
  violatedUs: null,
  hasDroppedOps: false,
  hasGivenUp: false,
})

const GIVEN_UP_CHECK: ObjectCheck = {
  prefixLinearizations: [],
  operations: [],
  answer: 'unknown',
  violatedUs: null,
  hasDroppedOps: false,
  hasGivenUp: true,
}

const restoreLinearizations = (
  saved: readonly SavedLinearization[],
  history: IndexedHistory,
): readonly PartialLinearization[] => {
  const bits = new Map<string, bigint>()
  for (const operation of history.inProgressAt[0] ?? []) bits.set(operation.op.id, operation.bit)
  const mask = (ids: readonly string[]) => ids.reduce((all, id) => all | (bits.get(id) ?? 0n), 0n)
  return saved.map(({ state, linearizedIds, skippableIds, linearizedIndeterminateIds }) => ({
    state,
    linearizedMask: mask(linearizedIds),
    skippableMask: mask(skippableIds),
    indeterminateCounts: history.indeterminateGroups.map(
      ({ operations }) => operations.filter(operation => linearizedIndeterminateIds.includes(operation.op.id)).length,
    ),
    endsInUnreadWrite: false,
  }))
}

const saveLinearizations = (
  responseIndex: number,
  partials: readonly PartialLinearization[],
  history: IndexedHistory,
): readonly SavedLinearization[] => {
  const inProgress = history.inProgressAt[responseIndex] ?? []
  const ids = (mask: bigint) =>
    inProgress.filter(operation => (mask & operation.bit) !== 0n).map(operation => operation.op.id as string)
  return partials.map(({ state, linearizedMask, skippableMask, indeterminateCounts }) => ({
    state,
    linearizedIds: ids(linearizedMask),
    skippableIds: ids(skippableMask),
    linearizedIndeterminateIds: history.indeterminateGroups.flatMap(({ operations }, at) =>
      operations.slice(0, indeterminateCounts[at]).map(operation => operation.op.id as string),
    ),
  }))
}

const advanceCheckpoint = (
  check: ObjectCheck,
  model: ObjectModel,
  nowUs: number,
): { readonly object: ObjectCheck; readonly steps: number } => {
  // Only operations that completed strictly before the checkpoint are forgotten. Another may yet be invoked exactly at
  // the checkpoint, and would be concurrent with one that completed then.
  const checkpointUs = check.operations.reduce(
    (earliestUs, op) => (isAwaitingReply(op) ? Math.min(earliestUs, op.invokedUs) : earliestUs),
    nowUs,
  )
  const isBeforeCheckpoint = (op: Operation) =>
    hasResponse(op) && (op.returnedUs ?? Number.POSITIVE_INFINITY) < checkpointUs
  if (!check.operations.some(isBeforeCheckpoint)) return { object: check, steps: 0 }
  const invokedBeforeCheckpoint = check.operations.filter(op => op.invokedUs < checkpointUs)
  const history = indexHistory(rankOperations(invokedBeforeCheckpoint, model))
  const prefixLength = history.completed.filter(operation => isBeforeCheckpoint(operation.op)).length
  const search = new WingGongSearch(
    history,
    restoreLinearizations(check.prefixLinearizations, history),
    undefined,
    prefixLength,
  )
  const linearizations = search.findAll(MAX_STEPS_PER_RESPONSE)
  const { steps } = search
  if (linearizations === undefined || linearizations.length > MAX_SAVED_LINEARIZATIONS) {
    return { object: GIVEN_UP_CHECK, steps }
  }
  if (linearizations.length === 0) return { object: check, steps }
  const kept = check.operations.filter(
    op => !isBeforeCheckpoint(op) && !(op.outcome === 'fail' && model.transitionOf(op) === undefined),
  )
  const abandoned = kept.filter(op => op.outcome === 'unknown' && !isAwaitingReply(op))
  const dropped = new Set(abandoned.slice(0, Math.max(0, abandoned.length - MAX_INDETERMINATE_OPS)))
  const operations = kept.filter(
    op => !dropped.has(op) && (isAwaitingReply(op) || model.transitionOf(op) !== undefined),
  )
  return {
    object: {
      ...check,
      operations,
      prefixLinearizations: saveLinearizations(prefixLength, linearizations, history),
      hasDroppedOps: check.hasDroppedOps || dropped.size > 0,
    },
    steps,
  }
}

/** Pending operations may or may not have taken effect. */
const checkObject = (
  check: ObjectCheck,
  model: ObjectModel,
  nowUs: number,
): { readonly object: ObjectCheck; readonly steps: number } => {
  const history = indexHistory(rankOperations(check.operations, model))
  const search = new WingGongSearch(history, restoreLinearizations(check.prefixLinearizations, history), undefined)
  const result = search.run(MAX_STEPS_PER_RESPONSE)
  const { steps } = search
  if (result === 'none') {
    return { object: { ...check, answer: check.hasDroppedOps ? 'unknown' : 'violated', violatedUs: nowUs }, steps }
  }
  const checked: ObjectCheck = { ...check, answer: result === 'found' ? 'holds' : 'unknown', violatedUs: null }
  const advanced = result === 'found' ? advanceCheckpoint(checked, model, nowUs) : { object: checked, steps: 0 }
  return { object: advanced.object, steps: steps + advanced.steps }
}

const isFinal = ({ hasGivenUp, violatedUs }: ObjectCheck, nowUs: number): boolean =>
  hasGivenUp || (violatedUs !== null && violatedUs < nowUs)

const withOperation = (
  state: IncrementalCheckState,
  op: Operation,
  model: ObjectModel,
  nowUs: number,
): IncrementalCheckState => {
  const check = state.checksByKey.get(op.key) ?? createObjectCheck(model.init(undefined, op.key))
  if (isFinal(check, nowUs)) return state
  const at = check.operations.findLastIndex(known => known.id === op.id)
  const operations = at < 0 ? [...check.operations, op] : check.operations.with(at, op)
  const changed = { ...check, operations }
  // A check of one key cannot judge a transaction, which spans several.
  const result =
    op.kind === 'txn'
      ? { object: GIVEN_UP_CHECK, steps: 0 }
      : hasResponse(op) || check.violatedUs === nowUs
        ? checkObject(changed, model, nowUs)
        : { object: changed, steps: 0 }
  return {
    checksByKey: new Map(state.checksByKey).set(op.key, result.object),
    totalSearchSteps: state.totalSearchSteps + result.steps,
  }
}

export const updateIncrementalCheck = (
  state: IncrementalCheckState,
  event: TraceEvent,
  context: Pick<DetectorContext, 'history'>,
  model: ObjectModel,
): IncrementalCheckState => {
  const find = (id: string) => context.history.findLast(op => op.id === id)
  const request = invokedRequestOf(event)
  const invoked = request === undefined ? undefined : find(request.id)
  // The operation is added as pending even if it completed within this event. The loop below handles all responses.
  const pending: Operation | undefined =
    invoked === undefined
      ? undefined
      : { ...invoked, outcome: 'unknown', output: null, returnedUs: null, gaveUpUs: null }
  let next = pending === undefined ? state : withOperation(state, pending, model, event.atUs)
  for (const effect of event.effects) {
    const op = effect.type === 'completed' ? find(effect.op) : undefined
    if (op === undefined) continue
    // `gaveUpUs` tells an operation that will never get a response from one that is still waiting.
    const completed = op.outcome === 'unknown' ? { ...op, gaveUpUs: op.gaveUpUs ?? event.atUs } : op
    next = withOperation(next, completed, model, event.atUs)
  }
  return next
}

export const linearizabilitySoFar = ({ checksByKey }: IncrementalCheckState): ConsistencyVerdict['answer'] => {
  const answers = new Set([...checksByKey.values()].map(check => check.answer))
  return answers.has('violated') ? 'violated' : answers.has('unknown') ? 'unknown' : 'holds'
}

/** Finding a counterexample takes a search, and the screen asks for the verdict on every frame. */
const verdictCache = new WeakMap<ObjectCheck, ConsistencyVerdict>()

/** Searches `history` for the counterexample to a violation, and answers `unknown` if that search gives up. */
export const verdictOfIncrementalCheck = (
  state: IncrementalCheckState,
  history: History,
  model: ObjectModel,
): ConsistencyVerdict => {
  const steps = state.totalSearchSteps
  const consistency = 'linearizable'
  const answer = linearizabilitySoFar(state)
  if (answer === 'holds') return { answer, consistency, steps }
  if (answer === 'unknown') {
    const why = history.some(op => op.kind === 'txn')
      ? 'a transaction can span several keys, and this check follows each key separately'
      : 'too many operations were open at once to follow every possibility'
    return { answer, consistency, steps, why }
  }
  const [key = '', check] = [...state.checksByKey].find(([, candidate]) => candidate.answer === 'violated') ?? []
  const cached = check === undefined ? undefined : verdictCache.get(check)
  if (cached !== undefined) return cached
  const endUs = check?.violatedUs ?? Number.POSITIVE_INFINITY
  const full = checkLinearizable(
    history.filter(op => op.key === key && op.invokedUs <= endUs),
    model,
  )
  const why = 'an answer cannot be explained, but the search for evidence took too long'
  const verdict: ConsistencyVerdict =
    full.answer === 'violated' ? { ...full, steps } : { answer: 'unknown', consistency, steps, why }
  if (check !== undefined) verdictCache.set(check, verdict)
  return verdict
}
