import { areShallowEqual, memoizeLast } from '#/engine/kernel/memoize-last.ts'
import { sum } from '#/engine/kernel/sum.ts'
import { workloadEndUsOf } from '#/engine/player/forecast.ts'
import type { StageRun } from '#/engine/player/stage-run.ts'
import type { FaultNote } from '#/tui/stage/fault-note.ts'
import { storyForShowList } from '#/tui/stage/logs.ts'
import { redrawDependenciesOf, type StageOptions, stageContextOf } from '#/tui/stage/stage.ts'
import { createStagePanels, type PanelWithSection, type StageContext } from '#/tui/stage/stage-panels.ts'
import type { Line } from '#/tui/terminal/line.ts'
import { PLAIN_THEME, type Theme } from '#/tui/terminal/theme.ts'
import type { KeyHint } from '#/tui/widgets/screen/keys.tsx'
import { type Layout, pictureColumnsOf } from '#/tui/widgets/screen/layout.ts'
import { type Board, boardOf, type MachineParts } from './machine/board.ts'
import {
  inSlot,
  type PanelSlot,
  type Pictures,
  rangeOfStack,
  type SampledSlot,
  slotsOf,
  withHeight,
} from './picture-slots.ts'
import type { TriesTable } from './tries.ts'

export interface PagePicture
  extends Pick<
    StageContext,
    'showList' | 'story' | 'highlightedNames' | 'lastTry' | 'selectionState' | 'viewpoint' | 'runBeside' | 'strikes'
  > {
  readonly run: StageRun
}

/** What a page of a lesson, or a prediction in a quiz, puts on the stage. */
export interface PageStage extends PagePicture {
  /** Other runs whose pictures need room. The array has to stay the same from frame to frame. */
  readonly sampleRuns: readonly StageRun[]
  readonly isLive: boolean
  readonly hasStoryElsewhere?: boolean
  readonly machine?: MachineParts
  /** In an experiment, the page's run. Its picture's size is kept, unless a panel would lose something. */
  readonly pageRun?: StageRun
  readonly faultNote?: FaultNote
  /** The switches, the moves and the time bar. */
  readonly drawControls: (columns: number, isPacked: boolean, theme: Theme) => readonly Line[]
  /** Whether the page's words are whole even with a machine's choices under them. */
  readonly fitsUnderWords?: (layout: Layout) => boolean
  readonly furtherKeys?: readonly KeyHint[]
  readonly table?: TriesTable | null
  /** Whether the `table` of tries matters more than the picture's ideal size. */
  readonly needsTries?: boolean
  readonly showsOnlyTries?: boolean
}

export const stageOptionsOf = (picture: PagePicture, theme: Theme): StageOptions & Pick<StageContext, 'story'> => {
  const { run, showList, story, highlightedNames, lastTry, selectionState, viewpoint, runBeside, strikes } = picture
  const shownStory = { ...storyForShowList(showList, story, run.session, theme, strikes?.get('story')), nowUs: null }
  return {
    showList,
    story: shownStory,
    highlightedNames,
    viewpoint,
    runBeside,
    strikes,
    ...(lastTry && { lastTry }),
    ...(selectionState && { selectionState }),
  }
}

export const isStageEmpty = ({ showList, machine }: PageStage): boolean => showList.length === 0 && !machine

export const panelsOf = (
  stage: PageStage,
  run: StageRun,
  layout: Layout,
  theme: Theme,
): readonly PanelWithSection[] => {
  const options = stageOptionsOf(run === stage.run ? stage : { ...stage, strikes: undefined }, theme)
  const panels = createStagePanels(stageContextOf(run, layout, options), theme.screenReader)
  // A screen reader would get the story too, which tells what the machine cannot know.
  return stage.viewpoint?.isOpen ? panels.filter(({ section }) => section === 'panel') : panels
}

/** The panels of the run. The story is among them only if there is nothing else. */
export const picturesOf = (stage: PageStage, run: StageRun, layout: Layout): readonly PanelWithSection[] => {
  const panels = panelsOf(stage, run, { ...layout, stageColumns: pictureColumnsOf(layout) }, PLAIN_THEME)
  return panels.some(({ section }) => section !== 'story')
    ? panels.filter(({ section }) => section !== 'story')
    : panels
}

