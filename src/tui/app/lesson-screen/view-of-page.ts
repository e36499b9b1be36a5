import { currentPageOf } from '#/course/content/play/page-position.ts'
import { nameOfPage } from '#/course/content/play/prediction-page.ts'
import { assertNever } from '#/engine/kernel/assert-never.ts'
import { areShallowEqual, memoizeLast } from '#/engine/kernel/memoize-last.ts'
import { layOutPageStage } from '#/tui/screens/lesson/draw-stage.ts'
import type { LessonState } from '#/tui/screens/lesson/lesson-state.ts'
import { casesSideBySide } from '#/tui/screens/lesson/machine/side-by-side.ts'
import { type PageLayout, pageLayoutOf } from '#/tui/screens/lesson/page-layout.ts'
import { articleWords, fitPage } from '#/tui/screens/lesson/page-lines.ts'
import { messageWords, pageMessageOf } from '#/tui/screens/lesson/page-message.ts'
import { pageStageOf } from '#/tui/screens/lesson/page-run.ts'
import { questionsOfPage } from '#/tui/screens/lesson/tasks/kinds.ts'
import { questionHeadingOf } from '#/tui/screens/lesson/tasks/questions.ts'
import { searchForTip } from '#/tui/screens/lesson/tips.ts'
import { questionViewOf } from '#/tui/screens/question/question-view.ts'
import { drawLessonQuizResult } from '#/tui/screens/question/result.ts'
import { type Line, line } from '#/tui/terminal/line.ts'
import { wrapToWidth } from '#/tui/terminal/wrap-text.ts'
import { fitWords } from '#/tui/widgets/prose/forms.ts'
import { padded } from '#/tui/widgets/prose/line-blocks.ts'
import type { ScreenContext } from '#/tui/widgets/screen/context.ts'
import type { Layout } from '#/tui/widgets/screen/layout.ts'
import { titleAboveRest } from '#/tui/widgets/screen/page-marks.ts'
import { paneLayoutOf } from '#/tui/widgets/screen/screen.tsx'
import { footerWith, type PageView, textIdOf } from './page-view.ts'
import { viewOfRun } from './view-of-run.ts'

const articleView = (state: LessonState, { theme }: ScreenContext, { rows }: Layout, columns: number): PageView => {
  const page = currentPageOf(state)
  const scrolledTitle = titleAboveRest(line(page.title, 'strong'), columns)
  const lines = fitWords(articleWords(page), { columns, rows }, theme)
  return { text: { id: textIdOf(state), lines, rows, scrolledTitle, use: 'article' }, columns }
}

const stackedView = (
  state: LessonState,
  { theme }: ScreenContext,
  { columns, wordRows, stage }: Extract<PageLayout, { kind: 'stacked' }>,
): PageView => {
  const { rows } = stage
  const { lines } = fitPage(state, { ...stage, proseColumns: columns, rows: wordRows }, theme)
  const { height, draw } = layOutPageStage(pageStageOf(state), stage, theme)
  const message = fitWords(messageWords(pageMessageOf(state, theme)), { columns, rows }, theme)
  const id = textIdOf(state)
  return {
    isStacked: true,
    text: { id, lines, rows: wordRows, stage: { id, height, rows } },
    columns,
    drawStage: top => [...padded(draw(top), rows + 1), ...message],
    hasControlsOnStage: true,
  }
}

/** A page's words before its run is known, or beside the result of its questions. */
const wordsView = (
  state: LessonState,
  { theme, focus }: ScreenContext,
  pane: Layout,
  result: readonly Line[] = [],
): PageView => ({
  text: {
    id: textIdOf(state),
    lines: fitPage(state, pane, theme).lines,
    rows: pane.rows,
    isHidden: !pane.isSideBySide && focus === 'stage' && result.length > 0,
  },
  columns: pane.proseColumns,
  drawStage: () => result,
})

const questionsView = (state: LessonState, context: ScreenContext, pane: Layout): PageView => {
  const { quiz, results } = questionsOfPage(state)!
  if (quiz === null) return wordsView(state, context, pane, drawLessonQuizResult(results, pane, context.theme))
  const [remark] = pageMessageOf(state, context.theme)
  return questionViewOf(quiz, pane, context, { heading: questionHeadingOf(quiz), remark })
}

/** A verdict on two cases may take the place of both panes. */
const splitView = (state: LessonState, context: ScreenContext, pane: Layout, notice: string | null): PageView => {
  const pair = casesSideBySide(state, context.size, context.theme)
  if (pair === null) return viewOfRun(state, context, notice)
  const text = { id: textIdOf(state), rows: pane.rows, lines: [], isHidden: true }
  return { text, columns: pane.proseColumns, timeline: pair, keptStageRows: pair.length }
}

const computeView = (state: LessonState, context: ScreenContext, notice: string | null): PageView => {
  const layout = pageLayoutOf(state, context)
  const pane = paneLayoutOf(context, footerWith(notice, state, context))
  switch (layout.kind) {
    case 'undecided': {
      const lines = wrapToWidth(line(nameOfPage(state.lesson, currentPageOf(state)), 'title'), pane.proseColumns)
      return { text: { id: textIdOf(state), lines, rows: pane.rows }, columns: pane.proseColumns }
    }
    case 'article':
      return articleView(state, context, pane, layout.columns)
    case 'stacked':
      return state.stageMode === 'default' ? stackedView(state, context, layout) : viewOfRun(state, context, notice)
    case 'questions':
      return (state.opening ? wordsView : questionsView)(state, context, pane)
    case 'split':
      return state.opening ? wordsView(state, context, pane) : splitView(state, context, pane, notice)
    default:
      return assertNever(layout)
  }
}

const dependenciesOf = (
  state: LessonState,
  { size, theme, focus, hasTurnedSwitch }: ScreenContext,
  notice: string | null,
): readonly unknown[] => [state, size, theme, focus, hasTurnedSwitch, notice, searchForTip(state)?.result]

/**
 * `notice` is the page's lasting notice, not the reply to a key. The last view is cached, because the pager needs it
 * again at the next key press.
 */
export const pageViewOf = (state: LessonState, context: ScreenContext, notice: string | null): PageView =>
  cachedView(dependenciesOf(state, context, notice), () => computeView(state, context, notice))

const cachedView = memoizeLast(
  (_dependencies: readonly unknown[], compute: () => PageView) => compute(),
  ([a], [b]) => areShallowEqual(a, b),
)
