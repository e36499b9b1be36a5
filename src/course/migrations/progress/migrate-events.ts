import type { ProgressEvent } from '../../learner/progress-event.ts'
import { RETIRED_LESSON_ID, RETIRED_LESSON_SUCCESSOR } from '../retired-lesson.ts'
import { QUESTIONS_WITH_CHANGED_OPTIONS } from './changed-questions.ts'
import { LEGACY_PAGES_BY_CURRENT_PAGE } from './legacy-pages.ts'

// This file migrates progress events in the legacy format, which refer to lessons that have since been rewritten. The
// events are migrated when they are read, never on disk, so it does not matter whether they come from a progress.json,
// the journal or an export.

/**
 * The lesson to which each goal, prediction or question moved when its old lesson was split. The key is the id of the
 * old lesson, a space, and the id of the goal, prediction or question.
 */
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
export const migrateProgressEvent = (event: ProgressEvent): ProgressEvent => {
  if (!isLegacyEvent(event) || !('lesson' in event)) return event
  // One legacy lesson was replaced by a lesson with different goals and questions. Only the events for opening a page
  // (`position`) and for finishing the lesson carry over.
  if (event.lesson === RETIRED_LESSON_ID && (event.kind === 'lesson-finished' || event.kind === 'position'))
    return { ...event, lesson: RETIRED_LESSON_SUCCESSOR }
  const lesson = MOVED_TO_LESSON.get(`${event.lesson} ${goalOrQuestionIdOf(event)}`) ?? event.lesson
  // If the question's options have changed, the stored indexes would point at options that the learner never chose.
  // Drop the indexes, but keep whether the answer was right.
  if (event.kind === 'answered' && QUESTIONS_WITH_CHANGED_OPTIONS.get(event.lesson)?.includes(event.item))
    return { ...event, lesson, answer: { kind: 'choices', choices: [] } }
  return { ...event, lesson }
}

/**
 * The page at which to resume after a `position` event. A legacy page's id becomes that of the page that replaced it.
 *
 * `migrateProgressEvent` leaves page ids alone, or `minutesOnPages` would count an old page's time for its replacement.
 */
export const migratedPageIdOf = (event: Extract<ProgressEvent, { kind: 'position' }>): string => {
  if (!isLegacyEvent(event)) return event.page
  const matches = (prefix: string): boolean => `${event.page}-`.startsWith(`${prefix}-`)
  const found = Object.entries(LEGACY_PAGES_BY_CURRENT_PAGE[event.lesson] ?? {}).find(([, old]) =>
    old.split(' ').some(matches),
  )
  return found?.[0] ?? event.page
}
