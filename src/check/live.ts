import { type History, isAnswered, isOpen, type Operation } from '../kernel/operation.ts'
import type { TraceEvent } from '../kernel/trace.ts'
import { invokedRequestOf } from './findings/run-notes.ts'
import { checkLinearizable } from './linearizable.ts'
import { createSearchPlan, type SearchPlan } from './linearization/plan.ts'
import { searchEntriesOf } from './linearization/search-entry.ts'
import { type SearchConfiguration, StateSearch } from './linearization/state-search.ts'
import type { ObjectModel, ObjectState } from './model.ts'
import type { RunContext } from './run-context.ts'
import type { Verdict } from './verdict.ts'

/**
 * A `SearchConfiguration` that is possible at the cut, the moment up to which the past has been dropped (see
 * `LiveObject`). Its fields list operations by id, because bit positions hold only within one `SearchPlan`.
 */
interface SavedConfiguration {
  readonly state: ObjectState
  readonly done: readonly string[]
  readonly free: readonly string[]
  readonly used: readonly string[]
}

/**
 * The incremental check of one object. Operations answered before a moment called the cut (no relation to a cut link)
 * are dropped, and only the search configurations that are possible at that moment remain, in `possible`.
 */
interface LiveObject {
  readonly possible: readonly SavedConfiguration[]
  /**
   * The operations that were open at the cut or called later, and those that will never be answered, in order of their
   * calls.
   */
  readonly operations: readonly Operation[]
  readonly answer: Verdict['answer']
  /** When the first inexplicable answer came. The violation is final once time has moved past that moment. */
  readonly violatedUs: number | null
  /** Whether unanswered operations had to be dropped. If so, a failed search no longer proves a violation. */
  readonly isIncomplete: boolean
}

/**
 * The state of the incremental linearizability checker, which follows a run live, event by event. It is immutable, so
 * an earlier state still gives the verdict of its moment.
 */
export interface LiveCheckState {
  /** The check of each object, by key. */
  readonly objects: ReadonlyMap<string, LiveObject>
  /** The search steps taken so far, over all objects. */
  readonly steps: number
}

export const INITIAL_LIVE_CHECK_STATE: LiveCheckState = { objects: new Map(), steps: 0 }

/** The search budget after each answer, in configurations. An object that exceeds it is `unknown` from then on. */
const MAX_STEPS_PER_ANSWER = 3_000
/** An object with more possible configurations than this at its cut is `unknown` from then on. */
const MAX_CONFIGURATIONS = 400
/** Beyond this many operations that will never be answered, the oldest are dropped (see `isIncomplete`). */
const MAX_UNANSWERED = 200

const createLiveObject = (model: ObjectModel): LiveObject => ({
  possible: [{ state: model.init(), done: [], free: [], used: [] }],
  operations: [],
  answer: 'holds',
  violatedUs: null,
  isIncomplete: false,
})

const restoreConfigurations = (
  possible: readonly SavedConfiguration[],
  plan: SearchPlan,
): readonly SearchConfiguration[] => {
  const bits = new Map<string, bigint>()
  for (const entry of plan.open[0] ?? []) bits.set(entry.op.id, entry.bit)
  const mask = (ids: readonly string[]) => ids.reduce((all, id) => all | (bits.get(id) ?? 0n), 0n)
  return possible.map(({ state, done, free, used }) => ({
    state,
    done: mask(done),
    free: mask(free),
    used: plan.unanswered.map(({ entries }) => entries.filter(entry => used.includes(entry.op.id)).length),
    idle: false,
  }))
}

const saveConfigurations = (
  end: number,
  configurations: readonly SearchConfiguration[],
  plan: SearchPlan,
): readonly SavedConfiguration[] => {
  const open = plan.open[end] ?? []
  const ids = (mask: bigint) => open.filter(entry => (mask & entry.bit) !== 0n).map(entry => entry.op.id as string)
  return configurations.map(({ state, done, free, used }) => ({
    state,
    done: ids(done),
    free: ids(free),
    used: plan.unanswered.flatMap(({ entries }, at) => entries.slice(0, used[at]).map(entry => entry.op.id as string)),
  }))
}

/**
 * Advances the cut to the first call that is still open, or to `nowUs` if none is, and replaces the operations answered
 * before it with the possible configurations.
 */
const advanceCut = (
  object: LiveObject,
  model: ObjectModel,
  nowUs: number,
): { readonly object: LiveObject; readonly steps: number } => {
  // Strictly before the cut, because a call at this very moment may still come, and would be concurrent with an answer
  // at this moment.
  const cutUs = object.operations.reduce((cut, op) => (isOpen(op) ? Math.min(cut, op.invokedUs) : cut), nowUs)
  const settled = (op: Operation) => isAnswered(op) && (op.returnedUs ?? Number.POSITIVE_INFINITY) < cutUs
  if (!object.operations.some(settled)) return { object, steps: 0 }
  const calledBeforeCut = object.operations.filter(op => op.invokedUs < cutUs)
  const plan = createSearchPlan(searchEntriesOf(calledBeforeCut, model))
  const end = plan.answered.filter(entry => settled(entry.op)).length
  const search = new StateSearch(plan, restoreConfigurations(object.possible, plan), undefined, end)
  const arrived = search.findAll(MAX_STEPS_PER_ANSWER)
  const { steps } = search
  if (arrived === undefined || arrived.length > MAX_CONFIGURATIONS) {
    return { object: { ...object, possible: [], operations: [], answer: 'unknown' }, steps }
  }
  if (arrived.length === 0) return { object, steps }
  const kept = object.operations.filter(op => !settled(op) && !(op.outcome === 'fail' && model.step(op) === undefined))
  const abandoned = kept.filter(op => op.outcome === 'unknown' && !isOpen(op))
  const dropped = new Set(abandoned.slice(0, Math.max(0, abandoned.length - MAX_UNANSWERED)))
  const operations = kept.filter(op => !dropped.has(op) && (isOpen(op) || model.step(op) !== undefined))
  return {
    object: {
      ...object,
      operations,
      possible: saveConfigurations(end, arrived, plan),
      isIncomplete: object.isIncomplete || dropped.size > 0,
    },
    steps,
  }
}

