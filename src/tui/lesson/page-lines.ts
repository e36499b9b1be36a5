import type { PuzzleExplanation } from '../../lab/definition/tasks.ts'
import { type Line, line } from '../line.ts'
import { joinWithBlankRows } from '../prose/line-blocks.ts'
import { proseLines } from '../prose/prose-lines.ts'
import { questionLines } from '../quiz/question-lines.ts'
import type { Layout, Size } from '../screen/layout.ts'
import type { Theme } from '../theme.ts'
import { wrapToWidth, wrapWidthOf } from '../wrap-text.ts'
import { currentPageOf, type LessonState } from './lesson-state.ts'
import { predictionFeedbackLines, taskLines } from './task.ts'

const puzzleExplanationLines = (why: PuzzleExplanation, { columns, rows }: Size): readonly Line[] => {
  const paragraph = (label: string, text: string): Line[] =>
    wrapToWidth([...line(label, 'title'), ...line(text)], columns)
  const paragraphs = [
    paragraph('Why it works: ', why.works),
    paragraph('The trap: ', why.tempting),
    paragraph('In production: ', why.production),
  ]
  const spaced = joinWithBlankRows(paragraphs)
  return spaced.length <= rows ? spaced : paragraphs.flat()
}

/**
 * A page's title, text and task. A question replaces the last two, and a puzzle's explanation replaces all three. An
 * answered question and an explanation adapt to `layout.rows`; other pages are as tall as their words.
 */
export const pageLines = (state: LessonState, layout: Layout, theme: Theme): readonly Line[] => {
  const { task } = state
  const columns = wrapWidthOf(layout.proseColumns, theme)
  if (task.kind === 'puzzle' && task.isShowingExplanation && task.puzzle.explanation !== null)
    return puzzleExplanationLines(task.puzzle.explanation, { columns, rows: layout.rows })
  if (task.kind === 'questions' && task.quiz !== null)
    return joinWithBlankRows([
      [line(`Question ${task.quiz.questionIndex + 1} of ${task.quiz.questions.length}`, 'title')],
      questionLines(task.quiz, { ...layout, rows: layout.rows - 2 }, theme),
    ])
  const { title, blocks } = currentPageOf(state)
  return joinWithBlankRows([
    wrapToWidth(line(title, 'title'), columns),
    task.kind === 'answer' ? predictionFeedbackLines(task, columns, theme) : [],
    proseLines(blocks, columns, theme.screenReader),
    taskLines(state, columns, theme, !layout.isSideBySide),
  ])
}
