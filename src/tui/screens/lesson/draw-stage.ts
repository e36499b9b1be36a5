import { memoizeLast } from '#/engine/kernel/memoize-last.ts'
import { showsResult } from '#/engine/player/playback-state.ts'
import { withFaultNote } from '#/tui/stage/fault-note.ts'
import { drawPanelStack, layOutPanelStack } from '#/tui/stage/stack.ts'
import { MIN_STORY_ROWS, storyPanel } from '#/tui/stage/story-panel.ts'
import { countStoryRows, storyRows } from '#/tui/stage/story-rows.ts'
import { blankLine, type Line, line } from '#/tui/terminal/line.ts'
import type { Theme } from '#/tui/terminal/theme.ts'
import { countUsedRows, padded } from '#/tui/widgets/prose/line-blocks.ts'
import { isPanel, type Layout, pictureColumnsOf, withSideColumn } from '#/tui/widgets/screen/layout.ts'
import { stageInView } from '#/tui/widgets/screen/stage-scroll.ts'
import { rowsOfFurtherKeys } from './further-keys.ts'
import { describeBoard } from './machine/board.ts'
import { currentPicturesOf, isStageEmpty, type PageStage, panelsOf, stageOptionsOf } from './page-stage.ts'
import { controlsOf, planStage, ROOMY_STORY_ROWS, rowsAboveStory } from './stage-plan.ts'
import { drawTries } from './tries.ts'

const drawPictures = memoizeLast(drawPanelStack)

const drawStoryIn = (stage: PageStage, columns: number, rows: number, theme: Theme): readonly Line[] => {
  const { story } = stageOptionsOf(stage, theme)
  if (story.lines.length === 0) return []
  return rows >= MIN_STORY_ROWS - 1
    ? storyPanel(story, null).draw(columns, rows, theme)
    : storyRows(story, columns, rows, theme).map(({ text }) => text)
}

/** After a switch is turned, a screen reader gets the result without the story. Space plays the story. */
const describeStage = (stage: PageStage, layout: Layout, theme: Theme): readonly Line[] => {
  const panels = panelsOf(stage, stage.run, layout, theme)
  const isStoryLeftOut = stage.hasStoryElsewhere || (showsResult(stage.run) && panels.length > 1)
  const described = [
    ...panels.flatMap(panel => (isStoryLeftOut && panel.section === 'story' ? [] : panel.describe(theme))),
    ...(stage.faultNote ?? []).map(({ text }) => line(`${text}.`)),
  ]
  return stage.machine ? describeBoard(stage.machine, described, layout, theme) : described
}

/** The rows under the controls that neither the tries nor the story need. */
const blankRowsUnderControls = (stage: PageStage, layout: Layout): number => {
  const plan = planStage(stage, layout)
  if (plan.controlRows === 0) return 0
  if (plan.triesRows > 0) return plan.gap
  const rest = layout.rows - (layout.sideColumns > 0 ? plan.controlRows : rowsAboveStory(plan))
  const { isStoryPictured } = currentPicturesOf(stage, layout)
  if (stage.hasStoryElsewhere || isStoryPictured || !stage.isLive) return rest
  return Math.max(rest > MIN_STORY_ROWS - plan.gap ? 1 : 0, rest - ROOMY_STORY_ROWS)
}

