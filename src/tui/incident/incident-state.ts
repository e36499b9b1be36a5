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
 * Where the learner is in an incident. They look at the `evidence`, name a `cause`, and pick a `remedy`. Some remedies
 * also need the database (`db`) to apply them to. `first-aid` offers mitigations, which need no diagnosis. `review` and
 * `follow-up` are the last two pages of the debrief.
 */
export type IncidentStep =
  | { readonly kind: 'evidence' | 'first-aid' | 'cause' | 'review' | 'follow-up' }
  | { readonly kind: 'remedy'; readonly guess: IncidentCause }
  | { readonly kind: 'db'; readonly guess: IncidentCause; readonly remedy: RemedyName }

export interface IncidentState {
  readonly outage: IncidentSimulation
  /**
   * The latest snapshot of the outage in which customers were still affected. The evidence comes from this snapshot,
   * because a mitigation can hide the clues.
   */
  readonly outageForEvidence: IncidentSimulation
  /**
   * The simulated time up to which the dashboard is drawn. The effect of a change is simulated all at once, and this
   * time then catches up to animate it.
   */
  readonly shownMs: number
  readonly step: IncidentStep
  /** The index into `EVIDENCE_SOURCES` of the evidence on the stage, or -1 for the dashboard. */
  readonly evidenceIndex: number
  /**
   * How many times in a row the learner has asked again for the evidence on the stage. If the evidence is request
   * traces, this selects which request is shown.
   */
  readonly repeatCount: number
  /** The indexes into `EVIDENCE_SOURCES` of the evidence that the learner has looked at. */
  readonly seenEvidence: readonly number[]
  readonly tipsShown: number
  /** The cause that the learner named for each remedy that they tried. */
  readonly guessedCauses: readonly IncidentCause[]
}

/** The pseudo-lesson under which progress records all incidents, wherever they were opened. */
export const INCIDENTS_LESSON_ID = 'incidents'

/** The shareable summary (see `formatIncidentResult`) that was saved when the learner first solved this incident. */
export const savedIncidentResult = (progress: Progress, id: string): string | undefined =>
  lessonProgress(progress, INCIDENTS_LESSON_ID).incidents.get(id)

/**
 * Whether the simulated online shop has recovered from its outage with every database taking requests. A recovery that
 * relies on keeping a database out of rotation does not count.
 */
export const isFullyRecovered = (outage: IncidentSimulation): boolean =>
  outage.drainedDb === null && hasRecovered(outage)

/** Whether the outage is fully over, and the dashboard has been drawn far enough to show it. */
export const isIncidentSolved = ({ outage, shownMs }: IncidentState): boolean =>
  shownMs >= outage.nowMs && isFullyRecovered(outage)

/**
 * The state at the moment when the pager goes off, with the first `INCIDENT_ROUND_MS` of the outage already simulated.
 */
export const startIncident = (id: string): IncidentState => {
  const outage = startIncidentSimulation(incidentOf(id))
  const initial = { evidenceIndex: -1, repeatCount: 0, seenEvidence: [], tipsShown: 0, guessedCauses: [] }
  return { outage, outageForEvidence: outage, shownMs: outage.nowMs, step: { kind: 'evidence' }, ...initial }
}

/**
 * A three-line result to share. It says how much evidence and how many tips and tries were used, but not which, so it
 * gives nothing away.
 */
export const formatIncidentResult = ({
  outage: { incident },
  seenEvidence,
  tipsShown,
  guessedCauses,
}: IncidentState): string =>
  [
    incidentCommandLine(incident),
    `evidence used ${'●'.repeat(seenEvidence.length).padEnd(EVIDENCE_SOURCES.length, '○')}  tips ${tipsShown}`,
    `cause ${guessedCauses.at(-1) === incident.cause ? '✓' : '✗'}  fixed on try ${guessedCauses.length}`,
  ].join('\n')
