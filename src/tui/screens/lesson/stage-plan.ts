import { sum } from '#/engine/kernel/sum.ts'
import { MIN_STORY_ROWS } from '#/tui/stage/story-panel.ts'
import type { Line } from '#/tui/terminal/line.ts'
import { PLAIN_THEME, type Theme } from '#/tui/terminal/theme.ts'
import { isPanel, type Layout } from '#/tui/widgets/screen/layout.ts'
import { currentPicturesOf, type PageStage } from './page-stage.ts'
import type { PanelSlot } from './picture-slots.ts'

/** How a page's stage is divided. It holds for the whole page, so that nothing moves while a run plays. */
export interface StagePlan {
  readonly pictureRows: number
  /** How small the picture can be drawn, if a small screen needs rows for a verdict. */
  readonly minPictureRows: number
  readonly idealPictureRows: number
  readonly controlRows: number
  /**
   * Where the switches and moves are: one a row, moves side by side, or, if the picture needs every row, elsewhere.
   */
  readonly controls: 'rows' | 'packed' | 'elsewhere'
  /** 0 if the page has no tries, or no room for them. */
  readonly triesRows: number
  readonly gap: 0 | 1
  /** Whether the picture has outgrown its rows, and has taken the blank one under it. */
  readonly takesGap?: true
}

const MIN_TRIES_ROWS = 4
const MAX_TRIES_ROWS = 7
/** On a large terminal, the picture grows only until the story has this many rows left. */
export const ROOMY_STORY_ROWS = 7

export const controlsOf = (stage: PageStage, layout: Layout, isPacked: boolean, theme: Theme): readonly Line[] => {
  const controls = stage.drawControls(layout.sideColumns || layout.stageColumns, isPacked, theme)
  return currentPicturesOf(stage, layout).board?.aroundControls?.(controls, theme) ?? controls
}

/** The controls and the tries go in the third column, so they take no rows from the picture. */
const planSideColumn = (
  stage: PageStage,
  layout: Layout,
): Pick<StagePlan, 'controls' | 'controlRows' | 'triesRows' | 'gap'> => {
  const { rows } = layout
  const rowsOf = (isPacked: boolean): number => controlsOf(stage, layout, isPacked, PLAIN_THEME).length
  const isPacked = rowsOf(false) + (stage.machine ? 0 : 1 + MIN_TRIES_ROWS) > rows
  const controlRows = rowsOf(isPacked)
  const triesRows = stage.table && controlRows + 1 + MIN_TRIES_ROWS <= rows ? MIN_TRIES_ROWS : 0
  return { controls: isPacked ? 'packed' : 'rows', controlRows, triesRows, gap: 1 }
}

