import { currentPageOf } from '../../../course/play/page-position.ts'
import { type Line, line, lineWidth } from '../../terminal/line.ts'
import type { Theme } from '../../terminal/theme.ts'
import { wrapToWidth, wrapWidthOf } from '../../terminal/wrap-text.ts'
import { joinWithBlankRows } from '../../widgets/prose/line-blocks.ts'
import { proseLines } from '../../widgets/prose/prose-lines.ts'
import { isPanel, type Layout } from '../../widgets/screen/layout.ts'
import type { LessonState } from './lesson-state.ts'
import { kindOf, unplayedPredictionOf } from './tasks/kinds.ts'

/** Answers, explanations and a task's spare rows adapt to `layout.rows`, but the result may still be taller. */
export const spacedPageLines = (state: LessonState, layout: Layout, theme: Theme): readonly Line[] => {
  const kind = kindOf(state)
  const own = kind.wholePane?.(state, layout, theme)
  if (own) return own
  const page = currentPageOf(state)
  const columns = wrapWidthOf(layout.proseColumns, theme)
  const parts = [wrapToWidth(line(page.title, 'title'), columns), proseLines(page.blocks, columns, theme.screenReader)]
  const text = layout.isLow ? [parts.flat()] : parts
  // Of all tasks, only a prediction's options need no run.
  if (state.opening && unplayedPredictionOf(state) === null) return joinWithBlankRows(text)
  const withTask = (isTight: boolean): readonly Line[] =>
    joinWithBlankRows([...text, kind.lines?.(state, { columns, isTight }, theme) ?? []])
  const roomy = withTask(false)
  return roomy.length <= layout.rows ? roomy : withTask(true)
}

/** In a panel, blank rows give way from the bottom up, to bring a question or a goal into view. */
export const pageLines = (state: LessonState, layout: Layout, theme: Theme): readonly Line[] => {
  const lines = spacedPageLines(state, layout, theme)
  const excess = lines.length - layout.rows
  const kind = kindOf(state)
  if (excess <= 0 || !isPanel(layout) || !kind.lines || kind.wholePane?.(state, layout, theme)) return lines
  const gaps = lines.flatMap((row, index) => (lineWidth(row) === 0 ? index : [])).slice(-excess)
  return lines.filter((_, index) => !gaps.includes(index))
}
