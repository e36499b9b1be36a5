// An experiment is a page's story plus the learner's actions, each at its own time. The actions become ordinary
// commands, so its run code is that of any other run.

import type { Baseline, PlayedStory } from '../faults/scene/baseline.ts'
import { toldCommandsOf } from '../faults/scene/steps.ts'
import { storyTemplatesOf } from '../faults/scene/story-templates.ts'
import { groupBy } from '../kernel/group-by.ts'
import { memoizeWeakly } from '../kernel/memoize-last.ts'
import type { Sliced } from '../kernel/sliced.ts'
import { partsOf } from '../lab/definition/key-press.ts'
import type { Departures, Lab } from '../lab/definition/lab.ts'
import { namedForSettings } from '../lab/definition/named-for-settings.ts'
import type { Goal } from '../lab/definition/tasks.ts'
import {
  type Command,
  type CommandTiming,
  type RequestCommand,
  type ScheduledCommand,
  verbOf,
} from '../lab/language/command.ts'
import type { Condition } from '../lab/language/condition.ts'
import type { KnobSettings } from '../lab/language/knob-text.ts'
import type { MessageSelector } from '../lab/language/message-selector.ts'
import { repairOf } from '../lab/naming/fault-table.ts'
import { formatRunCode } from '../lab/run/run-code.ts'
import type { CommandLogEntry } from '../lab/run/run-state.ts'
import type { RunView } from '../lab/run/run-view.ts'
import { isBookkeeping } from '../lab/run/tell-command.ts'
import { capitalise } from '../lab/story/sentence.ts'
import type { FaultTarget } from '../pictures/strike.ts'
import { MOVE_DELAY_US } from '../player/session/move-delay.ts'
import { LabSession } from '../player/session/session.ts'
import { experimentSelectionOf } from './account/story-selection.ts'

/**
 * What the program does so that a fault shows: it replays the story with it, makes requests, lets time pass, or puts
 * a cut off until the story has made its own repair.
 */
export type FollowUp = 'replay' | 'request' | 'requests' | 'wait' | 'postponement'

/** Something that the learner can do. A `move` is one that the page lists. */
export interface Act {
  readonly kind: 'fault' | 'repair' | 'request' | 'move' | 'drop'
  readonly label: string
  readonly commands: readonly Command[]
  /** For the drop of a particular message, the time from which no other message matches the selector before it. */
  readonly watchesFromUs?: number
  /** For the drop of an answer, the message that it has to answer. */
  readonly answers?: MessageSelector
  /** The heading in the account, if that is not the label. */
  readonly tells?: string
  /** For "heal everything", the labels of the repairs that it stands for. */
  readonly parts?: readonly string[]
  /** Set for a move that turns a knob. The narrator writes its heading, because only the run knows the new value. */
  readonly turnsKnob?: boolean
  readonly followUp?: FollowUp
  /** Set for a request that the program makes as a follow-up. */
  readonly isAdded?: true
}

export interface TimedAct extends Act {
  readonly atUs: number
  /** Whether the action runs before the story's commands at the same instant. */
  readonly comesFirst?: boolean
  /** Overrides `atUs` for an action that has to run between two events of one instant. */
  readonly timing?: CommandTiming
}

export interface ExperimentPlan {
  readonly settings: KnobSettings
  /** In the order in which the learner chose them, which need not be that of time. */
  readonly acts: readonly TimedAct[]
  /** The time up to which the learner has waited with space. */
  readonly waitsUntilUs: number
}

/** What an experiment keeps of its page. The `baseline` is without the learner's moves. */
export interface ExperimentScene {
  readonly baseline: Baseline
  readonly moves: readonly string[]
  readonly people: readonly PersonKey[]
  /** The page's goal, if an experiment can reach it. */
  readonly goal: Goal | null
  /**
   * Set in the sandbox. Its runs have an `EarlyStop`, and its pictures suit any fault, so its lab gets no departures.
   */
  readonly sandbox?: true
  /** Whether the page's picture has a place for what the fault strikes. Otherwise the fault is not offered. */
  draws?(fault: FaultTarget, run: RunView): boolean
}

export interface PersonKey extends Act {
  readonly key: string
}

export const MAX_ACTS = 250

/**
 * A move is told in the page's own sentence. It keeps its label under a fault key, to match the rows of the list, and
 * if it makes requests, because that sentence sets a scene ("The shop opens") and would not bear repeating.
 */
