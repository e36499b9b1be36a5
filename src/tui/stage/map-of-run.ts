import { formatName } from '../../check/format.ts'
import type { ViewName } from '../../course/lesson/page.ts'
import { chosenViewNames } from '../../course/lesson/view-choice.ts'
import { numberFact } from '../../kernel/facts.ts'
import type { NodeId } from '../../kernel/ids.ts'
import { isOpen, isRead, type Operation } from '../../kernel/operation.ts'
import { formatCount } from '../../kernel/plural.ts'
import type { MessageInfo, MessagePurpose } from '../../kernel/protocol.ts'
import type { Fact, NodeView } from '../../kernel/view.ts'
import type { Lab, Zone } from '../../lab/definition/lab.ts'
import { formatStoredValue } from '../../lab/panels/value-text.ts'
import type { MapSelection } from '../../lab/session/possible-commands.ts'
import type { Session } from '../../lab/session/session.ts'
import { isChatter } from '../../lab/story/chatter.ts'
import { outcomeKeyOf } from '../../lab/story/default-sentences.ts'
import { wallClockUs } from '../../sim/clock.ts'
import { sanitizeLine } from '../sanitize.ts'
import type { Style } from '../theme.ts'
import { cardLinesOf, cleanCardLines, fillCardTemplate, maxCardLines, wordTranslatorOf } from './map-card-text.ts'
import type { MapCard, MapMessage, MapPerson, MapView, NodePair } from './map-view.ts'
import { networkOfRun } from './network-of-run.ts'
import { currentStoryLineIndex, openingUs, type VisibleLab } from './running-lab.ts'

const faultOf = (session: Session, id: NodeId): MapCard['fault'] => {
  const status = session.status(id)
  if (status !== 'up') return status
  const state = session.world.nodes[id]
  const misbehaves =
    state?.byzantine !== undefined || (state?.sendOmission ?? 0) > 0 || (state?.receiveOmission ?? 0) > 0
  return misbehaves ? 'wrong' : null
}

/**
 * What is selected on the map, and what each letter key would select. `letters` is empty while no letters are shown.
 */
export interface MapMarks {
  readonly selection: MapSelection | null
  readonly letters: ReadonlyMap<string, MapSelection>
}

const NO_MARKS: MapMarks = { selection: null, letters: new Map() }

const markOf = (
  { selection, letters }: MapMarks,
  target: MapSelection,
): { readonly selected: boolean; readonly letter: string | null } => {
  if (selection === null && letters.size === 0) return { selected: false, letter: null }
  const text = JSON.stringify(target)
  const letter = [...letters].find(([, candidate]) => JSON.stringify(candidate) === text)?.[0] ?? null
  return { selected: JSON.stringify(selection) === text, letter }
}

/**
 * Adds the error of a machine's clock to its facts, because the machine itself cannot know it. Only machines that
 * synchronise their clocks, and so report a correction, get this fact.
 */
const viewWithClock = (session: Session, id: NodeId): NodeView => {
  const view = session.view(id)
  const clock = session.world.nodes[id]?.clock
  if (view.clockCorrectionUs === undefined || clock === undefined) return view
  const ms = Math.round((wallClockUs(clock, session.nowUs) + view.clockCorrectionUs - session.nowUs) / 1000)
  const value = ms === 0 ? 'on time' : `${ms > 0 ? '+' : ''}${ms} ms`
  return { ...view, facts: [{ label: 'clock', value }, ...view.facts] }
}

/** Adds the messages in a frozen machine's inbox to its queue length, because the machine cannot count them itself. */
const withUnread = (view: NodeView, session: Session, id: NodeId): NodeView => {
  if (session.status(id) !== 'paused') return view
  const unread = session.world.nodes[id]?.inbox.filter(({ type }) => type === 'message').length ?? 0
  // A value that is more than the bare number shows a limit. Such a queue might not accept all of them, so it is left
  // unchanged.
  const addUnread = (fact: Fact): Fact =>
    fact.label === 'queue' && fact.amount !== undefined && fact.value === `${fact.amount}`
      ? numberFact(fact.label, fact.amount + unread)
      : fact
  return { ...view, facts: view.facts.map(addUnread) }
}

/** The text of a card that has nothing else to show. */
const STATUS_TEXTS = { up: 'up', paused: 'frozen', down: 'dead' } as const

