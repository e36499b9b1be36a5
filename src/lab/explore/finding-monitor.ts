import type { DetectorContext } from '../../check/detector-context.ts'
import type { Detector, FindingName } from '../../check/finding.ts'
import { allDetectors } from '../../check/findings/detectors.ts'
import { type History, isAwaitingReply, type Operation } from '../../kernel/operation.ts'
import type { TraceCause, TraceEffect, TraceEvent } from '../../kernel/trace.ts'
import { NOTE_TEXTS } from '../../kernel/trace-texts.ts'
import { Interner } from './interner.ts'
import type { LocalTransition } from './local-transition-cache.ts'
import type { SearchOrigin } from './search-origin.ts'

/** What `FindingMonitor` remembers about one path through the state space. */
interface MonitorState {
  readonly history: History
  /** A counter that only clients' invocations and responses can advance (see `#nextLogicalTime`). */
  readonly logicalTime: number
  readonly detectorState: unknown
  readonly isFound: boolean
}

/**
 * Detectors order events by timestamp. Logical time t becomes 2t for an invocation or response, and 2t + 1 for other
 * events, so that the two kinds never tie.
 */
const US_PER_LOGICAL_TIME = 2
/** The timestamp of an invocation or a response. */
const clientEventUs = (logicalTime: number): number => US_PER_LOGICAL_TIME * logicalTime
const otherEventUs = (logicalTime: number): number => clientEventUs(logicalTime) + 1

const roundUpToEven = (value: number): number => 2 * Math.ceil(value / 2)

/** What detectors can see of the cluster after a transition. */
export type DetectorClusterView = Pick<
  DetectorContext,
  'servers' | 'clients' | 'view' | 'status' | 'faulty' | 'serverMessagesInFlight' | 'initial' | 'invariants'
>

/**
 * The findings whose detectors inspect the current state of the cluster. The other detectors need only the events, and
 * at most the state of the node at which an event happens. `lost-update` reads the replicas only to name the victim,
 * which the search ignores.
 */
const FINDINGS_THAT_READ_CLUSTER: readonly FindingName[] = [
  'acked-write-lost',
  'unacked-but-kept',
  'dirty-read',
  'diverged',
  'converged',
  'refused-at-live-node',
  'false-suspicion',
  'invariant-broken',
]

/**
 * How long, and under which conditions, an anomaly must persist before it is reported as a finding. For example, a
 * missing write counts as lost only after the cluster has had time to recover.
 */
export interface FindingGracePeriod {
  /**
   * The field of `Lab` that holds the grace period's length. `settlingUs` is the time that the cluster gets to recover
   * from a fault. `deadlineUs` is the time that a client waits for a reply.
   */
  readonly durationField: 'settlingUs' | 'deadlineUs'
  /** Only time without an active fault counts towards the grace period. */
  readonly requiresNoFaults?: true
  /** The grace period restarts whenever servers exchange anything but heartbeats. */
  readonly requiresQuietNetwork?: true
  /**
   * Set if the detector may report the finding before the period is over. For example, replicas with conflicting writes
   * have certainly diverged.
   */
  readonly canBeReportedAtOnce?: true
}

/**
 * The grace period of each finding that has one. In the model checker, a detector learns only the order of events and
 * cannot measure a period. `stateShowsFinding` therefore simulates the period before it counts the finding.
 */
export const GRACE_PERIOD_BY_FINDING: { readonly [name in FindingName]?: FindingGracePeriod } = {
  'acked-write-lost': { durationField: 'settlingUs', requiresNoFaults: true },
  'dirty-read': { durationField: 'settlingUs', requiresNoFaults: true },
  diverged: {
    durationField: 'settlingUs',
    requiresNoFaults: true,
    requiresQuietNetwork: true,
    canBeReportedAtOnce: true,
  },
  'unacked-but-kept': { durationField: 'deadlineUs', requiresNoFaults: true },
  'refused-at-live-node': { durationField: 'deadlineUs', canBeReportedAtOnce: true },
}

/**
 * The texts of the notes (`out.note`) that make a transition relevant to a detector. kernel/protocol.ts documents them.
 */
const DETECTOR_NOTES: readonly string[] = [
  NOTE_TEXTS.applied,
  NOTE_TEXTS.rolledBack,
  NOTE_TEXTS.suspect,
  NOTE_TEXTS.trust,
  NOTE_TEXTS.decided,
]

/**
 * An automaton that runs the detector for one kind of finding, such as `stale-read`, along every path of the model
 * checker's search. The monitor's states are interned, and each state of the search holds the id of a monitor state.
 *
 * The monitor replaces simulated time by logical time: the order of the clients' invocations and responses. Paths on
 * which the clients saw the same things in the same order therefore share a monitor state, whatever happened in
 * between.
 */
