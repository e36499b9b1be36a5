import type { Finding } from '../../check/finding.ts'
import { formatNodeId } from '../../check/format.ts'
import type { NodeId } from '../../kernel/ids.ts'
import type { TraceEvent } from '../../kernel/trace.ts'
import { isLinkCut } from '../../sim/simulator.ts'
import { labKeyBindingOf } from '../definition/key-press.ts'
import type { Lab } from '../definition/lab.ts'
import { type Command, isHealOfAllLinks, type ScheduledCommand } from '../language/command.ts'
import type { KnobSettings } from '../language/knob-text.ts'
import type { CommandLogEntry, RunConstants, RunState } from '../run/run-state.ts'
import { DEFAULT_SENTENCE_TEMPLATES } from './default-sentences.ts'
import { describeCommand } from './describe-command.ts'
import { narrateEvent } from './narrate-event.ts'
import { withNetworkChange, withNewContacts } from './network-change.ts'
import { formatSentence, toPlaceholderValues } from './sentence.ts'
import { NO_CUT_LINKS, type Story, type StoryContext, type StoryLine, withActionEntry } from './story.ts'
import { storyLinesWithFindings } from './story-lines.ts'

const HEALED = 'The network is repaired'

/**
 * What the screen calls a node: `Alice`, `n1`, `the bank`. A server's id with a digit reads as a name, so it gets no
 * "the".
 */
export const displayNameOf = (lab: Lab, id: NodeId): string => {
  const node = lab.nodes.find(candidate => candidate.id === id)
  if (node === undefined) return id
  return lab.displayNames[id] ?? (node.kind === 'client' ? formatNodeId(id) : /\d/.test(id) ? id : `the ${id}`)
}

/** What the story calls a node. A member of a crowd is anonymous, as in `a phone`. */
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
  nameOf: node => storyNameOf(lab, node),
  crowdMemberOf: (client, request) => {
    const crowd = lab.crowds.get(client)
    const member = crowd?.isOneNode ? request : client
    return crowd && { one: crowd.one, many: crowd.many, members: member === undefined ? [] : [member] }
  },
  homeServerOf: client => lab.nodes.find(({ id }) => id === client)?.homeServer ?? null,
  templateFor: (key, node) =>
    lab.story[`${node} ${key}`] ??
    lab.story[key] ??
    (node === null
      ? DEFAULT_SENTENCE_TEMPLATES[key]
      : spec.nodes.find(({ id }) => id === node)?.protocol.noteSentences?.[key]),
})

/** Describes the knob value that a command set, as `Knob's label: value's label`. Undefined if it set no knob. */
const describeKnobChange = ({ lab }: RunConstants, settings: KnobSettings, command: Command): string | undefined => {
  const knob = lab.knobs.find(({ name, key }) =>
    command.verb === 'key' ? key === command.key : command.verb === 'set' && name === command.knob,
  )
  const value = knob?.values.find(({ name }) => name === settings[knob.name])
  return knob === undefined || value === undefined ? undefined : formatSentence(`${knob.label}: ${value.label}`, {})
}

/**
 * Whether a key's label reads as an order, such as `cut the cable`, so that "You" can precede it. As a heuristic, the
 * first word must be in lower case and must not be an article, a pronoun or "and". That rules out `Alice reads reply`,
 * `t1 goes home`, `the bank hangs` and `host=west`.
 */
const isImperative = (label: string): boolean =>
  /^[\p{Ll}-]+($|[ ,(])/u.test(label) && !/^(the|an?|it|her|his|their|and) /.test(label)

/**
 * Returns the run's story with a line about a command appended. A client's request gets no line here, because
 * `narrateEvent` reports it. `event` is the first event that the command produced, if any.
 */
export const storyAfterCommand = (run: RunState, command: Command, event: TraceEvent | null): Story => {
  if (event?.cause.type === 'invoke') return run.story
  const { lab } = run.constants
  const key = labKeyBindingOf(lab, command)
  const description = key?.label ?? describeCommand(command)
  // Start the sentence with "You" only if the learner issued the command, rather than a script. Compare by identity,
  // because the learner may issue a command that is equal to a scripted command.
  const isByLearner = ![...lab.script, ...run.constants.commands].some(scripted => scripted.do === command)
  const defaultText = isHealOfAllLinks(command)
    ? HEALED
    : formatSentence(isByLearner && isImperative(description) ? `You ${description}` : description, {})
  const text = key?.storyTextOverride ?? describeKnobChange(run.constants, run.settings, command) ?? defaultText
  if (text === '') return run.story
  return withActionEntry(run.story, text, { atUs: run.world.nowUs, index: event?.index ?? run.world.nextIndex })
}

/**
 * Narrates a fault or recovery that happens some time after the command that caused it. Examples are a crash that a key
 * press scheduled for later, and a pause that ends by itself.
 *
 * The sentence comes from the lab file's `story`, under `after` and the kind of action: `after crash`, `after resume`,
 * `after heal` and so on. An action on a message goes by its verb alone, so `message-drop` uses `after drop`. Without
 * such a template, the story stays unchanged.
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
  return withActionEntry(story, text, { atUs, index })
}

/**
 * The run's story, brought up to date with the event that has just happened. The story gains sentences for what the
 * nodes did, and for a fault that an earlier command scheduled. It also records which links are now cut and which nodes
 * are down, for the sequence diagram.
 */
export const storyAfterEvent = (run: RunState, event: TraceEvent): Story => {
  const withFaultSentence = narrateDelayedFault(run, event)
  const withAllSentences = narrateEvent(withFaultSentence, event, storyContextOf(run.constants, run.world.history))
  return withNetworkChange(withNewContacts(withAllSentences, event), event, (from, to) =>
    isLinkCut(run.world, from, to),
  )
}

/**
 * Caches the lines that were last computed for each run. The screen requests them for every frame, and usually they
 * have not changed. The key is the run's `constants`, because all copies of a run share that object.
 */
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

/** The lines of a run's story, with a line for each finding (such as a stale read) inserted in event order. */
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
  const lines = storyLinesWithFindings(story, findings, storyContextOf(constants, world.history))
  linesCache.set(constants, { story, findings, lines })
  return lines
}

/**
 * Describes a run's upcoming commands as story lines, without simulating the run, so that the learner can predict what
 * will happen. Only commands with a fixed time and a sentence get a line. The lines are not sorted by time.
 */
export const storyLinesOfScheduledCommands = (lab: Lab, commands: readonly ScheduledCommand[]): readonly StoryLine[] =>
  [...lab.script.filter(({ when }) => when.type === 'at' && when.atUs > lab.openAtMs * 1000), ...commands]
    .map(({ do: command, when }): StoryLine | undefined => {
      if (when.type !== 'at') return undefined
      const keyBinding = labKeyBindingOf(lab, command)
      // Describe a key press by the first command that the key runs.
      const first = keyBinding?.commands[0]?.do ?? command
      const line = { atUs: when.atUs, index: Number.MAX_SAFE_INTEGER, arrows: [], cuts: NO_CUT_LINKS }
      if (first.verb !== 'request') {
        return {
          ...line,
          kind: 'action',
          text:
            keyBinding?.storyTextOverride ??
            (isHealOfAllLinks(first) ? HEALED : formatSentence(describeCommand(first), {})),
        }
      }
      const template =
        lab.story[`asks ${first.kind}`] ??
        lab.story.asks ??
        DEFAULT_SENTENCE_TEMPLATES[`asks ${first.kind}`] ??
        DEFAULT_SENTENCE_TEMPLATES.asks ??
        ''
      const client = first.clients[0] as NodeId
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
