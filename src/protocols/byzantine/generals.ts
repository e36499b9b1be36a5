/**
 * The Byzantine generals: Lamport, Shostak and Pease, "The Byzantine Generals Problem", ACM TOPLAS 4(3), 1982. A
 * commander sends an order to n-1 lieutenants, and some of the n generals may be traitors. The paper has two
 * conditions. IC1: all loyal lieutenants obey the same order. IC2: if the commander is loyal, every loyal lieutenant
 * obeys the order that the commander sends.
 *
 * OM(m), section 3, uses oral messages. Each lieutenant relays the order that it received, acting as the commander of
 * an OM(m-1) among the others. It obeys the majority of that order and of the orders that the others report. This
 * tolerates m traitors among more than 3m generals. Section 2 shows that no algorithm can do with fewer: among three
 * generals, a loyal lieutenant cannot tell which of the other two is lying.
 *
 * SM(m), section 4, uses signed messages. An order counts only if it is signed by the commander and by everybody who
 * relayed it, so nobody can invent one. A lieutenant signs and relays each order that it has not seen before. In the
 * end all lieutenants make the same choice from the same set of orders. This tolerates m traitors among any number of
 * generals.
 *
 * Both need assumption A3: the absence of a message can be detected. According to section 6, that requires bounded
 * message delay and synchronised clocks. So time is divided into rounds, which each general counts on its own clock. A
 * message that arrives after its round is ignored, and a missing message counts as RETREAT. Messages that take longer
 * than a round break the algorithm.
 */

import { assertNever } from '../../kernel/assert-never.ts'
import { dataFact, numberFact } from '../../kernel/facts.ts'
import type { NodeId } from '../../kernel/ids.ts'
import type { Json } from '../../kernel/json.ts'
import type { MessageInfo, NodeEvent, Outbox, Protocol, ProtocolState } from '../../kernel/protocol.ts'
import type { Signed } from '../../kernel/signature.ts'
import { msToUs } from '../../kernel/time.ts'
import type { Fact, NodeView } from '../../kernel/view.ts'
import { type ConfigOf, defineOptions, enumOption, numberOption } from '../options.ts'
import { jsonBytes, messageInfo } from '../shared/call-message.ts'
import { afterMs, afterUs } from '../shared/timer.ts'

export const generalsOptions = defineOptions({
  algorithm: enumOption(['oral', 'signed'], { doc: 'How orders travel: by word of mouth, OM(m), or signed, SM(m).' }),
  m: numberOption({
    integer: true,
    min: 0,
    max: 4,
    default: 1,
    doc: 'The m of OM(m) and SM(m): how many rounds of relaying follow the order.',
  }),
  order: enumOption(['attack', 'retreat'], {
    doc: 'The order that the commander gives. The first general by name commands.',
  }),
  tie: enumOption(['retreat', 'commander'], {
    doc: 'What a lieutenant does in OM(m) if half of the reports say attack: retreat, as in the paper, or obey what the commander told it.',
  }),
  atMs: numberOption({ min: 0, default: 100, doc: "When the first order is given, by each general's own clock." }),
  everyMs: numberOption({ min: 0, default: 0, doc: 'The interval between orders; 0 for a single order.' }),
  roundMs: numberOption({ min: 0.001, default: 100, doc: 'How long a round lasts. No message may take longer.' }),
})

type Config = ConfigOf<typeof generalsOptions>
type Order = Config['order']

/** An order and the generals through whom it was relayed. `path` starts with the commander and ends with the sender. */
type Report = { readonly path: readonly NodeId[]; readonly order: Order }
/**
 * The payload of a signed message: the commander's order (once signed, the paper's v:0), or a signed letter that a
 * lieutenant countersigns (v:0:j1:...:jk).
 */
type Letter = { readonly battle: number; readonly order: Order } | { readonly of: Signed<Letter> }
/** `said` holds all that the sender reports to this receiver in one round. `battle` is the `Battle.number`. */
type OralMessage = { readonly t: 'oral'; readonly battle: number; readonly said: readonly Report[] }
type SignedMessage = { readonly t: 'written'; readonly battle: number; readonly letter: Signed<Letter> }
type GeneralsMessage = OralMessage | SignedMessage

