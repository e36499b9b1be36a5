import { storyViewOf } from '#/tui/stage/stage.ts'
import { type Line, plainText, truncateRows } from '#/tui/terminal/line.ts'
import type { Size } from '#/tui/terminal/size.ts'
import type { Theme } from '#/tui/terminal/theme.ts'
import { wrapWidthOf } from '#/tui/terminal/wrap-text.ts'
import { type LineBlock, padded } from '#/tui/widgets/prose/line-blocks.ts'
import type { ScreenContext } from '#/tui/widgets/screen/context.ts'
import type { KeyHint } from '#/tui/widgets/screen/keys.tsx'
import { layoutOf, rowsAboveKeys } from '#/tui/widgets/screen/layout.ts'
import type { PagedView } from '#/tui/widgets/screen/paged-text.ts'
import { paneLayoutOf } from '#/tui/widgets/screen/screen.tsx'
import { type LaidOutStage, layOutPageStage } from '../draw-stage.ts'
import type { PageStage } from '../page-stage.ts'
import { planStage } from '../stage-plan.ts'
import type { AttackWords } from './attack-words.ts'
import type { ExperimentRun } from './experiment-state.ts'
import { asScrolledTitle, blocksOf, sectionsOf } from './experiment-words.ts'

export interface ExperimentView extends PagedView {
  readonly controlsAcross: readonly KeyHint[]
  readonly hasTimeBar: boolean
  readonly showsText: boolean
  /** The last rows of the words, repeated under the picture on a screen that is too small for both. */
  readonly verdictLines: readonly Line[]
  drawStage(top: number): readonly Line[]
  readonly hitTest: LaidOutStage['hitTest']
}

const MAX_REPEATED_ROWS = 4

export interface ExperimentWords extends Partial<AttackWords> {
  readonly head: readonly Line[]
  readonly lines: readonly Line[]
  /** The blocks from which `verdictLines` takes as many of the last as fit. */
  readonly blocks: readonly LineBlock[]
}

/** As many of the last blocks as fit whole. */
export const tailOf = (blocks: readonly LineBlock[], rows: number): LineBlock =>
  blocks.flat().length <= rows ? blocks.flat() : tailOf(blocks.slice(1), rows)

/** If not even the newest block fits, its beginning is shown, so that a tip or a verdict never goes unnoticed. */
const captionOf = (blocks: readonly LineBlock[], size: Size, theme: Theme): LineBlock => {
  const tail = tailOf(blocks, size.rows)
  const newest = blocks.findLast(({ length }) => length > 0) ?? []
  return padded(tail.length > 0 ? tail : truncateRows(newest, size, theme), size.rows)
}

/** The heading of the latest action, if what has followed it would push it out of view. */
const latestActionAbove = (
  state: ExperimentRun,
  lines: readonly Line[],
  { columns, rows }: Size,
  theme: Theme,
): readonly Line[] | undefined => {
  const section = sectionsOf(state).at(-1)!
  const [heading] = section.heading === undefined ? [] : blocksOf(section, columns, theme)
  const at = lines.findLastIndex(row => heading && plainText(row) === plainText(heading[0]!))
  const isPushedOut = at >= 0 && lines.length > rows && lines.length - at >= rows
  return heading && isPushedOut ? asScrolledTitle(heading, columns) : undefined
}

/** What a screen puts into the frame that experiments and the sandbox share. */
export interface ViewParts {
  readonly stage: PageStage
  /** The picture keeps its scroll position until this id changes. */
  readonly stageId: string
  /** The controls as one row across the screen, used if the stage has no room for them. */
  controlsAcross(): readonly KeyHint[]
  readonly keepsGapAboveKeys: boolean
  wordsIn(room: Size, isLow: boolean): ExperimentWords
}

export const layOutExperiment = (state: ExperimentRun, parts: ViewParts, context: ScreenContext): ExperimentView => {
  const { size, theme, focus } = context
  const { stage } = parts
  const hasTimeBar = theme.screenReader || planStage(stage, layoutOf(size)).controls !== 'elsewhere'
  const controlsAcross = hasTimeBar || state.list ? [] : parts.controlsAcross()
  const pane = paneLayoutOf(context, { controls: controlsAcross })
  const room = {
    columns: wrapWidthOf(pane.proseColumns, theme),
    rows: theme.screenReader
      ? Number.POSITIVE_INFINITY
      : pane.rows - (parts.keepsGapAboveKeys ? rowsAboveKeys(pane) : 0),
  }
  const { head, lines, blocks, pinned = [], showsText = false, leavesStoryToStage } = parts.wordsIn(room, pane.isLow)
  const isHidden = !pane.isSideBySide && !theme.screenReader && focus === 'stage'
  const repeatedRows = isHidden
    ? Math.max(1, Math.min(MAX_REPEATED_ROWS, pane.rows - planStage(stage, pane).minPictureRows))
    : 0
  const rows = pane.rows - repeatedRows
  const { height, draw, hitTest } = layOutPageStage(
    leavesStoryToStage ? { ...stage, story: storyViewOf(stage.run), hasStoryElsewhere: false } : stage,
    pane,
    theme,
    rows,
  )
  const textRows = Math.min(pane.rows, room.rows) - head.length
  const latestAction =
    !state.list && latestActionAbove(state, lines, { ...room, rows: textRows - pinned.length }, theme)
  const id = `experiment ${state.past.length} ${state.run.session.nowUs} ${state.list?.letter} ${state.showsText}`
  return {
    head,
    text: {
      id,
      lines,
      pinned,
      rows: textRows,
      ...(latestAction && { scrolledTitle: latestAction }),
      beginsSentence: row =>
        sectionsOf(state).some(section => blocksOf(section, room.columns, theme).some(([first]) => first === row)),
      use: showsText && head.length === 0 ? 'commentary' : 'log',
      isHidden,
      stage: { id: parts.stageId, height, rows },
    },
    controlsAcross,
    hasTimeBar,
    showsText,
    verdictLines: isHidden ? captionOf(blocks, { ...room, rows: repeatedRows }, theme) : [],
    drawStage: draw,
    hitTest,
  }
}
