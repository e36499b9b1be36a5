import type { Lab } from '../../lab/definition/lab.ts'
import { restartsRunWhenPressed } from '../../lab/definition/restarts-run.ts'
import type { Command } from '../../lab/language/command.ts'
import { isLabKeyUsable } from '../../lab/session/key-usable.ts'
import { nextKnobValue } from '../../lab/tasks/knob-settings.ts'
import type { KeyAction } from '../keymap.ts'
import { applyPlaybackAction } from './playback.ts'
import {
  labPlaybackDriver,
  pauseStageRun,
  playStageRun,
  restartStageRun,
  type StageRun,
  stageRunWithSession,
  willActWithoutInput,
} from './stage-run.ts'

/** The result of handling a key that acts on a run. */
export interface RunAfterKeyPress {
  readonly run: StageRun
  /** A message for the learner, such as "There is nothing to undo." */
  readonly notice?: string
}

const withRestartNotice = (run: StageRun, message: string): RunAfterKeyPress => ({
  run,
  notice: willActWithoutInput(run) ? `${message} Press space to run it.` : message,
})

/**
 * Handles an action that means the same in every lab: play or pause, the arrows, undo, redo, restart, and
 * showing or hiding background traffic. Any other action changes nothing. A lab's own letters go to `onLabKey`.
 */
export const applyRunControlAction = (run: StageRun, action: KeyAction): RunAfterKeyPress => {
  const { session } = run
  if (action === 'toggle-playback' && session.ended)
    return { run, notice: 'This run is over. Step back with ←, or start it again with !.' }
  switch (action) {
    case 'undo':
      return session.canUndo
        ? { run: pauseStageRun(stageRunWithSession(run, session.undo())) }
        : { run, notice: 'There is nothing to undo.' }
    case 'redo':
      // Redo is `U`, so the learner may have meant `u`, which is undo.
      return session.canRedo
        ? { run: pauseStageRun(stageRunWithSession(run, session.redo())) }
        : { run, notice: 'There is nothing to redo. To undo, press u with caps lock off.' }
    case 'restart':
      return withRestartNotice(restartStageRun(run, session.settings), 'The run starts again with the same settings.')
    case 'toggle-verbose':
      return {
        run: { ...run, showsBackgroundTraffic: !run.showsBackgroundTraffic },
        notice: run.showsBackgroundTraffic ? 'Background messages are hidden.' : 'Background messages are shown.',
      }
    default:
      return { run: applyPlaybackAction(labPlaybackDriver, run, action) ?? run }
  }
}

/** Whether a command changes one of the lab's knobs, by setting it or by pressing its key. */
export const isKnobCommand = (lab: Lab, command: Command): boolean =>
  command.verb === 'set' || (command.verb === 'key' && lab.knobs.some(({ key }) => key === command.key))

const RESTART_NOTICE = 'The run starts again with this setting.'

/**
 * Sets a knob to its next value and restarts the run. This is needed for knobs that cannot change mid-run, such as
 * those that add nodes, and for knobs that the lab marks with `forcesRestartOnKeyPress`.
 */
const cycleKnobAndRestart = (run: StageRun, name: string): RunAfterKeyPress => {
  const { session } = run
  const knob = session.lab.knobs.find(candidate => candidate.name === name)
  const next = knob && nextKnobValue(knob, session.settings[name])
  if (next === undefined) return { run }
  const fresh = restartStageRun(run, { ...session.settings, [name]: next })
  if (!session.canUndo) return withRestartNotice(fresh, RESTART_NOTICE)
  return { run: fresh, notice: 'A new setting needs a new run, so make your moves again, then press space.' }
}

/** Starts playback. For a moment space does not pause it, because a learner who presses space now means "play". */
export const playAfterLabKey = (run: StageRun): StageRun => playStageRun(run, true)

/**
 * Handles a letter that the lab binds to a knob or to commands. Some knobs restart the run: those that cannot change
 * mid-run, and those for which the lab's author has asked for a restart.
 *
 * Every other bound letter acts on the current run. Playback resumes if it had paused by itself, but stays paused if
 * the learner paused it. The clock first advances by 1 µs, because the checkers would otherwise treat the letter's
 * commands as concurrent with the latest event.
 */
export const onLabKey = (run: StageRun, letter: string): RunAfterKeyPress => {
  const { session } = run
  const knob = session.lab.knobs.find(candidate => candidate.key === letter)
  if (knob !== undefined && restartsRunWhenPressed(knob)) return cycleKnobAndRestart(run, knob.name)
  const key = session.lab.keys.find(candidate => candidate.letter === letter)
  if (knob === undefined && key === undefined) return { run }
  if (key !== undefined && !isLabKeyUsable(key, session.lab, [...session.servers, ...session.clients]))
    return { run, notice: `"${key.label}" only works with other switch settings.` }
  const next = session.advanceTo(session.nowUs + 1).press(letter)
  const press = next.commands.at(-1)
  const entry = next.commandLog.find(({ command }) => command === press)
  const moved = stageRunWithSession(run, next)
  const pressed = run.playing || run.autoPaused ? playAfterLabKey(moved) : moved
  return entry?.state === 'skipped' && entry.why !== null
    ? { run: pressed, notice: `Nothing happened: ${entry.why.replace(/\.$/, '')}.` }
    : { run: pressed }
}