/** Checks an object after an answer. Operations that are still open may or may not have taken effect. */
const checkObject = (
  object: LiveObject,
  model: ObjectModel,
  nowUs: number,
): { readonly object: LiveObject; readonly steps: number } => {
  const plan = createSearchPlan(searchEntriesOf(object.operations, model))
  const search = new StateSearch(plan, restoreConfigurations(object.possible, plan), undefined)
  const result = search.run(MAX_STEPS_PER_ANSWER)
  const { steps } = search
  if (result === 'none') {
    return { object: { ...object, answer: object.isIncomplete ? 'unknown' : 'violated', violatedUs: nowUs }, steps }
  }
  const checked: LiveObject = { ...object, answer: result === 'found' ? 'holds' : 'unknown', violatedUs: null }
  const advanced = result === 'found' ? advanceCut(checked, model, nowUs) : { object: checked, steps: 0 }
  return { object: advanced.object, steps: steps + advanced.steps }
}

/** Whether no later operation can change the answer: the violation lies in the past, or the check has given up. */
const isFinal = ({ answer, violatedUs, operations, possible }: LiveObject, nowUs: number): boolean =>
  (violatedUs !== null && violatedUs < nowUs) ||
  (answer === 'unknown' && possible.length === 0 && operations.length === 0)

const withOperation = (live: LiveCheckState, op: Operation, model: ObjectModel, nowUs: number): LiveCheckState => {
  const object = live.objects.get(op.key) ?? createLiveObject(model)
  if (isFinal(object, nowUs)) return live
  const at = object.operations.findLastIndex(known => known.id === op.id)
  const operations = at < 0 ? [...object.operations, op] : object.operations.with(at, op)
  const changed = { ...object, operations }
  const result =
    op.kind === 'txn'
      ? { object: { ...createLiveObject(model), possible: [], answer: 'unknown' as const }, steps: 0 }
      : isAnswered(op) || object.violatedUs === nowUs
        ? checkObject(changed, model, nowUs)
        : { object: changed, steps: 0 }
  return { objects: new Map(live.objects).set(op.key, result.object), steps: live.steps + result.steps }
}

/**
 * Updates the incremental linearizability check with the calls and answers of one event. When no operation is open, an
 * object's past shrinks to the set of its possible states; otherwise, to its possible states before the first open
 * call. The work after an answer therefore depends on what is open, not on the length of the run. Transactions are not
 * followed, and make the answer `unknown`.
 */
export const updateLiveCheck = (
  live: LiveCheckState,
  event: TraceEvent,
  context: Pick<RunContext, 'history'>,
  model: ObjectModel,
): LiveCheckState => {
  const find = (id: string) => context.history.findLast(op => op.id === id)
  const request = invokedRequestOf(event)
  const called = request === undefined ? undefined : find(request.id)
  const open: Operation | undefined =
    called === undefined ? undefined : { ...called, outcome: 'unknown', output: null, returnedUs: null, gaveUpUs: null }
  let next = open === undefined ? live : withOperation(live, open, model, event.atUs)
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
 * `holds`. Unlike `liveVerdict`, it does not search for evidence.
 */
export const liveAnswer = ({ objects }: LiveCheckState): Verdict['answer'] => {
  const answers = new Set([...objects.values()].map(object => object.answer))
  return answers.has('violated') ? 'violated' : answers.has('unknown') ? 'unknown' : 'holds'
}

/**
 * The verdict of each violated object. It is cached because evidence costs a search and is requested for every frame.
 */
const verdictCache = new WeakMap<LiveObject, Verdict>()

/**
 * The verdict of the incremental linearizability check. `history` holds the operations that it has seen, which are
 * searched again for the evidence of a violation. If that search gives up, the verdict is `unknown`.
 */
export const liveVerdict = (live: LiveCheckState, history: History, model: ObjectModel): Verdict => {
  const { steps } = live
  const consistency = 'linearizable'
  const answer = liveAnswer(live)
  if (answer === 'holds') return { answer, consistency, steps }
  if (answer === 'unknown') {
    return { answer, consistency, steps, why: 'too many operations were open at once to follow every possibility' }
  }
  const [key = '', object] = [...live.objects].find(([, candidate]) => candidate.answer === 'violated') ?? []
  const cached = object === undefined ? undefined : verdictCache.get(object)
  if (cached !== undefined) return cached
  const endUs = object?.violatedUs ?? Number.POSITIVE_INFINITY
  const full = checkLinearizable(
    history.filter(op => op.key === key && op.invokedUs <= endUs),
    model,
  )
  const why = 'an answer cannot be explained, but the search for evidence took too long'
  const verdict: Verdict =
    full.answer === 'violated' ? { ...full, steps } : { answer: 'unknown', consistency, steps, why }
  if (object !== undefined) verdictCache.set(object, verdict)
  return verdict
}
