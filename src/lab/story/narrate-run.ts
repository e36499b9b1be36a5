import type { Finding } from '../../check/finding.ts'
import { formatNodeId } from '../../check/format.ts'
import { messageId, type NodeId } from '../../kernel/ids.ts'
import { type History, isRead } from '../../kernel/operation.ts'
import { msToUs } from '../../kernel/time.ts'
import type { TraceEvent } from '../../kernel/trace.ts'
import { isLinkCut } from '../../sim/simulator.ts'
import { hasWorkload } from '../definition/has-workload.ts'
import { labKeyBindingOf } from '../definition/key-press.ts'
import type { Lab } from '../definition/lab.ts'
import { type Command, isHealOfAllLinks, type ScheduledCommand } from '../language/command.ts'
import { formatCommand } from '../language/command-text.ts'
import type { KnobSettings } from '../language/knob-text.ts'
import type { CommandLogEntry, RunConstants, RunState } from '../run/run-state.ts'
import { withCacheFills, withTrueCacheAges } from './cache-ages.ts'
import { DEFAULT_SENTENCE_TEMPLATES } from './default-sentences.ts'
import { describeCommand } from './describe-command.ts'
import { requestTemplate } from './event-entries.ts'
import { narrateEvent } from './narrate-event.ts'
import { formatSentence, toPlaceholderValues } from './sentence.ts'
import {
  appendToStoryList,
  NO_CUT_LINKS,
  type Story,
  type StoryContext,
  type StoryLine,
  withActionEntry,
} from './story.ts'
import { storyLinesWithFindings } from './story-lines.ts'

const HEALED = 'The network is repaired'

/** An id with a digit or in the plural reads as a name: "Payments charges $49", and not "The payments charges $49". */
const READS_AS_NAME = /\d|...(?<!a|i|s|u)s$/

/** For one node that stands for a group, such as `Buyers`. An abbreviation such as `gps` is no plural. */
export const isPluralName = (name: string): boolean => !/\d|\b[^aeiouy ]+$/.test(name) && READS_AS_NAME.test(name)

/** For example `Alice`, `n1` or `the bank`. */
export const displayNameOf = (lab: Lab, id: NodeId): string => {
  const node = lab.nodes.find(candidate => candidate.id === id)
  if (node === undefined) return id
  return lab.displayNames[id] ?? (node.kind === 'client' ? formatNodeId(id) : READS_AS_NAME.test(id) ? id : `the ${id}`)
}

/** People can be several, whereas a machine is one even if it is called `orders`. */
export const takesPlural = (lab: Lab, name: string): boolean =>
  /^you$/i.test(name) ||
  (isPluralName(name) && !lab.nodes.some(({ id, kind }) => kind === 'server' && displayNameOf(lab, id) === name))

/** Whether a client is one node that stands for many people, and has a plural name such as `Buyers`. */
export const isGroupOfPeople = (lab: Lab, client: NodeId): boolean =>
  !lab.crowds.has(client) && isPluralName(displayNameOf(lab, client)) && hasWorkload(lab, client)

/** A member of a crowd is anonymous, as in `a phone`. */
const storyNameOf = (lab: Lab, id: NodeId): string => {
  const crowd = lab.crowds.get(id)
  if (crowd !== undefined) return crowd.one
  // The name that `called` gives to the first of c1 to c9 is their label on the map, and does not suit c1 alone.
  const sharesSpot = lab.nodes.some(other => other.id !== id && lab.map[id] && lab.map[other.id] === lab.map[id])
  return sharesSpot ? id : displayNameOf(lab, id)
}

const storyContextOf = (
  { lab, spec }: Pick<RunConstants, 'lab' | 'spec'>,
  history: StoryContext['history'],
): StoryContext => ({
  history,
  variation: lab.variation,
  isSetup: ({ id, invokedUs }) => invokedUs < msToUs(lab.openAtMs) && lab.setupRequests?.has(id) === true,
  nameOf: node => storyNameOf(lab, node),
  crowdMemberOf: (client, request) => {
    const crowd = lab.crowds.get(client)
    const member = crowd?.isOneNode ? request : client
    return crowd && { one: crowd.one, many: crowd.many, members: member === undefined ? [] : [member] }
  },
  isGroupOfPeople: client => isGroupOfPeople(lab, client),
  homeServerOf: client => lab.nodes.find(({ id }) => id === client)?.homeServer ?? null,
  templateFor: (key, node) =>
    lab.story[`${node} ${key}`] ??
    lab.story[key] ??
    (node === null
      ? DEFAULT_SENTENCE_TEMPLATES[key]
      : spec.nodes.find(({ id }) => id === node)?.protocol.noteSentences?.[key]),
})