export class FindingMonitor {
  readonly #detector: Detector
  readonly #states = new Interner<MonitorState>()
  /** The memoised results of `advance`: `nextStateIds[stateId].get(localTransition.id)`. */
  readonly #nextStateIds: Map<number, number>[] = []
  readonly #parts = new Interner<unknown>()
  readonly #partIds = new WeakMap<object, number>()
  readonly #texts = new WeakMap<object, string>()
  readonly #relevance: boolean[] = []
  readonly initialStateId: number
  /**
   * Whether the finding depends on the cluster's state, and not just on events. If so, `advance` cannot be memoised.
   */
  readonly readsClusterState: boolean
  /** Undefined if the finding is reported as soon as it occurs. */
  readonly gracePeriod: FindingGracePeriod | undefined
  /**
   * Whether each invocation and response gets its own logical time (see `#nextLogicalTime`). A detector needs that to
   * place another event, such as an election, between two invocations.
   */
  readonly #keepsExactOrder: boolean

  constructor(finding: FindingName, { run, world }: SearchOrigin) {
    const detector = allDetectors.find(({ name }) => name === finding)
    if (detector === undefined) throw new Error(`no detector of ${finding}`)
    this.#detector = detector
    this.readsClusterState = FINDINGS_THAT_READ_CLUSTER.includes(finding)
    this.gracePeriod = GRACE_PERIOD_BY_FINDING[finding]
    this.#keepsExactOrder = this.readsClusterState || finding === 'split-brain' || finding === 'two-leaders'
    const state = run.detectorStates[run.constants.detectors.indexOf(detector)]
    // The detector's state may hold timestamps up to `nowUs`, so logical time starts later. It starts at an even
    // number, because `#nextLogicalTime` reserves odd ones for responses.
    const logicalTime = roundUpToEven(world.nowUs / US_PER_LOGICAL_TIME) + 2
    this.initialStateId = this.#intern({ history: world.history, logicalTime, detectorState: state, isFound: false })
  }

  /** Whether, in this monitor state, the detector has reported the finding and no later event can retract it. */
  isFound(stateId: number): boolean {
    return this.#states.at(stateId).isFound
  }

  /** Whether a node's handling of one input can affect the detector. */
  isRelevant(localTransition: LocalTransition): boolean {
    this.#relevance[localTransition.id] ??= this.#couldMatter(localTransition)
    return this.#relevance[localTransition.id] as boolean
  }

