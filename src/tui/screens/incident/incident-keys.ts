import { INCIDENTS_PSEUDO_LESSON_ID, type Progress } from '../../../course/learner/progress.ts'
import { describeIdleKey, isDigitKey, type KeyAction, type PressedKey } from '../../widgets/keymap.ts'
import { digitsUpTo, type NumberedOptions } from '../../widgets/prose/numbered-options.ts'
import type { ScreenContext } from '../../widgets/screen/context.ts'
import { savedIncidentShareText } from './incident-entries.ts'
import { incidentPageOf, showEvidence } from './incident-page.ts'
import {
  type IncidentPhase,
  type IncidentState,
  type IncidentTransition,
  isIncidentComputing,
  isIncidentOpening,
  isIncidentSolved,
  isRoundUnderWay,
} from './incident-state.ts'
import type { IncidentOption } from './level.ts'
import { currentIncidentShareText, levelOf } from './levels.ts'

export const incidentOptionsOf = (state: IncidentState, context: ScreenContext): NumberedOptions | null => {
  const { options, chosen = 0 } = incidentPageOf(state, context)
  if (options === undefined) return null
  const digits = digitsUpTo(options.length)
  if (state.phase.kind === 'menu')
    return { id: state.phase.path.join(), digits, needingEnter: digits.filter((_, at) => 'choose' in options[at]!) }
  // Opening some evidence hides the cursor, so that enter leads on again.
  return { id: `${chosen} ${state.page}`, digits, current: chosen + 1 }
}

/** The result is recorded as soon as the debrief is reached, even if the dashboard is still catching up. */
const withResultRecorded = (before: IncidentState, transition: IncidentTransition): IncidentTransition => {
  const { state } = transition
  if (before.phase.kind === 'debrief' || state.phase.kind !== 'debrief') return transition
  const [incident, result] = [state.simulation.incident.id, currentIncidentShareText(state)]
  return { ...transition, events: [{ kind: 'incident-solved', lesson: INCIDENTS_PSEUDO_LESSON_ID, incident, result }] }
}

/** Saves all that the result will count, so that closing the terminal erases none of it. */
const withAttemptSaved = (before: IncidentState, transition: IncidentTransition): IncidentTransition => {
  const { simulation, steps, tipsShown: tips, seenEvidence: evidence } = transition.state
  if (steps === before.steps && tips === before.tipsShown) return transition
  const attempt = { lesson: INCIDENTS_PSEUDO_LESSON_ID, incident: simulation.incident.id, steps, tips, evidence }
  return { ...transition, events: [{ kind: 'incident-attempted', ...attempt }] }
}

/** How many times faster than real time the dashboard plays back the simulation. */
const PLAYBACK_SPEEDUP = 5
const SLICES_PER_TICK = 16

/** Advances the simulation, the dashboard's animation or, in the debrief, the replay of the fault. */
export const tickIncident = (state: IncidentState, elapsedMs: number): IncidentTransition => {
  const { pending, simulation } = state
  if (pending) {
    for (let slice = 0; slice < SLICES_PER_TICK; slice++) pending.advance()
    return withResultRecorded(state, pending.result ?? { state })
  }
  if (state.level === 'easy' && isIncidentSolved(state))
    return { state: { ...state, replayedMs: state.replayedMs + elapsedMs } }
  const shownMs = Math.min(simulation.nowMs, state.shownMs + elapsedMs * PLAYBACK_SPEEDUP)
  return { state: { ...state, shownMs }, ...(shownMs >= simulation.nowMs && { focus: 'prose' }) }
}

const copyResult = (state: IncidentState, progress: Progress): IncidentTransition => {
  const text =
    savedIncidentShareText(progress, state.simulation.incident.id) ??
    (isIncidentSolved(state) ? currentIncidentShareText(state) : null)
  if (text === null) return { state, notice: 'There is a result to copy once you have solved the incident.' }
  return { state, effects: [{ type: 'copy', text }] }
}

const showNextTip = (state: IncidentState): IncidentTransition => {
  const tips = levelOf(state).tips()
  const tipsShown = Math.min(state.tipsShown + 1, tips.length)
  return { state: { ...state, tipsShown }, notice: `Tip ${tipsShown} of ${tips.length}: ${tips[tipsShown - 1]}` }
}

const toPhase = (state: IncidentState, phase: IncidentPhase): IncidentTransition => ({
  state: { ...state, phase },
  focus: 'prose',
})

