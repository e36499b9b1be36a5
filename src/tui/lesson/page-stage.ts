import type { Page } from '../../course/lesson/page.ts'
import { sum } from '../../kernel/sum.ts'
import { blankLine, type Line } from '../line.ts'
import { areShallowEqual, memoizeLast } from '../memoize-last.ts'
import type { Layout } from '../screen/layout.ts'
import { workloadEndUsOf } from '../stage/forecast.ts'
import type { HeightRange, Panel } from '../stage/panel.ts'
import { hasLiveContent } from '../stage/requested-sections.ts'
import { drawPanelStack, resolvedHeightRange } from '../stage/stack.ts'
import { redrawDependenciesOf, type StageOptions, stageContextOf } from '../stage/stage.ts'
import { createStagePanels, type PanelWithSection } from '../stage/stage-panels.ts'
import type { DrawableRun, StageRun } from '../stage/stage-run.ts'
import { MIN_STORY_ROWS, storyPanel } from '../stage/story-panel.ts'
import { storyRows } from '../stage/story-rows.ts'
import { createTheme, type Theme } from '../theme.ts'
import { drawControls, drawTimeRow } from './draw-controls.ts'
import { finalRunsOf, runsWithSolutionSettingsOf } from './final-runs.ts'
import { currentPageOf, type LessonState } from './lesson-state.ts'
import { pageStageOptions, shownRunOf } from './page-run.ts'
import { columnsOf, drawTries, type TriesTable } from './tries.ts'

/** How a page's stage is divided. It holds for the whole page, so that nothing moves while a run plays. */
export interface StagePlan {
  readonly pictureRows: number
  /**
   * Where the switches and moves are: one a row, moves side by side, or, if the picture needs every row, the footer.
   */
  readonly controls: 'rows' | 'packed' | 'footer'
  /** 0 if the page has no tries, or no room for them. */
  readonly triesRows: number
  readonly gap: 0 | 1
}

const MIN_TRIES_ROWS = 4
const MAX_TRIES_ROWS = 7
/** On a large terminal, the picture grows only until the story has this many rows left. */
const ROOMY_STORY_ROWS = 7

export const triesTableOf = ({ task, controls, tries, run }: LessonState): TriesTable | null => {
  const goal =
    task.kind === 'goal' ? (task.goals.find(({ id }) => !task.reached.includes(id)) ?? task.goals.at(-1)) : null
  const isHold = task.kind === 'puzzle' && task.puzzle.kind === 'hold'
  if (controls.switches.length === 0 || !(goal || isHold)) return null
  const headings = goal ? columnsOf(goal).map(({ column, description }) => column ?? description) : ['result']
  return { headings, switches: controls.switches, tries, settings: run.session.initialSettings }
}

const picturesOf = (state: LessonState, run: DrawableRun, layout: Layout): readonly PanelWithSection[] => {
  const panels = createStagePanels(stageContextOf(run, layout, pageStageOptions(state, run, PLAIN_THEME)), false)
  return panels.some(({ section }) => section !== 'story')
    ? panels.filter(({ section }) => section !== 'story')
    : panels
}

const PLAIN_THEME = createTheme({ colour: false, unicode: true })

const rangeOf = (panels: readonly Panel[], width: number): Required<HeightRange> => {
  const ranges = panels.map(panel => ({ ...resolvedHeightRange(panel, width), isOptional: panel.isOptional }))
  const required = ranges.filter(({ isOptional }) => !isOptional)
  return {
    min: sum(required.map(({ min }) => min)),
    ideal: sum(required.map(({ ideal }) => ideal + 1)) - 1,
    max: sum(ranges.map(({ max }) => max + 1)) - 1,
  }
}

const samples = new WeakMap<Page, readonly StageRun[]>()

/** Runs whose pictures the page must have room for. Those with background clients would take too long to play. */
const sampleRunsOf = (state: LessonState): readonly StageRun[] => {
  const page = currentPageOf(state)
  if (!page.showList.some(entry => entry.startsWith('panel='))) return []
  const runsOf = workloadEndUsOf(state.run.session) === 0 ? finalRunsOf : runsWithSolutionSettingsOf
  if (!samples.has(page)) samples.set(page, [state.run, ...runsOf(state)])
  return samples.get(page) ?? []
}

