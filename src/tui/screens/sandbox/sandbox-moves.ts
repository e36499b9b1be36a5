// The keys that change the sandbox's run. The screen presses them, and so does the search for a tip.

import type { Sliced } from '../../../engine/kernel/sliced.ts'
import { isFaultLetter } from '../../../engine/lab/definition/fault-letter.ts'
import { nextKnobValue } from '../../../engine/lab/definition/knob-settings.ts'
import type { Knob } from '../../../engine/lab/definition/lab.ts'
import { restartsRunWhenPressed } from '../../../engine/lab/definition/restarts-run.ts'
import { scriptLetterOf } from '../../../engine/lab/definition/screen-letter.ts'
import { isRepair } from '../../../engine/lab/faults/fault-table.ts'
import { displayNameOf } from '../../../engine/lab/naming/names.ts'
import { describeCommand } from '../../../engine/lab/run/tell-command.ts'
import type { CommandMenuItem } from '../../../engine/lab/session/command-menu.ts'
import { ownMoveOf } from '../../../engine/player/experiment/own-move.ts'
import type { Act } from '../../../engine/player/experiment/plan.ts'
import { inShownOrder } from '../../stage/value-order.ts'
import { editState } from '../../widgets/edit-state.ts'
import { describeIdleKey, type PressedKey } from '../../widgets/keymap.ts'
import { perform } from '../experiment/act.ts'
import { onListKey, openList } from '../experiment/fault-list.ts'
import { isUnderWay, runAt, withStops } from '../experiment/playing.ts'
import { onSpaceKey, skipAhead } from '../experiment/run-keys.ts'
import { restore, withPlan } from '../experiment/undo.ts'
import { switchesInSandbox } from './sandbox-scene.ts'
import { replaceRun, type SandboxState, type SandboxTransition } from './sandbox-state.ts'
import { hasLateSwitch } from './sweep.ts'

const MOVED_AT_STOP = 'That move came at the next stop. To act earlier, first pause with space.'

/** Says what the list of keys does not: the other values of a long switch, and that the past keeps the old value. */
const describeSwitch = (state: SandboxState, knob: Knob): string | null => {
  const isLate = !restartsRunWhenPressed(knob) && hasLateSwitch(state)
  if (knob.values.length <= 2) return isLate ? 'This switch acts from now on. Press ! to start again with it.' : null
  const values = inShownOrder(knob).values.map(({ name, label }) =>
    name === state.run.session.settings[knob.name] ? `[${label}]` : label,
  )
  return `${knob.label}${isLate ? ', from now on' : ''}: ${values.join(' · ')}`
}

/** Makes the learner's actions again under the next value, and shows how that run ends. */
function* turnSwitch(before: SandboxState, knob: Knob): Sliced<SandboxTransition> {
  const { plan, scene, run } = before
  const value = nextKnobValue(knob, run.session.initialSettings[knob.name], 1) ?? knob.initial
  const turned = editState(plan, ({ settings }) => {
    settings[knob.name] = value
  })
  const state = yield* withStops(yield* withPlan(before, turned, scene.baseline.setupEndUs))
  const { winUs, earlyStop, restUs } = state.future.result!
  return {
    state: plan.acts.length === 0 ? state : { ...state, run: yield* runAt(state, winUs ?? earlyStop?.us ?? restUs) },
  }
}

/** Acts at the run's next stop, so that the run is the same however quickly the key was pressed. */
function* makeMove(playing: SandboxState, letter: string): Sliced<SandboxTransition> {
  const { lab, nowUs, isCrowdAtWork } = playing.run.session
  const { state } = isUnderWay(playing) && !isCrowdAtWork ? yield* skipAhead(playing) : { state: playing }
  const { session } = state.run
  const moved = yield* perform(state, ownMoveOf(lab, letter), session)
  return session.nowUs > nowUs ? { notice: MOVED_AT_STOP, ...moved } : moved
}

