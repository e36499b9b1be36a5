import type { Page } from '../../../course/lesson/page.ts'
import { inlinesOfBlock } from '../../../course/lesson/prose.ts'
import { joinWithAnd } from '../../../kernel/join-words.ts'
import { formatUsAsSeconds } from '../../../kernel/time.ts'
import type { Lab } from '../../../lab/definition/lab.ts'
import { restartsRunWhenPressed } from '../../../lab/definition/restarts-run.ts'
import type { Goal } from '../../../lab/definition/tasks.ts'
import type { LabSession } from '../../../lab/session/session.ts'
import { isGoalReached } from '../../../lab/tasks/goal-parts.ts'
import { labKeyHints } from '../../../tui/lesson/lesson-footer.ts'
import { onLabKey } from '../../../tui/stage/lab-keys.ts'
import {
  createStageRun,
  pauseStageRun,
  playStageRun,
  restartStageRun,
  type StageRun,
  stageRunWithSession,
  tickStageRun,
} from '../../../tui/stage/stage-run.ts'

/** A run that `netsplit notes --full` plays and draws, in place of the one that a learner would make in the tutor. */
export interface IllustrationRun {
  readonly run: StageRun
  /** The actions that produced the run, as phrases for the printed caption, such as "let time run". */
  readonly actionPhrases: readonly string[]
}

const LET_TIME_RUN_PHRASE = 'let time run'

const FRAME_MS = 200
/**
 * To get a picture, `playUntil` plays a run frame by frame as the tutor would, but without waiting. This limits how
 * long that playback would take in the tutor. Playback normally stops when the lab goes idle, but a lab under load
 * never does.
 */
const MAX_PLAYBACK_MS = 30_000

const playUntil = (from: StageRun, untilUs: number): StageRun => {
  let run: StageRun = playStageRun(from)
  for (let ms = 0; ms < MAX_PLAYBACK_MS && run.playing && run.session.nowUs < untilUs; ms += FRAME_MS)
    run = tickStageRun(run, FRAME_MS, ({ nowUs }) => nowUs >= untilUs)
  return pauseStageRun(run)
}

interface KeyPress {
  readonly letter: string
  readonly atUs: number
}

/**
 * Describes the knob settings and key presses, naming each as the tutor's footer does. Keys pressed at the same time
 * share one timestamp.
 */
const describeActions = (
  { lab, settings }: LabSession,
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
export const playGoalSolution = (goal: Goal, page: Page, lab: Lab, pageRun: StageRun): IllustrationRun => {
  const { settings, seed, commands, untilUs } = goal.solution
  const solutionRun = createStageRun(lab, { settings, seed, commands }, page.showsBackgroundTraffic)
  const session = solutionRun.session.advanceTo(untilUs, { isAt: (_, view) => isGoalReached(goal, view) })
  const changedKnobLetters = lab.knobs.flatMap(({ key, name }) =>
    session.settings[name] === pageRun.session.settings[name] ? [] : (key ?? []),
  )
  const presses = session.commandLog.flatMap(({ command: { do: command }, state, atUs }) =>
    command.verb === 'key' && state === 'done' && page.offeredKeys.includes(command.key)
      ? { letter: command.key, atUs: atUs ?? 0 }
      : [],
  )
  const actionPhrases = describeActions(
    session,
    changedKnobLetters,
    presses.toSorted((a, b) => a.atUs - b.atUs),
  )
  // The next page may inherit this run and press a key that restarts it. A restart replays the run's `script`. As in
  // the tutor, that must be the page's script, or else the restart would solve the goal all over again.
  const run = stageRunWithSession({ ...solutionRun, script: pageRun.script }, session)
  return { run, actionPhrases: presses.length > 0 ? actionPhrases : [...actionPhrases, LET_TIME_RUN_PHRASE] }
}

/**
 * The keys that a page's prose tells the learner to press, in order. They are recognised as bold text that is "space",
 * "u" (undo) or one of the page's `offeredKeys`. A key followed by "twice" is listed twice.
 */
const keysNamedBy = ({ blocks, offeredKeys }: Page): readonly string[] =>
  blocks.flatMap(inlinesOfBlock).flatMap(inlines =>
    inlines.flatMap(({ text, style }, index) => {
      const key = text === 'Space' ? 'space' : text
      if (style !== 'strong' || ![...offeredKeys, 'space', 'u'].includes(key)) return []
      return /^,? twice/.test(inlines[index + 1]?.text ?? '') ? [key, key] : key
    }),
  )

/**
 * Splits a page's key presses into one list for each run to draw. Some knobs restart the run when they change. So if
 * such a knob's key follows space (which plays the run), it begins the list of a new run. For example, if m is such a
 * knob and w sends a write, "w space m w space" becomes "w space" and "m w space".
 */
const splitKeysByRun = (keyPresses: readonly string[], lab: Lab): readonly (readonly string[])[] => {
  const isRestartingKnob = (key: string): boolean =>
    lab.knobs.some(knob => knob.key === key && restartsRunWhenPressed(knob))
  const starts = keyPresses.flatMap((key, index) =>
    index === 0 || (isRestartingKnob(key) && keyPresses[index - 1] === 'space') ? index : [],
  )
  const keyLists = starts.map((start, index) => keyPresses.slice(start, starts[index + 1]))
  const firstRunActions = keyLists[0]?.filter(key => !isRestartingKnob(key)) ?? []
  // If the prose plays a run and then only changes a knob, it means "try the same again with this setting". So repeat
  // the first run's actions after the knob's key. With m as the knob, "w space m" becomes "w space" and "m w space".
  return keyLists.map((keys, index) =>
    index > 0 && keys.every(isRestartingKnob) ? [...keys, ...firstRunActions] : keys,
  )
}

const playKeys = (keys: readonly string[], from: StageRun): IllustrationRun => {
  const presses: KeyPress[] = []
  let run = from
  // Spaces at the end are dropped, because the run is played to its end after the loop anyway.
  const withoutFinalSpaces = keys.slice(0, keys.findLastIndex(key => key !== 'space') + 1)
  for (const key of withoutFinalSpaces) {
    const { lab, nowUs, settings } = run.session
    // Space plays only half of the remaining time, to leave some for the keys that follow.
    if (key === 'space') run = playUntil(run, (nowUs + lab.untilUs) / 2)
    // In the prose, u (undo) is taken to mean undoing everything, which is a restart.
    else if (key === 'u') run = restartStageRun(run, settings)
    else run = onLabKey(run, key).run
    presses.push({ letter: key, atUs: nowUs })
  }
  run = playUntil(run, Number.POSITIVE_INFINITY)
  const undone = keys.includes('u') ? ['undo everything'] : []
  return {
    run,
    actionPhrases: [...undone, ...describeActions(run.session, [...new Set(keys)], presses), LET_TIME_RUN_PHRASE],
  }
}

/**
 * Presses the keys that are set in bold in the page's prose. `pageRun` is the run with which the page opens.
 *
 * Returns the runs to draw. There is normally one, but several if the prose says to press space and then to change a
 * knob that restarts the run. If the prose names no keys, the only run is `pageRun`.
 */
export const playKeysNamedOnPage = (page: Page, pageRun: StageRun): readonly IllustrationRun[] => {
  const runs: IllustrationRun[] = []
  for (const keys of splitKeysByRun(keysNamedBy(page), pageRun.session.lab))
    runs.push(playKeys(keys, runs.at(-1)?.run ?? pageRun))
  return runs.length > 0 ? runs : [{ run: pageRun, actionPhrases: [] }]
}