const cardOf = (session: Session, id: NodeId, marks: MapMarks, cards: Lab['cards']): MapCard => {
  const { lab, event } = session
  const view = withUnread(viewWithClock(session, id), session, id)
  const fault = faultOf(session, id)
  const status = session.status(id)
  // A crashed machine does not show its data.
  const lines = fault === 'down' ? cleanCardLines([lab.words.down ?? '']) : cardLinesOf(lab, id, view, cards)
  return {
    id,
    name: id,
    spot: lab.map[id] ?? { x: 0.5, y: 0.5 },
    lines: lines.length > 0 ? lines : [sanitizeLine(lab.words[status] || STATUS_TEXTS[status])],
    isLeader: view.authority !== undefined,
    fault,
    fresh: event?.effects.some(effect => effect.type === 'note' && effect.node === id) === true,
    ...markOf(marks, { type: 'node', node: id }),
  }
}

const REQUEST_STATE_STYLES: { readonly [state: string]: Style } = {
  answered: 'ok',
  refused: 'bad',
  unanswered: 'strong',
}
const REQUEST_STATE_TEXTS: { readonly [state: string]: string } = {
  answered: 'OK ✓',
  refused: 'no ✗',
  unanswered: 'no answer',
}

/** A client's pending request, or else its latest one. Requests that completed during the lab's set-up are ignored. */
const latestRequestOf = ({ lab, history }: Session, client: string): Operation | undefined => {
  const clientOps = history.filter(op => op.client === client && (op.returnedUs ?? Infinity) > openingUs(lab))
  return clientOps.findLast(isOpen) ?? clientOps.at(-1)
}

/** The state of a request, such as `waits` or `answered`. Empty if there is no request. */
const requestStateOf = (op: Operation | undefined): string =>
  op === undefined ? '' : isOpen(op) ? 'waits' : outcomeKeyOf(op)

const personOf = (session: Session, id: NodeId, marks: MapMarks, cards: Lab['cards']): MapPerson => {
  const { lab } = session
  const node = lab.nodes.find(candidate => candidate.id === id)
  const op = latestRequestOf(session, id)
  const state = requestStateOf(op)
  const template = cards[node?.role ?? '']?.[0]
  const word = wordTranslatorOf(lab)
  // If the lab displays a missing value as `""`, a read can return no text to show.
  const readValue = op?.outcome === 'ok' && isRead(op) ? word(formatStoredValue(op.output)) : ''
  const readText = readValue === '' ? undefined : `${word('reads')} ${readValue}`
  const isStale = readValue !== '' && session.findingsOf('stale-read').some(({ ops }) => ops[0] === op?.id)
  const customText = template === undefined ? undefined : fillCardTemplate(template, session.view(id), word)
  return {
    id,
    name: formatName(id),
    spot: lab.map[id] ?? { x: 0, y: 0.5 },
    beside: node?.at ?? null,
    says:
      session.status(id) === 'paused'
        ? 'frozen'
        : sanitizeLine(lab.words[state] ?? (customText || (readText ?? REQUEST_STATE_TEXTS[state] ?? state))),
    style: isStale ? 'bad' : (REQUEST_STATE_STYLES[state] ?? 'plain'),
    ...markOf(marks, { type: 'node', node: id }),
  }
}

/**
 * The client that represents this one on the map: the first of the clients that share its position in `lab.map`. A
 * machine's id is normally returned unchanged.
 */
const representativeOf = ({ lab, clients }: Session, id: string): string => {
  const spot = lab.map[id]
  return clients.find(other => lab.map[other] === spot) ?? id
}

/**
 * The clients as the map shows them. Clients that share a position become one person, whose status says how many of
 * them wait.
 */
const peopleOf = (session: Session, marks: MapMarks, cards: Lab['cards']): readonly MapPerson[] => {
  const representatives = session.clients.filter(id => representativeOf(session, id) === id)
  return representatives.map(first => {
    const crowd = session.clients.filter(id => representativeOf(session, id) === first)
    const person = personOf(session, first, marks, cards)
    if (crowd.length === 1) return person
    const waiting = crowd.filter(id => requestStateOf(latestRequestOf(session, id)) === 'waits').length
    return {
      ...person,
      name: session.lab.called[first] ?? `${first}-${crowd.at(-1)}`,
      says: waiting === 0 ? 'idle' : formatCount(waiting, 'waits', 'wait'),
      style: waiting > 0 ? 'plain' : 'old',
    }
  })
}

/** The label of a message whose protocol provides none. */
const DEFAULT_MESSAGE_LABELS: { readonly [purpose in MessagePurpose]: string } = {
  request: 'request',
  reply: 'reply',
  replicate: 'copy',
  acknowledge: 'got it',
  heartbeat: 'heartbeat',
  election: 'election',
  repair: 'repair',
  control: 'notice',
}

const messageLabelOf = ({ lab }: Session, { word, purpose }: MessageInfo): string =>
  sanitizeLine(wordTranslatorOf(lab)(word ?? DEFAULT_MESSAGE_LABELS[purpose]))

