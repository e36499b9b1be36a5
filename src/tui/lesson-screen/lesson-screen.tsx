import { Text } from 'ink'
import type { ReactNode } from 'react'
import { allLessons } from '../../course/catalogue/course.ts'
import { lessonProgress } from '../../course/learner/progress.ts'
import { isQuizDone } from '../../course/learner/route-progress.ts'
import { displayedPageNumber, pagePosition } from '../../course/lesson/counted-pages.ts'
import { headingOf } from '../../course/lesson/heading.ts'
import type { Lesson } from '../../course/lesson/lesson.ts'
import type { Page } from '../../course/lesson/page.ts'
import { selfStudyMinutes } from '../../course/lesson/self-study-minutes.ts'
import { isFullWidthPage } from '../../course/lesson/to-remember-page.ts'
import { currentPageOf, isLastPage } from '../../course/play/page-position.ts'
import { findRoute } from '../../course/route/route.ts'
import { memoizeLast } from '../../kernel/memoize-last.ts'
import { formatCount } from '../../kernel/plural.ts'
import { formatUsAsSeconds } from '../../kernel/time.ts'
import { activityAfterLesson, offeredOptionalPages } from '../home/optional-pages.ts'
import { chapterMarkOf } from '../lesson/chapter-mark.ts'
import { shownSettingsOf } from '../lesson/draw-controls.ts'
import { describeExerciseOffers } from '../lesson/exercise-offer.ts'
import { scrollWindowOfFullWidthPage } from '../lesson/full-width-page.ts'
import type { LessonState } from '../lesson/lesson-state.ts'
import { pageWordsOf, stageLayoutOf, stagePlanOf, wideVerdictOf } from '../lesson/page-frame.ts'
import { pageLines } from '../lesson/page-lines.ts'
import { moreHintOf } from '../lesson/page-more.ts'
import { pageStageOf } from '../lesson/page-run.ts'
import { drawPageStage, padded, planStage, rowsAboveStory } from '../lesson/page-stage.ts'
import { describeDone, pageStatusOf } from '../lesson/page-status.ts'
import { whatIfHintOf } from '../lesson/page-what-if.ts'
import { isPageLive } from '../lesson/run-status.ts'
import { unplayedPredictionOf } from '../lesson/tasks/kinds.ts'
import { tipsShownOf } from '../lesson/tips.ts'
import { type Line, plainText } from '../line.ts'
import { Lines } from '../prose/lines.tsx'
import { withOptionCursor } from '../prose/numbered-options.ts'
import { StyledText } from '../prose/styled-text.tsx'
import { drawQuestionStage } from '../question/question-lines.ts'
import { drawLessonQuizResult } from '../question/result.ts'
import { entryAfterStop, routeListOf } from '../route/route-list.ts'
import { labelOfNextOnRoute } from '../route/route-overview.ts'
import { RouteProgressIndicator } from '../route/route-progress-indicator.tsx'
import type { ScreenComponentProps, ScreenContext } from '../screen/context.ts'
import type { KeyHint } from '../screen/keys.tsx'
import { layoutOf, PAGE_TERMINAL_SIZE } from '../screen/layout.ts'
import { Screen, stillPaneRowsOf } from '../screen/screen.tsx'
import type { Size } from '../size.ts'
import { sequenceDiagramViewOfRun } from '../stage/diagrams-of-run.ts'
import { labKeyHints } from '../stage/lab-key-hints.ts'
import { storyViewOf } from '../stage/stage.ts'
import { storyPanel } from '../stage/story-panel.ts'
import type { Theme } from '../theme.ts'
import { stringWidth } from '../width.ts'
import type { NextActivity } from '../workshop/plan-order.ts'
import { projectedAnswerLines } from '../workshop/projected-answer.ts'
import { projectedGoalLines } from '../workshop/projected-goal.ts'
import { answerExplanationFooter, instructorNotice } from '../workshop/projector.ts'
import { footerDuringVote } from '../workshop/vote.ts'
import type { WorkshopFooter } from '../workshop/workshop.ts'
import { lessonKeyHints } from './lesson-footer.ts'

