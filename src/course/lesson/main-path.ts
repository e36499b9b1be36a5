import { ContentError } from '../loading/content-error.ts'
import type { QuizQuestion } from '../quiz/quiz-question.ts'
import type { Page } from './page.ts'

/** The pages that everybody reads. The others are offered as "going deeper" at the end of the lesson. */
export const mainPath = (pages: readonly Page[]): readonly Page[] => pages.filter(({ optional }) => !optional)

/** Sorts pages into reading order: the main path, which ends with the puzzle, then the optional pages. */
export const inReadingOrder = (pages: readonly Page[]): readonly Page[] => {
  const rank = ({ optional, task }: Page): number => (optional ? 2 : task.kind === 'puzzle' ? 1 : 0)
  return pages.toSorted((a, b) => rank(a) - rank(b))
}

/** The `Page.number` of the generated page of optional questions. Authors can use only 1 to 99. */
const OPTIONAL_QUESTIONS_NUMBER = 100

/**
 * Appends an optional page, "More questions", if the quiz has optional questions. The new page copies its stage setup
 * from the page that asks the regular questions. If the lesson has no such page, nothing is added.
 */
export const withOptionalQuestionsPage = (pages: readonly Page[], quiz: readonly QuizQuestion[]): readonly Page[] => {
  const questions = pages.find(({ task }) => task.kind === 'questions')
  if (questions === undefined || !quiz.some(({ optional }) => optional)) return pages
  return pages.concat({
    ...questions,
    id: 'optional-questions',
    number: OPTIONAL_QUESTIONS_NUMBER,
    aliases: undefined,
    title: 'More questions',
    task: { kind: 'questions', optional: true },
    optional: true,
    blocks: [],
    stops: [],
    more: [],
  })
}

const problemOf = (page: Page, previous: Page | undefined): string | null => {
  const { optional, task, startScript, offeredKeys, showList } = page
  if (optional && (task.kind === 'questions' || task.kind === 'puzzle'))
    return `the page with "${task.kind}:" belongs on the main path; remove "optional:"`
  if (optional === previous?.optional) return null
  if (task.kind === 'answer') return 'a prediction and its answer go together; write "optional:" below both titles'
  if (startScript !== null || task.kind === 'predict' || task.kind === 'puzzle') return null
  const usesRun = task.kind === 'goal' || offeredKeys.length > 0 || (optional && showList.length > 0)
  return usesRun ? 'optional pages and the main path cannot share a run; write "start:" below this title' : null
}

/**
 * Throws ContentError unless the optional pages can be skipped or read later. For example, a page of the main path must
 * not depend on the run of an optional page. Also throws if every page is optional. `pages` must be in file order.
 */
export const validateOptionalPages = (pages: readonly Page[], file: string): void => {
  for (const [index, page] of pages.entries()) {
    const problem = problemOf(page, pages[index - 1])
    if (problem !== null) throw new ContentError({ file, line: page.line }, problem)
  }
  if (mainPath(pages).length === 0)
    throw new ContentError(
      { file, line: pages[0]?.line },
      'every page is optional; leave at least one on the main path',
    )
}

/** Whether this is the page "More questions", which `withOptionalQuestionsPage` generates. */
const isOptionalQuestionsPage = ({ task }: Page): boolean => task.kind === 'questions' && task.optional === true

/**
 * Whether `a` and `b` belong to the same group of consecutive optional pages in `lesson.md`. The pages of a group must
 * stay together, because a page may continue the run of the page before it.
 */
export const areInSameOptionalGroup = (pages: readonly Page[], a: Page, b: Page): boolean => {
  if (!a.optional || !b.optional) return false
  // Never group the page "More questions" with another page. It is generated, so it has no `line` to compare below.
  if (isOptionalQuestionsPage(a) || isOptionalQuestionsPage(b)) return a === b
  return !mainPath(pages).some(({ line }) => line > Math.min(a.line, b.line) && line < Math.max(a.line, b.line))
}

/**
 * The questions that a page asks. The "More questions" page asks the quiz's optional questions, and the regular quiz
 * page asks the rest. Other pages ask none.
 */
export const questionsOnPage = ({ task }: Page, quiz: readonly QuizQuestion[]): readonly QuizQuestion[] =>
  task.kind === 'questions' ? quiz.filter(({ optional }) => Boolean(optional) === Boolean(task.optional)) : []