/** A lost message stays on the map until the story has advanced by this many sentences. */
const LOST_MESSAGE_SENTENCES = 2

const lostMessagesOf = (running: VisibleLab): readonly MapMessage[] => {
  const current = currentStoryLineIndex(running)
  return running.story
    .slice(Math.max(0, current + 1 - LOST_MESSAGE_SENTENCES), current + 1)
    .flatMap(({ arrows }) => arrows.filter(({ lost }) => lost))
    .map(({ from, to, message }) => ({
      id: message.id,
      from,
      to,
      part: 0.5,
      word: messageLabelOf(running.session, message.info),
      state: 'lost',
      selected: false,
      letter: null,
    }))
}

const messagesOf = (running: VisibleLab, marks: MapMarks): readonly MapMessage[] => {
  const { session, chatter } = running
  const { nowUs } = session
  const travelling = session.messagesInFlight
    .filter(({ message }) => chatter || !isChatter(message.info))
    .map(({ message, arrivesUs }): MapMessage => {
      const latencyUs = arrivesUs === null ? 0 : arrivesUs - message.sentUs
      return {
        id: message.id,
        from: message.from,
        to: message.to,
        part: latencyUs > 0 ? Math.max(0, Math.min(1, (nowUs - message.sentUs) / latencyUs)) : 0.5,
        word: messageLabelOf(session, message.info),
        state: arrivesUs === null ? 'held' : 'in-flight',
        ...markOf(marks, { type: 'message', message: message.id }),
      }
    })
  return [...lostMessagesOf(running), ...travelling]
}

const zonesOf = ({ lab, settings }: Session): readonly Zone[] => {
  const values = lab.knobs.flatMap(knob => knob.values.filter(({ name }) => name === settings[knob.name]))
  const zones = values.findLast(value => value.zones !== null)?.zones ?? lab.zones
  return zones.map(zone => ({ ...zone, label: sanitizeLine(zone.label) }))
}

/**
 * The machines to dim. If the page's text highlights a node (`lit` has the highlighted names), these are the other
 * healthy machines that have neither sent nor been sent anything. Otherwise there are none.
 */
const dimmedMachinesOf = (session: Session, lit: readonly string[]): readonly string[] => {
  const { lab, servers, counters } = session
  if (!lab.nodes.some(({ id }) => lit.includes(id))) return []
  const active = Object.entries(counters.linkBytes).flatMap(([from, receivers]) => [from, ...Object.keys(receivers)])
  return servers.filter(id => !lit.includes(id) && !active.includes(id) && faultOf(session, id) === null)
}

/**
 * What the map shows of a run at its cursor. `marks` is the learner's selection. Of the page's `views`, only `cards=`
 * matters, which chooses other templates for the cards. `lit` has the names that the page's text highlights.
 */
export const mapOfRun = (
  running: VisibleLab,
  marks: MapMarks = NO_MARKS,
  views: readonly ViewName[] = [],
  lit: readonly string[] = [],
): MapView => {
  const { session } = running
  const { lab, servers } = session
  const [cardSet] = chosenViewNames(views, 'cards')
  const cards = cardSet === undefined ? lab.cards : { ...lab.cards, ...lab.definition.cardSets?.[cardSet] }
  const isCard = (id: NodeId): boolean => servers.includes(id)
  const { wires, cuts } = networkOfRun(session, running.chatter)
  const representatives = new Map<string, string>(session.clients.map(id => [id, representativeOf(session, id)]))
  const shownAs = (id: string): string => representatives.get(id) ?? id
  const withRepresentatives = <Link extends NodePair>(link: Link): Link => ({
    ...link,
    from: shownAs(link.from),
    to: shownAs(link.to),
  })
  return {
    cards: lab.nodes.filter(({ id }) => isCard(id)).map(({ id }) => cardOf(session, id, marks, cards)),
    people: peopleOf(session, marks, cards),
    messages: messagesOf(running, marks).map(withRepresentatives),
    wires: wires.map(withRepresentatives),
    cuts: cuts.map(withRepresentatives),
    links: servers.flatMap((from, index) =>
      servers.slice(index + 1).flatMap(to => {
        const { selected, letter } = markOf(marks, { type: 'link', from, to })
        return selected || letter !== null ? [{ from, to, letter }] : []
      }),
    ),
    titles: lab.titles,
    zones: zonesOf(session),
    lit: lit.map(shownAs),
    faint: dimmedMachinesOf(session, lit),
    colours: lab.definition.colours ?? {},
    maxCardLines: maxCardLines(lab, cards),
  }
}
