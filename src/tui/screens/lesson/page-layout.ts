// A page has one layout for its whole life. It follows from the page as it opens and from the terminal's size, so
// nothing that the learner does moves the picture.

import type { Page } from '#/course/content/lesson/page.ts'
import { isFullWidthPage } from '#/course/content/lesson/to-remember-page.ts'
import { type OpenedPage, unopenedPageAt } from '#/course/content/play/opened-page.ts'
import { currentPageOf } from '#/course/content/play/page-position.ts'
import { pictureShowListOf, predictionPagesOf } from '#/course/content/play/prediction-page.ts'
import { goalsOfTask } from '#/course/content/play/task.ts'
import { foldProgress } from '#/course/learner/progress.ts'
import { workloadEndUsOf } from '#/engine/player/forecast.ts'
import { plainText } from '#/tui/terminal/line.ts'
import { PLAIN_THEME } from '#/tui/terminal/theme.ts'
import { fitWords, prose, type Words, wrapped } from '#/tui/widgets/prose/forms.ts'
import type { ScreenContext } from '#/tui/widgets/screen/context.ts'
import {
  bodyColumnsOf,
  fitProseColumns,
  isPanel,
  type Layout,
  layoutOf,
  PAGE_TERMINAL_SIZE,
  PICTURE_LAYOUT,
  type Viewport,
} from '#/tui/widgets/screen/layout.ts'
import { layOutPageStage } from './draw-stage.ts'
import { faultGoalOf } from './fault-keys.ts'
import { type LessonState, lessonStateOf } from './lesson-state.ts'
import { fitPage } from './page-lines.ts'
import { pageStageOf } from './page-run.ts'
import type { PageState } from './page-state.ts'
import { sentenceOfStop } from './page-stop.ts'
import { planStage } from './stage-plan.ts'
import { isOnlyRead, isPageOfQuestions, puzzleOfPage, routineOfPage } from './tasks/kinds.ts'

export type PageLayout = {
  /** The width of the words wherever they stand beside a picture: on the page, in an experiment, or in a what-if. */
  readonly proseColumns: number
} & (
  | { readonly kind: 'split' | 'questions' }
  // The layout depends on a picture that is still being simulated. The words wait for it, so as not to jump.
  | { readonly kind: 'undecided' }
  // Words across the screen, without a picture.
  | { readonly kind: 'article'; readonly columns: number }
  // Words across the screen, the picture under them, and under that the sentence of a stop.
  | { readonly kind: 'stacked'; readonly columns: number; readonly wordRows: number; readonly stage: Layout }
)

const MAX_PROSE_COLUMNS = 56
const MAX_STACKED_COLUMNS = 84
/** A low screen gets longer lines, and so fewer of them. */
const ARTICLE_COLUMNS = { usual: bodyColumnsOf(PAGE_TERMINAL_SIZE), low: 110 }
/** Pictures are written for `PICTURE_LAYOUT`, but many lose nothing if they are this much narrower. */
const SPARE_PICTURE_COLUMNS = 5
/** Words have air if they leave this many rows of their pane blank. */
const AIR_ROWS = 2
/** A blank row, and the reason for a failure or the marked options of an answer. */
const VERDICT_ROWS = 6

const NO_PROGRESS = foldProgress([])

const countRows = (words: Words, columns: number): number => fitWords(words, { columns, rows: 0 }, PLAIN_THEME).length

/** A blank row, and the longest sentence of a stop. */
const rowsForStops = ({ stops = [] }: Page, columns: number): number =>
  Math.max(0, ...stops.map(stop => 1 + countRows(wrapped(sentenceOfStop(stop)), columns)))

/** Whether the words have air beside the picture, even with what the page says later. */
const hasAir = (unopened: LessonState, layout: Layout): boolean => {
  const { rows, proseColumns } = layout
  const page = currentPageOf(unopened)
  const answer = predictionPagesOf(unopened.lesson, page)?.answer
  const later = answer
    ? countRows(prose(answer.blocks), proseColumns)
    : Math.max(goalsOfTask(unopened.task).length > 0 ? VERDICT_ROWS : 0, rowsForStops(page, proseColumns))
  return fitPage(unopened, layout, PLAIN_THEME).lines.length + later + AIR_ROWS <= rows
}

/** A row for each switch, and one for all moves. */
const estimateControlRows = (unopened: LessonState): number => {
  const { knobs } = puzzleOfPage(unopened)?.lab ?? unopened.lab
  const { offeredKeys } = currentPageOf(unopened)
  const switches = offeredKeys.filter(letter => knobs.some(({ key }) => key === letter)).length
  return Math.min(offeredKeys.length, switches + 1)
}

/** The blank row above a task is no loss, but to lose those between paragraphs is as bad as one hidden row. */
const countRowsMissingInPanel = (unopened: LessonState, layout: Layout): number => {
  const room = { ...layout, rows: layout.rows - (layout.sideColumns > 0 ? 0 : estimateControlRows(unopened)) }
  const { lines, lostGaps } = fitPage(unopened, room, PLAIN_THEME)
  // A machine's picture needs the third column more than its words need their gaps.
  const sparesGaps = layout.sideColumns > 0 && routineOfPage(unopened) !== null
  return lines.length - room.rows + Number(lostGaps > 1 && !sparesGaps)
}