const planFor = (stage: PageStage, layout: Layout, { min, ideal, max }: PanelSlot): StagePlan => {
  const { rows } = layout
  const { showList, table, needsTries } = stage
  const { isStoryOnly, board } = currentPicturesOf(stage, layout)
  const heights = { minPictureRows: min, idealPictureRows: ideal }
  if (layout.sideColumns > 0) return { ...heights, pictureRows: Math.min(rows, max), ...planSideColumn(stage, layout) }
  if (board) {
    const controlRows = board.aroundControls ? controlsOf(stage, layout, false, PLAIN_THEME).length : 0
    const controls = board.aroundControls ? 'rows' : 'elsewhere'
    return { ...heights, pictureRows: Math.min(rows, ideal), controls, controlRows, triesRows: 0, gap: 0 }
  }
  const storyMin = !isStoryOnly && showList.includes('story') && !isPanel(layout) ? MIN_STORY_ROWS - 1 : 0
  const controlLayouts = (layout.isSideBySide ? (['rows', 'packed'] as const) : []).map(controls => ({
    controls,
    controlRows: controlsOf(stage, layout, controls === 'packed', PLAIN_THEME).length,
  }))
  // In a panel the controls can go under the words, so the picture need not shrink for them.
  const layouts = (isPanel(layout) ? [ideal] : [ideal, min]).flatMap(pictureRows =>
    controlLayouts.flatMap(({ controls, controlRows }) =>
      (table ? [MIN_TRIES_ROWS, MIN_TRIES_ROWS - 1, 0] : [0]).flatMap(triesRows =>
        ([1, 0] as const).map(gap => {
          const blocks = [controlRows, triesRows, storyMin].filter(height => height > 0)
          const spare = rows - pictureRows - sum(blocks.map(height => height + gap))
          return { ...heights, pictureRows, controls, controlRows, triesRows, gap, spare }
        }),
      ),
    ),
  )
  const fitting = layouts.filter(({ spare }) => spare >= 0)
  // The tries come before blank rows, and before the picture's ideal size if the page was written for them.
  const withTries = fitting.filter(
    ({ triesRows, pictureRows, gap }) =>
      triesRows === MIN_TRIES_ROWS && (pictureRows === ideal || needsTries || gap === 1),
  )
  const withFewTries = fitting.filter(({ triesRows, pictureRows }) => triesRows > 0 && pictureRows === ideal)
  const others = fitting.filter(({ triesRows }) => triesRows !== MIN_TRIES_ROWS - 1)
  const candidates = [withTries, withFewTries].find(({ length }) => length > 0) ?? others
  const plan = candidates.find(({ gap }) => gap === 1) ?? candidates[0]
  if (plan === undefined) {
    const pictureRows = Math.max(min, Math.min(ideal, storyMin === 0 ? rows : rows - storyMin - 1))
    return {
      pictureRows: isStoryOnly ? rows : Math.min(rows, pictureRows),
      ...heights,
      controls: 'elsewhere',
      controlRows: 0,
      triesRows: 0,
      gap: 0,
    }
  }
  const toIdeal = Math.min(plan.spare, Math.max(0, ideal - plan.pictureRows))
  const forStory = isStoryOnly ? 0 : ROOMY_STORY_ROWS - storyMin
  const moreTries =
    plan.triesRows && Math.max(0, Math.min(MAX_TRIES_ROWS - MIN_TRIES_ROWS, plan.spare - toIdeal - forStory))
  const toMax = Math.max(0, Math.min(max - ideal, plan.spare - toIdeal - moreTries - forStory))
  return { ...plan, pictureRows: plan.pictureRows + toIdeal + toMax, triesRows: plan.triesRows + moreTries }
}

/** The sample runs decide. Only a picture that outgrows them by more than the blank row under it moves the controls. */
const computePlan = (stage: PageStage, layout: Layout): StagePlan => {
  const { range, sampled } = currentPicturesOf(stage, layout)
  const plan = { ...planFor(stage, layout, sampled), minPictureRows: range.min }
  const growth = Math.max(range.min - Math.max(plan.pictureRows, sampled.min), range.ideal - sampled.ideal)
  if (growth <= 0) return plan
  const hasGap = plan.gap === 1 && plan.controlRows > 0 && layout.sideColumns === 0
  return growth === 1 && hasGap
    ? { ...plan, pictureRows: plan.pictureRows + 1, takesGap: true }
    : planFor(stage, layout, range)
}

const plans = new WeakMap<PageStage, Map<string, StagePlan>>()

/** Plans are cached by layout, because drawing one frame needs them several times, for two different heights. */
export const planStage = (stage: PageStage, layout: Layout): StagePlan =>
  plans
    .getOrInsertComputed(stage, () => new Map())
    .getOrInsertComputed(`${Object.values(layout)}`, () => computePlan(stage, layout))

/** Whether the picture has its place, and each control a row. */
export const showsWholeStage = (stage: PageStage, layout: Layout): boolean =>
  planStage(stage, layout).controls === 'rows' && currentPicturesOf(stage, layout).board?.isWhole !== false

/** The fewest rows in which the picture folds nothing away. */
export const wholePictureRowsOf = (stage: PageStage, layout: Layout): number =>
  currentPicturesOf(stage, layout).range.unfolded

export const rowsAboveStory = ({ pictureRows, controlRows, triesRows, gap, takesGap }: StagePlan): number =>
  pictureRows - (takesGap ? 1 : 0) + sum([controlRows, triesRows].map(rows => rows && rows + gap))
