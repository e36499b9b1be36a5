import type { SelectableMapItem } from '../../lab/session/command-menu.ts'
import { pauseStageRun } from '../../player/stage-run.ts'
import type { ScreenContext } from '../screen/context.ts'
import { layoutOf, stageStartColumn } from '../screen/layout.ts'
import { stageTopRow } from '../screen/screen.tsx'
import { drawStage, heightOfMapPanel, hitTestStage } from '../stage/stage.ts'
import { sandboxStageOptions } from './sandbox-stage.ts'
import { NORMAL_SANDBOX_MODE, type SandboxState, selectableItems } from './sandbox-state.ts'

export const isMapClickable = (state: SandboxState, { size, theme, focus }: ScreenContext): boolean => {
  const layout = layoutOf(size)
  const showsStage = (layout.isSideBySide || focus === 'stage') && !theme.screenReader
  if (!showsStage || state.stageMode === 'timeline' || state.mode.kind === 'sweep') return false
  return heightOfMapPanel(state.run, layout, sandboxStageOptions(state.run, state, layout)) > 0
}

const idOf = (selection: Exclude<SelectableMapItem, { type: 'link' }>): string =>
  selection.type === 'node' ? selection.node : selection.message

export const onSandboxClick = (
  state: SandboxState,
  column: number,
  row: number,
  context: ScreenContext,
): SandboxState => {
  if (!isMapClickable(state, context)) return state
  const layout = layoutOf(context.size)
  const options = sandboxStageOptions(state.run, state, layout)
  const topRow = stageTopRow(context, drawStage(state.run, layout, context.theme, options).length)
  const clickedId = hitTestStage(state.run, layout, column - stageStartColumn(layout), row - topRow, options)
  const selection =
    selectableItems(state.run).find(candidate => candidate.type !== 'link' && idOf(candidate) === clickedId) ?? null
  return { ...state, selection, cursor: null, mode: NORMAL_SANDBOX_MODE, run: pauseStageRun(state.run) }
}
