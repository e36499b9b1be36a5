import type { Goal } from '../../lab/definition/tasks.ts'
import { maxProseRows } from '../prose/prose.tsx'
import { withNoBreakSpaces } from '../prose/prose-lines.ts'
import type { Layout } from '../screen/layout.ts'
import { layOutStage } from '../stage/stage.ts'
import { entriesShownInStageMode } from '../stage/tab-cycle.ts'
import { wrapText } from '../wrap-text.ts'
import { chosenOptionOf, currentPageOf, type LessonState } from './lesson-state.ts'

/**
 * An upper bound on the rows of a page's prose and task box, for `pageFitsInto`. Infinity means unknown: only the boxes
 * of goals and of a prediction's answer are measured here.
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
 * Whether a page's prose and panels are sure to fit into `rows` rows. The screen asks this when its footer needs to
 * take a few rows from `layout.rows`.
 *
 * On a tall screen (28 rows or more) only the panels are measured. The prose has rows to spare there, because it is
 * written to fit a terminal of 24 rows.
 */
export const pageFitsInto = (state: LessonState, layout: Layout, rows: number): boolean => {
  if (!layout.isTall && maxPageProseRows(state, layout.proseColumns) > rows) return false
  const options = { showList: entriesShownInStageMode(state.stageMode, currentPageOf(state).showList) }
  const slots = layOutStage(state.run, { ...layout, rows }, options)
  const allSlotsFit = slots.every(({ top, height }) => top + height <= rows)
  return allSlotsFit && slots.length === layOutStage(state.run, layout, options).length
}
