import type { ProgressEvent } from '../../learner/progress-event.ts'
import { RETIRED_LESSON, RETIRED_LESSON_SUCCESSOR } from '../retired-lesson.ts'
import { OLD_PAGE_REDIRECTS } from './old-pages.ts'
import { CHANGED_QUESTIONS } from './old-questions.ts'

// Progress events in the legacy format refer to lessons that have since been rewritten. They are migrated when they are
// read, never on disk, so it does not matter whether they come from a progress.json, the journal or an export.

/** The new lesson of each goal, prediction or question whose old lesson was split, keyed by `OLD_LESSON ITS_ID`. */
const MOVED_TO_LESSON: ReadonlyMap<string, string> = new Map([
  ['failures/byzantine longest-chain', 'failures/proof-of-work'],
  ['fallacies/secure own-room', 'fallacies/behind-the-firewall'],
  ['fallacies/secure three-doors', 'fallacies/behind-the-firewall'],
  ['fallacies/secure badges', 'fallacies/behind-the-firewall'],
  ['fallacies/secure words', 'fallacies/behind-the-firewall'],
])

/** Only legacy events have the field `by`, which held the id of the installation. */
const isLegacyEvent = (event: ProgressEvent): boolean => 'by' in event

const goalOrQuestionIdOf = (event: ProgressEvent): string =>
  'goal' in event ? event.goal : 'prediction' in event ? event.prediction : 'item' in event ? event.item : ''

/**
 * Translates a legacy progress event so that it refers to the current lessons. Other events, and those already
 * translated, stay as they are.
 */
export const migrateEvent = (event: ProgressEvent): ProgressEvent => {
  if (!isLegacyEvent(event) || !('lesson' in event)) return event
  // One legacy lesson was replaced by a lesson with different goals and questions. Only the events that mark it as
  // started (`position`) or finished carry over.
  if (event.lesson === RETIRED_LESSON && (event.kind === 'lesson-finished' || event.kind === 'position'))
    return { ...event, lesson: RETIRED_LESSON_SUCCESSOR }
  const lesson = MOVED_TO_LESSON.get(`${event.lesson} ${goalOrQuestionIdOf(event)}`) ?? event.lesson
  // The question's options have changed, so the stored indexes would point at options that the learner never chose.
  // Drop them, but keep whether the answer was right.
  if (event.kind === 'answered' && CHANGED_QUESTIONS.get(event.lesson)?.includes(event.item))
    return { ...event, lesson, answer: { kind: 'choices', choices: [] } }
  return { ...event, lesson }
}

/**
 * The current id of the page that a `position` event (saved whenever the learner opens a page) refers to.
 *
 * `migrateEvent` does not translate legacy page ids, because these events are also used to measure reading times, and
 * the time for an old page does not apply to its replacement.
 */
export const pageToReopen = (event: Extract<ProgressEvent, { kind: 'position' }>): string => {
  if (!isLegacyEvent(event)) return event.page
  const matches = (prefix: string): boolean => `${event.page}-`.startsWith(`${prefix}-`)
  const found = Object.entries(OLD_PAGE_REDIRECTS[event.lesson] ?? {}).find(([, old]) => old.split(' ').some(matches))
  return found?.[0] ?? event.page
}
