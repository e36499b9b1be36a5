import { type MessageId, messageId, type NodeId } from '../kernel/ids.ts'
import { copyJson, type Json } from '../kernel/json.ts'
import { lookup } from '../kernel/lookup.ts'
import type { MessageInfo } from '../kernel/protocol.ts'
import { msToUs } from '../kernel/time.ts'
import type { LossReason, MessageRecord } from '../kernel/trace.ts'
import { type CompiledSpec, compileSpec } from './compiled-spec.ts'
import { sampleDurationUs } from './distribution.ts'
import type { Word64 } from './fnv.ts'
import { RANDOM_STREAM_IDS, randomSubstreamIdOf, sampleUniform } from './random.ts'
import type { LinkSpec, SimSpec } from './spec.ts'
import { compiledNodeOf, nodeStateOf, type StepContext, scheduleEvent } from './step.ts'
import type { Envelope, LinkState, World } from './world.ts'

export const getOrCreateLinkState = (world: World, from: NodeId, to: NodeId): LinkState => {
  world.links[from] ??= {}
  const known = lookup(world.links[from], to)
  if (known !== undefined) return known
  world.links[from][to] = { sent: 0, cut: false, busyUntilUs: 0, lastArrivalUs: 0 }
  return world.links[from][to]
}

const propertiesOf = (compiledSpec: CompiledSpec, link: LinkState, from: NodeId, to: NodeId): LinkSpec => {
  const { spec } = compiledSpec.link(from, to)
  return link.overrides === undefined ? spec : { ...spec, ...link.overrides }
}

const freeUsOf = (world: World, link: LinkState, line: string | null): number =>
  line === null ? link.busyUntilUs : (lookup(world.lineBusyUntilUs ?? {}, line) ?? 0)

/** How long a message would now wait for bandwidth, on the fullest link that the node has sent on. */
export const longestBacklogUs = (spec: SimSpec, world: World, from: NodeId): number => {
  const freeTimesUs = Object.entries(world.links[from] ?? {}).map(([to, link]) =>
    freeUsOf(world, link, propertiesOf(compileSpec(spec), link, from, to as NodeId).line),
  )
  return Math.max(world.nowUs, ...freeTimesUs) - world.nowUs
}

/** An address that is not in the table is taken as a node's id. */
const resolveAddress = (step: StepContext, address: NodeId): NodeId | null => {
  const entry = lookup(step.world.addresses, address)
  if (entry !== undefined) return entry
  return step.compiledSpec.nodes.has(address) ? address : null
}

/**
 * The message counts as sent now, but enters its link only after `departureDelayUs`, which is normally the sender's CPU
 * time. Cutting the link after this call does not stop the message.
 *
 * `content` is not copied for the receiver, so the caller must not keep a reference to it.
 */
export const transmit = (
  step: StepContext,
  from: NodeId,
  address: NodeId,
  content: Json,
  departureDelayUs: number,
): void => {
  const { world } = step
  const to = resolveAddress(step, address)
  const link = getOrCreateLinkState(world, from, to ?? address)
  // `nextIndex` still refers to the event being processed, because `endStep` has not incremented the index yet.
  const currentEventIndex = world.nextIndex
  const message: MessageRecord = {
    id: messageId(from, to ?? address, ++link.sent),
    from,
    to: to ?? address,
    info: compiledNodeOf(step, from).protocol.describe(content),
    sentUs: world.nowUs,
    sentAt: currentEventIndex,
  }
  const departsUs = world.nowUs + departureDelayUs
  const lossReason = to === null ? 'no-such-address' : enterLink(step, link, message, content, departsUs)
  if (lossReason === undefined) return
  step.effects.push({ type: 'lost', message, reason: lossReason })
  lostContents.set(message, content)
}

/** A message that is lost as it leaves is never in the world, and the trace has no contents. */
const lostContents = new WeakMap<MessageRecord, Json>()

/** `message` has to be the very object in the `lost` effect. */
export const contentLostAtSender = (message: MessageRecord): Json | undefined => lostContents.get(message)

/** Includes held messages. */
export const contentInFlight = ({ queue, held }: World, id: MessageId): Json | undefined => {
  for (const { event } of queue)
    if (event.type === 'deliver' && event.envelope.record.id === id) return event.envelope.content
  return held.find(({ envelope }) => envelope.record.id === id)?.envelope.content
}

