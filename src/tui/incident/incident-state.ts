import type { IncidentCause } from '../../course/incidents/causes.ts'
import { EVIDENCE_SOURCES } from '../../course/incidents/evidence.ts'
import { incidentCommandLine, incidentOf } from '../../course/incidents/incident.ts'
import {
  hasRecovered,
  type IncidentSimulation,
  startIncidentSimulation,
} from '../../course/incidents/incident-simulation.ts'
import type { RemedyName } from '../../course/incidents/shop.ts'
import { lessonProgress, type Progress } from '../../course/learner/progress.ts'

/**
 * Where the learner is in an incident. They look at the `evidence`, name a `cause`, and pick a `remedy` and perhaps the
 * `db` to apply it to. A `mitigation` needs no diagnosis. `review` and `follow-up` end the debrief.
 */
export type IncidentStep =
  | { readonly kind: 'evidence' | 'mitigation' | 'cause' | 'review' | 'follow-up' }
  | { readonly kind: 'remedy'; readonly guess: IncidentCause }
  | { readonly kind: 'db'; readonly guess: IncidentCause; readonly remedy: RemedyName }

export interface IncidentState {
  readonly simulation: IncidentSimulation
  /** The simulation as it last was while customers were affected, because a mitigation can hide the clues. */
  readonly simulationForEvidence: IncidentSimulation
  /**
   * The simulated time up to which the dashboard is drawn. The effect of a remedy or a mitigation is simulated all at
   * once, and this time then catches up to animate it.
   */
  readonly shownMs: number
  readonly step: IncidentStep
  /** The index into `EVIDENCE_SOURCES` of the evidence on the stage, or -1 for the dashboard. */
  readonly evidenceIndex: number
  /** How many times in a row the current evidence's key was pressed again. Traces show another request each time. */
  readonly repeatCount: number
  /** The indexes into `EVIDENCE_SOURCES` of the evidence that the learner has looked at. */
  readonly seenEvidence: readonly number[]
  readonly tipsShown: number
  /** The learner must name a cause before each remedy that they try. These are those causes, in order. */
  readonly guessedCauses: readonly IncidentCause[]
}

/** The lesson id under which every solved incident is saved, wherever it was opened. No such lesson exists. */
export const INCIDENTS_LESSON_ID = 'incidents'

/** The shareable summary (see `formatIncidentResult`) that was saved when the learner first solved this incident. */
export const savedIncidentResult = (progress: Progress, id: string): string | undefined =>
  lessonProgress(progress, INCIDENTS_LESSON_ID).incidents.get(id)

/** Whether the shop has recovered without relying on a database being kept out of rotation. */
export const isFullyRecovered = (simulation: IncidentSimulation): boolean =>
  simulation.drainedDb === null && hasRecovered(simulation)

/** Whether the shop has fully recovered, and the dashboard's animation has caught up with the simulation. */
export const isIncidentSolved = ({ simulation, shownMs }: IncidentState): boolean =>
  shownMs >= simulation.nowMs && isFullyRecovered(simulation)

/** The screen's state when the pager goes off, after `INCIDENT_ROUND_MS` of simulated time. */
export const initialIncidentState = (id: string): IncidentState => {
  const simulation = startIncidentSimulation(incidentOf(id))
  const initial = { evidenceIndex: -1, repeatCount: 0, seenEvidence: [], tipsShown: 0, guessedCauses: [] }
  return {
    simulation,
    simulationForEvidence: simulation,
    shownMs: simulation.nowMs,
    step: { kind: 'evidence' },
    ...initial,
  }
}

/** A three-line result to share. It counts the evidence, tips and remedies used, but gives none of them away. */
export const formatIncidentResult = ({
  simulation: { incident },
  seenEvidence,
  tipsShown,
  guessedCauses,
}: IncidentState): string =>
  [
    incidentCommandLine(incident),
    `evidence used ${'●'.repeat(seenEvidence.length).padEnd(EVIDENCE_SOURCES.length, '○')}  tips ${tipsShown}`,
    `cause ${guessedCauses.at(-1) === incident.cause ? '✓' : '✗'}  fixed on try ${guessedCauses.length}`,
  ].join('\n')
