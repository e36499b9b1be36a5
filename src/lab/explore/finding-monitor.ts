import type { Detector, FindingName } from '../../check/finding.ts'
import { findingDetectors } from '../../check/findings/detectors.ts'
import type { RunContext } from '../../check/run-context.ts'
import type { History, Operation } from '../../kernel/operation.ts'
import type { TraceCause, TraceEffect, TraceEvent } from '../../kernel/trace.ts'
import { Interner } from './interner.ts'
import type { NodeReaction } from './reaction-cache.ts'
import type { SearchOrigin } from './search-origin.ts'

/** What the monitor knows about a path: the clients' history and the detector's state. */
interface MonitorState {
  readonly history: History
  /**
   * Logical time, which only requests and replies advance. They happen at `2 * tick` µs, and other events 1 µs later.
   */
  readonly tick: number
  /** The state of the finding's detector, which only the detector can read. */
  readonly detector: unknown
  readonly isFound: boolean
}

/** What detectors can see of the cluster after a transition. */
export type ClusterSnapshot = Pick<
  RunContext,
  'servers' | 'clients' | 'view' | 'status' | 'faulty' | 'inFlight' | 'initial' | 'invariants'
>

/** Findings that depend on the current state of other nodes. For the rest, the event alone is enough. */
const NEEDS_SNAPSHOT: readonly FindingName[] = [
  'acked-write-lost',
  'unacked-but-kept',
  'dirty-read',
  'diverged',
  'converged',
  'refused-at-live-node',
  'false-suspicion',
  'invariant-broken',
]

/** How long a state must last before the simulator reports a finding in it, and under which conditions. */
export interface FindingWait {
  /** The field of the lab that holds the duration. */
  readonly time: 'settlingUs' | 'deadlineUs'
  /** The time counts only while no fault is active. */
  readonly withoutFaults?: true
  /** The time restarts whenever servers exchange anything but heartbeats. */
  readonly withoutMessages?: true
  /** An event can also decide the finding, without any wait. */
  readonly orAtOnce?: true
}

/**
 * The findings that the simulator can report just because a state has lasted long enough, such as a write that is still
 * missing once the cluster has settled.
 */
export const FINDING_WAITS: { readonly [name in FindingName]?: FindingWait } = {
  'acked-write-lost': { time: 'settlingUs', withoutFaults: true },
  'dirty-read': { time: 'settlingUs', withoutFaults: true },
  diverged: { time: 'settlingUs', withoutFaults: true, withoutMessages: true, orAtOnce: true },
  'unacked-but-kept': { time: 'deadlineUs', withoutFaults: true },
  'refused-at-live-node': { time: 'deadlineUs', orAtOnce: true },
}

/** The protocol notes that detectors read (kernel/protocol.ts). */
const DETECTOR_NOTES = ['applied', 'rolled back', 'suspect', 'trust', 'decided']

/**
 * Runs one finding's detector along every path of a search. It uses logical time, the order of requests and replies, so
 * that paths on which clients saw the same things in the same order share a monitor state, whatever happened in
 * between. In a search from time 0, for example, the first request is at 4 µs, its reply at 6 µs, and everything that
 * nodes do in between at 5 µs. For most findings the order of two requests does not matter either, unless a reply came
 * between them (see `watchesAuthority`).
 */
export class FindingMonitor {
  readonly #detector: Detector
  readonly #states = new Interner<MonitorState>()
  /** The id of the next monitor state, by the ids of the previous one and of the reaction. */
  readonly #cache: Map<number, number>[] = []
  readonly #parts = new Interner<unknown>()
  readonly #partIds = new WeakMap<object, number>()
  readonly #texts = new WeakMap<object, string>()
  readonly #relevance: boolean[] = []
  /** The id of the monitor state in which the search starts. */
  readonly start: number
  /** Whether the detector reads the current state of other nodes, so that its results cannot be cached. */
  readonly needsSnapshot: boolean
  /** Undefined if an event decides the finding, without a wait. */
  readonly wait: FindingWait | undefined
  /**
   * Whether it matters when nodes gained authority, such as by becoming leader. If so, every request and reply gets its
   * own tick.
   */
  readonly #watchesAuthority: boolean

  constructor(finding: FindingName, { run, world }: SearchOrigin) {
    const detector = findingDetectors.find(({ name }) => name === finding)
    if (detector === undefined) throw new Error(`no detector of ${finding}`)
    this.#detector = detector
    this.needsSnapshot = NEEDS_SNAPSHOT.includes(finding)
    this.wait = FINDING_WAITS[finding]
    this.#watchesAuthority = this.needsSnapshot || finding === 'split-brain' || finding === 'two-leaders'
    // The detector continues from its state in the simulator, such as who was elected, so logical time must start after
    // the simulated time. A tick is 2 µs. The first one is even, because `nextTick` gives even ticks to requests.
    const state = run.detectorStates[run.setup.detectors.indexOf(detector)]
    const tick = 2 * Math.ceil(world.nowUs / 4) + 2
    this.start = this.#intern({ history: world.history, tick, detector: state, isFound: false })
  }

  /** Whether the detector has already reported the finding as final, in the monitor state with this id. */
  isFound(stateId: number): boolean {
    return this.#states.at(stateId).isFound
  }