/** A message from a node to itself bypasses the link, so it has no latency and the link cannot lose it. */
const enterLink = (
  step: StepContext,
  link: LinkState,
  record: MessageRecord,
  content: Json,
  departsUs: number,
): LossReason | undefined => {
  const { from, to } = record
  if (from === to) {
    step.effects.push({ type: 'sent', message: record })
    scheduleEvent(step, departsUs, { type: 'deliver', node: to, envelope: { record, content, duplicateCount: 0 } })
    return undefined
  }
  const properties = propertiesOf(step.compiledSpec, link, from, to)
  const { randomSubstream: substream } = step.compiledSpec.link(from, to)
  const reason = lossAtSender(step, link, properties, record.info, from, substream)
  if (reason !== undefined) return reason
  const transmittedUs = queueForLine(step.world, link, properties, record.info.bytes, departsUs)
  if (transmittedUs === undefined) return 'queue-full'
  if (sampleBernoulli(step, RANDOM_STREAM_IDS.loss, substream, link.sent, properties.loss)) return 'lost'
  const isDuplicated = sampleBernoulli(step, RANDOM_STREAM_IDS.duplicate, substream, link.sent, properties.duplicate)
  scheduleArrival(
    step,
    link,
    properties,
    { record, content, duplicateCount: isDuplicated ? 1 : 0 },
    substream,
    link.sent,
    transmittedUs,
  )
  if (isDuplicated) sendDuplicate(step, record, copyJson(content), 1, transmittedUs)
  return undefined
}

const lossAtSender = (
  step: StepContext,
  link: LinkState,
  properties: LinkSpec,
  info: MessageInfo,
  from: NodeId,
  substream: Word64,
): LossReason | undefined => {
  if (
    sampleBernoulli(
      step,
      RANDOM_STREAM_IDS.sendOmission,
      substream,
      link.sent,
      nodeStateOf(step, from).sendOmissionProbability,
    )
  )
    return 'send-omission'
  if (link.cut) return 'cut'
  return properties.mtu !== null && info.bytes > properties.mtu ? 'too-big' : undefined
}

/** Deterministic, like `sampleUniform`. */
export const sampleBernoulli = (
  step: StepContext,
  stream: number,
  substream: Word64,
  ordinal: number,
  probability: number,
): boolean =>
  probability > 0 && (probability >= 1 || sampleUniform(step.spec.seed, stream, substream, ordinal) < probability)

/**
 * Returns the time at which the message's last byte is sent, or undefined if the queue is full. An idle line accepts a
 * message of any size, because the message does not have to wait.
 */
const queueForLine = (
  world: World,
  link: LinkState,
  { bandwidth, queueBytes, line }: LinkSpec,
  bytes: number,
  departsUs: number,
): number | undefined => {
  if (bandwidth === null) return departsUs
  const backlogUs = Math.max(0, freeUsOf(world, link, line) - departsUs)
  const backlogBytes = (backlogUs * bandwidth) / 1e6
  if (queueBytes !== null && backlogUs > 0 && backlogBytes + bytes > queueBytes) return undefined
  const transmittedUs = departsUs + backlogUs + Math.ceil((bytes * 1e6) / bandwidth)
  if (line !== null) {
    world.lineBusyUntilUs ??= {}
    world.lineBusyUntilUs[line] = transmittedUs
  } else link.busyUntilUs = transmittedUs
  return transmittedUs
}

const scheduleArrival = (
  step: StepContext,
  link: LinkState,
  properties: LinkSpec,
  envelope: Envelope,
  substream: Word64,
  ordinal: number,
  transmittedUs: number,
): void => {
  const { seed } = step.spec
  let arrivesUs =
    transmittedUs +
    sampleDurationUs(properties.latencyMs, properties.minMs, () =>
      sampleUniform(seed, RANDOM_STREAM_IDS.latency, substream, ordinal),
    )
  if (sampleBernoulli(step, RANDOM_STREAM_IDS.reorder, substream, ordinal, properties.reorder)) {
    arrivesUs += msToUs(properties.reorderMs * sampleUniform(seed, RANDOM_STREAM_IDS.reorderDelay, substream, ordinal))
  }
  if (properties.fifo) {
    arrivesUs = Math.max(arrivesUs, link.lastArrivalUs)
    link.lastArrivalUs = arrivesUs
  }
  step.effects.push({ type: 'sent', message: envelope.record })
  scheduleEvent(step, arrivesUs, { type: 'deliver', node: envelope.record.to, envelope })
}

/**
 * `duplicateNumber` counts from 1. Cuts, random loss and the bandwidth limit do not apply to a duplicate, because the
 * original has already got past them.
 */
export const sendDuplicate = (
  step: StepContext,
  original: MessageRecord,
  content: Json,
  duplicateNumber: number,
  transmittedUs: number,
): void => {
  const record = { ...original, id: `${original.id}+${duplicateNumber}` as MessageId }
  const link = getOrCreateLinkState(step.world, record.from, record.to)
  const properties = propertiesOf(step.compiledSpec, link, record.from, record.to)
  const envelope: Envelope = { record, content, duplicateCount: 0 }
  // The new id makes the duplicate's latency independent of the original's.
  const substream = randomSubstreamIdOf(record.id)
  const ordinal = 0
  scheduleArrival(step, link, properties, envelope, substream, ordinal, transmittedUs)
}
