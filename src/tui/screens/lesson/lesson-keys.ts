import type { NewProgressEvent } from '../../../course/events/progress-event.ts'
import type { Progress } from '../../../course/learner/progress.ts'
import type { Knob } from '../../../engine/lab/definition/lab.ts'
import type { LabSession } from '../../../engine/lab/session/session.ts'
import { hasMoves } from '../../../engine/player/direction.ts'
import { moveOf } from '../../../engine/player/experiment/plan.ts'
import { pressSwitch, takesMoves } from '../../../engine/player/game.ts'
import { makeMove, onLabKey, type RunAfterKeyPress } from '../../../engine/player/lab-keys.ts'
import { jumpToStop, playStageRun, replayStageRun, tickStageRun } from '../../../engine/player/playback.ts'
import { isPlaying, PAUSED } from '../../../engine/player/playback-state.ts'
import { stageRunWithSession } from '../../../engine/player/stage-run.ts'
import { applyGameAction } from '../../stage/run-controls.ts'
import { inShownOrder } from '../../stage/value-order.ts'
import { sanitizeLine } from '../../terminal/sanitize.ts'
import type { KeyAction, PressedKey } from '../../widgets/keymap.ts'
import type { WorkshopState } from '../../widgets/workshop-state.ts'
import { gameOf, type LessonState, offeredKeyFor, offeredScreenLettersOf } from './lesson-state.ts'
import { finishOpening } from './open-page.ts'
import { resetSkipWarning, shownRunOf, withRun } from './page-state.ts'
import { isMidRun } from './page-status.ts'
import { hasTimeBar } from './run-status.ts'
import { kindOf, type TaskState } from './tasks/kinds.ts'
import type { EnterAction, TaskTransition } from './tasks/task-kind.ts'
import { type PageTurnResult, turnPage } from './turn-page.ts'

export interface LessonScreenTransition extends PageTurnResult {
  readonly workshop?: Partial<WorkshopState>
  /** The id of an incident for the app to open. */
  readonly incident?: string
}

type Transition = TaskTransition<TaskState>

const showAnswer = (asked: LessonScreenTransition, progress: Progress): LessonScreenTransition => {
  const turned = turnPage(asked.state, 1, progress)
  const { state, events = [] } = finishOpening(turned.state, progress)
  return { ...asked, state, events: [...(turned.events ?? []), ...events] }
}

/** Turns the page if the task has asked for that. */
const withPageTurned = ({ turn, ...transition }: Transition, progress: Progress): LessonScreenTransition => {
  if (turn === undefined) return transition
  if (turn === 'to-answer') return showAnswer(transition, progress)
  return turnPage(transition.state, turn === 'back' ? -1 : 1, progress)
}

const withEarlierEvents = (
  { events = [] }: LessonScreenTransition,
  next: LessonScreenTransition,
): LessonScreenTransition => ({
  ...next,
  events: [...events, ...(next.events ?? [])],
})

const onRunChanged = (before: LessonState, { run, notice }: RunAfterKeyPress, progress: Progress): Transition => {
  const state = withRun(before, run)
  return { ...(kindOf(state).judge?.(state, progress) ?? { state }), ...(notice !== undefined && { notice }) }
}

/** If playing finds nothing to show, a run that is over plays again. */
const tickRun = ({ run: before }: LessonState, elapsedMs: number): RunAfterKeyPress => {
  const run = tickStageRun(before, elapsedMs)
  const { session, direction } = run
  const hasJustMoved = session.moves.at(-1)?.atUs === session.nowUs
  const foundNothing = before.playback.kind === 'computing' && !isPlaying(run) && !hasJustMoved
  if (!foundNothing) return { run }
  const isOver = !hasMoves(direction) && run.story.length > 0 && session.nowUs > run.setupEndUs
  return isOver ? { run: replayStageRun(run) } : { run, notice: 'Nothing happens by itself here.' }
}

const restartWithSwitch = (state: LessonState, knob: Knob, delta: 1 | -1, progress: Progress): Transition => {
  const prepared = delta === 1 ? state.preparedSwitch.get(state.run, knob) : undefined
  const run = prepared ?? pressSwitch(gameOf(state), state.run, knob, delta)
  return (
    kindOf(state).onSwitched?.(state, knob, run) ??
    onRunChanged({ ...state, replacedRun: shownRunOf(state) }, { run }, progress)
  )
}

export const tickLesson = (state: LessonState, elapsedMs: number, progress: Progress): LessonScreenTransition => {
  if (state.opening) return state.opening.advance() ? { state } : finishOpening(state, progress)
  const { pendingSwitch, ...rest } = state
  const transition = pendingSwitch
    ? restartWithSwitch(rest, pendingSwitch.knob, pendingSwitch.delta, progress)
    : (kindOf(state).onTick?.(state, elapsedMs, progress) ?? onRunChanged(state, tickRun(state, elapsedMs), progress))
  return withPageTurned(transition, progress)
}

const withComputingFinished = (state: LessonState): LessonState => kindOf(state).finishComputing?.(state) ?? state

const skipAhead = (before: LessonState, progress: Progress): Transition => {
  const state = withComputingFinished(before)
  return onRunChanged(state, { run: jumpToStop(state.run) }, progress)
}

const SKIP_AHEAD: EnterAction<TaskState> = { does: 'go-on', label: 'skip ahead', perform: skipAhead }

const PLAY_ON: EnterAction<TaskState> = {
  does: 'go-on',
  label: 'play on',
  perform: (state, progress) => onRunChanged(state, { run: playStageRun(state.run) }, progress),
}

