import { isSnippet } from '../../../course/questions/snippet.ts'
import type { QuestionRef } from '../../../course/quiz/quiz-topic.ts'
import { sanitizeLine } from '../../terminal/sanitize.ts'
import type { Size } from '../../terminal/size.ts'
import type { ScreenContext } from '../../widgets/screen/context.ts'
import { bodyColumnsOf, layoutOf } from '../../widgets/screen/layout.ts'
import type { PagedText } from '../../widgets/screen/pager.ts'
import { currentQuizQuestion, type QuizState } from '../question/quiz-state.ts'
import { fallacyOfQuestion } from './scorecard.ts'
import { snippetLines } from './snippet-lines.ts'

const MAX_COLUMNS = 84

/** Long lines are hard to read, but a panel needs them to save rows. */
export const fullWidthRoomOf = ({ size }: ScreenContext): Size => {
  const { rows, isLow } = layoutOf(size)
  return { rows, columns: Math.min(bodyColumnsOf(size), isLow ? Infinity : MAX_COLUMNS) }
}

/** Null for any other question. A snippet looks the same in every quiz, and in the review. */
export const snippetTextOf = (ref: QuestionRef, quiz: QuizState, context: ScreenContext): PagedText | null => {
  const question = currentQuizQuestion(quiz)
  if (!isSnippet(question)) return null
  const fallacy = fallacyOfQuestion(context.course, ref)
  const room = fullWidthRoomOf(context)
  const isOpen = quiz.feedback === null
  return {
    id: `${question.id} ${isOpen}`,
    lines: snippetLines(question, quiz, fallacy && sanitizeLine(fallacy.title), room, context.theme),
    rows: room.rows,
    ...(isOpen && { use: 'question' }),
  }
}