/** A general's state in one instance of the algorithm, which agrees on one order. */
type Battle = {
  /** Numbered from 1; 0 before the first battle. */
  readonly number: number
  /** The current round. The commander sends its order in round 0. */
  round: number
  /** OM: the orders received, keyed by path, such as `n1 n3`. */
  received: { [path: string]: Order }
  /** SM: the paper's set V of properly signed orders, in order of arrival. */
  signedOrders: Order[]
  decision: Order | null
}
type Memory = {
  readonly self: NodeId
  /** All generals, sorted by name. The first is the commander. */
  readonly generals: readonly NodeId[]
  config: Config
  battle: Battle
  /** Messages for the next battle that arrived before it started on this general's clock. */
  earlyMessages: { readonly from: NodeId; readonly message: GeneralsMessage }[]
}
/** `dawn` starts the next battle, and `round` ends the current round. */
type Timer = 'dawn' | 'round'
type Out = Outbox<GeneralsMessage, Timer>

/** The capacity of `earlyMessages`. Further early messages are dropped. */
const MAX_EARLY_MESSAGES = 64

const commanderOf = ({ generals }: Memory): NodeId => generals[0] as NodeId

const generalsExcept = ({ generals }: Memory, path: readonly NodeId[]): readonly NodeId[] =>
  generals.filter(general => !path.includes(general))

const isOrder = (order: unknown): order is Order => order === 'attack' || order === 'retreat'

/** Sets the timer for the next battle, if there is one. Battles whose start has already passed are skipped. */
const scheduleNextBattle = ({ config, battle }: Memory, now: number, out: Out): void => {
  const [firstUs, everyUs] = [msToUs(config.atMs), msToUs(config.everyMs)]
  const number = everyUs === 0 ? 1 : Math.max(battle.number + 1, Math.ceil((now - firstUs) / everyUs) + 1)
  const startUs = firstUs + (number - 1) * everyUs
  if (number > battle.number && startUs >= now) out.setTimer('dawn', afterUs(startUs - now))
  else out.cancelTimer('dawn')
}

const decide = ({ battle }: Memory, order: Order, out: Out): void => {
  battle.decision = order
  out.note('decided', { about: `battle ${battle.number}`, value: order })
}

/** Starts the next battle. The commander sends its order, obeys it, and has nothing more to do. */
const startBattle = (memory: Memory, now: number, out: Out): void => {
  const { config, self } = memory
  const everyUs = msToUs(config.everyMs)
  const number = everyUs === 0 ? 1 : Math.round((now - msToUs(config.atMs)) / everyUs) + 1
  memory.battle = { number, round: 0, received: {}, signedOrders: [], decision: null }
  scheduleNextBattle(memory, now, out)
  if (self === commanderOf(memory)) {
    sendOrder(memory, out)
    decide(memory, config.order, out)
    return
  }
  out.setTimer('round', afterMs(config.roundMs))
  const { earlyMessages } = memory
  memory.earlyMessages = []
  for (const { from, message } of earlyMessages) receive(memory, from, message, out)
}

/** OM, step (1), and SM, step (1): the commander sends its order to every lieutenant. */
const sendOrder = (memory: Memory, out: Out): void => {
  const { self, battle, config } = memory
  const { algorithm, order } = config
  const letter = algorithm === 'signed' ? out.sign<Letter>({ battle: battle.number, order }) : undefined
  for (const to of generalsExcept(memory, [self])) {
    if (letter === undefined) out.send(to, { t: 'oral', battle: battle.number, said: [{ path: [self], order }] })
    else out.send(to, { t: 'written', battle: battle.number, letter })
  }
}

const endRound = (memory: Memory, out: Out): void => {
  const { battle, config } = memory
  const isLast = battle.round >= config.m
  if (!isLast && config.algorithm === 'oral') relayOrders(memory, out)
  battle.round += 1
  if (!isLast) out.setTimer('round', afterMs(config.roundMs))
  else if (config.algorithm === 'oral') decide(memory, majorityOrder(memory, [commanderOf(memory)]), out)
  // SM's choice(V): the order in V if there is exactly one, otherwise RETREAT. With at most m traitors and no late
  // messages, every loyal lieutenant has the same V.
  else decide(memory, battle.signedOrders.length === 1 ? (battle.signedOrders[0] as Order) : 'retreat', out)
}

// OM(m): oral messages.

/** The order received along `path`. A missing message counts as RETREAT. */
const orderReceivedVia = ({ battle }: Memory, path: readonly NodeId[]): Order => {
  const key = path.join(' ')
  return Object.hasOwn(battle.received, key) ? (battle.received[key] as Order) : 'retreat'
}

/** All paths of the given length along which an order can reach this general. */
const pathsOfLength = (memory: Memory, length: number): readonly (readonly NodeId[])[] =>
  length === 1
    ? [[commanderOf(memory)]]
    : pathsOfLength(memory, length - 1).flatMap(path =>
        generalsExcept(memory, [...path, memory.self]).map(general => [...path, general]),
      )