  /** Whether the reaction (what one node does on one event) can affect the detector. */
  isRelevant(reaction: NodeReaction): boolean {
    this.#relevance[reaction.number] ??= this.#couldMatter(reaction)
    return this.#relevance[reaction.number] as boolean
  }

  #couldMatter({ cause, effects, changesAuthority }: NodeReaction): boolean {
    if (changesAuthority || cause.type === 'invoke' || cause.type === 'start' || cause.type === 'act') return true
    const { name } = this.#detector
    // Replicas have converged once the last message has arrived, whatever it contains.
    if (name === 'converged') return true
    if (name === 'refused-at-live-node' && namesOperation(cause, effects)) return true
    return effects.some(
      effect =>
        effect.type === 'completed' ||
        (effect.type === 'note' && DETECTOR_NOTES.includes(effect.text)) ||
        (effect.type === 'sent' && name === 'split-brain' && effect.message.info.purpose === 'reply'),
    )
  }

  /**
   * Returns the id of the monitor state after a reaction (what one node does on one event), given the id `before` it.
   * `cluster` returns the cluster as it is after the reaction. The result is cached unless `needsSnapshot` is set.
   */
  advance(before: number, reaction: NodeReaction, cluster: () => ClusterSnapshot): number {
    if (this.needsSnapshot) return this.#computeNext(before, reaction, cluster())
    this.#cache[before] ??= new Map()
    const cases = this.#cache[before]
    const cached = cases.get(reaction.number)
    if (cached !== undefined) return cached
    const after = this.#computeNext(before, reaction, cluster())
    cases.set(reaction.number, after)
    return after
  }

  /** Whether the finding would be reported if the run ended here. */
  isFoundAtEnd(stateId: number, cluster: ClusterSnapshot): boolean {
    const { history, tick, detector } = this.#states.at(stateId)
    const cause: TraceCause = { type: 'act', kind: 'end', label: 'end', nodes: [], links: [], messages: [] }
    const atUs = 2 * tick + 1
    const snapshot = { ...cluster, nowUs: atUs, history, ended: true, settlingUs: 0 }
    const state = this.#detector.observe(detector, { index: atUs, atUs, cause, effects: [] }, snapshot)
    return this.#detector.report(state, snapshot).some(({ final }) => final)
  }

  #computeNext(before: number, { cause, effects, completions }: NodeReaction, cluster: ClusterSnapshot): number {
    const { history: past, tick: earlier, detector } = this.#states.at(before)
    const isCall = cause.type === 'invoke'
    const advancesTime = isCall || completions.length > 0
    const tick = advancesTime ? this.#nextTick(earlier, isCall && completions.length === 0) : earlier
    const atUs = advancesTime ? 2 * tick : 2 * tick + 1
    let history = past
    if (isCall) history = withCall(history, openOperation(cause, atUs))
    for (const { op, result } of completions)
      history = history.map(item => (item.id === op ? completeOperation(item, result, atUs) : item))
    const event: TraceEvent = { index: atUs, atUs, cause, effects }
    const snapshot: RunContext = {
      ...cluster,
      nowUs: atUs,
      history,
      ended: false,
      settlingUs: Number.POSITIVE_INFINITY,
    }
    const state = this.#detector.observe(detector, event, snapshot)
    const isFound = state !== detector && this.#detector.report(state, snapshot).some(({ final }) => final)
    return this.#intern({ history, tick, detector: state, isFound })
  }

  /**
   * Requests get even ticks and replies odd ones, so that consecutive requests, or replies, share a tick and their
   * order is forgotten.
   */
  #nextTick(earlier: number, isCall: boolean): number {
    if (this.#watchesAuthority) return earlier + 1
    return (earlier % 2 === 0) === isCall ? earlier : earlier + 1
  }

  #intern(state: MonitorState): number {
    const parts = [state.tick, this.#internPart(state.detector)]
    for (const op of state.history) parts.push(this.#internPart(op))
    return this.#states.intern(parts.join(), () => state)
  }

  /** Interns an operation or a detector's state, so that the key of a monitor state stays short. */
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

/** Whether the event delivers or sends a message that belongs to a client's request. */
const namesOperation = (cause: TraceCause, effects: readonly TraceEffect[]): boolean =>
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

/** Inserts an operation into the history. Operations that start at the same tick are sorted by id. */
const withCall = (history: History, call: Operation): History => {
  const index = history.findIndex(op => op.invokedUs === call.invokedUs && op.id > call.id)
  return index < 0 ? [...history, call] : history.toSpliced(index, 0, call)
}

const completeOperation = (
  open: Operation,
  result: NodeReaction['completions'][number]['result'],
  atUs: number,
): Operation => {
  if (open.outcome !== 'unknown' || open.gaveUpUs !== null) return open
  if (result.outcome === 'unknown') return { ...open, ...result, gaveUpUs: atUs }
  const { gaveUpUs: _waiting, ...rest } = open
  return { ...rest, ...result, returnedUs: atUs }
}

const networkReaction = (kind: 'cut' | 'heal'): NodeReaction => ({
  number: -1,
  next: 0,
  timers: [],
  sends: [],
  cause: { type: 'act', kind, label: kind, nodes: [], links: [], messages: [] },
  effects: [],
  completions: [],
  changesAuthority: false,
})
/**
 * A partition and its healing, in the form of a node's reaction to an event, so that `FindingMonitor` can observe them.
 */
export const NETWORK_REACTIONS = { cut: networkReaction('cut'), heal: networkReaction('heal') }