export const moveOf = (lab: Lab, key: string): Act => {
  const binding = lab.keys.find(({ letter }) => letter === key)
  const command: Command = { verb: 'key', key }
  const tells = !binding?.faultLetter && requestsIn(lab, command).length === 0 && binding?.storyTextOverride
  return {
    kind: 'move',
    label: binding?.label ?? `change ${lab.knobs.find(knob => knob.key === key)?.label}`,
    ...(tells && { tells }),
    commands: [command],
    turnsKnob: !binding,
  }
}

export const planOfPage = ({ lab, moves, initialSettings }: LabSession): ExperimentPlan => ({
  settings: initialSettings,
  acts: moves.flatMap(({ command, atUs }) =>
    command.do.verb === 'key' ? { ...moveOf(lab, command.do.key), atUs, timing: command.when } : [],
  ),
  waitsUntilUs: 0,
})

/** Memoised, because a run's log and `resumeSession` recognise a command by its identity. */
export const commandsOfAct = memoizeWeakly(
  ({
    kind,
    label,
    tells,
    commands,
    atUs,
    timing,
    watchesFromUs,
    answers,
    turnsKnob,
  }: TimedAct): readonly ScheduledCommand[] =>
    commands.map((command, index): ScheduledCommand => {
      const heading = tells ?? capitalise(label)
      if (kind !== 'drop' || command.verb !== 'message')
        return {
          do: { ...command },
          when: timing ?? { type: 'at', atUs },
          ...(!turnsKnob && { tells: '', ...(index === 0 && { announces: heading }) }),
        }
      const sent: Condition = { type: 'message', happened: 'sent', selector: command.selector }
      const condition: Condition = answers
        ? { type: 'all', of: [sent, { type: 'message', happened: 'delivered', selector: answers }] }
        : sent
      const from = watchesFromUs === undefined ? { atUs } : { atUs: watchesFromUs, eventsBefore: 0 }
      const words = watchesFromUs === undefined ? { announces: heading, tells: '' } : { tells: heading }
      return { do: { ...command }, when: { type: 'when', condition, from, delayUs: 0 }, ...words }
    }),
)

const logByCommand = memoizeWeakly((log: readonly CommandLogEntry[]) => groupBy(log, ({ command }) => command))

export const logEntryOf = (act: TimedAct, { commandLog }: RunView): CommandLogEntry | undefined =>
  logByCommand(commandLog).get(commandsOfAct(act)[0]!)?.[0]

const withSentence = (lab: Lab, command: ScheduledCommand): ScheduledCommand =>
  isBookkeeping(lab, command.do) ? { ...command, tells: '' } : toldCommandsOf(lab)(command)

const commandsOfStory = memoizeWeakly(({ lab, commands }: Baseline) => commands.map(one => withSentence(lab, one)))

const scriptOf = (baseline: Baseline, { acts }: ExperimentPlan): readonly ScheduledCommand[] => [
  ...acts.filter(({ comesFirst }) => comesFirst).flatMap(commandsOfAct),
  ...commandsOfStory(baseline),
  ...acts.filter(({ comesFirst }) => !comesFirst).flatMap(commandsOfAct),
]

/**
 * The knobs that a lab sets to record its own fault. The learner's repair does not reset them, so they may be stale.
 */
const knobsThatNoteFaults = (lab: Lab): readonly string[] =>
  lab.keys
    .filter(({ commands }) => commands.some(part => repairOf(part.do) !== null))
    .flatMap(({ commands }) =>
      commands.flatMap(({ do: one }) => (one.verb === 'set' && isBookkeeping(lab, one) ? one.knob : [])),
    )

const labWith = (scene: ExperimentScene, settings: KnobSettings, hasRepair: boolean, verbs: readonly string[]): Lab => {
  const { baseline, goal, sandbox } = scene
  const { lab } = baseline
  const hasDeparted = verbs.length > 0
  const departures: Departures = { knobs: hasRepair ? knobsThatNoteFaults(lab) : [], nodes: [], verbs, figures: null }
  const changed: Lab = {
    ...lab,
    isUnscripted: true,
    isOpenEnded: true,
    selection: experimentSelectionOf(lab, hasDeparted || lab.departures !== undefined, goal !== null),
    goals: goal ? [goal] : [],
    script: lab.script.map(command => withSentence(lab, command)),
    story: storyTemplatesOf(lab, departures),
    ...(hasDeparted && !sandbox && { departures }),
  }
  return namedForSettings(changed, settings)
}