/** The controls, the tries and the story, under `picture` if they share its column. */
const drawColumn = (
  stage: PageStage,
  layout: Layout,
  theme: Theme,
  picture: readonly Line[],
  visibleRows: number,
  takesGap: boolean,
): readonly Line[] => {
  const room = Math.min(layout.rows, visibleRows)
  const { table, isLive, story } = stage
  const columns = layout.sideColumns || layout.stageColumns
  const plan = planStage(stage, layout)
  const { isStoryPictured } = currentPicturesOf(stage, layout)
  const controls = plan.controls === 'elsewhere' ? [] : controlsOf(stage, layout, plan.controls === 'packed', theme)
  const gap = plan.gap ? [blankLine] : []
  const keys = rowsOfFurtherKeys(stage.furtherKeys ?? [], columns, blankRowsUnderControls(stage, layout))
  const gapAbove = picture.length === 0 || controls.length === 0 || takesGap ? [] : gap
  const above = [...picture, ...gapAbove, ...controls, ...keys]
  if (table && plan.triesRows > 0) {
    // The table grows into the story's rows, except for the few of a story that the page asks for.
    const keepsStory = stage.showList.includes('story') && !isStoryPictured
    if (above.length > 0) above.push(...gap)
    const taken = above.length + (keepsStory ? MIN_STORY_ROWS : 0)
    const tries = drawTries(table, { columns, rows: Math.max(plan.triesRows, room - taken) }, theme)
    above.push(...padded(tries, Math.max(plan.triesRows, tries.length)))
  }
  if (!isLive || isStoryPictured) return above
  const hasGap = above.length > 0 && layout.rows - above.length > MIN_STORY_ROWS - plan.gap
  // A preview is part of the question, so it takes the blank rows above it, and on a low screen makes the stage scroll.
  const wantedRows = story.isPreview ? 1 + countStoryRows(story.lines, columns) : 0
  const top = [...above, ...(hasGap ? [blankLine] : [])].slice(0, Math.max(countUsedRows(above), room - wantedRows))
  if (layout.isLow && wantedRows > room - top.length && story.isPreview) {
    // The last row in view says how to scroll, so a heading just above it would have nothing under it.
    const spacer = top.length === visibleRows - 2 && wantedRows > 2 ? [blankLine] : []
    return [...top, ...spacer, ...drawStoryIn(stage, columns, Math.max(MIN_STORY_ROWS, wantedRows), theme)]
  }
  // Without a heading, a sentence would look like one more try or step.
  const minStoryRoom = plan.triesRows > 0 || stage.machine ? MIN_STORY_ROWS : 1
  return room - above.length < minStoryRoom ? above : [...top, ...drawStoryIn(stage, columns, room - top.length, theme)]
}

export interface LaidOutStage {
  readonly height: number
  draw(top: number): readonly Line[]
  /** The id of the node or message in a cell, counted from the picture's top. Unset if no picture is drawn. */
  readonly hitTest?: ((x: number, y: number) => string | null) | undefined
}

/** With fewer `visibleRows` the story gives way, then the picture is drawn smaller, and after that it scrolls. */
export const layOutPageStage = (
  stage: PageStage,
  layout: Layout,
  theme: Theme,
  visibleRows = layout.rows,
): LaidOutStage => {
  const { rows, stageColumns: columns } = layout
  const { table, furtherKeys = [] } = stage
  if (isStageEmpty(stage)) return { height: 0, draw: () => [] }
  if (theme.screenReader || stage.showsOnlyTries) {
    const below = rowsOfFurtherKeys(furtherKeys, columns, Number.POSITIVE_INFINITY)
    const controls = [...stage.drawControls(columns, false, theme), ...below, blankLine]
    const lines = [
      ...(theme.screenReader ? describeStage(stage, layout, theme) : []),
      ...controls,
      ...(table ? drawTries(table, { columns, rows: rows - controls.length }, theme) : []),
    ]
    return { height: 0, draw: () => lines }
  }
  const plan = planStage(stage, layout)
  const { panels, range } = currentPicturesOf(stage, layout)
  // No key opens a folded row, so in a panel the picture scrolls instead.
  const rowsToUnfold = isPanel(layout) ? range.unfolded - range.min : 0
  const pictureRows = Math.max(
    plan.minPictureRows,
    Math.min(plan.idealPictureRows, plan.minPictureRows + rowsToUnfold),
    visibleRows > rows ? visibleRows : Math.min(plan.pictureRows, visibleRows),
  )
  const width = pictureColumnsOf(layout)
  const hasBlankRowBelow = layout.sideColumns > 0 || plan.controls === 'elsewhere' || (plan.gap === 1 && !plan.takesGap)
  const picture = withFaultNote(
    padded(drawPictures(panels, width, pictureRows, theme), pictureRows),
    stage.faultNote ?? [],
    { columns: width, rows: Number(hasBlankRowBelow && pictureRows < visibleRows) },
    !['map', 'lanes'].includes(panels[0]?.section ?? ''),
    theme,
  )
  const takesGap = plan.takesGap ?? picture.length > pictureRows
  const column = drawColumn(stage, layout, theme, layout.sideColumns > 0 ? [] : picture, visibleRows, takesGap)
  const hitTest = (x: number, y: number): string | null => {
    const placed = layOutPanelStack(panels, width, pictureRows).find(({ top, height }) => y >= top && y < top + height)
    return placed?.panel.hitTest?.(width, placed.height, x, y - placed.top) ?? null
  }
  if (layout.sideColumns === 0)
    return { height: countUsedRows(column), hitTest, draw: top => stageInView(column, visibleRows, top) }
  return {
    height: Math.max(countUsedRows(picture), countUsedRows(column)),
    hitTest,
    draw: top =>
      withSideColumn(stageInView(picture, visibleRows, top), stageInView(column, visibleRows, top), layout, theme),
  }
}
