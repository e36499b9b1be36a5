import type { MessageId, NodeId } from '../kernel/ids.ts'
import { copyJson, isSameJson, type Json } from '../kernel/json.ts'
import type { MessageRecord, TraceEvent } from '../kernel/trace.ts'
import type { NodeView } from '../kernel/view.ts'
import { applyActionWithinStep } from './actions.ts'
import { factsByHand } from './by-hand.ts'
import { compileSpec } from './compiled-spec.ts'
import { dispatchEvent } from './deliver.ts'
import { garble } from './garble.ts'
import { heapPop, heapPush } from './queue.ts'
import type { ActionRefusal } from './refusal.ts'
import type { LinkSpec, NodeSpec, SimAction, SimSpec } from './spec.ts'
import { createStepContext, endStep } from './step.ts'
import { TIMER_SAMPLE_COUNTERS_PER_NODE } from './timers.ts'
import type { Envelope, InFlightMessage, LinkState, NodeState, QueueEntry, World } from './world.ts'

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

export const nextEventUs = (world: World): number | undefined => world.queue[0]?.us

export const runNextEvent = (spec: SimSpec, world: World): TraceEvent | undefined => {
  const next = heapPop(world.queue)
  if (next === undefined) return undefined
  world.nowUs = next.us
  const step = createStepContext(spec, world)
  return endStep(step, dispatchEvent(step, next.event))
}

/** The action is an event of its own, at the current time. A refused action changes nothing. */
export const applyAction = (spec: SimSpec, world: World, action: SimAction): TraceEvent | ActionRefusal => {
  const step = createStepContext(spec, world)
  const result = applyActionWithinStep(step, action)
  return 'refusalReason' in result ? result : endStep(step, result)
}

/** The receiver may mutate a message's content. Nothing else in the queue is ever mutated. */
const copyQueueEntry = (entry: QueueEntry): QueueEntry => {
  const { us, seq, event } = entry
  if (event.type !== 'deliver') return entry
  const { record, content, duplicateCount } = event.envelope
  const envelope = { record, content: copyJson(content), duplicateCount }
  return { us, seq, event: { type: 'deliver', node: event.node, envelope } }
}

/**
 * The two worlds share only what is never mutated: the history's operations, most of the queue, and values frozen with
 * `freezeJson`.
 */
export const copyWorld = (world: World): World => {
  const copy: World = copyJson({ ...world, history: [], queue: [] })
  copy.history = [...world.history]
  copy.queue = world.queue.map(copyQueueEntry)
  return copy
}

/** Does nothing if `us` is in the past, and throws if an event is due before `us`. */
export const idleUntil = (world: World, us: number): void => {
  const nextUs = nextEventUs(world)
  if (nextUs !== undefined && nextUs < us) throw new Error(`an event is due at ${nextUs} µs, before ${us} µs`)
  world.nowUs = Math.max(world.nowUs, us)
}

export const nodeView = (spec: SimSpec, world: World, id: NodeId): NodeView => {
  const node = world.nodes[id]
  const protocol = compileSpec(spec).nodes.get(id)?.protocol
  if (!node?.state || protocol === undefined) return { role: 'down', values: {}, facts: [] }
  const view = protocol.view(node.state)
  return node.byHand ? { ...view, facts: [...view.facts, ...factsByHand(protocol, node, world.nowUs)] } : view
}

/** In order of arrival. Held messages come last, and have no time of arrival. */
export const envelopesInFlight = (
  world: World,
): readonly { readonly envelope: Envelope; readonly arrivesUs: number | null }[] => [
  ...world.queue
    .flatMap(({ us, seq, event }) => (event.type === 'deliver' ? { envelope: event.envelope, arrivesUs: us, seq } : []))
    .sort((a, b) => a.arrivesUs - b.arrivesUs || a.seq - b.seq),
  ...world.held.map(({ envelope }) => ({ envelope, arrivesUs: null })),
]

export const messagesInFlight = (world: World): readonly InFlightMessage[] =>
  envelopesInFlight(world).map(({ envelope, arrivesUs }) => ({ message: envelope.record, arrivesUs }))

export const canGarble = (world: World, id: MessageId): boolean =>
  envelopesInFlight(world).some(({ envelope }) => envelope.record.id === id && garble(envelope.content) !== undefined)

/**
 * Includes held messages. Detectors may ask after every event, so this avoids the sorted copy of `envelopesInFlight`.
 */
export const countUndeliveredMessages = (world: World, matches: (message: MessageRecord) => boolean): number => {
  let count = 0
  for (const { event } of world.queue) if (event.type === 'deliver' && matches(event.envelope.record)) count++
  for (const { envelope } of world.held) if (matches(envelope.record)) count++
  return count
}

/** Only the direction from `from` to `to` counts. */
export const isLinkCut = (world: World, from: NodeId, to: NodeId): boolean => world.links[from]?.[to]?.cut === true

/** A held message, a changed link and a changed clock count as faults too. */
export const hasActiveFault = (spec: SimSpec, world: World): boolean =>
  hasFaultBesidesClocks(spec, world) || spec.nodes.some(node => hasChangedClock(world, node))

export const hasFaultBesidesClocks = (spec: SimSpec, world: World): boolean =>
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
    node.byzantine !== undefined
  )
}

const hasChangedClock = (world: World, spec: NodeSpec): boolean => {
  const { ratePpm, offsetUs } = world.nodes[spec.id]?.clock ?? spec.clock
  return ratePpm !== spec.clock.ratePpm || offsetUs !== spec.clock.offsetUs
}