const sampleRangesOf = memoizeLast(
  (state: LessonState, layout: Layout): readonly Required<HeightRange>[] =>
    sampleRunsOf(state).map(run => rangeOf(picturesOf(state, run, layout), layout.stageColumns)),
  ([a, layoutA], [b, layoutB]) =>
    currentPageOf(a) === currentPageOf(b) &&
    a.stageMode === b.stageMode &&
    areShallowEqual(Object.values(layoutA), Object.values(layoutB)),
)

const pictureDependencies = (state: LessonState, layout: Layout): readonly unknown[] => [
  ...redrawDependenciesOf(shownRunOf(state)),
  currentPageOf(state),
  state.task,
  state.stageMode,
  state.isReadingMore,
  state.tries,
  ...Object.values(layout),
]

const currentPicturesOf = memoizeLast(
  (state: LessonState, layout: Layout) => {
    const panels = picturesOf(state, shownRunOf(state), layout)
    return { panels, range: rangeOf(panels, layout.stageColumns) }
  },
  (a, b) => areShallowEqual(pictureDependencies(...a), pictureDependencies(...b)),
)

const computePlan = (state: LessonState, layout: Layout): StagePlan => {
  const { rows, stageColumns: columns } = layout
  const { showList } = pageStageOptions(state, shownRunOf(state), PLAIN_THEME)
  const { panels, range } = currentPicturesOf(state, layout)
  const ranges = [range, ...sampleRangesOf(state, layout)]
  const [min = 0, ideal = 0, max = 0] = (['min', 'ideal', 'max'] as const).map(name =>
    Math.max(...ranges.map(candidate => candidate[name])),
  )
  const isStoryOnly = panels.every(({ section }) => section === 'story')
  const storyMin = !isStoryOnly && showList.includes('story') ? MIN_STORY_ROWS - 1 : 0
  const timeRows = Number(isPageLive(state, showList))
  const { switches, moves } = state.controls
  const packedRows = moves.length > 1 ? drawControls(state, columns, true, PLAIN_THEME).length : null
  const controlRows = (isPacked: boolean): number =>
    ((isPacked && packedRows) || switches.length + moves.length) + timeRows
  const hasTries = triesTableOf(state) !== null
  const needsTries =
    hasTries && state.task.kind === 'goal' && state.task.goals.some(({ parts }) => parts.some(({ column }) => column))
  const layouts = [ideal, min].flatMap(pictureRows =>
    (layout.isSideBySide ? [false, true] : []).flatMap(isPacked =>
      (hasTries ? [MIN_TRIES_ROWS, 0] : [0]).flatMap(triesRows =>
        ([1, 0] as const).map(gap => {
          const blocks = [controlRows(isPacked), triesRows, storyMin].filter(height => height > 0)
          const spare = rows - pictureRows - sum(blocks.map(height => height + gap))
          return { pictureRows, controls: isPacked ? 'packed' : 'rows', triesRows, gap, spare } as const
        }),
      ),
    ),
  )
  const fitting = layouts.filter(({ spare }) => spare >= 0)
  // The tries come before blank rows, and before the picture's ideal size if the page was written for them.
  const withTries = fitting.filter(
    ({ triesRows, pictureRows, gap }) => triesRows > 0 && (pictureRows === ideal || needsTries || gap === 1),
  )
  const candidates = withTries.length > 0 ? withTries : fitting
  const plan = candidates.find(({ gap }) => gap === 1) ?? candidates[0]
  if (plan === undefined) {
    const pictureRows = Math.max(min, Math.min(ideal, rows - storyMin - 1))
    return { pictureRows: isStoryOnly ? rows : Math.min(rows, pictureRows), controls: 'footer', triesRows: 0, gap: 0 }
  }
  const toIdeal = Math.min(plan.spare, Math.max(0, ideal - plan.pictureRows))
  const forStory = isStoryOnly ? 0 : ROOMY_STORY_ROWS - storyMin
  const moreTries =
    plan.triesRows && Math.max(0, Math.min(MAX_TRIES_ROWS - MIN_TRIES_ROWS, plan.spare - toIdeal - forStory))
  const toMax = Math.max(0, Math.min(max - ideal, plan.spare - toIdeal - moreTries - forStory))
  return { ...plan, pictureRows: plan.pictureRows + toIdeal + toMax, triesRows: plan.triesRows + moreTries }
}

const plans = new WeakMap<LessonState, Map<string, StagePlan>>()

