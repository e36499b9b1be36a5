import type { Layout } from '../screen/layout.ts'
import { layOutStage } from '../stage/stage.ts'
import { showListForStageMode } from '../stage/tab-cycle.ts'
import { currentPageOf, type LessonState } from './lesson-state.ts'

/** Whether the page's stage keeps all its panels when a long footer leaves it only `rows` of `layout.rows`. */
export const stageFitsInto = (state: LessonState, layout: Layout, rows: number): boolean => {
  // A question's illustration and explanations use every row that they can get.
  if (state.task.kind === 'questions') return layout.isTall
  const options = { showList: showListForStageMode(state.stageMode, currentPageOf(state).showList) }
  const panels = layOutStage(state.run, { ...layout, rows }, options)
  const isAnyPanelDropped = panels.length !== layOutStage(state.run, layout, options).length
  return !isAnyPanelDropped && panels.every(({ top, height }) => top + height <= rows)
}