/** A knob that turns during the run lets no time pass, unless a crowd was at work on the screen. */
function* turnKnob(before: SandboxState, letter: string): Sliced<SandboxTransition> {
  const turned = yield* makeMove(before, letter)
  const isCrowdPlaying = isUnderWay(before) && before.run.session.isCrowdAtWork
  return isCrowdPlaying ? turned : { ...turned, state: yield* withStops(turned.state) }
}

function* pressLabKey(state: SandboxState, letter: string): Sliced<SandboxTransition> {
  const { session } = state.run
  const knob = session.lab.knobs.find(({ key }) => key === letter)
  if (knob === undefined) return yield* makeMove(state, letter)
  if (!switchesInSandbox(session).includes(knob))
    return { state, notice: `"${knob.label}" cannot be changed in the sandbox.` }
  const turned = yield* restartsRunWhenPressed(knob) ? turnSwitch(state, knob) : turnKnob(state, letter)
  return { ...turned, notice: describeSwitch(turned.state, knob) ?? turned.notice ?? null }
}

/** Carries out a row of the menu of a machine, a link or a message. */
export function* performMenuItem(state: SandboxState, { command }: CommandMenuItem): Sliced<SandboxTransition> {
  const { session } = state.run
  const { lab } = session
  const { do: action } = command
  const act: Act =
    action.verb === 'request'
      ? {
          kind: 'request',
          label: `${displayNameOf(lab, session.clients.find(id => id === action.clients[0])!)} asks`,
          commands: [action],
        }
      : { kind: isRepair(action) ? 'repair' : 'fault', label: describeCommand(lab, action), commands: [action] }
  // The message may arrive in this very instant.
  const timing = action.verb === 'message' && session.issueCommand(command).moves.at(-1)!.command.when
  return yield* perform(state, { ...act, ...(timing && { timing }) }, session)
}

/** The gallery's demo plays again. Any other run starts afresh, without the commands of a demo or a run code. */
function* restart(state: SandboxState): Sliced<SandboxTransition> {
  const { run, demo, tasks, scene } = state
  const { seed, settings, commands, setupEndUs } = scene.baseline
  if (demo && tasks.goals.length === 0) return { state: replaceRun(state, { seed, settings, commands }, { demo }) }
  const switches = switchesInSandbox(run.session).map(({ name }) => [name, run.session.settings[name]])
  const kept = Object.fromEntries(switches)
  const notice = 'The run starts again with the same settings.'
  if (demo) return { state: replaceRun(state, { seed }) }
  if (commands.length > 0) return { state: replaceRun(state, { seed, settings: kept }), notice }
  const plan = { settings: { ...settings, ...kept }, acts: [], waitsUntilUs: 0 }
  return { state: yield* withStops(yield* withPlan(state, plan, setupEndUs)), notice }
}

function* undo(state: SandboxState): Sliced<SandboxTransition> {
  const { past, replaced, tasks } = state
  if (past.length > 0) return { state: yield* restore(state, 'past', 'undone') }
  if (replaced === null) return { state, notice: 'There is nothing to undo.' }
  const earlier = editState(replaced, draft => {
    draft.tasks.doneIds = tasks.doneIds
  })
  return { state: yield* withStops(earlier), notice: 'This is your earlier run.' }
}

export function* onMoveKey(state: SandboxState, key: PressedKey): Sliced<SandboxTransition> {
  const { scene, list, undone } = state
  if (isFaultLetter(key.id) && key.id !== list?.letter) return yield* openList(state, key.id)
  if (list) return yield* onListKey(state, list, key)
  if (key.action === 'toggle-playback') return yield* onSpaceKey(state)
  if (key.action === 'restart') return yield* restart(state)
  if (key.action === 'undo') return yield* undo(state)
  // Redo is `U`, so the learner may have meant `u`, which is undo.
  if (key.action === 'redo' && undone.length === 0)
    return { state, notice: 'There is nothing to redo. To undo, press u with caps lock off.' }
  if (key.action === 'redo') return { state: yield* restore(state, 'undone', 'past') }
  const letter = scriptLetterOf(scene.baseline.lab, key.id)
  return letter === undefined ? { state, notice: describeIdleKey(key) } : yield* pressLabKey(state, letter)
}