/** Cached, because the stage, the words and the footer of one frame all ask, for two different heights. */
export const planStage = (state: LessonState, layout: Layout): StagePlan => {
  const known = plans.get(state) ?? new Map<string, StagePlan>()
  const key = `${Object.values(layout)}`
  const plan = known.get(key) ?? computePlan(state, layout)
  plans.set(state, known.set(key, plan))
  return plan
}

const padded = (lines: readonly Line[], rows: number): readonly Line[] =>
  Array.from({ length: rows }, (_, row) => lines[row] ?? blankLine)

const drawPictures = memoizeLast(drawPanelStack)

const drawStoryIn = (state: LessonState, columns: number, rows: number, theme: Theme): readonly Line[] => {
  const { story } = pageStageOptions(state, shownRunOf(state), theme)
  if (story.lines.length === 0) return []
  return rows >= MIN_STORY_ROWS - 1
    ? storyPanel(story, null).draw(columns, rows, theme)
    : storyRows(story, columns, rows, theme).map(({ text }) => text)
}

/** A switch's result is read out without its story, which space then tells. */
const describeStage = (run: StageRun, layout: Layout, options: StageOptions, theme: Theme): readonly Line[] => {
  const panels = createStagePanels(stageContextOf(run, layout, options), true)
  const isStoryLeftOut = run.showsResult && panels.length > 1
  return panels.flatMap(panel => (isStoryLeftOut && panel.section === 'story' ? [] : panel.describe(theme)))
}

/** A long notice leaves fewer `visibleRows`, which only the story gives up. */
export const drawPageStage = (
  state: LessonState,
  layout: Layout,
  theme: Theme,
  visibleRows = layout.rows,
): readonly Line[] => {
  const { rows, stageColumns: columns } = layout
  const run = shownRunOf(state)
  const options = pageStageOptions(state, run, theme)
  if (options.showList.length === 0) return []
  const table = triesTableOf(state)
  const isLive = isPageLive(state, options.showList)
  const timeBar = isLive ? [drawTimeRow(state, columns, theme)] : []
  if (theme.screenReader || state.stageMode === 'tries')
    return [
      ...(theme.screenReader ? describeStage(run, layout, options, theme) : []),
      ...drawControls(state, columns, false, theme),
      ...timeBar,
      blankLine,
      ...(table
        ? drawTries(
            table,
            { columns, rows: rows - state.controls.switches.length - state.controls.moves.length - 2 },
            theme,
          )
        : []),
    ]
  const plan = planStage(state, layout)
  const { panels } = currentPicturesOf(state, layout)
  const blocks = [
    padded(drawPictures(panels, columns, plan.pictureRows, theme), plan.pictureRows),
    plan.controls === 'footer' ? [] : [...drawControls(state, columns, plan.controls === 'packed', theme), ...timeBar],
    table ? padded(drawTries(table, { columns, rows: plan.triesRows }, theme), plan.triesRows) : [],
  ].filter(block => block.length > 0)
  const above = blocks.flatMap((block, index) => (index > 0 && plan.gap ? [blankLine, ...block] : block))
  const storyRoom = Math.min(rows, visibleRows) - above.length
  // Without a heading, a sentence would look like one more try.
  const minStoryRoom = plan.triesRows > 0 ? MIN_STORY_ROWS : 1
  if (!isLive || storyRoom < minStoryRoom || panels.some(({ section }) => section === 'story')) return above
  const gap = rows - above.length > MIN_STORY_ROWS - plan.gap ? [blankLine] : []
  return [...above, ...gap, ...drawStoryIn(state, columns, storyRoom - gap.length, theme)]
}

/** Whether time matters on this page. It does not for a table or a tree, if nothing runs and there are no keys. */
export const isPageLive = (state: LessonState, showList = currentPageOf(state).showList): boolean => {
  const { script, session } = state.run
  const { lab } = session
  const isDiagram = (entry: string): boolean =>
    ['table', 'tree'].includes(lab.definition.panels?.[entry.replace(/^panel=/, '')]?.kind ?? '')
  const { task, offeredKeys } = currentPageOf(state)
  const isIdle = task.kind === 'read' && script.length + offeredKeys.length === 0 && workloadEndUsOf(session) === 0
  return hasLiveContent(showList, lab) && !(isIdle && showList.every(isDiagram))
}
