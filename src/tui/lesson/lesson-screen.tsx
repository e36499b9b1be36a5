import { Text } from 'ink'
import type { ReactNode } from 'react'
import { allLessons } from '../../course/catalogue/course.ts'
import { lessonProgress } from '../../course/learner/progress.ts'
import type { Lesson } from '../../course/lesson/lesson.ts'
import type { Page } from '../../course/lesson/page.ts'
import { isFullWidthPage } from '../../course/lesson/to-remember-page.ts'
import { findRoute } from '../../course/route/route.ts'
import { displayedPageNumber, pagePosition } from '../../course/workshop/counted-pages.ts'
import { selfStudyMinutes } from '../../course/workshop/page-times.ts'
import { formatCount } from '../../kernel/plural.ts'
import { activityAfterLesson, offeredOptionalPages } from '../home/optional-pages.ts'
import type { Line } from '../line.ts'
import { areShallowEqual, memoizeLast } from '../memoize-last.ts'
import { joinWithBlankRows } from '../prose/line-blocks.ts'
import { Lines } from '../prose/lines.tsx'
import { withNoBreakSpaces } from '../prose/prose-lines.ts'
import { StyledText } from '../prose/styled-text.tsx'
import { drawQuestionStage, questionProseWidth } from '../quiz/question-lines.ts'
import { drawLessonQuizResult } from '../quiz/result.ts'
import { enterKeyLabelAtRouteEnd } from '../route/route-entries.ts'
import { hasClosingScreen } from '../route/route-overview.ts'
import { RouteProgressIndicator } from '../route/route-progress-indicator.tsx'
import type { ScreenComponentProps, ScreenContext } from '../screen/context.ts'
import { layoutOf, type Size } from '../screen/layout.ts'
import { Screen } from '../screen/screen.tsx'
import { sequenceDiagramViewOfRun } from '../stage/diagrams-of-run.ts'
import { redrawDependenciesOf, storyViewOf } from '../stage/stage.ts'
import { drawStoryWithSequenceDiagram } from '../stage/story-panel.ts'
import type { Theme } from '../theme.ts'
import type { NextActivity } from '../workshop/plan-order.ts'
import { answerExplanationFooter, instructorNotice } from '../workshop/projector.ts'
import { footerDuringVote } from '../workshop/vote.ts'
import type { WorkshopFooter } from '../workshop/workshop.ts'
import { wrapToWidth, wrapWidthOf } from '../wrap-text.ts'
import { exerciseOffersOf } from './exercise-offer.ts'
import { correctionOfMissedPrediction, taskExplanationOf } from './explanation.ts'
import { scrollWindowOfFullWidthPage } from './full-width-page.ts'
import { lessonCommonKeyHints, pageKeyHints } from './lesson-footer.ts'
import { currentPageOf, type LessonState } from './lesson-state.ts'
import { stageFitsInto } from './page-fit.ts'
import { pageLines } from './page-lines.ts'
import { drawPageRun } from './page-run.ts'
import { glossaryLines } from './page-terms.ts'

/**
 * The progress indicator, with one dot per page. A lesson on a route gets `RouteProgressIndicator` instead. The text
 * before the dots depends on the user:
 * - A learner on their own sees the playback speed if it is not 1x. At 1x, the first page shows the lesson's duration
 *   instead.
 * - A workshop participant is reminded of `#`, which shows the instructor a big sign saying "done" or "help".
 * - The instructor sees no text.
 */
