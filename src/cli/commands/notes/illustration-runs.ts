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
import { PLAIN_DIRECTION } from '../../../tui/stage/direction.ts'
import { makeMove, restartWithTurnedKnob } from '../../../tui/stage/lab-keys.ts'
import { jumpToStop, playStageRun, showResult } from '../../../tui/stage/playback.ts'
import {
  createStageRun,
  restartStageRun,
  type StageRun,
  stageRunWithSession,
  withDirection,
} from '../../../tui/stage/stage-run.ts'

/** A run that `netsplit notes --full` plays and draws, in place of the one that a learner would make in the tutor. */
export interface IllustrationRun {
  readonly run: StageRun
  /** The actions that produced the run, as phrases for the printed caption, such as "let time run". */
  readonly actionPhrases: readonly string[]
}

const LET_TIME_RUN_PHRASE = 'let time run'

const playToEnd = (run: StageRun): StageRun => jumpToStop(showResult(run))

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
 * Runs a goal's solution until the goal is reached, so that the printed notes can show the result. Also describes the
 * knob changes and key presses that get a learner there from `pageRun`, the run with which the page opens.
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
  // Restore the page's own `script`, the commands that are replayed on a restart. The next page may inherit this run
  // and restart it, and must not then show the goal's solution again.
  const run = stageRunWithSession({ ...solutionRun, script: pageRun.script }, session)
  return { run, actionPhrases: actionPhrases.length > 0 ? actionPhrases : [LET_TIME_RUN_PHRASE] }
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
 * Splits a page's key presses into one list for each run to draw. A switch that follows a move or space begins a new
 * run. For example, if m is a switch and w sends a write, "w space m w space" becomes "w space" and "m w space".
 */
const splitKeysByRun = (keyPresses: readonly string[], lab: Lab): readonly (readonly string[])[] => {
  const isRestartingKnob = (key: string): boolean =>
    lab.knobs.some(knob => knob.key === key && restartsRunWhenPressed(knob))
  const actsOnRun = (key = ''): boolean => key !== 'u' && !isRestartingKnob(key)
  const starts = keyPresses.flatMap((key, index) =>
    index === 0 || (isRestartingKnob(key) && actsOnRun(keyPresses[index - 1])) ? index : [],
  )
  const keyLists = starts.map((start, index) => keyPresses.slice(start, starts[index + 1]))
  const firstRunActions = keyLists[0]?.filter(key => !isRestartingKnob(key)) ?? []
  // As on the screen, a switch repeats the moves under its new setting.
  return keyLists.map((keys, index) =>
    index > 0 && keys.every(key => key === 'space' || isRestartingKnob(key))
      ? [...keys.filter(isRestartingKnob), ...firstRunActions]
      : keys,
  )
}

const pressKeys = (keys: readonly string[], from: StageRun): IllustrationRun => {
  const presses: KeyPress[] = []
  const { moves, stops } = from.direction
  let run = withDirection(from, { ...PLAIN_DIRECTION, moves, stops })
  // Skip any final presses of the space key, which plays the run. The run is played to its end after the loop anyway.
  const keysBeforeFinalPlay = keys.slice(0, keys.findLastIndex(key => key !== 'space') + 1)
  for (const key of keysBeforeFinalPlay) {
    const { lab, nowUs, settings } = run.session
    const knob = lab.knobs.find(candidate => candidate.key === key)
    if (key === 'space') run = jumpToStop(playStageRun(run))
    // Treat u (undo) as a restart, because the page may ask the learner to press u repeatedly, while `keys` has only
    // one u.
    else if (key === 'u') run = restartStageRun(run, settings)
    else if (knob !== undefined && restartsRunWhenPressed(knob)) run = restartWithTurnedKnob(run, knob, 1)
    else run = jumpToStop(makeMove(run, key).run)
    presses.push({ letter: key, atUs: nowUs })
  }
  run = playToEnd(run)
  const undone = keys.includes('u') ? ['undo everything'] : []
  return {
    run,
    actionPhrases: [...undone, ...describeActions(run.session, [...new Set(keys)], presses), LET_TIME_RUN_PHRASE],
  }
}

/** Whether the page has a run to watch, rather than a moment to look at or one that waits for the learner's moves. */
const isGuided = ({ task, startScript, jumpToCondition }: Page, { direction }: StageRun): boolean =>
  task.kind === 'read' &&
  direction.moves === null &&
  (direction.stops.length > 0 || (startScript !== null && jumpToCondition === null))

/**
 * Simulates a learner who presses the keys that the page's text shows in bold, and returns the runs to draw. The
 * learner starts from `pageRun`, the run with which the page opens.
 *
 * A page may tell the learner to watch a run and then try another knob value, which restarts the run. The result then
 * has both runs, so that the reader can compare their pictures.
 */
export const pressKeysNamedOnPage = (page: Page, pageRun: StageRun): readonly IllustrationRun[] => {
  const runs: IllustrationRun[] = []
  for (const keys of splitKeysByRun(keysNamedBy(page), pageRun.session.lab))
    runs.push(pressKeys(keys, runs.at(-1)?.run ?? pageRun))
  if (runs.length > 0) return runs
  const run = isGuided(page, pageRun) ? playToEnd(pageRun) : pageRun
  return [{ run, actionPhrases: run.session.nowUs > pageRun.session.nowUs ? [LET_TIME_RUN_PHRASE] : [] }]
}
