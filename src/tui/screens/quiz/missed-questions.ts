import type { ExplainingPage } from '../../../course/catalogue/course.ts'
import type { GradableQuestion } from '../../../course/play/gradable-question.ts'
import { whereAnswerIsExplained, whereQuestionIsTaught } from '../../../course/quiz/scores.ts'
import { fitToWidth, type Line, line } from '../../terminal/line.ts'
import { sanitizeLine } from '../../terminal/sanitize.ts'
import type { Size } from '../../terminal/size.ts'
import type { Theme } from '../../terminal/theme.ts'
import { wrapAfterPrefix } from '../../terminal/wrap-text.ts'
import { joinWithBlankRows, type LineBlock } from '../../widgets/prose/line-blocks.ts'
import { digitsUpTo, type NumberedOptions } from '../../widgets/prose/numbered-options.ts'
import type { ScreenContext } from '../../widgets/screen/context.ts'
import { bodyColumnsOf, layoutOf } from '../../widgets/screen/layout.ts'
import { drawRightAnswers } from '../question/result.ts'
import { firstTryResults, type TopicQuizState } from './topic-quiz.ts'

interface MissedQuestion {
  /** Undefined while a question from an earlier sitting is being loaded. */
  readonly question: GradableQuestion | undefined
  readonly lessonTitle: string
  readonly page: ExplainingPage | undefined
}

const ROWS_OF_SCORE_AND_HEADING = 3
/** For the line that ends a route, or a score that wraps. */
const SPARE_ROWS = 2
const MAX_DIGIT = 9

const drawUnfolded = (
  { question, lessonTitle, page }: MissedQuestion,
  digit: number,
  { size, theme }: ScreenContext,
): LineBlock => {
  const columns = bodyColumnsOf(size)
  const stem = wrapAfterPrefix(line(`${digit} `, 'key'), line(sanitizeLine(question?.stem ?? lessonTitle)), columns)
  const where = `Explained in "${page?.lessonTitle}", ${page?.isUnderMore ? 'under "More" ' : ''}on the page "${page?.title}": press ${digit}.`
  const link = page === undefined ? [] : wrapAfterPrefix(line('    '), line(sanitizeLine(where), 'dim'), columns)
  if (question === undefined) return [...stem, ...link]
  const { explained, brief } = drawRightAnswers(question, '  ', columns, theme)
  const assumed = question.assumed ? wrapAfterPrefix(line('    '), line(sanitizeLine(question.assumed)), columns) : []
  const rows = layoutOf(size).rows - ROWS_OF_SCORE_AND_HEADING - stem.length - link.length
  const answer = [[...explained, ...assumed], explained].find(({ length }) => theme.screenReader || length <= rows)
  return [...stem, ...(answer ?? brief), ...link]
}

export const paginateMissedQuestions = (
  state: TopicQuizState,
  context: ScreenContext,
): { readonly pages: readonly (readonly MissedQuestion[])[]; readonly current: number } => {
  const { course, size } = context
  const missed = firstTryResults(state)
    .filter(({ right }) => !right)
    .map(({ question, questionRef }): MissedQuestion => {
      const { title } = whereQuestionIsTaught(course, questionRef)
      return { question, lessonTitle: title, page: whereAnswerIsExplained(course, questionRef) ?? undefined }
    })
  // A page has room for any one question unfolded, and a row for each of the others.
  const tallest = Math.max(0, ...missed.map(one => drawUnfolded(one, 1, context).length))
  const foldedRows = layoutOf(size).rows - ROWS_OF_SCORE_AND_HEADING - SPARE_ROWS - tallest
  const pageSize = Math.max(1, Math.min(MAX_DIGIT, 1 + foldedRows))
  const pages = missed.flatMap((_, index) => (index % pageSize === 0 ? [missed.slice(index, index + pageSize)] : []))
  return { pages, current: Math.min(state.resultPageIndex, Math.max(0, pages.length - 1)) }
}

export const missedOptionsOf = (state: TopicQuizState, context: ScreenContext): NumberedOptions => {
  const { pages, current } = paginateMissedQuestions(state, context)
  return { id: `missed ${current}`, digits: digitsUpTo(pages[current]?.length ?? 0), current: state.lookedUp }
}

/** Names the question by its subject, because a part of its words would make no sense. */
const drawFolded = ({ lessonTitle, page }: MissedQuestion, digit: number, columns: number, theme: Theme): Line =>
  fitToWidth(
    [...line(`${digit} `, 'key'), ...line(sanitizeLine(`A question on "${page?.title ?? lessonTitle}"`))],
    columns,
    theme,
  )

/** If the reasons do not all fit, those from the cursor on come first. */
export const drawMissedQuestions = (
  state: TopicQuizState,
  context: ScreenContext,
  { columns, rows }: Size,
): LineBlock => {
  const { pages, current } = paginateMissedQuestions(state, context)
  const missed = pages[current]
  if (missed === undefined) return []
  const heading = line(
    pages.length > 1 ? `What you missed (${current + 1}/${pages.length})` : 'What you missed',
    'strong',
  )
  const unfolded = missed.map((one, index) => drawUnfolded(one, index + 1, context))
  const first = (context.optionCursor ?? state.lookedUp ?? 1) - 1
  const withUnfolded = (count: number): LineBlock =>
    unfolded.flatMap((block, index) =>
      index >= first && index < first + count ? block : [drawFolded(missed[index]!, index + 1, columns, context.theme)],
    )
  const forms = [
    joinWithBlankRows(unfolded),
    unfolded.flat(),
    ...digitsUpTo(missed.length).toReversed().map(withUnfolded),
  ]
  return [heading, ...(forms.find(lines => context.theme.screenReader || lines.length < rows) ?? forms.at(-1)!)]
}