const LessonProgressIndicator = ({ context, state }: ScreenComponentProps<LessonState>): ReactNode => {
  const { glyph, screenReader } = context.theme
  const { role } = context.workshop
  const { speed } = context.settings
  const { lesson, page: pageIndex } = state
  const route = findRoute(context.course, lesson.route)
  if (route !== undefined) return <RouteProgressIndicator context={context} state={state} route={route} />
  const index = displayedPageNumber(lesson, currentPageOf(state)) - 1
  const { position, count } = pagePosition(lesson, currentPageOf(state))
  const sectionLabel = lesson.pages[pageIndex]?.optional ? 'going deeper  ' : ''
  const prefix = {
    alone: index === 0 ? `${formatCount(selfStudyMinutes(lesson), 'minute')}  ` : '',
    participant: '# done/help  ',
    instructor: '',
  }[role]
  if (screenReader) return <StyledText>{`${prefix}${sectionLabel}page ${position} of ${count}`}</StyledText>
  return (
    <Text>
      <StyledText style="dim">{speed === 1 || role !== 'alone' ? prefix : `speed ${speed}x  `}</StyledText>
      <StyledText style="accent">{sectionLabel + glyph.event.repeat(position)}</StyledText>
      <StyledText style="dim">{`${glyph.open.repeat(count - position)}  ${position}/${count}`}</StyledText>
    </Text>
  )
}

/**
 * Draws the stage of a lesson's page, which normally shows the run. On a page of questions, it shows the current
 * question's illustration or, after the last question, the results.
 */
export const drawLessonStage = (
  state: LessonState,
  page: Page,
  size: Size,
  theme: Theme,
  rows = layoutOf(size).rows,
): readonly Line[] => {
  const { task } = state
  const layout = { ...layoutOf(size), rows }
  if (task.kind === 'questions')
    return task.quiz === null
      ? drawLessonQuizResult(task.results, layout, theme)
      : drawQuestionStage(task.quiz, layout, theme)
  return drawPageRun(state, page, layout, theme)
}

/**
 * Lists the values that the stage's drawing depends on. Only parts of `state` are listed, because `state` as a whole
 * changes far more often than the drawing does.
 */
const stageDependencies = (...[state, ...otherArgs]: Parameters<typeof drawLessonStage>): readonly unknown[] => [
  ...redrawDependenciesOf(state.run),
  state.task,
  state.stageMode,
  ...otherArgs,
]

/**
 * Draws the stage, or reuses the previous drawing. The stage is the most expensive part of a frame, and many keys and
 * ticks do not change it.
 */
const cachedStage = memoizeLast(drawLessonStage, (lastArgs, args) =>
  areShallowEqual(stageDependencies(...lastArgs), stageDependencies(...args)),
)

/** The activity to which enter leads from the last page, as the footer names it. Null for the home screen. */
const activityAfterLastPage = (
  context: ScreenContext,
  { id, route: routeId }: Lesson,
  { optional }: Page,
): NextActivity | null => {
  const route = findRoute(context.course, routeId)
  if (route !== undefined) {
    const next = route.stops[route.stops.findIndex(({ lesson }) => lesson === id) + 1]
    if (next !== undefined) return { label: next.title, isLesson: true }
    return { label: hasClosingScreen(route) ? 'a summary' : enterKeyLabelAtRouteEnd(route, context) }
  }
  if (optional && lessonProgress(context.progress, id).status !== 'finished') return { label: 'the main lesson' }
  return !optional && offeredOptionalPages(context, id).length > 0
    ? { label: 'going deeper' }
    : activityAfterLesson(context, id)
}

const tipTextOf = (task: LessonState['task']): string | null => {
  if (task.kind === 'goal') return task.tipText
  return task.kind === 'puzzle' ? (task.puzzle.tips[task.tipsShown - 1] ?? null) : null
}

/**
 * The keys and the instruction that a workshop puts in the footer, during a vote or after the instructor has answered a
 * question. Null at other times.
 */
const workshopFooterOf = ({ task }: LessonState, { workshop: { role } }: ScreenContext): WorkshopFooter | null =>
  footerDuringVote(task, role) ?? (role === 'instructor' ? answerExplanationFooter(task) : null)

/**
 * Chooses the message to show in the footer, or returns null if there is none. The footer has room for only one
 * message, so the candidates are checked in order of priority.
 */
