import type { IncidentCause } from '../../course/incidents/causes.ts'
import { EVIDENCE_KINDS } from '../../course/incidents/evidence.ts'
import { incidentOf } from '../../course/incidents/incident.ts'
import {
  areRecentRequestsHealthy,
  type IncidentSimulation,
  startIncidentSimulation,
} from '../../course/incidents/incident-simulation.ts'
import { formatIncidentShareText } from '../../course/incidents/share-text.ts'
import type { RemedyName } from '../../course/incidents/shop.ts'
import { lessonProgress, type Progress } from '../../course/learner/progress.ts'

/**
 * Where the learner is in an incident:
 * - `evidence`: looking at the dashboard, logs and so on.
 * - `mitigation`: choosing first aid, which needs no diagnosis.
 * - `cause`, `remedy`, `db`: naming a cause, picking a remedy and, if the remedy needs one, picking a database.
 * - `debrief-…`: reading the three pages that follow the shop's recovery.
 */
export type IncidentPhase =
  | { readonly kind: 'evidence' | 'mitigation' | 'cause' | 'debrief-cause' | 'debrief-guesses' | 'debrief-follow-up' }
  | { readonly kind: 'remedy'; readonly guess: IncidentCause }
  | { readonly kind: 'db'; readonly guess: IncidentCause; readonly remedy: RemedyName }

/** The menu label of one kind of evidence, such as the traces, and the function that builds that evidence. */
export type EvidenceKindDescriptor = (typeof EVIDENCE_KINDS)[number]

/**
 * The menu of the `evidence` phase, numbered from 1. The dashboard is drawn directly, so it has no descriptor. The last
 * choice leads to the `mitigation` phase.
 */
export const EVIDENCE_MENU_CHOICES = ['dashboard', ...EVIDENCE_KINDS, 'mitigation'] as const

/** The state of the screen on which the learner diagnoses an outage of the simulated shop. */
export interface IncidentState {
  /** The simulation, including the effects of all the learner's actions so far. */
  readonly simulation: IncidentSimulation
  /**
   * The latest `simulation` in which customers were still affected. Evidence is built from it, because a successful
   * mitigation can hide the clues.
   */
  readonly simulationForEvidence: IncidentSimulation
  /**
   * The simulated time up to which the dashboard is drawn. The effect of a remedy or a mitigation is simulated all at
   * once. `shownMs` then gradually catches up with the simulation, which animates the dashboard.
   */
  readonly shownMs: number
  readonly phase: IncidentPhase
  readonly shownEvidence: EvidenceKindDescriptor | 'dashboard'
  /**
   * How many times in a row the learner has chosen `shownEvidence` again. The evidence "traces" uses this count to show
   * a different request each time.
   */
  readonly evidenceRepeatCount: number
  readonly seenEvidence: readonly EvidenceKindDescriptor[]
  readonly tipsShown: number
  /** The causes that the learner has named, in order. The learner must name one before each remedy that they try. */
  readonly guessedCauses: readonly IncidentCause[]
}

/** Progress is saved by lesson id, so all solved incidents are saved under this made-up one. */
export const INCIDENTS_PSEUDO_LESSON_ID = 'incidents'

/** What `currentIncidentShareText` returned when the learner first solved this incident. */
export const savedIncidentShareText = (progress: Progress, id: string): string | undefined =>
  lessonProgress(progress, INCIDENTS_PSEUDO_LESSON_ID).incidents.get(id)

/** Whether the shop has recovered without relying on a database being kept out of rotation. */
export const hasShopFullyRecovered = (simulation: IncidentSimulation): boolean =>
  simulation.drainedDb === null && areRecentRequestsHealthy(simulation)

/** Whether the shop has fully recovered, and the dashboard's animation has caught up with the simulation. */
export const isIncidentSolved = ({ simulation, shownMs }: IncidentState): boolean =>
  shownMs >= simulation.nowMs && hasShopFullyRecovered(simulation)

/** The screen's state at the start of an incident, when the pager goes off. */
export const initialIncidentState = (id: string): IncidentState => {
  const simulation = startIncidentSimulation(incidentOf(id))
  return {
    simulation,
    simulationForEvidence: simulation,
    shownMs: simulation.nowMs,
    phase: { kind: 'evidence' },
    shownEvidence: 'dashboard',
    evidenceRepeatCount: 0,
    seenEvidence: [],
    tipsShown: 0,
    guessedCauses: [],
  }
}

/** The text to share for this attempt at the incident. */
export const currentIncidentShareText = ({
  simulation: { incident },
  seenEvidence,
  tipsShown,
  guessedCauses,
}: IncidentState): string =>
  formatIncidentShareText(incident, {
    evidenceCount: seenEvidence.length,
    tipCount: tipsShown,
    isCauseRight: guessedCauses.at(-1) === incident.cause,
    tryCount: guessedCauses.length,
  })