/** The margins of the title row, and a gap after the title. */
const TITLE_PADDING_COLUMNS = 3

const lessonMarkOf = (state: LessonState, { course, theme }: ScreenContext): string => {
  const lessons = allLessons(course)
  const number = lessons.findIndex(({ id }) => id === state.lesson.id) + 1
  return lessons.length > 1 ? chapterMarkOf(state, `lesson ${number}`, theme) : ''
}

const LessonProgressIndicator = ({
  context,
  state,
  title,
}: ScreenComponentProps<LessonState> & { readonly title: string }): ReactNode => {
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
  const mark = lessonMarkOf(state, context)
  if (screenReader) return <StyledText>{`${mark}${prefix}${sectionLabel}page ${position} of ${count}`}</StyledText>
  const remark = speed === 1 || role !== 'alone' ? prefix : `speed ${speed}x  `
  const numbers = `${position}/${count}`
  const dots = [glyph.event.repeat(position), `${glyph.open.repeat(count - position)}  `]
  const fits = (parts: readonly string[]): boolean =>
    stringWidth([title, mark, sectionLabel, numbers, ...parts].join('')) + TITLE_PADDING_COLUMNS <= context.size.columns
  const [filledDots = '', openDots = ''] = fits([remark, ...dots]) ? dots : []
  return (
    <Text>
      <StyledText style="ok">{mark}</StyledText>
      <StyledText style="dim">{role !== 'alone' || fits([remark]) ? remark : ''}</StyledText>
      <StyledText style="accent">{sectionLabel + filledDots}</StyledText>
      <StyledText style="dim">{openDots + numbers}</StyledText>
    </Text>
  )
}

const drawQuestionsStage = memoizeLast(
  (
    task: Extract<LessonState['task'], { kind: 'questions' }>,
    size: Size,
    rows: number,
    theme: Theme,
  ): readonly Line[] => {
    const layout = { ...layoutOf(size), rows }
    return task.quiz === null
      ? drawLessonQuizResult(task.results, layout, theme)
      : drawQuestionStage(task.quiz, layout, theme)
  },
)

/** Null if the home screen comes next. */
const activityAfterLastPage = (
  context: ScreenContext,
  { id, route: routeId }: Lesson,
  { optional }: Page,
): NextActivity | null => {
  const route = findRoute(context.course, routeId)
  if (route !== undefined) {
    if (route.stops.some(({ lesson, ask }) => lesson === id && ask !== undefined)) return { label: 'a question' }
    return { label: labelOfNextOnRoute(route, entryAfterStop(routeListOf(route.id, context), id)) }
  }
  if (optional && lessonProgress(context.progress, id).status !== 'finished') return { label: 'the main lesson' }
  return !optional && offeredOptionalPages(context, id).length > 0
    ? { label: 'going deeper' }
    : activityAfterLesson(context, id)
}

const workshopFooterOf = (state: LessonState, { workshop: { role } }: ScreenContext): WorkshopFooter | null =>
  footerDuringVote(state, role) ?? (role === 'instructor' ? answerExplanationFooter(state.task) : null)

/** A route's quiz, or else the exercises that a last page offers. */
const describeWhatFollows = (state: LessonState, context: ScreenContext): string | null => {
  const { lesson } = state
  const route = findRoute(context.course, lesson.route)
  if (route?.stops.at(-1)?.lesson === lesson.id && isLastPage(state) && !isQuizDone(route, context.progress))
    return `One step is left on this route: a quiz of ${formatCount(route.questions.length, 'question')}.`
  return route === undefined ? describeExerciseOffers(state, context) : null
}

