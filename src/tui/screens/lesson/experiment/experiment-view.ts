import type { ShowEntry } from '#/course/content/lesson/page.ts'
import { currentPageOf } from '#/course/content/play/page-position.ts'
import { pictureShowListOf } from '#/course/content/play/prediction-page.ts'
import { strikesOf } from '#/engine/experiment/strikes.ts'
import { memoizeLast } from '#/engine/kernel/memoize-last.ts'
import { shareOutStrikes } from '#/tui/stage/drawn-faults.ts'
import { faultNoteOf } from '#/tui/stage/fault-note.ts'
import { hasLiveContent, requestedSections } from '#/tui/stage/requested-sections.ts'
import { storyViewOf } from '#/tui/stage/stage.ts'
import { drawTimeBar } from '#/tui/stage/time-bar.ts'
import { blankLine, line } from '#/tui/terminal/line.ts'
import type { Size } from '#/tui/terminal/size.ts'
import type { Style, Theme } from '#/tui/terminal/theme.ts'
import { wrapAfterPrefix, wrapToWidth } from '#/tui/terminal/wrap-text.ts'
import { fitWords } from '#/tui/widgets/prose/forms.ts'
import { joinBlocks, joinWithBlankRows, type LineBlock, padded } from '#/tui/widgets/prose/line-blocks.ts'
import { cursorMargin } from '#/tui/widgets/prose/list.ts'
import { textLine } from '#/tui/widgets/prose/prose-lines.ts'
import type { ScreenContext } from '#/tui/widgets/screen/context.ts'
import type { KeyHint } from '#/tui/widgets/screen/keys.tsx'
import { layoutOf, type Pane } from '#/tui/widgets/screen/layout.ts'
import { controlsAcrossOf, drawControls } from '../draw-controls.ts'
import type { LessonState } from '../lesson-state.ts'
import { pageStageOf } from '../page-run.ts'
import { hintOfPerson } from '../page-scene.ts'
import type { PageStage } from '../page-stage.ts'
import { planStage } from '../stage-plan.ts'
import { kindOf } from '../tasks/kinds.ts'
import { adviceOf } from './advice.ts'
import { attackCaptionOf, attackWordsOf } from './attack-words.ts'
import { replayUsOf } from './choose-fault.ts'
import {
  type ExperimentView,
  type ExperimentWords,
  layOutExperiment,
  tailOf,
  type ViewParts,
} from './experiment-layout.ts'
import { type ExperimentState, hasBegun, isAttack } from './experiment-state.ts'
import { statusOf } from './experiment-status.ts'
import { blocksOf, goalNoteOf, listLines, momentLineOf, sectionsOf, successTextOf } from './experiment-words.ts'

const MIN_STORY_ROWS = 4
/** In a pane with fewer rows, no blank row separates a long story from the advice. */
const MIN_ROWS_WITH_GAP = 14

/** Whether the story is itself a picture of the page: as the machines' logs, or because no other draws the run. */
const drawsStory = (showList: readonly ShowEntry[], { run }: LessonState): boolean =>
  showList.includes('logs') ||
  !hasLiveContent(
    showList.filter(entry => !requestedSections([entry]).includes('story')),
    run.session.lab,
  )

/** The page's pictures, without a story that the words already tell. */
const picturesOf = ({ page }: ExperimentState): readonly ShowEntry[] => {
  const own = pictureShowListOf(page.lesson, currentPageOf(page))
  return drawsStory(own, page) ? own : own.filter(entry => entry !== 'story')
}

/** The page with the experiment's run, for drawing its controls. They have no cursor while a list is open. */
const controlsOf = ({ page, run, list, chosenRow }: ExperimentState): LessonState => ({
  ...page,
  run: list?.run ?? run,
  chosenRow: list ? -1 : chosenRow,
})

/** Choosing among the page's own faults begins no experiment, so nothing in the picture changes. */
const isChoosingOnPage = (state: ExperimentState): boolean =>
  state.list !== null && state.list.kind !== 'whole' && !hasBegun(state)

const peopleHintsOf = (state: ExperimentState): readonly KeyHint[] =>
  isChoosingOnPage(state) ? [] : state.scene.people.map(hintOfPerson)

const stageOf = (state: ExperimentState): PageStage => {
  const { page, showsMap } = state
  if (isChoosingOnPage(state)) return pageStageOf(page)
  const controls = controlsOf(state)
  const { run, chosenRow } = controls
  const pictures = picturesOf(state)
  const isOnTime = chosenRow > 0 && chosenRow === page.controls.switches.length
  const showList = showsMap ? ['map' as const, ...pictures.filter(entry => entry.startsWith('cards='))] : pictures
  const strikes = shareOutStrikes(showList, strikesOf(state.plan, run.session), run.session)
  return {
    run,
    showList,
    pageRun: page.run,
    strikes,
    faultNote: faultNoteOf(showList, strikes.get(undefined) ?? [], run),
    story: { ...storyViewOf(run), ...(!drawsStory(pictures, page) && { lines: [] }) },
    highlightedNames: [],
    sampleRuns: pageStageOf(page).sampleRuns,
    isLive: true,
    hasStoryElsewhere: !drawsStory(pictures, page),
    drawControls: (columns, isPacked, theme) => [
      ...drawControls(controls, columns, isPacked, theme, peopleHintsOf(state)),
      [...cursorMargin(isOnTime, theme), ...drawTimeBar(run, statusOf(state, theme), columns, theme)],
    ],
  }
}

