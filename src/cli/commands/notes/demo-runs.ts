import type { Page } from '../../../course/lesson/page.ts'
import { blockTexts } from '../../../course/lesson/prose.ts'
import { joinWithAnd } from '../../../kernel/join-words.ts'
import { formatUsAsSeconds } from '../../../kernel/time.ts'
import type { Goal, Lab } from '../../../lab/definition/lab.ts'
import type { Session } from '../../../lab/session/session.ts'
import { isGoalReached } from '../../../lab/tasks/goal-steps.ts'
import { labKeyHints } from '../../../tui/lesson/lesson-footer.ts'
import { pressLabLetter } from '../../../tui/stage/lab-keys.ts'
import {
  createRunningLab,
  playLab,
  type RunningLab,
  restartLab,
  stopLab,
  tickLab,
  withSession,
} from '../../../tui/stage/running-lab.ts'

/**
 * A run to draw in the printed lessons of `netsplit notes --full`. `steps` say what was done in it on the reader's
 * behalf, as phrases that follow "Here we", such as "let time run".
 */
export interface DemoRun {
  readonly running: RunningLab
  readonly steps: readonly string[]
}

const LET_RUN = 'let time run'

const TICK_MS = 200
/**
 * The limit on playback time (as a viewer would spend it, not simulated time), because a lab under load never goes
 * idle.
 */
const MAX_WATCHED_MS = 30_000

const playUntil = (from: RunningLab, untilUs: number): RunningLab => {
  let running: RunningLab = playLab(from)
  for (let ms = 0; ms < MAX_WATCHED_MS && running.playing && running.session.nowUs < untilUs; ms += TICK_MS)
    running = tickLab(running, TICK_MS, ({ nowUs }) => nowUs >= untilUs)
  return stopLab(running)
}

interface KeyPress {
  readonly letter: string
  readonly atUs: number
}

/**
 * Describes the knob settings and key presses with the labels of the tutor's footer. Keys pressed at the same time
 * share one timestamp.
 */
const describeSteps = (
  { lab, settings }: Session,
  knobLetters: readonly string[],
  presses: readonly KeyPress[],
): string[] => {
  const chosen = labKeyHints(lab, knobLetters, settings).flatMap(({ key, label, current: value }) =>
    value === undefined ? [] : `"${label}: ${value}" (${key})`,
  )
  const pressed = presses.flatMap(({ letter, atUs }) =>
    lab.keys.flatMap(key =>
      key.letter === letter ? { name: `${letter} (${key.label})`, time: formatUsAsSeconds(atUs) } : [],
    ),
  )
  const timed = pressed.map(({ name, time }, index) =>
    pressed[index + 1]?.time === time ? name : `${name} at ${time} s`,
  )
  return [
    ...(chosen.length > 0 ? [`choose ${joinWithAnd(chosen)}`] : []),
    ...(timed.length > 0 ? [`press ${joinWithAnd(timed)}`] : []),
  ]
}

/**
 * Runs a goal's solution up to the moment when the goal is reached. `pageRun` is the run as the page opens it. The
 * steps name the knobs that differ from it, and the presses of keys that the page offers.
 */
export const runGoalSolution = (goal: Goal, page: Page, lab: Lab, pageRun: RunningLab): DemoRun => {
  const { settings, seed, commands, untilUs } = goal.solution
  const opening = createRunningLab(lab, { settings, seed, commands }, page.chatter)
  const session = opening.session.advanceTo(untilUs, { isAt: (_, view) => isGoalReached(goal, view) })
  const changedKnobLetters = lab.knobs.flatMap(({ key, name }) =>
    session.settings[name] === pageRun.session.settings[name] ? [] : (key ?? []),
  )
  const presses = session.log.flatMap(({ command: { do: command }, state, atUs }) =>
    command.verb === 'key' && state === 'done' && page.keys.includes(command.key)
      ? { letter: command.key, atUs: atUs ?? 0 }
      : [],
  )
  const steps = describeSteps(
    session,
    changedKnobLetters,
    presses.toSorted((a, b) => a.atUs - b.atUs),
  )
  // The script is the commands that a restart replays. A later page that restarts this run must get the page's own, not
  // the solution's.
  const running = withSession({ ...opening, script: pageRun.script }, session)
  return { running, steps: presses.length > 0 ? steps : [...steps, LET_RUN] }
}

/**
 * The keys that a page's prose tells the learner to press, in order. Lessons set them in bold. Only the page's own
 * keys, space and u (undo) count, and a key followed by "twice" is listed twice.
 */
const keysNamedBy = ({ blocks, keys }: Page): readonly string[] =>
  blocks.flatMap(blockTexts).flatMap(inlines =>
    inlines.flatMap(({ text, style }, index) => {
      const key = text === 'Space' ? 'space' : text
      if (style !== 'strong' || ![...keys, 'space', 'u'].includes(key)) return []
      return /^,? twice/.test(inlines[index + 1]?.text ?? '') ? [key, key] : key
    }),
  )

/**
 * Splits the keys into experiments, each of which gets its own picture. Changing a knob restarts the run, unless the
 * knob is `live`, so such a change directly after space (which lets time run) starts a new experiment.
 */
const experimentsIn = (keys: readonly string[], lab: Lab): readonly (readonly string[])[] => {
  const isRestartingKnob = (key: string): boolean => lab.knobs.some(knob => knob.key === key && !knob.live)
  const starts = keys.flatMap((key, index) =>
    index === 0 || (isRestartingKnob(key) && keys[index - 1] === 'space') ? index : [],
  )
  const experiments = starts.map((start, index) => keys.slice(start, starts[index + 1]))
  const firstMoves = experiments[0]?.filter(key => !isRestartingKnob(key)) ?? []
  // An experiment of only knobs stands for "change the setting and try again", so it repeats the moves of the first.
  return experiments.map((experiment, index) =>
    index > 0 && experiment.every(isRestartingKnob) ? [...experiment, ...firstMoves] : experiment,
  )
}

const perform = (keys: readonly string[], from: RunningLab): DemoRun => {
  const presses: KeyPress[] = []
  let running = from
  for (const key of keys.slice(0, keys.findLastIndex(candidate => candidate !== 'space') + 1)) {
    const { lab, nowUs, settings } = running.session
    // Play only half of the remaining time, to leave room for the keys that follow.
    if (key === 'space') running = playUntil(running, (nowUs + lab.untilUs) / 2)
    else running = key === 'u' ? restartLab(running, settings) : pressLabLetter(running, key).running
    presses.push({ letter: key, atUs: nowUs })
  }
  running = playUntil(running, Number.POSITIVE_INFINITY)
  const undone = keys.includes('u') ? ['undo everything'] : []
  return { running, steps: [...undone, ...describeSteps(running.session, [...new Set(keys)], presses), LET_RUN] }
}

/**
 * Presses the keys that a page's prose asks for, starting from `opening`, the run as the page opens it. Returns one run
 * per experiment: a new one begins where the prose lets time run and then changes a knob that restarts the run. If the
 * prose asks for no keys, returns just `opening`.
 */
export const runPageInstructions = (page: Page, opening: RunningLab): readonly DemoRun[] => {
  const runs: DemoRun[] = []
  for (const keys of experimentsIn(keysNamedBy(page), opening.session.lab))
    runs.push(perform(keys, runs.at(-1)?.running ?? opening))
  return runs.length > 0 ? runs : [{ running: opening, steps: [] }]
}