/** Step (2): relays each order of this round to every general who is not on its path. */
const relayOrders = (memory: Memory, out: Out): void => {
  const { self, battle } = memory
  const paths = pathsOfLength(memory, battle.round + 1)
  for (const to of generalsExcept(memory, [self])) {
    const said = paths
      .filter(path => !path.includes(to))
      .map(path => ({ path: [...path, self], order: orderReceivedVia(memory, path) }))
    if (said.length > 0) out.send(to, { t: 'oral', battle: battle.number, said })
  }
}

/**
 * Step (3): the majority of the order received along `path` and the orders that OM(m-1) yields for each of the other
 * lieutenants. The recursion ends at a path with m relays, and the `tie` option settles a draw.
 */
const majorityOrder = (memory: Memory, path: readonly NodeId[]): Order => {
  const { self, config } = memory
  const direct = orderReceivedVia(memory, path)
  if (path.length > config.m) return direct
  const relayed = generalsExcept(memory, [...path, self]).map(general => majorityOrder(memory, [...path, general]))
  const attacks = [direct, ...relayed].filter(order => order === 'attack').length
  const retreats = relayed.length + 1 - attacks
  if (attacks === retreats) return config.tie === 'commander' ? direct : 'retreat'
  return attacks > retreats ? 'attack' : 'retreat'
}

/** Whether `path` starts at the commander and consists of distinct generals other than this one. */
const isValidPath = (memory: Memory, path: readonly NodeId[]): boolean =>
  path[0] === commanderOf(memory) &&
  new Set(path).size === path.length &&
  path.every(general => general !== memory.self && memory.generals.includes(general))

/**
 * A report counts only if its sender is the last general on its path, it arrives in time for its round, and it is the
 * first for that path.
 */
const receiveOral = (memory: Memory, from: NodeId, { said }: OralMessage, out: Out): void => {
  const { battle, config } = memory
  for (const { path, order } of said) {
    if (!isValidPath(memory, path) || path.at(-1) !== from || path.length > config.m + 1 || !isOrder(order)) continue
    const key = path.join(' ')
    // A path of k generals belongs to round k - 1, so that round is over.
    if (path.length <= battle.round) out.note('too late', { path: key })
    else if (!Object.hasOwn(battle.received, key)) battle.received[key] = order
  }
}

// SM(m): signed messages.

/**
 * Returns the order, its battle, and its signers as `path`, starting with the commander; undefined if a signature is
 * forged or the letter contains no order.
 */
const verifyLetter = (
  letter: Signed<Letter>,
  out: Out,
): { order: Order; battle: number; path: NodeId[] } | undefined => {
  const path: NodeId[] = []
  for (let layer = letter; ; ) {
    const { signer, payload } = layer
    if (!out.verify(layer) || typeof payload !== 'object' || payload === null) return undefined
    path.unshift(signer)
    if ('of' in payload) layer = payload.of
    else return isOrder(payload.order) ? { order: payload.order, battle: payload.battle, path } : undefined
  }
}

/**
 * Step (2): adds a new order to V and, unless it has already been relayed m times, signs it and relays it to every
 * general who has not signed it. Invalid and late letters are only noted.
 */
const receiveSigned = (memory: Memory, { letter }: SignedMessage, out: Out): void => {
  const { battle, config, self } = memory
  const verified = verifyLetter(letter, out)
  if (verified === undefined || verified.battle !== battle.number || !isValidPath(memory, verified.path)) {
    out.note('no proper letter', null)
    return
  }
  const { order, path } = verified
  if (path.length <= battle.round) {
    out.note('too late', { path: path.join(' ') })
    return
  }
  if (battle.signedOrders.includes(order)) return
  battle.signedOrders.push(order)
  if (path.length > config.m) return
  const countersigned = out.sign<Letter>({ of: letter })
  for (const to of generalsExcept(memory, [...path, self]))
    out.send(to, { t: 'written', battle: battle.number, letter: countersigned })
}

const receive = (memory: Memory, from: NodeId, message: GeneralsMessage, out: Out): void => {
  const { battle, config, earlyMessages, self } = memory
  if (message.battle === battle.number + 1 && earlyMessages.length < MAX_EARLY_MESSAGES)
    earlyMessages.push({ from, message })
  else if (message.battle !== battle.number || self === commanderOf(memory)) return
  else if (battle.decision !== null) out.note('too late', null)
  else if (message.t === 'oral' && config.algorithm === 'oral') receiveOral(memory, from, message, out)
  else if (message.t === 'written' && config.algorithm === 'signed') receiveSigned(memory, message, out)
}