const showMove = ({ run }: LessonState, letter: string): EnterAction<TaskState> => ({
  does: 'go-on',
  label: sanitizeLine(moveOf(run.session.lab, letter).label),
  short: 'show me',
  perform: (state, progress) => pressLessonLabKey(state, letter, progress),
})

export const enterActionOf = (state: LessonState): EnterAction<TaskState> => {
  const move = kindOf(state).moveToSee?.(state)
  if (move !== undefined) return showMove(state, move)
  if (!isMidRun(state)) return kindOf(state).enter(state)
  if (isPlaying(state.run)) return SKIP_AHEAD
  const isAtStart = state.run.forecast === null || state.run.playback.kind === 'lined-up'
  return isAtStart ? { ...PLAY_ON, label: 'play' } : PLAY_ON
}

export const onEnterKeyInLesson = (state: LessonState, progress: Progress): LessonScreenTransition => {
  // The setting that is being computed may reach the goal, and enter must do the same however quickly it follows.
  if (state.run.playback.kind === 'computing-result' && state.replacedRun !== null) {
    const judged = skipAhead(state, progress)
    return withEarlierEvents(judged, onEnterKeyInLesson(judged.state, progress))
  }
  return withPageTurned(enterActionOf(state).perform(state, progress), progress)
}

const onSwitch = (state: LessonState, knob: Knob, delta: 1 | -1): Transition => ({
  state: {
    ...resetSkipWarning(state),
    chosenRow: state.controls.switches.findIndex(({ name }) => name === knob.name),
    pendingSwitch: { knob, delta },
  },
  focus: 'stage',
})

/** On a page with switches, the arrows choose a row and change it. Null if the action is not theirs, or is for time. */
const onArrow = (state: LessonState, action: KeyAction): Transition | null => {
  const { switches } = state.controls
  const rows = switches.length + Number(hasTimeBar(state))
  if (switches.length > 0 && (action === 'up' || action === 'down'))
    return { state: { ...state, chosenRow: (state.chosenRow + (action === 'up' ? rows - 1 : 1)) % rows } }
  const knob = switches[state.chosenRow]
  return knob && (action === 'left' || action === 'right')
    ? onSwitch(state, inShownOrder(knob), action === 'left' ? -1 : 1)
    : null
}

const onRunAction = (before: LessonState, action: KeyAction, progress: Progress): Transition => {
  const state = withComputingFinished(before)
  const own = kindOf(state).onRunAction?.(state, action)
  if (own) return own
  if (action === 'tip') return { state, notice: 'This page has no goal, so there is no tip.' }
  return onRunChanged(resetSkipWarning(state), applyGameAction(gameOf(state), state.run, action), progress)
}

/** The run may reach a goal at the stop at which a move is made. */
export const arriveForMove = (before: LessonState, progress: Progress): LessonScreenTransition => {
  const state = resetSkipWarning(before)
  return withPageTurned(kindOf(state).beforeMove?.(state) ?? skipAhead(state, progress), progress)
}

const pressLessonLabKey = (before: LessonState, letter: string, progress: Progress): LessonScreenTransition => {
  const { switches, moves } = before.controls
  const knob = switches.find(({ key }) => key === letter)
  if (knob !== undefined) return onSwitch(before, knob, 1)
  const arrived = arriveForMove(before, progress)
  const { run } = arrived.state
  const press = moves.includes(letter) ? makeMove : onLabKey
  // A move that is refused is judged too, which brings back a verdict that a tip has replaced.
  const pressed = takesMoves(gameOf(arrived.state), run) ? press(run, letter) : { run }
  const moved = onRunChanged({ ...arrived.state, hasSeenEnd: false }, pressed, progress)
  return withEarlierEvents(arrived, withPageTurned(moved, progress))
}

/** Makes a move at the moment at which `session` stands, as if the learner had stepped there. */
export const makeMoveAt = (
  state: LessonState,
  letter: string,
  session: LabSession,
  progress: Progress,
): LessonScreenTransition => {
  const { run } = state
  const isThere = session === run.session && !isPlaying(run)
  const there = isThere ? state : withRun(state, { ...stageRunWithSession(run, session), playback: PAUSED })
  return pressLessonLabKey(there, letter, progress)
}

export const onLessonKey = (state: LessonState, key: PressedKey, progress: Progress): LessonScreenTransition => {
  const own = kindOf(state).onKey?.(state, key, progress)
  if (own) return withPageTurned(own, progress)
  const { action } = key
  // Ignore `tab`, which the caller has already handled if the stage has another view to switch to.
  if (action === 'next-mode') return { state }
  if (action === 'next') return onEnterKeyInLesson(state, progress)
  if (action === 'previous') return turnPage(state, -1, progress)
  if (action === 'share') return { state, runCodeToShare: state.run.session.runCode() }
  if (action !== undefined)
    return withPageTurned(onArrow(state, action) ?? onRunAction(state, action, progress), progress)
  const letter = offeredKeyFor(state, key.id)
  return letter === undefined ? { state } : pressLessonLabKey(state, letter, progress)
}

/** The app asks this before it treats a key as a typing slip, such as a letter typed with caps lock on. */
export const isKeyBoundInLesson = (state: LessonState, id: string): boolean =>
  kindOf(state).isKeyBound?.(state, id) ?? offeredScreenLettersOf(state).includes(id)

export const onLessonProgressSaved = (state: LessonState, events: readonly NewProgressEvent[]): LessonState =>
  kindOf(state).onSaved?.(state, events) ?? state
