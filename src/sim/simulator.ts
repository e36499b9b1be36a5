import type { MessageId, NodeId } from '../kernel/ids.ts'
import { copyJson, isSameJson, type Json } from '../kernel/json.ts'
import type { MessageRecord, TraceEvent } from '../kernel/trace.ts'
import type { NodeView } from '../kernel/view.ts'
import { applyActionWithinStep } from './actions.ts'
import { compileSpec } from './compiled-spec.ts'
import { dispatchEvent } from './deliver.ts'
import { garble } from './garble.ts'
import { heapPop, heapPush } from './queue.ts'
import type { ActionRefusal, LinkSpec, NodeSpec, SimAction, SimSpec } from './spec.ts'
import { createStepContext, endStep } from './step.ts'
import { TIMER_SAMPLE_COUNTERS_PER_NODE } from './timers.ts'
import type { Envelope, InFlightMessage, LinkState, NodeState, World } from './world.ts'

/** Creates the initial world of a run, in which every node is scheduled to start at time 0. */
export const createWorld = (spec: SimSpec): World => {
  const nodes: { [node: string]: NodeState } = {}
  for (const node of spec.nodes) nodes[node.id] = initialNodeState(node)
  const world: World = {
    nowUs: 0,
    nextIndex: 0,
    nextSeq: 0,
    queue: [],
    nodes,
    links: {},
    held: [],
    history: [],
    addresses: { ...spec.addresses },
    sharedStateByStrategy: {},
  }
  for (const { id } of spec.nodes) {
    const event = { type: 'start', node: id, restarted: false, diskKept: false } as const
    heapPush(world.queue, { us: 0, seq: world.nextSeq++, event })
  }
  return world
}

const initialNodeState = ({ clock }: NodeSpec): NodeState => ({
  status: 'down',
  state: null,
  clock: { simulationUs: 0, monotonicUs: 0, ratePpm: clock.ratePpm, offsetUs: clock.offsetUs },
  timers: [],
  timerSampleCounts: new Array(TIMER_SAMPLE_COUNTERS_PER_NODE).fill(0),
  inbox: [],
  busyUntilUs: 0,
  extraCpuUs: 0,
  sendOmissionProbability: 0,
  receiveOmissionProbability: 0,
  invocationCount: 0,
  syncCount: 0,
  syncDoneUs: 0,
  sealCount: 0,
})

/** When the next event is due, in microseconds; undefined if the queue is empty. */
export const nextEventUs = (world: World): number | undefined => world.queue[0]?.us

/** Runs the next event in the queue. Returns undefined if there is none. */
export const runNextEvent = (spec: SimSpec, world: World): TraceEvent | undefined => {
  const next = heapPop(world.queue)
  if (next === undefined) return undefined
  world.nowUs = next.us
  const step = createStepContext(spec, world)
  return endStep(step, dispatchEvent(step, next.event))
}

/** Applies an action to the run at the current time, as an event of its own. A refused action changes nothing. */
export const applyAction = (spec: SimSpec, world: World, action: SimAction): TraceEvent | ActionRefusal => {
  const step = createStepContext(spec, world)
  const result = applyActionWithinStep(step, action)
  return 'refusalReason' in result ? result : endStep(step, result)
}

/**
 * Takes a snapshot from which the run can continue later. The two worlds share only what is never mutated: the
 * operations of the history, and values frozen with `freezeJson`.
 */
export const copyWorld = (world: World): World => ({
  ...copyJson({ ...world, history: [] }),
  history: [...world.history],
})

/**
 * Advances the simulation time to `us` without running an event. It does nothing if `us` is in the past, and throws if
 * an event is due before `us`.
 */
export const idleUntil = (world: World, us: number): void => {
  const nextUs = nextEventUs(world)
  if (nextUs !== undefined && nextUs < us) throw new Error(`an event is due at ${nextUs} µs, before ${us} µs`)
  world.nowUs = Math.max(world.nowUs, us)
}

/** A node's summary of its own state (`Protocol.view`). A node that is down has the role `down` and no data. */
export const nodeView = (spec: SimSpec, world: World, id: NodeId): NodeView => {
  const state = world.nodes[id]?.state
  const compiledNode = compileSpec(spec).nodes.get(id)
  if (state === undefined || state === null || compiledNode === undefined)
    return { role: 'down', values: {}, facts: [] }
  return compiledNode.protocol.view(state)
}

