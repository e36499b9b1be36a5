import type { Goal } from '../../lab/definition/tasks.ts'
import { maxProseRows } from '../prose/prose.tsx'
import { withNoBreakSpaces } from '../prose/prose-lines.ts'
import type { Layout } from '../screen/layout.ts'
import { layOutStage } from '../stage/stage.ts'
import { showListForStageMode } from '../stage/tab-cycle.ts'
import { wrapText } from '../wrap-text.ts'
import { chosenOptionOf, currentPageOf, type LessonState } from './lesson-state.ts'

/**
 * Returns an upper bound on the height of a page's whole prose pane: the title, the text and the task. Only `goal` and
 * `answer` tasks can be measured here. For other tasks the result is Infinity, so that the page is treated as too tall
 * to fit.
 */
const maxProsePaneRows = (state: LessonState, columns: number): number => {
  const { task } = state
  const { title, blocks } = currentPageOf(state)
  // Ink may carry a space over to the start of the next row, so allow one column less.
  const rowsOf = (text: string, indent: number): number =>
    wrapText(withNoBreakSpaces(text), columns - indent - 1).length
  const goalRows = ({ id, description, parts }: Goal): number => {
    const isReached = task.kind === 'goal' && task.reached.includes(id)
    const texts = parts.flatMap(part =>
      isReached || part.progressTemplate === null ? part.description : [part.description, part.progressTemplate],
    )
    return texts.reduce(
      (rows, text) => rows + rowsOf(text, 4),
      1 + rowsOf(isReached ? `${description} (done before)` : description, 2),
    )
  }
  const above = rowsOf(title, 0) + 1 + maxProseRows(blocks, columns)
  if (task.kind === 'goal') return task.goals.reduce((rows, goal) => rows + goalRows(goal), above)
  if (task.kind !== 'answer') return Number.POSITIVE_INFINITY
  return above + 1 + rowsOf(`You said: ${chosenOptionOf(task)?.say ?? ''}`, 2)
}

/**
 * Estimates whether the page's prose and stage both fit into `rows` rows. `rows` is the height that remains when a long
 * footer takes a few rows from the usual `layout.rows`.
 */
export const pageFitsInto = (state: LessonState, layout: Layout, rows: number): boolean => {
  // Measure the prose only in short terminals. Pages are written for 24 rows, so a tall terminal has rows to spare even
  // with a long footer.
  if (!layout.isTall && maxProsePaneRows(state, layout.proseColumns) > rows) return false
  const options = { showList: showListForStageMode(state.stageMode, currentPageOf(state).showList) }
  const panels = layOutStage(state.run, { ...layout, rows }, options)
  const isAnyPanelDropped = panels.length !== layOutStage(state.run, layout, options).length
  return !isAnyPanelDropped && panels.every(({ top, height }) => top + height <= rows)
}
