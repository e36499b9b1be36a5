import type { Goal } from '../../lab/definition/tasks.ts'
import { maxProseRows } from '../prose/prose.tsx'
import { withNoBreakSpaces } from '../prose/prose-lines.ts'
import type { Layout } from '../screen/layout.ts'
import { layOutStage } from '../stage/stage.ts'
import { entriesShownInStageMode } from '../stage/tab-cycle.ts'
import { wrapText } from '../wrap-text.ts'
import { chosenOptionOf, currentPageOf, type LessonState } from './lesson-state.ts'

/**
 * An upper bound on the rows of a page's prose and task box. Only two kinds of page are measured: those with goals, and
 * those that reveal a prediction's answer. All others get Infinity.
 */
const maxPageProseRows = (state: LessonState, columns: number): number => {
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
 * Whether a page still fits when a tall footer leaves it only `rows` of the usual `layout.rows`. The prose is only
 * estimated, generously, so a page that would just fit may get false.
 */
export const pageFitsInto = (state: LessonState, layout: Layout, rows: number): boolean => {
  // The prose is written for a terminal of 24 rows. A tall one has at least 4 more, so assume that it fits there.
  if (!layout.isTall && maxPageProseRows(state, layout.proseColumns) > rows) return false
  const options = { showList: entriesShownInStageMode(state.stageMode, currentPageOf(state).showList) }
  const panels = layOutStage(state.run, { ...layout, rows }, options)
  const isAnyPanelDropped = panels.length !== layOutStage(state.run, layout, options).length
  return !isAnyPanelDropped && panels.every(({ top, height }) => top + height <= rows)
}
