import { named } from '../../check/wording.ts'
import type { ViewName } from '../../course/lesson/page.ts'
import { chosenIn } from '../../course/lesson/view-choice.ts'
import type { NodeId } from '../../kernel/ids.ts'
import type { Json } from '../../kernel/json.ts'
import { lookup } from '../../kernel/lookup.ts'
import { isOpen, type Operation } from '../../kernel/operation.ts'
import type { Copy, Fact, NodeView } from '../../kernel/view.ts'
import type { Lab } from '../../lab/definition/lab.ts'
import type { Selection } from '../../lab/session/possible-commands.ts'
import type { Session } from '../../lab/session/session.ts'
import { isChatter } from '../../lab/story/chatter.ts'
import { endingOf } from '../../lab/story/usual-sentences.ts'
import { wallUs } from '../../sim/clock.ts'
import { sanitizeLine } from '../plain.ts'
import type { Style } from '../theme.ts'
import type { MapCard, MapMessage, MapPerson, MapView } from './map-view.ts'
import { networkOfRun } from './network-of-run.ts'
import { currentLine, openingUs, type SeenLab } from './running-lab.ts'

const text = (value: Json): string => {
  if (value === null || (Array.isArray(value) && value.length === 0)) return 'nothing'
  if (Array.isArray(value)) return value.map(text).join(' ')
  return typeof value === 'string' ? value : JSON.stringify(value)
}

const copyText = ({ value, siblings }: Copy, word: (of: string) => string): string =>
  siblings !== undefined && siblings.length > 1
    ? word([...new Set(siblings.map(one => text(one.value)))].sort().join('+'))
    : word(text(value))

/** As many words as fit on a line of the widest card: `{entries|wrap}` goes on in the next line. */
const CARD_LINE = /(.{1,10})(?: |$)/g

const TIMES = ['never', 'once', 'twice']

/** Fills the lines of a card: `{room}` is the value of a key, `{role}` the role, `{queue}` a fact; `{asked|times}` a number as `twice`. */
const filled = (template: string, view: NodeView, word: (of: string) => string): string =>
  template.replace(/\{([^{}|]+)(?:\|(times|wrap))?\}/g, (_, name: string, form?: string) => {
    const copy = lookup(view.values, name)
    const fact = view.facts.find(({ label }) => label === name)
    const unsure = view.facts.find(({ label }) => label === `${name}?`)
    if (unsure !== undefined) return `${word(unsure.value)}?`
    const none = `no ${name}`
    const missing = word(none) === none ? word('nothing') : word(none)
    const value = copy ? copyText(copy, word) : name === 'role' ? word(view.role) : fact ? word(fact.value) : missing
    if (form === 'wrap') return value.replace(CARD_LINE, '$1\n')
    return form === undefined ? value : (TIMES[Number(value)] ?? `${value} times`)
  })

