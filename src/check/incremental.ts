import { type History, hasResponse, isOpen, type Operation } from '../kernel/operation.ts'
import type { TraceEvent } from '../kernel/trace.ts'
import { invokedRequestOf } from './findings/run-notes.ts'
import { checkLinearizable } from './linearizable.ts'
import { type IndexedHistory, indexHistory } from './linearization/indexed-history.ts'
import { rankOperations } from './linearization/ranked-operation.ts'
import { type PartialLinearization, WingGongSearch } from './linearization/wing-gong-search.ts'
import type { ObjectModel, ObjectState } from './model.ts'
import type { RunContext } from './run-context.ts'
import type { Verdict } from './verdict.ts'

/**
 * A `PartialLinearization` that names operations by id. Its bit masks and counts cannot be kept as they are, because
 * they are valid for only one `IndexedHistory`.
 */
interface SavedLinearization {
  readonly state: ObjectState
  readonly linearizedIds: readonly string[]
  readonly skippableIds: readonly string[]
  readonly linearizedIndeterminateIds: readonly string[]
}

/**
 * The incremental linearizability check of one object. To stay small, it keeps a checkpoint: a time before which all
 * completed operations have been replaced with their possible outcomes. The checkpoint advances as far as the oldest
 * pending invocation.
 */
interface ObjectCheck {
  /** The ways in which the history before the checkpoint can be linearized. Each later search starts from these. */
  readonly checkpoint: readonly SavedLinearization[]
  /**
   * The operations that the checkpoint does not cover, in order of invocation: those that were in progress then or
   * began later, and those that will never get a response.
   */
  readonly operations: readonly Operation[]
  readonly answer: Verdict['answer']
  /**
   * When a response first made the history non-linearizable. An operation invoked at that same time could still make
   * the response legal, so the violation is final only once time has moved on.
   */
  readonly violatedUs: number | null
  /**
   * Whether operations were dropped to stay within `MAX_INDETERMINATE_OPS`. A dropped write may have taken effect, so a
   * failed search then no longer proves a violation.
   */
  readonly hasDroppedOps: boolean
}

/**
 * The state of the incremental linearizability checker, which follows a run event by event. It is immutable, so an
 * earlier state still gives the verdict of its moment.
 */
export interface IncrementalCheckState {
  readonly checksByKey: ReadonlyMap<string, ObjectCheck>
  /** The search steps taken so far, over all objects. */
  readonly steps: number
}

export const INITIAL_INCREMENTAL_CHECK_STATE: IncrementalCheckState = { checksByKey: new Map(), steps: 0 }

/** The budget of each search that follows a response. When a search exceeds it, the object's verdict is `unknown`. */
const MAX_STEPS_PER_RESPONSE = 3_000
/**
 * If an object's past can be linearized in more ways than this, its check gives up and stays `unknown`. A higher limit
 * would give up less often, but slow down every later search.
 */
const MAX_SAVED_LINEARIZATIONS = 400
/**
 * How many operations that will never get a response an object's check keeps. Beyond that, it forgets the oldest, and
 * reports `unknown` where it would have reported a violation.
 */
const MAX_INDETERMINATE_OPS = 200

const createObjectCheck = (model: ObjectModel): ObjectCheck => ({
  checkpoint: [{ state: model.init(), linearizedIds: [], skippableIds: [], linearizedIndeterminateIds: [] }],
  operations: [],
  answer: 'holds',
  violatedUs: null,
  hasDroppedOps: false,
})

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

/**
 * Moves an object's checkpoint forward to the oldest pending invocation, or to `nowUs` if nothing is pending.
 * Operations that completed before then are dropped, and only the ways in which they can be linearized are kept.
 */
const advanceCheckpoint = (
  check: ObjectCheck,
  model: ObjectModel,
  nowUs: number,
): { readonly object: ObjectCheck; readonly steps: number } => {
  // Only responses strictly before the checkpoint are settled. An invocation may still arrive at exactly that time, and
  // would be concurrent with a response at the same time.
  const checkpointUs = check.operations.reduce(
    (earliestUs, op) => (isOpen(op) ? Math.min(earliestUs, op.invokedUs) : earliestUs),
    nowUs,
  )
  const isSettled = (op: Operation) => hasResponse(op) && (op.returnedUs ?? Number.POSITIVE_INFINITY) < checkpointUs
  if (!check.operations.some(isSettled)) return { object: check, steps: 0 }
  const invokedBeforeCheckpoint = check.operations.filter(op => op.invokedUs < checkpointUs)
  const history = indexHistory(rankOperations(invokedBeforeCheckpoint, model))
  const settledCount = history.completed.filter(operation => isSettled(operation.op)).length
  const search = new WingGongSearch(history, restoreLinearizations(check.checkpoint, history), undefined, settledCount)
  const linearizations = search.findAll(MAX_STEPS_PER_RESPONSE)
  const { steps } = search
  if (linearizations === undefined || linearizations.length > MAX_SAVED_LINEARIZATIONS) {
    return { object: { ...check, checkpoint: [], operations: [], answer: 'unknown' }, steps }
  }
  if (linearizations.length === 0) return { object: check, steps }
  const kept = check.operations.filter(
    op => !isSettled(op) && !(op.outcome === 'fail' && model.transitionOf(op) === undefined),
  )
  const abandoned = kept.filter(op => op.outcome === 'unknown' && !isOpen(op))
  const dropped = new Set(abandoned.slice(0, Math.max(0, abandoned.length - MAX_INDETERMINATE_OPS)))
  const operations = kept.filter(op => !dropped.has(op) && (isOpen(op) || model.transitionOf(op) !== undefined))
  return {
    object: {
      ...check,
      operations,
      checkpoint: saveLinearizations(settledCount, linearizations, history),
      hasDroppedOps: check.hasDroppedOps || dropped.size > 0,
    },
    steps,
  }
}