const choose = (state: IncidentState, option: IncidentOption): IncidentTransition => {
  if ('choose' in option) return withAttemptSaved(state, option.choose())
  const path = state.phase.kind === 'menu' ? state.phase.path : []
  return toPhase(state, { kind: 'menu', path: [...path, option.label] })
}

/** The dashboard lies between the last view and the first. */
const turnView = (state: IncidentState, by: 1 | -1): IncidentTransition => {
  const views = [null, ...levelOf(state).views.keys()]
  return showEvidence(state, views.at((views.indexOf(state.shownEvidence) + by) % views.length) ?? null)
}

const openFilter = (state: IncidentState): IncidentTransition => {
  const logs = levelOf(state).views.findIndex(({ hasFilter }) => hasFilter)
  if (logs < 0) return { state, notice: 'These logs are short, so they have no filter.' }
  return toPhase({ ...showEvidence(state, logs).state, page: 0, filter: '' }, { kind: 'filter' })
}

/** The app's text field gets the letters first. */
const onFilterKey = (state: IncidentState, action: KeyAction | undefined): IncidentTransition => {
  if (action !== 'next' && action !== 'leave') return { state }
  const filter = action === 'leave' ? '' : state.filter
  return { state: { ...state, phase: { kind: 'evidence' }, filter }, focus: 'stage' }
}

const turnDebriefTo = (state: IncidentState, index: number, context: ScreenContext): IncidentTransition =>
  index < levelOf(state).debrief(context).length
    ? toPhase({ ...state, page: 0 }, { kind: 'debrief', index: Math.max(0, index) })
    : { state, leadsTo: { kind: 'next-incident' } }

const NO_DESIGN_NOTICES = {
  easy: 'Only the shop of a hard incident opens as a design.',
  hard: 'The design opens from the debrief, once you have named the cause.',
}

/**
 * A key that was typed ahead of the alert acts once it has come, unless it leads to another screen. Ahead of a resumed
 * incident it is dropped, because the learner cannot know what it would do.
 */
export const mustHoldIncidentKey = (state: IncidentState, { action }: PressedKey): boolean =>
  isIncidentOpening(state) &&
  state.steps.length === 0 &&
  action !== 'help' &&
  action !== 'search' &&
  action !== 'list-incidents'

export const onIncidentKey = (
  state: IncidentState,
  pressed: PressedKey,
  context: ScreenContext,
): IncidentTransition => {
  const { id, action } = pressed
  const { phase } = state
  if (action === 'list-incidents') return { state, leadsTo: { kind: 'list' } }
  if (isIncidentComputing(state)) return { state }
  // Not enter, which opens a menu once the round is over: the digits typed after it would then take an action.
  if (isRoundUnderWay(state)) return id === 'space' ? tickIncident(state, Number.POSITIVE_INFINITY) : { state }
  if (action === 'left' || action === 'right')
    return { state: { ...state, page: state.page + (action === 'left' ? -1 : 1) }, focus: 'stage' }
  if (phase.kind === 'filter') return onFilterKey(state, action)

  const { options, keys } = incidentPageOf(state, context)
  const option = isDigitKey(id) ? options?.[Number(id) - 1] : undefined
  if (option) return choose(state, option)
  const press = keys?.find(({ key }) => key === id)?.press
  if (press) return press()

  const goesBack = action === 'leave' || action === 'previous'
  if (action === 'share') return copyResult(state, context.progress)
  if (action === 'prevent') return { state, notice: NO_DESIGN_NOTICES[state.level] }
  if (phase.kind === 'debrief')
    return goesBack || action === 'next'
      ? turnDebriefTo(state, phase.index + (goesBack ? -1 : 1), context)
      : { state, notice: describeIdleKey(pressed, 'Press enter to go on.') }
  if (action === 'tip') return withAttemptSaved(state, showNextTip(state))
  if (action === 'filter') return openFilter(state)
  if (action === 'next' && phase.kind === 'evidence') return choose(state, levelOf(state).nextStep)
  if (phase.kind === 'evidence' && (action === 'next-mode' || id === 'shift+tab'))
    return turnView(state, id === 'shift+tab' ? -1 : 1)
  if (goesBack) return toPhase(state, { kind: 'evidence' })
  return { state, notice: describeIdleKey(pressed, options && `Press a number from 1 to ${options.length}.`) }
}
