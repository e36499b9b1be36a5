import type { IncidentCause } from '../../course/incidents/causes.ts'
import { EVIDENCE_SOURCES } from '../../course/incidents/evidence.ts'
import { incidentHints } from '../../course/incidents/incident.ts'
import {
  applyMitigation,
  applyOrUndoRemedy,
  availableMitigations,
  changeForRemedy,
  hasRecovered,
  type IncidentSimulation,
} from '../../course/incidents/incident-simulation.ts'
import { REMEDY_NAMES, type RemedyName, remedyNeedsDb } from '../../course/incidents/shop.ts'
import type { Progress } from '../../course/learner/progress.ts'
import type { PressedKey } from '../keymap.ts'
import type { ScreenContext } from '../screen/context.ts'
import type { Transition } from '../screen/transition.ts'
import {
  formatIncidentResult,
  INCIDENTS_LESSON_ID,
  type IncidentState,
  type IncidentStep,
  isFullyRecovered,
  isIncidentSolved,
  savedIncidentResult,
} from './incident-state.ts'

type IncidentTransition = Transition<IncidentState>

/**
 * Shows the outage after the learner has changed something and more of it has been simulated. `guesses` is appended to
 * the causes that they have named: one for a remedy, and none for a mitigation, which needs no diagnosis.
 */
const showNextRound = (
  before: IncidentState,
  outage: IncidentSimulation,
  guesses: readonly IncidentCause[],
): IncidentTransition => {
  const state: IncidentState = {
    ...before,
    outage,
    outageForEvidence: hasRecovered(outage) ? before.outageForEvidence : outage,
    step: { kind: 'evidence' },
    evidenceIndex: -1,
    guessedCauses: [...before.guessedCauses, ...guesses],
  }
  const solved = {
    kind: 'incident-solved',
    lesson: INCIDENTS_LESSON_ID,
    incident: outage.incident.id,
    result: formatIncidentResult(state),
  } as const
  return { state, focus: 'stage', events: isFullyRecovered(outage) ? [solved] : [] }
}

const tryRemedy = (state: IncidentState, guess: IncidentCause, remedy: RemedyName, db = ''): IncidentTransition =>
  showNextRound(state, applyOrUndoRemedy(state.outage, remedy, db), [guess])

const toStep = (state: IncidentState, step: IncidentStep): IncidentTransition => ({
  state: { ...state, step },
  focus: 'prose',
})

/** Puts one source of evidence on the stage, or the dashboard for -1. */
const showEvidence = (state: IncidentState, evidenceIndex: number): IncidentTransition => {
  if (evidenceIndex >= EVIDENCE_SOURCES.length) return { state }
  const seenEvidence =
    evidenceIndex < 0 || state.seenEvidence.includes(evidenceIndex)
      ? state.seenEvidence
      : [...state.seenEvidence, evidenceIndex]
  return {
    state: {
      ...state,
      evidenceIndex,
      seenEvidence,
      repeatCount: evidenceIndex === state.evidenceIndex ? state.repeatCount + 1 : 0,
    },
    focus: 'stage',
  }
}

/** Handles the choice of a numbered option, counting from 0. What the options are depends on the step. */
const choose = (state: IncidentState, index: number): IncidentTransition => {
  const { step } = state
  const { candidateCauses, dbs } = state.outage.incident
  const [guess, remedy, db] = [candidateCauses[index], REMEDY_NAMES[index], dbs[index]]
  const aid = availableMitigations(state.outage)[index]
  if (step.kind === 'first-aid' && aid !== undefined)
    return showNextRound(state, applyMitigation(state.outage, aid), [])
  if (step.kind === 'evidence' && index === EVIDENCE_SOURCES.length + 1) return toStep(state, { kind: 'first-aid' })
  if (step.kind === 'evidence') return showEvidence(state, index - 1)
  if (step.kind === 'cause' && guess !== undefined) return toStep(state, { kind: 'remedy', guess })
  if (step.kind === 'db' && db !== undefined) return tryRemedy(state, step.guess, step.remedy, db)
  if (step.kind !== 'remedy' || remedy === undefined) return { state }
  return remedyNeedsDb(remedy) ? toStep(state, { ...step, kind: 'db', remedy }) : tryRemedy(state, step.guess, remedy)
}

/** How many times faster than real time the dashboard is drawn. */
const PLAYBACK_SPEEDUP = 5

/**
 * Advances the dashboard's animation, which reveals the effect of the learner's latest change. Once it has caught up
 * with the simulation, the prose gets the focus.
 */
export const tickIncident = (state: IncidentState, elapsedMs: number): IncidentTransition => {
  const { nowMs } = state.outage
  const shownMs = Math.min(nowMs, state.shownMs + elapsedMs * PLAYBACK_SPEEDUP)
  return { state: { ...state, shownMs }, ...(shownMs >= nowMs && { focus: 'prose' }) }
}

const copyResult = (state: IncidentState, progress: Progress): IncidentTransition => {
  const text =
    savedIncidentResult(progress, state.outage.incident.id) ??
    (isIncidentSolved(state) ? formatIncidentResult(state) : null)
  if (text === null) return { state, notice: 'There is a result to copy once the shop has recovered.' }
  return { state, effects: [{ type: 'copy', text }] }
}

const onDebriefKey = (state: IncidentState, { action }: PressedKey): IncidentTransition => {
  const { kind } = state.step
  if (action === 'back' || action === 'previous')
    return toStep(state, { kind: kind === 'follow-up' ? 'review' : 'evidence' })
  if (action !== 'next') return { state }
  if (kind === 'follow-up') return { state, leaves: 'back' }
  return toStep(state, { kind: kind === 'review' ? 'follow-up' : 'review' })
}

/**
 * Handles a key in an incident. After each change by the learner, the dashboard is animated to reveal its effect.
 * During that animation only enter works, and skips to the end.
 */
export const onIncidentKey = (
  state: IncidentState,
  key: PressedKey,
  { progress }: ScreenContext,
): IncidentTransition => {
  const { outage, step } = state
  const { id, action } = key
  if (state.shownMs < outage.nowMs) return action === 'next' ? tickIncident(state, outage.nowMs) : { state }
  if (action === 'copy') return copyResult(state, progress)
  if (isIncidentSolved(state)) return onDebriefKey(state, key)
  if (/^[1-9]$/.test(id)) return choose(state, Number(id) - 1)
  if (action === 'next' && step.kind === 'evidence') return toStep(state, { kind: 'cause' })
  if (action === 'back' || action === 'previous') return toStep(state, { kind: 'evidence' })
  if (action !== 'tip') return { state }
  const hints = incidentHints(outage.incident)
  const tipsShown = Math.min(state.tipsShown + 1, hints.length)
  const wrongRemedies =
    tipsShown < hints.length ? [] : outage.activeRemedies.filter(name => name !== outage.incident.cause.remedy)
  const wrongRemedyText = wrongRemedies.map(name => ` ${changeForRemedy(outage, name).description}.`).join('')
  const notice = `Tip ${tipsShown} of ${hints.length}: ${hints[tipsShown - 1]}${wrongRemedyText}`
  return { state: { ...state, tipsShown }, notice }
}