  #couldMatter({ cause, effects, changesAuthority }: LocalTransition): boolean {
    if (changesAuthority || cause.type === 'invoke' || cause.type === 'start' || cause.type === 'act') return true
    const { name } = this.#detector
    // Every transition matters to `converged`, which depends on the messages in flight.
    if (name === 'converged') return true
    if (name === 'refused-at-live-node' && carriesOperationId(cause, effects)) return true
    return effects.some(
      effect =>
        effect.type === 'completed' ||
        (effect.type === 'note' && DETECTOR_NOTES.includes(effect.text)) ||
        (effect.type === 'sent' && name === 'split-brain' && effect.message.info.purpose === 'reply'),
    )
  }

  /**
   * Returns the id of the monitor state that follows `stateId` when a node handles one input. `cluster` must return a
   * view of the cluster after that transition.
   */
  advance(stateId: number, localTransition: LocalTransition, cluster: () => DetectorClusterView): number {
    if (this.readsClusterState) return this.#computeNext(stateId, localTransition, cluster())
    this.#nextStateIds[stateId] ??= new Map()
    const cases = this.#nextStateIds[stateId]
    const cached = cases.get(localTransition.id)
    if (cached !== undefined) return cached
    const after = this.#computeNext(stateId, localTransition, cluster())
    cases.set(localTransition.id, after)
    return after
  }

  /** Whether the detector would report the finding if the run ended here. */
  isFoundAtEnd(stateId: number, cluster: DetectorClusterView): boolean {
    const { history, logicalTime, detectorState } = this.#states.at(stateId)
    const cause: TraceCause = { type: 'act', kind: 'end', label: 'end', nodes: [], links: [], messages: [] }
    const atUs = otherEventUs(logicalTime)
    const context = { ...cluster, nowUs: atUs, history, ended: true, endedWithEventsPending: false, settlingUs: 0 }
    const state = this.#detector.observe(detectorState, { index: atUs, atUs, cause, effects: [] }, context)
    return this.#detector.report(state, context).some(({ final }) => final)
  }

  #computeNext(
    stateId: number,
    { cause, effects, completions }: LocalTransition,
    cluster: DetectorClusterView,
  ): number {
    const { history: past, logicalTime: earlier, detectorState } = this.#states.at(stateId)
    const isInvocation = cause.type === 'invoke'
    const advancesTime = isInvocation || completions.length > 0
    const logicalTime = advancesTime
      ? this.#nextLogicalTime(earlier, isInvocation && completions.length === 0)
      : earlier
    const atUs = advancesTime ? clientEventUs(logicalTime) : otherEventUs(logicalTime)
    let history = past
    if (isInvocation) history = withOperation(history, openOperation(cause, atUs))
    for (const { op, result } of completions)
      history = history.map(item => (item.id === op ? completeOperation(item, result, atUs) : item))
    const event: TraceEvent = { index: atUs, atUs, cause, effects }
    const context: DetectorContext = {
      ...cluster,
      nowUs: atUs,
      history,
      ended: false,
      endedWithEventsPending: false,
      settlingUs: Number.POSITIVE_INFINITY,
    }
    const state = this.#detector.observe(detectorState, event, context)
    const isFound = state !== detectorState && this.#detector.report(state, context).some(({ final }) => final)
    return this.#intern({ history, logicalTime, detectorState: state, isFound })
  }

  /**
   * The logical time of the next invocation or response. Unless `keepsExactOrder` is set, invocations get even times
   * and responses get odd times. Consecutive invocations thus share a time, as do consecutive responses.
   *
   * For example, if Alice and Bob both invoke an operation, the monitor reaches the same state whoever goes first. This
   * is safe because their operations overlap either way.
   */
  #nextLogicalTime(earlier: number, isInvocation: boolean): number {
    if (this.#keepsExactOrder) return earlier + 1
    return (earlier % 2 === 0) === isInvocation ? earlier : earlier + 1
  }

  #intern(state: MonitorState): number {
    const parts = [state.logicalTime, this.#internPart(state.detectorState)]
    for (const op of state.history) parts.push(this.#internPart(op))
    return this.#states.intern(parts.join(), () => state)
  }

  /**
   * Returns a short id for part of a `MonitorState` (an operation, or `detectorState`), for use in that state's key.
   */
  #internPart(value: unknown): number {
    const isObject = typeof value === 'object' && value !== null
    const known = isObject ? this.#partIds.get(value) : undefined
    if (known !== undefined) return known
    const id = this.#parts.intern(this.#textOf(value), () => value)
    if (isObject) this.#partIds.set(value, id)
    return id
  }

  /** A canonical text for any detector state. The states are immutable, so each object is serialised only once. */
  #textOf(value: unknown): string {
    if (typeof value !== 'object' || value === null) return typeof value === 'string' ? `"${value}"` : String(value)
    const known = this.#texts.get(value)
    if (known !== undefined) return known
    const text = this.#serialise(value)
    this.#texts.set(value, text)
    return text
  }

  #serialise(value: object): string {
    if (Array.isArray(value)) return `[${value.map(item => this.#textOf(item)).join()}]`
    if (value instanceof Set) return `{${[...value].map(item => this.#textOf(item)).sort()}}`
    const entries = value instanceof Map ? [...value] : Object.entries(value)
    return `{${entries.map(([name, field]) => `${this.#textOf(name)}:${this.#textOf(field)}`).sort()}}`
  }
}

/** Whether the event delivers or sends a message that carries the id of a client's operation. */
const carriesOperationId = (cause: TraceCause, effects: readonly TraceEffect[]): boolean =>
  [cause, ...effects].some(
    part => (part.type === 'deliver' || part.type === 'sent') && part.message.info.op !== undefined,
  )

const openOperation = ({ node, request }: Extract<TraceCause, { type: 'invoke' }>, atUs: number): Operation => ({
  ...request,
  client: node,
  output: null,
  outcome: 'unknown',
  invokedUs: atUs,
  returnedUs: null,
  gaveUpUs: null,
})

/**
 * Inserts an operation into the history. Simultaneous operations are sorted by id, so that equal histories look the
 * same.
 */
const withOperation = (history: History, operation: Operation): History => {
  const index = history.findIndex(op => op.invokedUs === operation.invokedUs && op.id > operation.id)
  return index < 0 ? [...history, operation] : history.toSpliced(index, 0, operation)
}

const completeOperation = (
  open: Operation,
  result: LocalTransition['completions'][number]['result'],
  atUs: number,
): Operation => {
  if (!isAwaitingReply(open)) return open
  if (result.outcome === 'unknown') return { ...open, ...result, gaveUpUs: atUs }
  const { gaveUpUs: _waiting, ...rest } = open
  return { ...rest, ...result, returnedUs: atUs }
}

const dummyPartitionTransition = (kind: 'cut' | 'heal'): LocalTransition => ({
  id: -1,
  nextLocalStateId: 0,
  timers: [],
  sends: [],
  cause: { type: 'act', kind, label: kind, nodes: [], links: [], messages: [] },
  effects: [],
  completions: [],
  changesAuthority: false,
})
/**
 * These tell `FindingMonitor` that a partition starts or ends. `advance` takes a `LocalTransition`, but a partition is
 * not a transition of any node.
 */
export const DUMMY_PARTITION_TRANSITIONS = {
  cut: dummyPartitionTransition('cut'),
  heal: dummyPartitionTransition('heal'),
}
