import { foldProgress } from '../../course/learner/progress.ts'
import { currentPageOf } from '../../course/play/page-position.ts'
import { areShallowEqual, memoizeLast } from '../../kernel/memoize-last.ts'
import { type Line, plainText } from '../line.ts'
import { layoutOf, type Viewport } from '../screen/layout.ts'
import type { Theme } from '../theme.ts'
import { wrapToWidth } from '../wrap-text.ts'
import { gameOf, type LessonState, lessonStateOf } from './lesson-state.ts'
import { pageLines } from './page-lines.ts'

/** What a verdict needs in a pane of 30 columns. A longer one is rare, and takes blank rows from the words above it. */
export const VERDICT_ROWS = 5
/** The same across the whole screen. */
export const WIDE_VERDICT_ROWS = 2

export interface VerdictPlace {
  /** `below the panes` if the words are too long for a verdict to fit under the goal. */
  readonly where: 'under the goal' | 'below the panes'
  /** How many blank rows the words give up for it, from the top. */
  readonly closedGaps: number
}

export const isBlank = (row: Line): boolean => row.length === 0

const NO_PROGRESS = foldProgress([])

/** Depends only on how the page opens, so that neither the words nor the stage move when a verdict comes. */
export const verdictPlaceOf = memoizeLast(
  (state: LessonState, size: Viewport, theme: Theme): VerdictPlace => {
    const layout = layoutOf(size)
    const opened = lessonStateOf(state, NO_PROGRESS)
    const goal = state.opening ? undefined : gameOf(opened).goal
    if (!layout.isSideBySide || theme.screenReader || goal === undefined)
      return { where: 'under the goal', closedGaps: 0 }
    const words = pageLines(opened, { ...layout, rows: Number.POSITIVE_INFINITY }, theme)
    const verdictRows = Math.max(VERDICT_ROWS, wrapToWidth(goal.successExplanation ?? '', layout.proseColumns).length)
    const excessBeside = (rows: number): number => Math.max(0, words.length + rows - layout.rows)
    // Other blank rows are kept for the numbers of the goal's steps, which are indented.
    const gaps = words.filter((row, index) => isBlank(row) && /^\S/.test(plainText(words[index + 1] ?? []))).length
    // The gap between the text and the goal stays.
    return excessBeside(verdictRows) < gaps
      ? { where: 'under the goal', closedGaps: excessBeside(verdictRows) }
      : { where: 'below the panes', closedGaps: excessBeside(WIDE_VERDICT_ROWS) }
  },
  ([a, ...screenA], [b, ...screenB]) =>
    currentPageOf(a) === currentPageOf(b) && a.opening === b.opening && areShallowEqual(screenA, screenB),
)