/** Whether the sample runs show how wide the picture gets. They lack a machine's choices, an attack, and traffic. */
const isPictureForeseen = (page: LessonState): boolean =>
  routineOfPage(page) === null &&
  faultGoalOf(page) === undefined &&
  workloadEndUsOf(page.run.session) === 0 &&
  pictureShowListOf(page.lesson, currentPageOf(page)).every(entry => entry === 'story' || entry.startsWith('panel='))

/** The words in each row of the stage, in every sample run. A word that has come to touch a box counts as another. */
const wordsOnStage = (opened: LessonState, layout: Layout): string => {
  const stage = pageStageOf(opened)
  const rows = [stage.run, ...stage.sampleRuns].flatMap(run =>
    layOutPageStage({ ...stage, run }, layout, PLAIN_THEME).draw(0),
  )
  return rows.map(row => plainText(row).match(/[\p{L}\p{N}\u2026]+[\u2502\u256e]?/gu)).join('\n')
}

/** Null if the picture has no room under the words. */
const stackedLayoutOf = (unopened: LessonState, opened: LessonState, size: Viewport): PageLayout | null => {
  const beside = layoutOf(size)
  const columns = Math.min(MAX_STACKED_COLUMNS, bodyColumnsOf(size))
  const wordRows = fitPage(unopened, { ...beside, proseColumns: columns }, PLAIN_THEME).lines.length
  const rows = beside.rows - wordRows - 1 - rowsForStops(currentPageOf(unopened), columns)
  const stage = { ...beside, rows, stageColumns: columns, isWide: false, isTall: false }
  const fits = planStage(pageStageOf(opened), stage).controls !== 'elsewhere'
  return fits ? { kind: 'stacked', proseColumns: beside.proseColumns, columns, wordRows, stage } : null
}

/** `opened` is null while the page's run is being simulated. */
const decide = (unopened: LessonState, opened: LessonState | null, size: Viewport, isSpoken: boolean): PageLayout => {
  const page = currentPageOf(unopened)
  const usual = layoutOf(size)
  const { proseColumns } = usual
  if (isFullWidthPage(page)) {
    const columns = Math.min(bodyColumnsOf(size), ARTICLE_COLUMNS[usual.isLow ? 'low' : 'usual'])
    return { kind: 'article', proseColumns, columns }
  }
  const kind = isPageOfQuestions(unopened) ? 'questions' : 'split'
  if (!usual.isSideBySide || isSpoken) return { kind, proseColumns }
  if (isPanel(usual))
    return { kind, proseColumns: fitProseColumns(size, layout => countRowsMissingInPanel(unopened, layout)) }
  if (kind === 'questions') return { kind, proseColumns }

  const beside = (stageColumns: number): Viewport => ({
    ...size,
    proseColumns: Math.min(MAX_PROSE_COLUMNS, proseColumns + usual.stageColumns - stageColumns),
  })
  const [plain, narrowed] = [0, SPARE_PICTURE_COLUMNS].map(spare => beside(PICTURE_LAYOUT.stageColumns - spare)) as [
    Viewport,
    Viewport,
  ]
  const isCramped = !hasAir(unopened, layoutOf(plain))
  const mayNarrow = isCramped && narrowed.proseColumns !== plain.proseColumns && isPictureForeseen(opened ?? unopened)
  const mayStack = isCramped && isOnlyRead(unopened) && page.offeredKeys.length === 0
  if (opened === null) return { kind: mayNarrow || mayStack ? 'undecided' : kind, proseColumns: plain.proseColumns! }
  const narrows = mayNarrow && wordsOnStage(opened, layoutOf(narrowed)) === wordsOnStage(opened, layoutOf(plain))
  const chosen = narrows ? narrowed : plain
  const stacked = mayStack && !hasAir(unopened, layoutOf(chosen)) && stackedLayoutOf(unopened, opened, chosen)
  return stacked || { kind, proseColumns: chosen.proseColumns! }
}

const layouts = new WeakMap<Page, Map<string, PageLayout>>()

/** An answer that keeps its question's picture also keeps its layout. */
export const pageLayoutOf = (
  state: OpenedPage & Pick<PageState, 'opening'>,
  { size, theme }: Pick<ScreenContext, 'size' | 'theme'>,
): PageLayout => {
  const { lesson, lab, opening } = state
  const prediction = predictionPagesOf(lesson, currentPageOf(state))
  const page = prediction?.sharesPicture ? prediction.question : currentPageOf(state)
  const known = layouts.getOrInsertComputed(page, () => new Map())
  const key = `${size.columns} ${size.rows} ${size.isProjected} ${theme.screenReader}`
  return (
    known.get(key) ??
    known.getOrInsertComputed(opening ? `${key} opening` : key, () => {
      const unopened = lessonStateOf(unopenedPageAt(lesson, lab, lesson.pages.indexOf(page)), NO_PROGRESS)
      const opened = opening ? null : lessonStateOf(state, NO_PROGRESS)
      return decide(unopened, opened, { ...size, proseColumns: undefined }, theme.screenReader)
    })
  )
}

/** A what-if and "More" keep the picture where their page has it, except in a panel, which suits the page's words. */
export const proseColumnsOverPage = (page: OpenedPage | null, context: ScreenContext): number | undefined =>
  page && !isPanel(layoutOf(context.size)) ? pageLayoutOf(page, context).proseColumns : undefined