/** Several are kept, because a run can be resumed only in its own lab, and advice tries other plans in between. */
const labsOf = memoizeWeakly((_: ExperimentScene) => memoizeWeakly((_: KnobSettings) => new Map<string, Lab>()))

/**
 * The experiment's lab has the machines of the page's lab, but its own sentences and pictures, and only the scene's
 * goal. It stays the same object until the learner turns a switch or does a new kind of thing.
 */
const labOf = (scene: ExperimentScene, { acts, settings }: ExperimentPlan): Lab => {
  const own = acts.filter(({ kind }) => kind !== 'move')
  const parts = own.flatMap(({ commands }) => partsOf(scene.baseline.lab, commands))
  const hasRepair = own.some(({ kind }) => kind === 'repair')
  const verbs = [...new Set(parts.map(verbOf))]
  return labsOf(scene)(settings).getOrInsertComputed(`${hasRepair} ${verbs}`, () =>
    labWith(scene, settings, hasRepair, verbs),
  )
}

export const startSession = (scene: ExperimentScene, plan: ExperimentPlan): LabSession =>
  LabSession.create(
    labOf(scene, plan),
    { seed: scene.baseline.seed, settings: plan.settings, commands: scriptOf(scene.baseline, plan) },
    { isRecorded: true },
  )

/**
 * The run that `startSession` gives, at an unspecified time. It reuses the first of the `earlier` runs to which the
 * plan only adds actions.
 */
export const resumeSession = (
  scene: ExperimentScene,
  plan: ExperimentPlan,
  ...earlier: readonly LabSession[]
): LabSession => {
  const [lab, script] = [labOf(scene, plan), scriptOf(scene.baseline, plan)]
  const resumed = earlier.values().map(session => session.lab === lab && session.resumeWith(script))
  return resumed.find(Boolean) || startSession(scene, plan)
}

export const runCodeOf = ({ baseline }: ExperimentScene, plan: ExperimentPlan, atUs: number, endUs: number): string =>
  formatRunCode(baseline.lab, {
    seed: baseline.seed,
    settings: plan.settings,
    commands: scriptOf(baseline, plan),
    endUs: Math.max(1, atUs, endUs),
    atUs,
  })

/** The experiment as the story of a what-if. */
export const baselineOfPlan = (scene: ExperimentScene, plan: ExperimentPlan, endUs: number): Baseline => {
  const { baseline } = scene
  const { departures } = labOf(scene, plan)
  return {
    ...baseline,
    lab: { ...baseline.lab, ...(departures && { departures }) },
    settings: plan.settings,
    commands: scriptOf(baseline, plan).map(({ do: command, when }) => ({ do: command, when })),
    untilUs: Math.max(baseline.untilUs, endUs),
    question: null,
    whatIfs: [],
  }
}

export const withAct = (
  { baseline }: ExperimentScene,
  plan: ExperimentPlan,
  act: Act,
  nowUs: number,
): ExperimentPlan => {
  const atUs = act.kind === 'request' || act.kind === 'move' ? nowUs + MOVE_DELAY_US : nowUs
  const opensStory =
    act.kind !== 'repair' &&
    atUs <= baseline.setupEndUs &&
    plan.acts.every(other => other.comesFirst || other.atUs > atUs)
  return { ...plan, acts: [...plan.acts, { ...act, atUs, comesFirst: opensStory || act.watchesFromUs !== undefined }] }
}

/** Plays the story with one more request from each person, to learn who takes part and who talks to whom. */
export function* rehearse({ baseline, moves, people }: ExperimentScene, settings: KnobSettings): Sliced<PlayedStory> {
  const { lab, seed, setupEndUs, untilUs } = baseline
  const requests = [...moves.map(key => moveOf(lab, key)), ...people]
    .flatMap(({ commands }) => requestsIn(lab, ...commands))
    .map((request, index): ScheduledCommand => ({ do: request, when: { type: 'at', atUs: setupEndUs + index + 1 } }))
  const inputs = { seed, settings, commands: [...baseline.commands, ...requests] }
  const session = LabSession.create({ ...lab, goals: [], panels: new Map() }, inputs, {
    isRecorded: true,
    findings: [],
  })
  return { baseline, ...(yield* session.advanceInSlices(untilUs)).recorded }
}

export const requestsIn = (lab: Lab, ...commands: readonly Command[]): readonly RequestCommand[] =>
  partsOf(lab, commands).filter(part => part.verb === 'request')
