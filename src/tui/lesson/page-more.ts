import { currentPageOf } from '../../course/play/page-position.ts'
import { sanitizeLine } from '../sanitize.ts'
import type { KeyHint } from '../screen/keys.tsx'
import type { LessonState } from './lesson-state.ts'
import { quizOfPage } from './tasks/kinds.ts'

export const moreHeadingOf = (subject: string | undefined): string =>
  subject === undefined ? 'More about this' : `More: ${sanitizeLine(subject)}`

/** Null if the page has no "More", or is still asking the questions that come before its text. */
export const moreHintOf = (state: LessonState): KeyHint | null => {
  const { task } = state
  const { more, moreSubject } = currentPageOf(state)
  if (more.length === 0 || quizOfPage(state) !== null) return null
  // A puzzle's "More" discusses the solution, which nobody should read by accident.
  return task.kind === 'puzzle' && task.phase === 'open'
    ? { key: '>', label: moreHeadingOf('the solution'), short: 'More: solution' }
    : { key: '>', label: moreHeadingOf(moreSubject), short: 'More' }
}
