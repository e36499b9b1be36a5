import type { Page } from '../../../course/lesson/page.ts'
import { blockTexts } from '../../../course/lesson/prose.ts'
import { joinWithAnd } from '../../../kernel/join-words.ts'
import { formatUsAsSeconds } from '../../../kernel/time.ts'
import type { Goal, Lab } from '../../../lab/definition/lab.ts'
import type { Session } from '../../../lab/session/session.ts'
import { isGoalReached } from '../../../lab/tasks/goal-steps.ts'
import { labKeyHints } from '../../../tui/lesson/lesson-footer.ts'
import { onLabKey } from '../../../tui/stage/lab-keys.ts'
import {
  createRunningLab,
  playLab,
  type RunningLab,
  restartLab,
  stopLab,
  tickLab,
  withSession,
} from '../../../tui/stage/running-lab.ts'

/** A run that the printed lessons of `netsplit notes --full` draw, because a reader cannot use the simulator. */
export interface DemoRun {
  readonly running: RunningLab
  /** What was done on the reader's behalf, as phrases that follow "Here we", such as "let time run". */
  readonly actionPhrases: readonly string[]
}

const LET_RUN = 'let time run'

const FRAME_MS = 200
/**
 * How long a run may play, in a viewer's time rather than simulated time. Playback normally stops when the lab goes
 * idle, but a lab under load never does.
 */
const MAX_PLAYBACK_MS = 30_000

const playUntil = (from: RunningLab, untilUs: number): RunningLab => {
  let running: RunningLab = playLab(from)
  for (let ms = 0; ms < MAX_PLAYBACK_MS && running.playing && running.session.nowUs < untilUs; ms += FRAME_MS)
    running = tickLab(running, FRAME_MS, ({ nowUs }) => nowUs >= untilUs)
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
const describeActions = (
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
 * Runs a goal's solution until the goal is reached, and describes the knob changes and key presses that a learner would
 * make. The knob changes are relative to `pageRun`, the run with which the page opens.
 */
export const runGoalSolution = (goal: Goal, page: Page, lab: Lab, pageRun: RunningLab): DemoRun => {
  const { settings, seed, commands, untilUs } = goal.solution
  const opening = createRunningLab(lab, { settings, seed, commands }, page.showsBackgroundTraffic)
  const session = opening.session.advanceTo(untilUs, { isAt: (_, view) => isGoalReached(goal, view) })
  const changedKnobLetters = lab.knobs.flatMap(({ key, name }) =>
    session.settings[name] === pageRun.session.settings[name] ? [] : (key ?? []),
  )
  const presses = session.commandLog.flatMap(({ command: { do: command }, state, atUs }) =>
    command.verb === 'key' && state === 'done' && page.keys.includes(command.key)
      ? { letter: command.key, atUs: atUs ?? 0 }
      : [],
  )
  const actionPhrases = describeActions(
    session,
    changedKnobLetters,
    presses.toSorted((a, b) => a.atUs - b.atUs),
  )
  // A later page may restart this run, which replays its `script`. The restart must not replay the solution, so the
  // original script is kept.
  const running = withSession({ ...opening, script: pageRun.script }, session)
  return { running, actionPhrases: presses.length > 0 ? actionPhrases : [...actionPhrases, LET_RUN] }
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
 * Splits the key presses that a page asks for into demos, each of which is drawn separately. Space lets time run. If
 * the next key changes a knob that restarts the run, the result so far would be lost, so a new demo starts there. For
 * example, with such a knob on m, "w space m w space" becomes "w space" and "m w space".
 */
const splitIntoDemos = (keyPresses: readonly string[], lab: Lab): readonly (readonly string[])[] => {
  const isRestartingKnob = (key: string): boolean =>
    lab.knobs.some(knob => knob.key === key && !knob.canChangeDuringRun)
  const starts = keyPresses.flatMap((key, index) =>
    index === 0 || (isRestartingKnob(key) && keyPresses[index - 1] === 'space') ? index : [],
  )
  const demos = starts.map((start, index) => keyPresses.slice(start, starts[index + 1]))
  const firstDemoActions = demos[0]?.filter(key => !isRestartingKnob(key)) ?? []
  // A later demo that only changes knobs means "change the setting and try again", so it repeats the other key presses
  // of the first demo.
  return demos.map((demo, index) => (index > 0 && demo.every(isRestartingKnob) ? [...demo, ...firstDemoActions] : demo))
}

const playDemo = (keys: readonly string[], from: RunningLab): DemoRun => {
  const presses: KeyPress[] = []
  let running = from
  for (const key of keys.slice(0, keys.findLastIndex(candidate => candidate !== 'space') + 1)) {
    const { lab, nowUs, settings } = running.session
    // Play only half of the remaining time, to leave room for the keys that follow.
    if (key === 'space') running = playUntil(running, (nowUs + lab.untilUs) / 2)
    else running = key === 'u' ? restartLab(running, settings) : onLabKey(running, key).running
    presses.push({ letter: key, atUs: nowUs })
  }
  running = playUntil(running, Number.POSITIVE_INFINITY)
  const undone = keys.includes('u') ? ['undo everything'] : []
  return {
    running,
    actionPhrases: [...undone, ...describeActions(running.session, [...new Set(keys)], presses), LET_RUN],
  }
}

/**
 * Follows a page's instructions: presses the keys that its prose names, starting from `opening`, the run with which the
 * page opens. Returns one run for each result to draw, such as before and after changing a knob. If the prose names no
 * keys, the only result is `opening`.
 */
export const runPageInstructions = (page: Page, opening: RunningLab): readonly DemoRun[] => {
  const runs: DemoRun[] = []
  for (const keys of splitIntoDemos(keysNamedBy(page), opening.session.lab))
    runs.push(playDemo(keys, runs.at(-1)?.running ?? opening))
  return runs.length > 0 ? runs : [{ running: opening, actionPhrases: [] }]
}
