import type { Lab } from '../../lab/definition/lab.ts'
import { restartsRunWhenPressed } from '../../lab/definition/restarts-run.ts'
import type { Command } from '../../lab/language/command.ts'
import { isLabKeyUsable } from '../../lab/session/key-usable.ts'
import { nextKnobValue } from '../../lab/tasks/knob-settings.ts'
import type { KeyAction } from '../keymap.ts'
import { applyPlaybackAction } from './playback.ts'
import {
  hasUpcomingActivity,
  labPlaybackDriver,
  pauseStageRun,
  playStageRun,
  restartStageRun,
  type StageRun,
  stageRunWithSession,
} from './stage-run.ts'

/** The result of handling a key that acts on a run. */
export interface RunAfterKeyPress {
  readonly run: StageRun
  /** A message for the learner, such as "There is nothing to undo." */
  readonly notice?: string
}

const withRestartNotice = (run: StageRun, message: string): RunAfterKeyPress => ({
  run,
  notice: hasUpcomingActivity(run) ? `${message} Press space to run it.` : message,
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

/**
 * Starts playback after the learner has pressed one of the lab's keys, such as a key that crashes a node.
 *
 * The learner may not expect playback to start by itself, and may press space next in order to start it. Space would
 * normally pause the run, so it is treated as "play" for the first 1.5 s (`SPACE_KEEPS_PLAYING_MS`).
 */
export const playAfterLabKey = (run: StageRun): StageRun => ({ ...playStageRun(run), wasJustStartedByLabKey: true })

/**
 * Handles a letter key that the lab defines, by changing the letter's knob or running the letter's commands. A knob
 * that needs a fresh run, such as a knob that adds nodes, also restarts the run. An unbound letter changes nothing.
 */
export const onLabKey = (run: StageRun, letter: string): RunAfterKeyPress => {
  const { session } = run
  const knob = session.lab.knobs.find(candidate => candidate.key === letter)
  if (knob !== undefined && restartsRunWhenPressed(knob)) return cycleKnobAndRestart(run, knob.name)
  const binding = session.lab.keys.find(candidate => candidate.letter === letter)
  if (knob === undefined && binding === undefined) return { run }
  if (binding !== undefined && !isLabKeyUsable(binding, session.lab, [...session.servers, ...session.clients]))
    return { run, notice: `"${binding.label}" only works with other switch settings.` }
  // Advance the clock by 1 µs first. Otherwise the checkers would treat the letter's commands as concurrent with the
  // latest event.
  const nextSession = session.advanceTo(session.nowUs + 1).press(letter)
  const issuedCommand = nextSession.commands.at(-1)
  const logEntry = nextSession.commandLog.find(({ command }) => command === issuedCommand)
  const updatedRun = stageRunWithSession(run, nextSession)
  const isPausedByLearner = !run.playing && !run.autoPaused
  const nextRun = isPausedByLearner ? updatedRun : playAfterLabKey(updatedRun)
  return logEntry?.state === 'skipped' && logEntry.why !== null
    ? { run: nextRun, notice: `Nothing happened: ${logEntry.why.replace(/\.$/, '')}.` }
    : { run: nextRun }
}