/** Whether a line is about a fact that the machine does not have yet, and the lab has no words for that: `{no price: ""}`. */
const isVoid = (template: string, view: NodeView, word: (of: string) => string): boolean =>
  [...template.matchAll(/\{([^{}|]+)/g)].some(
    ([, name = '']) =>
      word(`no ${name}`) === '' &&
      lookup(view.values, name) === undefined &&
      !view.facts.some(({ label }) => label === name),
  )

/** What a card says where the lab has nothing of its own: what the machine holds, and the first of its facts. */
const usualLines = (view: NodeView, word: (of: string) => string): readonly string[] => [
  ...(Object.keys(view.values).length === 0 ? ['empty'] : []),
  ...Object.entries(view.values).map(([key, copy]) => `${key} = ${copyText(copy, word)}`),
  ...(view.term === undefined ? [] : [`term ${view.term}`]),
  ...view.facts.slice(0, 2).map(({ label, value }) => `${label} ${value}`),
  word(view.role),
]

const wordsOf =
  ({ words }: Lab) =>
  (word: string): string =>
    words[word] ?? word

const troubleOf = (session: Session, id: NodeId): MapCard['trouble'] => {
  const status = session.status(id)
  if (status !== 'up') return status
  const state = session.world.nodes[id]
  const isWrong = state?.byzantine !== undefined || (state?.sendOmission ?? 0) > 0 || (state?.receiveOmission ?? 0) > 0
  return isWrong ? 'wrong' : null
}

/** What is chosen on the map, and the letters that choose something. */
export interface Marks {
  readonly selection: Selection | null
  readonly letters: ReadonlyMap<string, Selection>
}

const NO_MARKS: Marks = { selection: null, letters: new Map() }

const markOf = (
  { selection, letters }: Marks,
  own: Selection,
): { readonly selected: boolean; readonly letter: string | null } => {
  if (selection === null && letters.size === 0) return { selected: false, letter: null }
  const text = JSON.stringify(own)
  const letter = [...letters].find(([, one]) => JSON.stringify(one) === text)?.[0] ?? null
  return { selected: JSON.stringify(selection) === text, letter }
}

/** No machine knows how wrong its clock is, so the map adds that to its facts. */
const viewWithClock = (session: Session, id: NodeId): NodeView => {
  const view = session.view(id)
  const clock = session.world.nodes[id]?.clock
  if (view.clockCorrectionUs === undefined || clock === undefined) return view
  const ms = Math.round((wallUs(clock, session.nowUs) + view.clockCorrectionUs - session.nowUs) / 1000)
  const value = ms === 0 ? 'on time' : `${ms > 0 ? '+' : ''}${ms} ms`
  return { ...view, facts: [{ label: 'clock', value }, ...view.facts] }
}

/** A frozen machine cannot count what arrives, so the map adds that to its queue. */
const withUnread = (view: NodeView, session: Session, id: NodeId): NodeView => {
  if (session.status(id) !== 'paused') return view
  const unread = session.world.nodes[id]?.inbox.filter(({ type }) => type === 'message').length ?? 0
  const isQueue = ({ label, value }: Fact): boolean => label === 'queue' && /^\d+$/.test(value)
  return {
    ...view,
    facts: view.facts.map(one => (isQueue(one) ? { ...one, value: `${Number(one.value) + unread}` } : one)),
  }
}

const tidied = (lines: readonly string[]): readonly string[] =>
  lines.flatMap(line => line.split('\n').map(sanitizeLine)).filter(line => line.trim() !== '')

/** A machine keeps its view until its next event, which is many frames away. */
const knownLines = new WeakMap<
  NodeView,
  { readonly templates: readonly string[] | undefined; readonly lines: readonly string[] }
>()

const linesOf = (lab: Lab, id: NodeId, view: NodeView, cards: Lab['cards']): readonly string[] => {
  const templates = cards[lab.nodes.find(node => node.id === id)?.role ?? '']
  const known = knownLines.get(view)
  if (known !== undefined && known.templates === templates) return known.lines
  const word = wordsOf(lab)
  const own = templates?.filter(template => !isVoid(template, view, word))
  const lines = tidied(own?.map(template => filled(template, view, word)) ?? usualLines(view, word))
  knownLines.set(view, { templates, lines })
  return lines
}

/** What a card says when it has nothing else to show. */
const STATUS_WORDS = { up: 'up', paused: 'frozen', down: 'dead' } as const

const cardOf = (session: Session, id: NodeId, marks: Marks, cards: Lab['cards']): MapCard => {
  const { lab, event } = session
  const view = withUnread(viewWithClock(session, id), session, id)
  const trouble = troubleOf(session, id)
  const status = session.status(id)
  // A dead machine shows nothing of what it holds.
  const lines = trouble === 'down' ? tidied([lab.words.down ?? '']) : linesOf(lab, id, view, cards)
  return {
    id,
    name: id,
    spot: lab.map[id] ?? { x: 0.5, y: 0.5 },
    lines: lines.length > 0 ? lines : [sanitizeLine(lab.words[status] || STATUS_WORDS[status])],
    leads: view.authority !== undefined,
    trouble,
    fresh: event?.effects.some(effect => effect.type === 'note' && effect.node === id) === true,
    ...markOf(marks, { type: 'node', node: id }),
  }
}

const STYLES: { readonly [state: string]: Style } = {
  waits: 'unknown',
  answered: 'ok',
  refused: 'bad',
  unanswered: 'unknown',
}
const SAYS: { readonly [state: string]: string } = { answered: 'OK ✓', refused: 'no ✗', unanswered: 'no answer' }

/** What a client still waits for, or else its latest request. What was over when the learner came is no news. */
const latestOf = ({ lab, history }: Session, client: string): Operation | undefined => {
  const own = history.filter(op => op.client === client && (op.returnedUs ?? Infinity) > openingUs(lab))
  return own.findLast(isOpen) ?? own.at(-1)
}

/** `waits`, `answered`, ...: how a request stands. */
const stateOf = (op: Operation | undefined): string => (op === undefined ? '' : isOpen(op) ? 'waits' : endingOf(op))

const personOf = (session: Session, id: NodeId, marks: Marks, cards: Lab['cards']): MapPerson => {
  const { lab } = session
  const node = lab.nodes.find(one => one.id === id)
  const op = latestOf(session, id)
  const state = stateOf(op)
  const template = cards[node?.role ?? '']?.[0]
  const word = wordsOf(lab)
  // A lab in which nothing is `""` has answers without a value.
  const got = op?.outcome === 'ok' && (op.kind === 'read' || op.kind === 'get') ? word(text(op.output)) : ''
  const read = got === '' ? undefined : `${word('reads')} ${got}`
  const isStale = got !== '' && session.sightings('stale-read').some(({ ops }) => ops[0] === op?.id)
  const own = template === undefined ? undefined : filled(template, session.view(id), word)
  return {
    id,
    name: named(id),
    spot: lab.map[id] ?? { x: 0, y: 0.5 },
    beside: node?.at ?? null,
    says:
      session.status(id) === 'paused'
        ? 'frozen'
        : sanitizeLine(lab.words[state] ?? (own || (read ?? SAYS[state] ?? state))),
    style: isStale ? 'bad' : (STYLES[state] ?? 'plain'),
    ...markOf(marks, { type: 'node', node: id }),
  }
}

/** Who is shown in the place of this client: the first of those that stand at the same spot. */
const standIn = ({ lab, clients }: Session, id: string): string => {
  const spot = lab.map[id]
  return clients.find(other => lab.map[other] === spot) ?? id
}

/** Everybody on the map; a crowd is one person with a count. */
const peopleOf = (session: Session, marks: Marks, cards: Lab['cards']): readonly MapPerson[] => {
  const shown = session.clients.filter(id => standIn(session, id) === id)
  return shown.map(first => {
    const crowd = session.clients.filter(id => standIn(session, id) === first)
    const person = personOf(session, first, marks, cards)
    if (crowd.length === 1) return person
    const waiting = crowd.filter(id => stateOf(latestOf(session, id)) === 'waits').length
    return {
      ...person,
      name: session.lab.called[first] ?? `${first}-${crowd.at(-1)}`,
      says: waiting === 0 ? 'idle' : `${waiting} ${waiting === 1 ? 'waits' : 'wait'}`,
      style: waiting > 0 ? 'unknown' : 'plain',
    }
  })
}

/** A lost message lies where it died until so many more sentences were told. */
const LOST_FOR_LINES = 2

const lostOf = (running: SeenLab): readonly MapMessage[] => {
  const current = currentLine(running)
  return running.story
    .slice(Math.max(0, current + 1 - LOST_FOR_LINES), current + 1)
    .flatMap(({ arrows }) => arrows.filter(({ lost }) => lost))
    .map(({ from, to, message }) => ({
      id: message.id,
      from,
      to,
      part: 0.5,
      word: running.session.lab.words[message.info.word ?? ''] ?? message.info.word ?? '',
      state: 'lost',
      selected: false,
      letter: null,
    }))
}

const messagesOf = (running: SeenLab, marks: Marks): readonly MapMessage[] => {
  const { session, chatter } = running
  const { nowUs } = session
  const travelling = session.flights
    .filter(({ message }) => chatter || !isChatter(message.info))
    .map(({ message, arrivesUs }): MapMessage => {
      const whole = arrivesUs === null ? 0 : arrivesUs - message.sentUs
      return {
        id: message.id,
        from: message.from,
        to: message.to,
        part: whole > 0 ? Math.max(0, Math.min(1, (nowUs - message.sentUs) / whole)) : 0.5,
        word: session.lab.words[message.info.word ?? ''] ?? message.info.word ?? '',
        state: arrivesUs === null ? 'held' : 'travels',
        ...markOf(marks, { type: 'message', message: message.id }),
      }
    })
  return [...lostOf(running), ...travelling]
}

/** What the map shows of a run at its cursor, with the cards that the page has chosen. */
export const mapOfRun = (running: SeenLab, marks: Marks = NO_MARKS, views: readonly ViewName[] = []): MapView => {
  const { session } = running
  const { lab, servers } = session
  const [set] = chosenIn(views, 'cards')
  const cards = set === undefined ? lab.cards : { ...lab.cards, ...lab.definition.cardSets?.[set] }
  const isCard = (id: NodeId): boolean => servers.includes(id)
  return {
    cards: lab.nodes.filter(({ id }) => isCard(id)).map(({ id }) => cardOf(session, id, marks, cards)),
    people: peopleOf(session, marks, cards),
    messages: messagesOf(running, marks).map(message => ({
      ...message,
      from: standIn(session, message.from),
      to: standIn(session, message.to),
    })),
    ...networkOfRun(session),
    links: servers.flatMap((from, index) =>
      servers.slice(index + 1).flatMap(to => {
        const { selected, letter } = markOf(marks, { type: 'link', from, to })
        return selected || letter !== null ? [{ from, to, letter }] : []
      }),
    ),
    titles: lab.titles,
  }
}