const slotsBySamples = new WeakMap<PageStage['sampleRuns'], Map<string, readonly SampledSlot[]>>()

const slotsOnStage = (stage: PageStage, layout: Layout): readonly SampledSlot[] =>
  slotsBySamples
    .getOrInsertComputed(stage.sampleRuns, () => new Map())
    .getOrInsertComputed(`${stage.showList} ${stage.viewpoint?.isOpen} ${Object.values(layout)}`, () =>
      slotsOf(
        stage.sampleRuns.map(run => picturesOf(stage, run, layout)),
        pictureColumnsOf(layout),
      ),
    )

/** The rows that a machine's picture needs once the fog has lifted, in the tallest of the sample runs. */
const minRowsOfResult = (stage: PageStage, { resultShowList }: MachineParts, layout: Layout): number => {
  const { viewpoint } = stage
  const lifted = { ...stage, showList: resultShowList, viewpoint: viewpoint && { ...viewpoint, isOpen: false } }
  return sum(slotsOnStage(lifted, layout).flatMap(({ min, isOptional }) => (isOptional ? [] : min)))
}

const inSlots = (
  { machine }: PageStage,
  { session }: StageRun,
  panels: readonly PanelWithSection[],
  slots: readonly PanelSlot[],
  columns: number,
): readonly PanelWithSection[] =>
  panels.map((panel, index) =>
    inSlot(panel, slots[index], columns, machine !== undefined || workloadEndUsOf(session) === 0),
  )

const slotsByPageRun = new WeakMap<StageRun, Map<string, readonly PanelSlot[]>>()

const slotsOfPageRun = (
  stage: PageStage,
  run: StageRun,
  layout: Layout,
  slots: readonly PanelSlot[],
): readonly PanelSlot[] =>
  slotsByPageRun
    .getOrInsertComputed(run, () => new Map())
    .getOrInsertComputed(`${stage.showList} ${Object.values(layout)}`, () => {
      const columns = pictureColumnsOf(layout)
      return slotsOf([inSlots(stage, run, picturesOf(stage, run, layout), slots, columns)], columns)
    })

const pictureDependencies = (stage: PageStage, layout: Layout): readonly unknown[] => [
  stage.sampleRuns,
  stage.pageRun,
  `${stage.showList}`,
  ...Object.values(layout),
  ...redrawDependenciesOf(stage.run),
  `${stage.highlightedNames}`,
  stage.lastTry,
  stage.machine,
  stage.viewpoint?.isOpen,
  stage.selectionState,
]

export const currentPicturesOf = memoizeLast(
  (stage: PageStage, layout: Layout) => {
    const { run, machine, pageRun } = stage
    const columns = pictureColumnsOf(layout)
    const ownPanels = picturesOf(stage, run, layout)
    const isStoryOnly = !machine && ownPanels.every(({ section }) => section === 'story')
    const isStoryPictured = ownPanels.some(({ section }) => section === 'story')
    const slots = stage.sampleRuns.length > 0 ? slotsOnStage(stage, layout) : []
    const onPage = pageRun && slotsOfPageRun(stage, pageRun, layout, slots)
    const panels = onPage
      ? ownPanels.map((panel, index) => inSlot(panel, onPage[index], columns, true))
      : inSlots(stage, run, ownPanels, slots, columns)
    const range = rangeOfStack(panels, columns)
    if (!machine) {
      const sampled = rangeOfStack(
        ownPanels.map((panel, index) => withHeight(panel, slots[index])),
        columns,
      )
      return {
        panels,
        range,
        sampled,
        isStoryOnly,
        isStoryPictured,
        board: null,
      }
    }
    const pictures: Pictures = {
      panels,
      range,
      ownPanels,
      ownMin: rangeOfStack(ownPanels, columns).min,
      resultMin: minRowsOfResult(stage, machine, layout),
    }
    const controlRows = stage.drawControls(columns, false, PLAIN_THEME).length
    const board: Board = boardOf(machine, pictures, layout, controlRows, () => stage.fitsUnderWords?.(layout) === true)
    const whole = rangeOfStack([board.panel], columns)
    return {
      panels: [board.panel],
      range: whole,
      sampled: whole,
      isStoryOnly,
      isStoryPictured,
      board,
    }
  },
  (a, b) => areShallowEqual(pictureDependencies(...a), pictureDependencies(...b)),
)