const noticeOf = (state: LessonState, context: ScreenContext): string | null => {
  const { workshop, focus, notice, size } = context
  const tip = tipTextOf(state.task)
  const instructorAdvice = workshop.role === 'instructor' && !tip ? instructorNotice(state, focus) : null
  if (instructorAdvice !== null) return instructorAdvice
  if (notice !== null) return notice
  // Show the tip in the footer, where it does not cover the page's prose or goal.
  if (tip) return `Tip: ${tip}`
  // A tall screen has the explanation below the prose instead.
  const explanation = layoutOf(size).isTall ? null : taskExplanationOf(state)
  return workshopFooterOf(state, context)?.instruction ?? explanation
}

/** Shows the current page of a lesson: its prose and task, the stage, and the footer. */
export const LessonScreen = ({ context, state }: ScreenComponentProps<LessonState>): ReactNode => {
  const { size, focus, theme, course, workshop } = context
  const page = currentPageOf(state)
  const { run, lesson, task } = state
  const layout = layoutOf(size)
  const lessonNumber = allLessons(course).findIndex(({ id }) => id === lesson.id) + 1
  const rightAnswerText = correctionOfMissedPrediction(state)
  // On a tall screen, show feedback on the page's task directly below the prose, because the footer is too far away to
  // be noticed.
  const textsBelowProse = layout.isTall ? [rightAnswerText, taskExplanationOf(state)].filter(text => text !== null) : []
  const rightAnswerInFooter = layout.isTall ? null : rightAnswerText
  const exerciseHints = exerciseOffersOf(state, context)
  const frameProps = {
    context,
    title: workshop.role === 'alone' ? lesson.title : `${lessonNumber}. ${lesson.title}`,
    indicator: <LessonProgressIndicator context={context} state={state} />,
    notice: noticeOf(state, context),
    aside: task.kind === 'predict' ? task.knobSummary : rightAnswerInFooter,
    keys: workshopFooterOf(state, context)?.keys ?? pageKeyHints(state, page).concat(exerciseHints),
    commonKeyHints: lessonCommonKeyHints(state, context, activityAfterLastPage(context, lesson, page)),
  }
  if (isFullWidthPage(page)) {
    const { lines, keys } = scrollWindowOfFullWidthPage(state, context)
    return <Screen {...frameProps} fullWidthLines={lines} keys={keys.concat(exerciseHints)} />
  }
  if (state.stageMode === 'timeline' && (layout.isSideBySide || focus === 'stage') && !theme.screenReader) {
    const rows = drawStoryWithSequenceDiagram(
      storyViewOf(run),
      sequenceDiagramViewOfRun(run),
      size.columns - 2,
      layout.rows,
      theme,
    )
    return <Screen {...frameProps} fullWidthLines={rows} />
  }
  const columns = task.kind === 'questions' && task.quiz ? questionProseWidth(task.quiz, layout) : layout.proseColumns
  const words = joinWithBlankRows([
    pageLines(state, { ...layout, proseColumns: columns }, theme),
    ...textsBelowProse.map(text => wrapToWidth(withNoBreakSpaces(text), wrapWidthOf(columns, theme))),
  ])
  const prose = (rows: number): ReactNode => {
    // One blank row stays above the glossary, and one below it.
    const room = { columns, rows: layout.isTall ? rows - words.length - 2 : 0 }
    return <Lines lines={joinWithBlankRows([words, glossaryLines(page, context.glossary, room, theme)])} />
  }
  const stage = (rows: number): readonly Line[] => cachedStage(state, page, size, theme, rows)
  const fitsInto = (rows: number): boolean =>
    layout.isSideBySide && words.length <= rows && stageFitsInto(state, layout, rows)
  return <Screen {...frameProps} prose={prose} proseColumns={columns} stage={stage} contentFitsIn={fitsInto} />
}