const describeKnobChange = ({ lab }: RunConstants, settings: KnobSettings, command: Command): string | undefined => {
  const knob = lab.knobs.find(({ name, key }) =>
    command.verb === 'key' ? key === command.key : command.verb === 'set' && name === command.knob,
  )
  const value = knob?.values.find(({ name }) => name === settings[knob.name])
  if (knob === undefined || value === undefined) return undefined
  return formatSentence(lab.story[`set ${knob.name}=${value.name}`] ?? `${knob.label}: ${value.label}`, {})
}

/**
 * Guesses whether "You" can precede a label: it can in `cut the cable`, but not in `t1 goes home` or `the bank hangs`.
 */
export const isImperative = (label: string): boolean =>
  /^[\p{Ll}-]+($|[ ,(])/u.test(label) && !/^(the|an?|it|her|his|their|and) /.test(label)

const nameOfFault = ({ kind, nodes, links }: Extract<TraceEvent['cause'], { type: 'act' }>): string =>
  // A repair of the network covers whatever is cut, so its links vary from run to run.
  kind === 'heal' ? kind : `${kind} ${nodes} ${links}`

/** The story may make a machine lie or slow down that the learner has killed. */
const strikesOnlyTheDead = ({ cause }: TraceEvent, { nodes }: RunState['world']): boolean =>
  cause.type === 'act' &&
  ['byzantine', 'slow', 'omit'].includes(cause.kind) &&
  cause.nodes.every(node => nodes[node]?.status === 'down')

/** A client's request gets no line here, because `narrateEvent` reports it. `event` is the command's first event. */
export const storyAfterCommand = (
  run: RunState,
  command: Command,
  commandId: string,
  event: TraceEvent | null,
): Story => {
  if (event?.cause.type === 'invoke') return run.story
  const { lab } = run.constants
  // The story's own repair may have come first.
  if (lab.departures && command.verb === 'heal' && run.story.network.at(-1)?.cuts.size === 0) return run.story
  if (lab.variation === 'hands-on' && event && strikesOnlyTheDead(event, run.world)) return run.story
  const key = labKeyBindingOf(lab, command)
  const description = key?.label ?? describeCommand(command)
  // Commands are compared by identity, because the learner may issue one that equals a scripted command.
  const scripted = [...lab.script, ...run.constants.commands].find(candidate => candidate.do === command)
  const isByLearner = scripted === undefined
  const defaultText = isHealOfAllLinks(command)
    ? HEALED
    : formatSentence(isByLearner && isImperative(description) ? `You ${description}` : description, {})
  const text =
    scripted?.tells ?? key?.storyTextOverride ?? describeKnobChange(run.constants, run.settings, command) ?? defaultText
  if (text === '') return run.story
  const name = event?.cause.type === 'act' ? nameOfFault(event.cause) : formatCommand(command)
  return withActionEntry(run.story, text, {
    name,
    atUs: run.world.nowUs,
    index: event?.index ?? run.world.nextIndex,
    ...(lab.variation === 'hands-on' && { commandId }),
  })
}

/**
 * Narrates a fault or recovery that comes some time after its command, such as a pause that ends by itself, if the lab
 * has a template like `after resume`.
 */
const narrateDelayedFault = (
  { story, commandLog, constants: { lab } }: RunState,
  { cause, atUs, index }: TraceEvent,
): Story => {
  if (cause.type !== 'act') return story
  const template = lab.story[`after ${cause.kind.replace('message-', '')}`]
  const isAlreadyNarrated = (entry: CommandLogEntry): boolean =>
    !entry.isScheduledByKeyPress && entry.atUs === atUs && entry.events.includes(index)
  if (!template || commandLog.some(isAlreadyNarrated)) return story
  const text = formatSentence(template, { node: cause.nodes.map(node => storyNameOf(lab, node)) })
  // Nodes that share a name are one machine, but each has an event of its own.
  const last = story.entries.at(-1)
  if (last?.atUs === atUs && last.template === text) return story
  return withActionEntry(story, text, { name: nameOfFault(cause), atUs, index })
}

/** `world` is the state after the event. Returns the same story if no link or node is affected. */
const withNetworkChange = (story: Story, { atUs, cause, effects }: TraceEvent, world: RunState['world']): Story => {
  const links = cause.type === 'act' ? cause.links : []
  const before = story.network.at(-1)
  let statuses = before?.statuses
  for (const effect of effects) if (effect.type === 'status') statuses = { ...statuses, [effect.node]: effect.status }
  if (links.length === 0 && statuses === before?.statuses) return story
  const cuts = new Set(before?.cuts)
  for (const [from, to] of links) {
    if (isLinkCut(world, from, to)) cuts.add(`${from}>${to}`)
    else cuts.delete(`${from}>${to}`)
  }
  return { ...story, network: appendToStoryList(story.network, { atUs, cuts, statuses }) }
}

const withNewContacts = (story: Story, { effects }: TraceEvent): Story => {
  let { contacts } = story
  for (const effect of effects) {
    if (effect.type !== 'sent' && effect.type !== 'lost') continue
    const { id, from, to } = effect.message
    if (id === messageId(from, to, 1)) contacts = [...contacts, { from, to }]
  }
  return contacts === story.contacts ? story : { ...story, contacts }
}

/** A what-if tells of the message that it loses, so the loss needs no second line. */
const isToldLoss = ({ story, constants: { lab } }: RunState, { cause, index }: TraceEvent): boolean =>
  lab.variation !== undefined &&
  cause.type === 'act' &&
  cause.kind === 'message-drop' &&
  story.entries.at(-1)?.index === index

export const storyAfterEvent = (run: RunState, event: TraceEvent): Story => {
  if (isToldLoss(run, event)) return run.story
  const withFaultSentence = narrateDelayedFault(run, event)
  const withAllSentences = narrateEvent(
    withCacheFills(withFaultSentence, event),
    withTrueCacheAges(event, run.story, run.constants.spec, run.world),
    storyContextOf(run.constants, run.world.history),
  )
  return withNetworkChange(withNewContacts(withAllSentences, event), event, run.world)
}

/** The screen asks for the lines on every frame. The key is `constants`, because all copies of a run share it. */
const linesCache = new WeakMap<
  RunConstants,
  { readonly story: Story; readonly findings: readonly Finding[]; readonly lines: readonly StoryLine[] }
>()

const hasSameNarration = (a: Finding, b: Finding | undefined): boolean =>
  a === b ||
  (a.name === b?.name &&
    a.atIndex === b.atIndex &&
    a.atUs === b.atUs &&
    a.by === b.by &&
    a.key === b.key &&
    `${a.nodes}` === `${b.nodes}`)

/** The detectors take an overwrite that arrives late for a conflict, but the set-up's value is there to be replaced. */
const isAboutReplacedSetup = ({ name, ops, key }: Finding, history: History, lab: Lab): boolean => {
  if (name !== 'acked-write-lost' && name !== 'dirty-read') return false
  const writes = history.filter(op => op.key === key && !isRead(op) && op.outcome !== 'fail')
  const setupEndUs = msToUs(lab.openAtMs)
  return (
    writes.some(({ id, returnedUs }) => ops.includes(id) && (returnedUs ?? Infinity) <= setupEndUs) &&
    writes.some(({ invokedUs }) => invokedUs >= setupEndUs)
  )
}

export const storyLinesOfRun = (
  { constants, story, world }: RunState,
  findings: readonly Finding[],
): readonly StoryLine[] => {
  const cached = linesCache.get(constants)
  const isCacheValid =
    cached?.story.entries === story.entries &&
    cached.story.network === story.network &&
    cached.findings.length === findings.length &&
    findings.every((finding, index) => hasSameNarration(finding, cached.findings[index]))
  if (isCacheValid) return cached.lines
  const { lab } = constants
  const told = lab.variation ? findings.filter(finding => !isAboutReplacedSetup(finding, world.history, lab)) : findings
  const lines = storyLinesWithFindings(story, told, storyContextOf(constants, world.history))
  linesCache.set(constants, { story, findings, lines })
  return lines
}

/** Describes upcoming commands without simulating them, for a prediction. The lines are not sorted by time. */
export const storyLinesOfScheduledCommands = (lab: Lab, commands: readonly ScheduledCommand[]): readonly StoryLine[] =>
  [...lab.script.filter(({ when }) => when.type === 'at' && when.atUs > lab.openAtMs * 1000), ...commands]
    .map(({ do: command, when, tells }): StoryLine | undefined => {
      if (when.type !== 'at') return undefined
      const keyBinding = labKeyBindingOf(lab, command)
      const first = keyBinding?.commands[0]?.do ?? command
      const line = { atUs: when.atUs, index: Number.MAX_SAFE_INTEGER, arrows: [], cuts: NO_CUT_LINKS }
      if (first.verb !== 'request') {
        return {
          ...line,
          kind: 'action',
          text:
            tells ??
            keyBinding?.storyTextOverride ??
            (isHealOfAllLinks(first) ? HEALED : formatSentence(describeCommand(first), {})),
        }
      }
      const client = first.clients[0] as NodeId
      const templateFor = (key: string) => lab.story[key] ?? DEFAULT_SENTENCE_TEMPLATES[key]
      const template = requestTemplate('asks', { client, kind: first.kind }, { templateFor }) ?? ''
      const server = lab.nodes.find(({ id }) => id === client)?.homeServer
      const value = first.value === null ? [] : toPlaceholderValues(first.value)
      const values = {
        client: [storyNameOf(lab, client)],
        at: server ? [displayNameOf(lab, server)] : [],
        key: [first.key],
        kind: [first.kind],
        value,
      }
      return { ...line, kind: 'invocation', text: formatSentence(template, values) }
    })
    .filter((line): line is StoryLine => line !== undefined && line.text !== '')