const paragraph = (text: string | null, style: Style, columns: number): LineBlock =>
  text === null ? [] : wrapToWidth(textLine(text, style), columns)

const notesOf = (state: ExperimentState, columns: number, theme: Theme): LineBlock =>
  fitWords(goalNoteOf(state, theme), { columns, rows: 0 }, theme)

const wordsOf = (
  state: ExperimentState,
  size: Size,
  context: ScreenContext,
  areNotesAside: boolean,
): ExperimentWords => {
  const { theme } = context
  const { list } = state
  const { columns, rows } = size
  if (list && list.kind !== 'whole') {
    const lines = listLines(state, list, size, theme)
    const goal = kindOf(state.page).openGoal?.(state.page)?.description ?? null
    const withGoal = joinWithBlankRows([paragraph(goal, 'dim', columns), lines])
    return { head: [], lines: withGoal.length <= rows ? withGoal : lines, blocks: [] }
  }
  if (list)
    return {
      head: [],
      lines: listLines(state, list, size, theme),
      blocks: [wrapAfterPrefix(line('When: ', 'dim'), momentLineOf(state, list), columns)],
    }
  if (!hasBegun(state)) return { head: [], lines: [], blocks: [] }
  const notes = areNotesAside ? [] : notesOf(state, columns, theme)
  const sections = sectionsOf(state).map(section => blocksOf(section, columns, theme))
  const closing = [paragraph(successTextOf(state), 'ok', columns), paragraph(adviceOf(state), 'accent', columns)]
  const paragraphs = sections.map(joinBlocks)
  const spaced = [blankLine, ...joinWithBlankRows([...paragraphs, ...closing])]
  const dense = (rows >= MIN_ROWS_WITH_GAP ? joinWithBlankRows : joinBlocks)([paragraphs, closing].map(joinBlocks))
  const all = [
    line('Your experiment', 'title'),
    ...notes,
    ...(1 + notes.length + spaced.length <= rows ? spaced : dense),
  ]
  const headRows = 1 + (rows - 1 - notes.length >= MIN_STORY_ROWS ? notes.length : 0)
  return { head: all.slice(0, headRows), lines: all.slice(headRows), blocks: [...sections.at(-1)!, ...closing] }
}

/** A wide panel has few rows for the story, so its third column takes the notes, and repeats the latest actions. */
const fillSideColumn = (state: ExperimentState, stage: PageStage, { size, theme }: ScreenContext) => {
  const layout = layoutOf(size)
  const columns = layout.sideColumns
  if (columns === 0 || theme.screenReader || !hasBegun(state)) return { stage, areNotesAside: false }
  const controls = stage.drawControls(columns, planStage(stage, layout).controls === 'packed', theme)
  const notes = isAttack(state) ? [] : notesOf(state, columns, theme)
  const areNotesAside = notes.length > 0 && controls.length + 1 + notes.length <= layout.rows
  const above = joinWithBlankRows(areNotesAside ? [controls, notes] : [controls])
  const headings = sectionsOf(state)
    .slice(-layout.rows)
    .flatMap(section => (section.heading === undefined ? [] : blocksOf(section, columns, theme).slice(0, 1)))
  const actions = tailOf(headings, Math.max(0, layout.rows - above.length - 2))
  const lines = actions.length > 0 ? [...above, blankLine, line('your latest actions', 'dim'), ...actions] : above
  return { stage: { ...stage, drawControls: (): LineBlock => padded(lines, layout.rows) }, areNotesAside }
}

const computeView = (state: ExperimentState, context: ScreenContext): ExperimentView => {
  const { theme } = context
  const { stage, areNotesAside } = fillSideColumn(state, stageOf(state), context)
  const parts: ViewParts = {
    stage,
    stageId: `experiment ${state.showsMap}`,
    controlsAcross: () => controlsAcrossOf(controlsOf(state), theme, peopleHintsOf(state)),
    keepsGapAboveKeys: !isAttack(state),
    wordsIn: (room, isLow) =>
      isAttack(state)
        ? { ...attackWordsOf(state, room, theme, isLow), blocks: attackCaptionOf(state, room.columns, theme) }
        : wordsOf(state, room, context, areNotesAside),
  }
  return layOutExperiment(state, parts, context)
}

const cachedViewOf = memoizeLast(
  (state: ExperimentState, context: ScreenContext, _replayUs: number | undefined) => computeView(state, context),
  ([stateA, a, usA], [stateB, b, usB]) =>
    stateA === stateB && usA === usB && a.size === b.size && a.theme === b.theme && a.focus === b.focus,
)

/** The moment of a replay becomes known without a change of state. */
export const experimentViewOf = (state: ExperimentState, context: ScreenContext): ReturnType<typeof computeView> =>
  cachedViewOf(state, context, state.list ? replayUsOf(state, state.list) : undefined)

/** Where tab leads, or null. A small screen shows the words and the stage in turn. */
export const nextExperimentViewOf = (
  state: ExperimentState,
  { size, focus }: ScreenContext,
): { readonly showsMap: boolean; readonly focus: Pane } | null => {
  if (!layoutOf(size).isSideBySide) return { showsMap: false, focus: focus === 'prose' ? 'stage' : 'prose' }
  return picturesOf(state).includes('map') ? null : { showsMap: !state.showsMap, focus }
}