/**
 * The messages in flight, in order of arrival, followed by those that a `hold` action has stopped. A held message has
 * no time of arrival.
 */
export const envelopesInFlight = (
  world: World,
): readonly { readonly envelope: Envelope; readonly arrivesUs: number | null }[] => [
  ...world.queue
    .flatMap(({ us, seq, event }) => (event.type === 'deliver' ? { envelope: event.envelope, arrivesUs: us, seq } : []))
    .sort((a, b) => a.arrivesUs - b.arrivesUs || a.seq - b.seq),
  ...world.held.map(({ envelope }) => ({ envelope, arrivesUs: null })),
]

/**
 * Lists the messages that have been sent but have not arrived yet, in order of arrival. Messages stopped by a `hold`
 * action come last, with `arrivesUs: null`.
 *
 * Each `message` has only metadata, such as the sender and the receiver. To get payloads too, use `envelopesInFlight`.
 */
export const messagesInFlight = (world: World): readonly InFlightMessage[] =>
  envelopesInFlight(world).map(({ envelope, arrivesUs }) => ({ message: envelope.record, arrivesUs }))

/** Whether a message that is in flight or held has a payload in which a bit could be flipped. */
export const canGarble = (world: World, id: MessageId): boolean =>
  envelopesInFlight(world).some(({ envelope }) => envelope.record.id === id && garble(envelope.content) !== undefined)

/**
 * Counts the matching messages that are in flight, including those that a `hold` action has stopped on their way.
 * Detectors may ask after every event, so this function avoids the sorted copy that `envelopesInFlight` makes.
 */
export const countUndeliveredMessages = (world: World, matches: (message: MessageRecord) => boolean): number => {
  let count = 0
  for (const { event } of world.queue) if (event.type === 'deliver' && matches(event.envelope.record)) count++
  for (const { envelope } of world.held) if (matches(envelope.record)) count++
  return count
}

/** Only the direction from `from` to `to` counts. */
export const isLinkCut = (world: World, from: NodeId, to: NodeId): boolean => world.links[from]?.[to]?.cut === true

/**
 * Whether any fault is active. The faults are:
 * - a link that is cut or changed;
 * - a message that a `hold` action has stopped;
 * - a node that is down, paused, slow, omitting messages or Byzantine;
 * - a node whose clock was changed.
 */
export const hasActiveFault = (spec: SimSpec, world: World): boolean =>
  world.held.length > 0 || spec.nodes.some(node => isNodeFaulty(world, node)) || isAnyLinkFaulty(spec, world.links)

const isAnyLinkFaulty = (spec: SimSpec, links: World['links']): boolean => {
  for (const from in links) {
    const row = links[from]
    for (const to in row) {
      const link = row[to]
      if (link !== undefined && (link.cut || hasChangedProperties(spec, from as NodeId, to as NodeId, link)))
        return true
    }
  }
  return false
}

/**
 * Whether any of a link's properties, such as its latency, differs from the start of the run. A cut is not a property.
 */
const hasChangedProperties = (spec: SimSpec, from: NodeId, to: NodeId, { overrides }: LinkState): boolean => {
  if (overrides === undefined) return false
  const original = compileSpec(spec).link(from, to).spec
  return (Object.keys(overrides) as (keyof LinkSpec)[]).some(
    name => !isSameJson(overrides[name] as Json, original[name] as Json),
  )
}

const isNodeFaulty = (world: World, spec: NodeSpec): boolean => {
  const node = world.nodes[spec.id]
  if (node === undefined) return false
  return (
    // Nodes are down until they start at time 0, which is not a fault.
    (node.status !== 'up' && world.nowUs > 0) ||
    node.extraCpuUs > 0 ||
    node.sendOmissionProbability > 0 ||
    node.receiveOmissionProbability > 0 ||
    node.byzantine !== undefined ||
    node.clock.ratePpm !== spec.clock.ratePpm ||
    node.clock.offsetUs !== spec.clock.offsetUs
  )
}
