import type { ProseBlock } from '../../course/lesson/prose.ts'
import { type Line, line, lineWidth } from '../line.ts'
import { joinWithBlankRows } from '../prose/line-blocks.ts'
import { proseLines, withNoBreakSpaces } from '../prose/prose-lines.ts'
import { PAGE_TERMINAL_SIZE, paneLayoutOf, type Size } from '../screen/layout.ts'
import { createTheme, type Theme } from '../theme.ts'
import { wrapAfterPrefix, wrapToWidth } from '../wrap-text.ts'
import { conditionMark } from './checklist.ts'
import { chosenOptionOf, currentPageOf, type LessonState, type PageTaskState } from './lesson-state.ts'
import { predictionPagesOf } from './prediction-page.ts'

type PredictionTask = Extract<PageTaskState, { readonly kind: 'predict' | 'answer' }>

/** There is always room for the marks, so that nothing moves when they appear. */
export const optionLines = (
  { prediction, order, chosenIndex, correctIndex }: PredictionTask,
  columns: number,
  theme: Theme,
  shown: readonly (number | null)[] = order,
): readonly Line[] => {
  const gap = prediction.options.some(({ say }) => /^\d/.test(say)) ? '  ' : ' '
  return order.flatMap((index, position) => {
    if (!shown.includes(index)) return []
    const [isChosen, isRight] = [index === chosenIndex, index === correctIndex]
    const isOpen = chosenIndex === null && correctIndex === null
    const pending = line(isChosen ? `${theme.glyph.now} ` : '  ', 'accent')
    const mark = correctIndex !== null && (isChosen || isRight) ? conditionMark(isRight, theme) : pending
    const style = isRight || (isChosen && correctIndex === null) ? 'strong' : isChosen || isOpen ? 'plain' : 'dim'
    const text = line(withNoBreakSpaces(prediction.options[index]?.say ?? ''), style)
    const rows = wrapAfterPrefix([...mark, ...line(`${position + 1}${gap}`, isOpen ? 'key' : 'dim')], text, columns)
    const labelled = [...(rows.at(-1) ?? []), ...line('  your answer', 'dim')]
    return isChosen && correctIndex !== null && lineWidth(labelled) <= columns ? rows.with(-1, labelled) : rows
  })
}

/** The forms of an answer, from the fullest to the shortest: the question and the other options give way. */
const answerForms = (
  state: LessonState,
  task: PredictionTask,
  columns: number,
  theme: Theme,
): readonly (readonly Line[])[] => {
  const page = currentPageOf(state)
  const pages = predictionPagesOf(state.lesson, page)
  const prose = (blocks: readonly ProseBlock[]): Line[] => proseLines(blocks, columns, theme.screenReader)
  const question = pages?.sharesPicture ? pages.question : null
  const title = wrapToWidth(line((state.lesson.isLookUp ? page : (question ?? page)).title, 'title'), columns)
  const { chosenIndex, correctIndex } = task
  const form = (asked: readonly Line[], shown?: readonly (number | null)[]): readonly Line[] =>
    joinWithBlankRows([title, asked, optionLines(task, columns, theme, shown), prose(page.blocks)])
  const withAll = [...(question === null ? [] : [form(prose(question.blocks))]), form([])]
  const ownTitle = wrapToWidth(line(page.title, 'title'), columns)
  return [
    ...withAll,
    form([], [chosenIndex, correctIndex]),
    joinWithBlankRows([ownTitle, optionLines(task, columns, theme, [chosenIndex]), prose(page.blocks)]),
  ]
}

export const answerLines = (
  state: LessonState,
  task: PredictionTask,
  { columns, rows }: Size,
  theme: Theme,
): { readonly lines: readonly Line[]; readonly showsRightOption: boolean } => {
  const forms = answerForms(state, task, columns, theme)
  const lines = forms.find(form => form.length <= rows) ?? forms.at(-1)!
  return { lines, showsRightOption: lines !== forms.at(-1) || task.chosenIndex === task.correctIndex }
}

/** Whether a terminal of 80x24 has room for an answer's words below the chosen and the right option. */
export const fitsBesideItsOptions = (state: LessonState): boolean => {
  const { proseColumns: columns, rows } = paneLayoutOf(PAGE_TERMINAL_SIZE)
  const theme = createTheme({ colour: false, unicode: true })
  return state.task.kind === 'answer' && answerLines(state, state.task, { columns, rows }, theme).showsRightOption
}

export const feedbackOnAnswer = (task: PredictionTask): string | null => {
  const why =
    task.correctIndex === null || task.chosenIndex === task.correctIndex ? undefined : chosenOptionOf(task)?.why
  return why === undefined ? null : `About your answer: ${why}`
}