/** The row above the keys has room for one notice. These are the candidates, the most urgent first. */
const noticeOf = (state: LessonState, context: ScreenContext): string | null => {
  const { workshop, notice } = context
  if (state.opening) return notice
  const hasTip = tipsShownOf(state) > 0
  const asked = unplayedPredictionOf(state)
  return (
    (workshop.role === 'instructor' && !hasTip ? instructorNotice(state) : null) ??
    notice ??
    workshopFooterOf(state, context)?.instruction ??
    (asked ? asked.knobSummary : describeWhatFollows(state, context))
  )
}

const countUsedRows = (lines: readonly Line[]): number => 1 + lines.findLastIndex(row => plainText(row).trim() !== '')

/** The timeline scrolls, so it can leave the rest of its rows to a verdict. */
const MIN_TIMELINE_ROWS = 8

const OPENING_KEYS: readonly KeyHint[] = [
  { key: '', label: 'Simulating...' },
  { key: 'esc', label: 'leave' },
]

const hintsBesidePicture = (state: LessonState, context: ScreenContext): readonly KeyHint[] =>
  [whatIfHintOf(state, context), moreHintOf(state)].filter(hint => hint !== null)

export const LessonScreen = ({ context, state }: ScreenComponentProps<LessonState>): ReactNode => {
  const { size, focus, theme, course, workshop } = context
  const page = currentPageOf(state)
  const { run, lesson, task, controls } = state
  const lessonNumber = allLessons(course).findIndex(({ id }) => id === lesson.id) + 1
  const { rows, isSideBySide } = layoutOf(size)
  const keyHints = (extra: readonly KeyHint[]): readonly KeyHint[] =>
    lessonKeyHints(
      state,
      context,
      isLastPage(state) ? activityAfterLastPage(context, lesson, page) : null,
      extra,
      workshopFooterOf(state, context)?.keys,
    )
  const title = workshop.role === 'alone' ? headingOf(lesson) : `${lessonNumber}. ${headingOf(lesson)}`
  const frame = {
    context,
    title,
    indicator: <LessonProgressIndicator context={context} state={state} title={title} />,
    notice: noticeOf(state, context),
    keptRows: rows,
  }
  // Without a time bar, the footer says that the page is done.
  const doneText = describeDone(state)
  const done = doneText === null ? [] : [{ key: '', label: doneText }]
  if (isFullWidthPage(page)) {
    const { lines, keys, hints, topAfterKey } = scrollWindowOfFullWidthPage(state, context)
    const isAtBottom = topAfterKey('down') <= (state.scrolledRows ?? 0)
    return (
      <Screen
        {...frame}
        keptRows={lines.length}
        fullWidthLines={lines}
        readingHints={hints}
        commonKeyHints={keyHints(isAtBottom ? [...done, ...keys] : keys)}
      />
    )
  }
  if (state.opening)
    return (
      <Screen
        {...frame}
        prose={<Lines lines={pageLines(state, layoutOf(size), theme)} />}
        commonKeyHints={OPENING_KEYS}
      />
    )
  if (task.kind === 'questions') {
    const { lines, columns, hints } = pageWordsOf(state, context, rows)
    const stage = drawQuestionsStage(task, size, rows, theme)
    return (
      <Screen
        {...frame}
        prose={<Lines lines={withOptionCursor(lines, context)} />}
        keptRows={Math.max(countUsedRows(lines), countUsedRows(stage))}
        proseColumns={columns}
        readingHints={hints}
        stage={withOptionCursor(stage, context)}
        commonKeyHints={keyHints(done)}
      />
    )
  }
  const showsTimeline = state.stageMode === 'timeline' && (isSideBySide || focus === 'stage') && !theme.screenReader
  const hasControlsUnderPicture =
    theme.screenReader ||
    state.stageMode === 'tries' ||
    (!showsTimeline && stagePlanOf(state, context).controls !== 'footer')
  const labKeys = hasControlsUnderPicture ? [] : labKeyHints(run.session.lab, page.offeredKeys, shownSettingsOf(state))
  const chosenKey = controls.switches[state.chosenRow]?.key
  const keys = labKeys.map(hint =>
    hint.key === chosenKey ? { ...hint, key: `${theme.glyph.pointer} ${hint.key}` } : hint,
  )
  const footer = { ...frame, controls: keys }
  const freeRows = stillPaneRowsOf({ ...footer, notice: noticeOf(state, { ...context, notice: null }) })
  const words = pageWordsOf(state, context, freeRows)
  const wideVerdictIn = (room: number): readonly Line[] =>
    wideVerdictOf(state, { columns: size.columns - 2, rows: room }, theme)
  const props = {
    ...footer,
    commonKeyHints: keyHints(hasControlsUnderPicture && isPageLive(state) ? [] : done),
    readingHints: words.hints,
  }
  if (showsTimeline) {
    const verdictLines = wideVerdictIn(freeRows - MIN_TIMELINE_ROWS)
    const height = freeRows - verdictLines.length
    const lines = storyPanel(storyViewOf(run), sequenceDiagramViewOfRun(run)).draw(size.columns - 2, height, theme)
    return <Screen {...props} verdictLines={verdictLines} keptRows={countUsedRows(lines)} fullWidthLines={lines} />
  }
  const goalLines = projectedGoalLines(state, context)
  const caption = [...goalLines, ...projectedAnswerLines(state, context)]
  const pane = stageLayoutOf(state, context)
  const layout = { ...pane, rows: pane.rows - caption.length }
  const stage = (room: number): readonly Line[] => {
    const pictureRows = room - caption.length
    const lines = drawPageStage(pageStageOf(state), layout, theme, pictureRows)
    if (caption.length === 0) return theme.screenReader ? lines : lines.slice(0, room)
    return [...padded(lines, pictureRows), ...caption]
  }
  const plan = planStage(pageStageOf(state), layout)
  const showsWords = isSideBySide || focus === 'prose' || theme.screenReader || page.showList.length === 0
  // While the picture hides the words, the verdict is repeated in the rows that it leaves, or else in the notice's row
  // until a notice needs that.
  const spareRows = freeRows - caption.length - plan.minPictureRows
  const repeated = showsWords || goalLines.length > 0 ? [] : wideVerdictIn(Math.max(1, spareRows))
  const verdictLines = showsWords ? words.verdictLines : repeated
  const borrowsRow = spareRows <= 0 && repeated.length > 0
  const usedRows = Math.max(
    showsWords ? countUsedRows(words.lines) : 0,
    isSideBySide || !showsWords ? rowsAboveStory(plan) + caption.length : 0,
  )
  const time = `${formatUsAsSeconds(run.session.nowUs)} s  ${done.length > 0 ? '' : pageStatusOf(state)}`.trim()
  const needsTime = isPageLive(state) && unplayedPredictionOf(state) === null && !hasControlsUnderPicture
  const isTitleFull = workshop.role !== 'alone' && lessonMarkOf(state, context) !== ''
  const hasRoomInTitle = size.columns >= PAGE_TERMINAL_SIZE.columns && !isTitleFull
  const timeNotice = needsTime && !hasRoomInTitle ? `time ${time}` : null
  return (
    <Screen
      {...props}
      // "look up" is about a term in the words, so it is hidden with them.
      readingHints={showsWords ? words.hints : hintsBesidePicture(state, context)}
      {...(needsTime && hasRoomInTitle && { status: time })}
      notice={
        borrowsRow && workshop.role === 'alone' ? context.notice : (props.notice ?? (borrowsRow ? null : timeNotice))
      }
      verdictLines={verdictLines}
      keptRows={Math.min(usedRows, borrowsRow ? freeRows : freeRows - verdictLines.length)}
      prose={<Lines lines={withOptionCursor(words.lines, context)} />}
      stage={stage}
      screenReaderGetsFullStage
    />
  )
}
