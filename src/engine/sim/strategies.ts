import type { NodeId } from '../kernel/ids.ts'
import type { JsonObject } from '../kernel/json.ts'
import { copyJson, type Json } from '../kernel/json.ts'
import type { ByzantineContext, ByzantineStrategy, MutableJsonObject, OutgoingMessage } from './strategy.ts'

/** A Byzantine node leaves other fields (terms, versions, ids) alone. */
const PAYLOAD_FIELDS = new Set(['value', 'values', 'decision', 'vote', 'order', 'input', 'output'])

/** A different value of the same type, or 0 for null. */
const alterValue = (value: Json): Json => {
  if (typeof value === 'boolean') return !value
  if (typeof value === 'number') return value + 1
  if (typeof value === 'string') return value === 'attack' ? 'retreat' : value === 'retreat' ? 'attack' : `${value}'`
  if (value === null) return 0
  return Array.isArray(value) ? value.map(alterValue) : mapFields(value as JsonObject, alterValue)
}

const mapFields = (fields: JsonObject, change: (value: Json, name: string) => Json): Json =>
  Object.fromEntries(
    Object.entries(fields).flatMap(([name, value]) => (value === undefined ? [] : [[name, change(value, name)]])),
  )

/** A part that this node signed is altered and signed again. A part that another node signed cannot be changed. */
const falsify = (context: ByzantineContext, message: Json): Json => {
  if (message === null || typeof message !== 'object') return message
  if (Array.isArray(message)) return message.map(item => falsify(context, item))
  const fields = message as JsonObject
  if (typeof fields.tag === 'string' && typeof fields.signer === 'string' && fields.payload !== undefined) {
    if (fields.signer !== context.self) return message
    const { signer, payload, tag } = context.out.sign(falsify(context, fields.payload))
    return { signer, payload, tag }
  }
  return mapFields(fields, (value, name) => (PAYLOAD_FIELDS.has(name) ? alterValue(value) : falsify(context, value)))
}

const emptyState = (): MutableJsonObject => ({})

const silent: ByzantineStrategy = {
  name: 'silent',
  description: 'It follows the protocol but sends nothing to anyone.',
  initial: emptyState,
  onEvent: context => {
    context.runHonestly()
  },
}

const equivocate: ByzantineStrategy = {
  name: 'equivocate',
  description:
    'It tells half of the nodes the truth and the other half something else. Several traitors lie to the same half.',
  initial: emptyState,
  onEvent(context) {
    for (const outgoing of context.runHonestly()) {
      const message =
        audienceOf(context, outgoing.to) === 'group-b' ? falsify(context, outgoing.message) : outgoing.message
      context.send({ ...outgoing, message })
    }
  },
}

/**
 * Byzantine nodes split the others into two audiences, and tell them different things. Colluding nodes share the
 * assignment, so they never contradict each other.
 */
const audienceOf = (context: ByzantineContext, node: NodeId): Json => {
  const entryName = `side of ${node}`
  if (context.sharedState[entryName] === undefined) {
    const assignedCount = Object.keys(context.sharedState).length
    context.sharedState[entryName] = assignedCount % 2 === 0 ? 'group-a' : 'group-b'
  }
  return context.sharedState[entryName]
}

const corruptValues: ByzantineStrategy = {
  name: 'corrupt-values',
  description: 'It falsifies the values in everything that it sends.',
  initial: emptyState,
  onEvent(context) {
    for (const outgoing of context.runHonestly())
      context.send({ ...outgoing, message: falsify(context, outgoing.message) })
  },
}

/** Stops the node's state from growing throughout a run. */
const MAX_REPLAYABLE_MESSAGES = 16

const delayAndReplay: ByzantineStrategy = {
  name: 'delay-replay',
  description: 'It sends everything up to 500 ms late, and now and then repeats an old message.',
  initial: () => ({ sent: [] }),
  onEvent(context) {
    const sent = context.strategyState.sent as unknown as OutgoingMessage[]
    for (const outgoing of context.runHonestly()) {
      context.send({ ...outgoing, delayUs: Math.floor(context.random() * 500_000) })
      sent.push({ to: outgoing.to, message: outgoing.message })
      if (sent.length > MAX_REPLAYABLE_MESSAGES) sent.shift()
      const old = context.random() < 0.25 ? sent[Math.floor(context.random() * sent.length)] : undefined
      if (old !== undefined) context.send({ ...old, delayUs: Math.floor(context.random() * 500_000) })
    }
  },
}

/**
 * Runs two honest copies of a node (twins) under one identity, each with its own state, and each talking to only half
 * of the nodes. No single message reveals this equivocation, because each twin follows the protocol and has valid
 * signatures (Bano et al., "Twins: BFT Systems Made Robust", OPODIS 2021). Colluding nodes all use the same halves.
 */
const twins: ByzantineStrategy = {
  name: 'twins',
  description:
    'It behaves like two honest nodes with one name, each with a state of its own, and each talks to one half of the nodes.',
  initial: () => ({ twin: null }),
  onEvent(context) {
    for (const peer of context.peers) if (!context.colluders.includes(peer)) audienceOf(context, peer)
    context.strategyState.twin ??= copyJson(context.state as unknown as Json)
    const { event } = context
    const senderAudience = event.type === 'message' ? audienceUnlessColluder(context, event.from) : undefined
    if (senderAudience !== 'group-b') sendToAudience(context, 'group-a', context.runHonestly())
    if (senderAudience !== 'group-a')
      runAsSecondTwin(context, () => sendToAudience(context, 'group-b', context.runHonestly(copyJson(event))))
  },
}

const audienceUnlessColluder = (context: ByzantineContext, node: NodeId): Json | undefined =>
  context.colluders.includes(node) ? undefined : audienceOf(context, node)

const sendToAudience = (
  context: ByzantineContext,
  audience: 'group-a' | 'group-b',
  messages: readonly OutgoingMessage[],
): void => {
  for (const outgoing of messages)
    if ((audienceUnlessColluder(context, outgoing.to) ?? audience) === audience) context.send(outgoing)
}

const runAsSecondTwin = (context: ByzantineContext, run: () => void): void => {
  const { disk, memory } = context.state
  const twin = context.strategyState.twin as { disk: Json; memory: Json }
  context.state.disk = twin.disk
  context.state.memory = twin.memory
  run()
  context.strategyState.twin = { disk: context.state.disk, memory: context.state.memory }
  context.state.disk = disk
  context.state.memory = memory
}

/** The strategies that fit any protocol, and that every run therefore has. */
export const genericByzantineStrategies: readonly ByzantineStrategy[] = [
  silent,
  equivocate,
  corruptValues,
  delayAndReplay,
  twins,
]