const on = (
  { memory }: ProtocolState<null, Memory>,
  event: NodeEvent<GeneralsMessage, Timer, Partial<Config>>,
  out: Out,
): void => {
  switch (event.type) {
    case 'started':
      scheduleNextBattle(memory, event.now, out)
      break
    case 'message':
      receive(memory, event.from, event.message, out)
      break
    case 'timer':
      if (event.timer === 'dawn') startBattle(memory, event.now, out)
      else endRound(memory, out)
      break
    case 'request':
      out.complete(event.request.id, { outcome: 'fail', reason: 'a general takes no requests' })
      break
    case 'configured':
      memory.config = generalsOptions.withDefaults(event.config)
      scheduleNextBattle(memory, event.now, out)
      break
    case 'synced':
      break
    default:
      assertNever(event)
  }
}

/**
 * The facts that show on what a lieutenant bases its decision: which signed orders it holds, or who reported which
 * order. With m > 1, oral reports are only counted.
 */
const evidenceFacts = ({ battle, config }: Memory): readonly Fact[] => {
  if (config.algorithm === 'signed')
    return [dataFact('holds', battle.signedOrders.length > 1 ? 'both' : (battle.signedOrders[0] ?? 'nothing'))]
  const entries = Object.entries(battle.received)
  if (config.m > 1) return [numberFact('reports', entries.length)]
  return entries
    .map(([path, value]) => dataFact(path.split(' ').at(-1) ?? '', value))
    .toSorted((a, b) => (a.label < b.label ? -1 : 1))
}

/**
 * One fact for each other general's report, in a fixed order. For example, `report 1` is `n1 attack`. Only for OM(1),
 * where each general reports just one order.
 */
const reportFacts = ({ battle, generals, self }: Memory): readonly Fact[] => {
  const orderBySender = new Map(Object.entries(battle.received).map(([path, order]) => [path.split(' ').at(-1), order]))
  return generals
    .filter(general => general !== self)
    .map((general, index) => ({
      label: `report ${index + 1}`,
      value: `${general} ${orderBySender.get(general) ?? '-'}`,
    }))
}

const view = ({ memory }: ProtocolState<null, Memory>): NodeView => {
  const { battle, config, self } = memory
  const { decision, signedOrders, number } = battle
  const values = decision === null ? {} : { order: { value: decision, version: `battle ${number}`, op: null } }
  const commander = commanderOf(memory)
  if (self === commander) return { role: 'commander', values, facts: [dataFact('order', config.order)] }
  const facts = [
    ...evidenceFacts(memory),
    ...(signedOrders.length > 1 ? [{ label: 'proof', value: `${commander} signed two orders` }] : []),
    ...(decision === null ? [] : [dataFact('decides', decision)]),
    ...(config.algorithm === 'oral' && config.m === 1 ? reportFacts(memory) : []),
  ]
  return { role: 'lieutenant', values, facts }
}

/**
 * Formats a letter in the paper's notation. `attack:n1:n2` means that the commander n1 ordered an attack and n2 relayed
 * it.
 */
const formatLetter = ({ signer, payload }: Signed<Letter>): string =>
  `${'of' in payload ? formatLetter(payload.of) : payload.order}:${signer}`

const describe = (m: GeneralsMessage): MessageInfo => {
  const bytes = jsonBytes(m as Json)
  if (m.t === 'written')
    return messageInfo(formatLetter(m.letter), 'of' in m.letter.payload ? 'replicate' : 'request', bytes)
  const [first, ...more] = m.said
  const { path = [], order = 'retreat' } = first ?? {}
  if (path.length === 1) return messageInfo(order, 'request', bytes, null, order)
  if (more.length > 0) return messageInfo(`${m.said.length} reports`, 'replicate', bytes)
  return messageInfo(`${path.at(-2)} said ${order}`, 'replicate', bytes, null, order)
}

/** A general in the Byzantine generals problem: the commander if it is the first by name, otherwise a lieutenant. */
export const generals: Protocol<null, Memory, GeneralsMessage, Timer, Partial<Config>> = {
  name: 'generals',
  revision: 2,
  boot: (self, peers, _disk, config) => ({
    disk: null,
    memory: {
      self,
      generals: [self, ...peers].sort(),
      config: generalsOptions.withDefaults(config),
      battle: { number: 0, round: 0, received: {}, signedOrders: [], decision: null },
      earlyMessages: [],
    },
  }),
  on,
  view,
  describe,
  noteSentences: { decided: '{node} {decides|decide} to {value}' },
}