/**
 * Checks whether an object's history is still linearizable after a response. Pending operations may or may not have
 * taken effect.
 */
const checkObject = (
  check: ObjectCheck,
  model: ObjectModel,
  nowUs: number,
): { readonly object: ObjectCheck; readonly steps: number } => {
  const history = indexHistory(rankOperations(check.operations, model))
  const search = new WingGongSearch(history, restoreLinearizations(check.checkpoint, history), undefined)
  const result = search.run(MAX_STEPS_PER_RESPONSE)
  const { steps } = search
  if (result === 'none') {
    return { object: { ...check, answer: check.hasDroppedOps ? 'unknown' : 'violated', violatedUs: nowUs }, steps }
  }
  const checked: ObjectCheck = { ...check, answer: result === 'found' ? 'holds' : 'unknown', violatedUs: null }
  const advanced = result === 'found' ? advanceCheckpoint(checked, model, nowUs) : { object: checked, steps: 0 }
  return { object: advanced.object, steps: steps + advanced.steps }
}

/**
 * Whether no later operation can change an object's verdict. A violation is final once time has moved on (see
 * `violatedUs`). A check that has given up for good has discarded its checkpoint and its operations.
 */
const isFinal = ({ answer, violatedUs, operations, checkpoint }: ObjectCheck, nowUs: number): boolean =>
  (violatedUs !== null && violatedUs < nowUs) ||
  (answer === 'unknown' && checkpoint.length === 0 && operations.length === 0)

const withOperation = (
  state: IncrementalCheckState,
  op: Operation,
  model: ObjectModel,
  nowUs: number,
): IncrementalCheckState => {
  const check = state.checksByKey.get(op.key) ?? createObjectCheck(model)
  if (isFinal(check, nowUs)) return state
  const at = check.operations.findLastIndex(known => known.id === op.id)
  const operations = at < 0 ? [...check.operations, op] : check.operations.with(at, op)
  const changed = { ...check, operations }
  const result =
    op.kind === 'txn'
      ? { object: { ...createObjectCheck(model), checkpoint: [], answer: 'unknown' as const }, steps: 0 }
      : hasResponse(op) || check.violatedUs === nowUs
        ? checkObject(changed, model, nowUs)
        : { object: changed, steps: 0 }
  return { checksByKey: new Map(state.checksByKey).set(op.key, result.object), steps: state.steps + result.steps }
}

/**
 * Updates the incremental linearizability check with the invocations and responses of one event. An object's history
 * before its oldest pending invocation is reduced to the states that it can lead to. The work per response therefore
 * depends on what is pending, not on the length of the run. A transaction makes the verdict `unknown`.
 */
export const updateIncrementalCheck = (
  state: IncrementalCheckState,
  event: TraceEvent,
  context: Pick<RunContext, 'history'>,
  model: ObjectModel,
): IncrementalCheckState => {
  const find = (id: string) => context.history.findLast(op => op.id === id)
  const request = invokedRequestOf(event)
  const invoked = request === undefined ? undefined : find(request.id)
  const pending: Operation | undefined =
    invoked === undefined
      ? undefined
      : { ...invoked, outcome: 'unknown', output: null, returnedUs: null, gaveUpUs: null }
  let next = pending === undefined ? state : withOperation(state, pending, model, event.atUs)
  for (const effect of event.effects) {
    const op = effect.type === 'completed' ? find(effect.op) : undefined
    if (op === undefined) continue
    const completed = op.outcome === 'unknown' ? { ...op, gaveUpUs: op.gaveUpUs ?? event.atUs } : op
    next = withOperation(next, completed, model, event.atUs)
  }
  return next
}

/**
 * Whether the run is linearizable so far: `violated` if any object is, otherwise `unknown` if any is, and otherwise
 * `holds`. Unlike `incrementalVerdict`, it does not search for a counterexample.
 */
export const linearizabilitySoFar = ({ checksByKey }: IncrementalCheckState): Verdict['answer'] => {
  const answers = new Set([...checksByKey.values()].map(check => check.answer))
  return answers.has('violated') ? 'violated' : answers.has('unknown') ? 'unknown' : 'holds'
}

/**
 * The verdict for each object that is not linearizable. Finding its counterexample takes a search, and the screen asks
 * for the verdict on every frame.
 */
const verdictCache = new WeakMap<ObjectCheck, Verdict>()

/**
 * The verdict of the incremental linearizability check. The check keeps too little to show a counterexample, so after a
 * violation `history`, the operations seen so far, is searched again. A `violated` verdict must carry a counterexample,
 * so the verdict is `unknown` if that search gives up.
 */
export const incrementalVerdict = (state: IncrementalCheckState, history: History, model: ObjectModel): Verdict => {
  const { steps } = state
  const consistency = 'linearizable'
  const answer = linearizabilitySoFar(state)
  if (answer === 'holds') return { answer, consistency, steps }
  if (answer === 'unknown') {
    return { answer, consistency, steps, why: 'too many operations were open at once to follow every possibility' }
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
  const verdict: Verdict =
    full.answer === 'violated' ? { ...full, steps } : { answer: 'unknown', consistency, steps, why }
  if (check !== undefined) verdictCache.set(check, verdict)
  return verdict
}
