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

const LET_RUN = 'let time run'

const FRAME_MS = 200
/**
 * The limit on a run's playback, as the wall-clock time that it would take in the tutor. Playback normally stops when
 * the lab goes idle, but a lab under load never does.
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
  const opening = createStageRun(lab, { settings, seed, commands }, page.showsBackgroundTraffic)
  const session = opening.session.advanceTo(untilUs, { isAt: (_, view) => isGoalReached(goal, view) })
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
  // A later page may continue this run and restart it. The restart must replay the page's own `script`, not the
  // solution's commands that `opening` was created with.
  const run = stageRunWithSession({ ...opening, script: pageRun.script }, session)
  return { run, actionPhrases: presses.length > 0 ? actionPhrases : [...actionPhrases, LET_RUN] }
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
 * Splits a page's key presses into one list for each run to draw. Some knobs restart the run when they change. Pressing
 * such a knob's key after space (which plays the run) starts a new list. For example, if m is such a key, "w space m w
 * space" becomes "w space" and "m w space".
 */
const splitKeysByRun = (keyPresses: readonly string[], lab: Lab): readonly (readonly string[])[] => {
  const isRestartingKnob = (key: string): boolean =>
    lab.knobs.some(knob => knob.key === key && restartsRunWhenPressed(knob))
  const starts = keyPresses.flatMap((key, index) =>
    index === 0 || (isRestartingKnob(key) && keyPresses[index - 1] === 'space') ? index : [],
  )
  const keyLists = starts.map((start, index) => keyPresses.slice(start, starts[index + 1]))
  const firstRunActions = keyLists[0]?.filter(key => !isRestartingKnob(key)) ?? []
  // A later list that holds only knob keys means "try the same again with this setting". So append the first run's
  // actions: "w space m" becomes "w space" and "m w space".
  return keyLists.map((keys, index) =>
    index > 0 && keys.every(isRestartingKnob) ? [...keys, ...firstRunActions] : keys,
  )
}

const playKeys = (keys: readonly string[], from: StageRun): IllustrationRun => {
  const presses: KeyPress[] = []
  let run = from
  for (const key of keys.slice(0, keys.findLastIndex(candidate => candidate !== 'space') + 1)) {
    const { lab, nowUs, settings } = run.session
    // Space plays only half of the remaining time, to leave some for the keys that follow.
    if (key === 'space') run = playUntil(run, (nowUs + lab.untilUs) / 2)
    else run = key === 'u' ? restartStageRun(run, settings) : onLabKey(run, key).run
    presses.push({ letter: key, atUs: nowUs })
  }
  run = playUntil(run, Number.POSITIVE_INFINITY)
  const undone = keys.includes('u') ? ['undo everything'] : []
  return {
    run,
    actionPhrases: [...undone, ...describeActions(run.session, [...new Set(keys)], presses), LET_RUN],
  }
}

/**
 * Presses the keys that are set in bold in the page's prose. `opening` is the run with which the page opens.
 *
 * Returns the runs to draw. There is normally one, but several if the prose plays a run and then changes a knob that
 * restarts it. If the prose names no keys, the only run is `opening`.
 */
export const playKeysNamedOnPage = (page: Page, opening: StageRun): readonly IllustrationRun[] => {
  const runs: IllustrationRun[] = []
  for (const keys of splitKeysByRun(keysNamedBy(page), opening.session.lab))
    runs.push(playKeys(keys, runs.at(-1)?.run ?? opening))
  return runs.length > 0 ? runs : [{ run: opening, actionPhrases: [] }]
}
