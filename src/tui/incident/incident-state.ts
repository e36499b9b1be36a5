import type { Cause } from '../../course/incidents/causes.ts'
import { EVIDENCE } from '../../course/incidents/evidence.ts'
import { commandOf, incidentOf } from '../../course/incidents/incident.ts'
import { hasRecovered, type Outage, startOutage } from '../../course/incidents/outage.ts'
import type { RemedyName } from '../../course/incidents/shop.ts'
import { lessonProgress, type Progress } from '../../course/learner/progress.ts'

/** The learner looks at evidence, names a cause, picks a remedy, and for some remedies a db. First aid needs no cause. The debrief has two more pages. */
export type Step =
  | { readonly kind: 'evidence' | 'aid' | 'cause' | 'review' | 'chores' }
  | { readonly kind: 'remedy'; readonly named: Cause }
  | { readonly kind: 'db'; readonly named: Cause; readonly remedy: RemedyName }

/** An incident on the screen. */
export interface IncidentState {
  readonly outage: Outage
  /** The latest round in which customers suffered. The evidence is about it, because first aid can hide the clues. */
  readonly troubled: Outage
  /** How far the dashboard has come. After a remedy it catches up with the run, second by second. */
  readonly shownMs: number
  readonly step: Step
  /** The evidence on the stage, or -1 for the dashboard, and how often it was asked for again. */
  readonly shown: number
  readonly turn: number
  readonly seen: readonly number[]
  readonly tips: number
  /** The cause that was named with each remedy. */
  readonly attempts: readonly Cause[]
}

/** Progress files incidents under this name, wherever they were opened. */
export const INCIDENTS = 'incidents'

/** The result of the first time that it was solved. */
export const savedResult = (progress: Progress, id: string): string | undefined =>
  lessonProgress(progress, INCIDENTS).incidents.get(id)

/** A shop that does without a db is not mended yet. */
export const isMended = (outage: Outage): boolean => outage.drained === null && hasRecovered(outage)

export const isSolved = ({ outage, shownMs }: IncidentState): boolean => shownMs >= outage.nowMs && isMended(outage)

export const startIncident = (id: string): IncidentState => {
  const outage = startOutage(incidentOf(id))
  const untouched = { shown: -1, turn: 0, seen: [], tips: 0, attempts: [] }
  return { outage, troubled: outage, shownMs: outage.nowMs, step: { kind: 'evidence' }, ...untouched }
}

/** Three lines to share. They only count, so they do not even say where to look. */
export const resultOf = ({ outage: { incident }, seen, tips, attempts }: IncidentState): string =>
  [
    commandOf(incident),
    `evidence used ${'●'.repeat(seen.length).padEnd(EVIDENCE.length, '○')}  tips ${tips}`,
    `cause ${attempts.at(-1) === incident.cause ? '✓' : '✗'}  fixed on try ${attempts.length}`,
  ].join('\n')
