import { allChapters, fallacyOfLesson } from '#/course/content/catalogue/course.ts'
import { stopAt } from '#/course/content/route/route.ts'
import { lessonProgress } from '#/course/learner/progress.ts'
import { needsItsLesson } from '#/course/learner/quiz/round.ts'
import { whereAnswerIsExplained, whereQuestionIsTaught } from '#/course/learner/quiz/scores.ts'
import { CASES_TOPIC } from '#/course/workshop/stand-in-cases.ts'
import { type Line, line } from '#/tui/terminal/line.ts'
import { fitWords } from '#/tui/widgets/prose/forms.ts'
import { Lines } from '#/tui/widgets/prose/lines.tsx'
import { StyledText } from '#/tui/widgets/prose/styled-text.tsx'
import type { ScreenContext } from '#/tui/widgets/screen/context.ts'
import { bodySizeOf, isPanel, type Layout, layoutOf } from '#/tui/widgets/screen/layout.ts'
import { type PagedText, type PagedView, pagedViewOf } from '#/tui/widgets/screen/paged-text.ts'
import { paneLayoutOf, type ScreenProps } from '#/tui/widgets/screen/screen.tsx'
import { layOutPageStage } from '../lesson/draw-stage.ts'
import { answeredQuestion, verdictOf } from '../question/feedback.ts'
import { questionLines } from '../question/question-lines.ts'
import { questionViewOf } from '../question/question-view.ts'
import { currentQuizQuestion, type QuizState } from '../question/quiz-state.ts'
import { fallacyScreenOf } from './fallacy-screen.tsx'
import { type PredictionRun, predictionStageOf } from './prediction-run.ts'
import { repairCaption, repairWords } from './repair-lines.ts'
import { resultFrameOf } from './result-frame.tsx'
import { snippetViewOf } from './snippet-text.ts'
import type { TopicQuizState } from './topic-quiz.ts'
import { topicQuizResult } from './topic-result.ts'
import { enterActionAfterAnswer, showsWordsBesideRun, watchedRepairOf } from './watch-case.ts'

const titleOf = ({ topic, resultsBeforeRetry }: TopicQuizState): string => {
  if (topic.fallacyTrack && topic.snippetsByFallacy) return topic.fallacyTrack.title
  if (resultsBeforeRetry !== undefined) return 'Your mistakes again'
  const isAboutSingleLesson = topic.handWrittenSets.length === 1
  // A lesson's title often gives away the answers.
  return isAboutSingleLesson ? 'Quiz' : topic.title
}

const describeTeachingLesson = (
  { topic, currentRef, currentQuestionState: quiz }: TopicQuizState,
  { course }: ScreenContext,
): string | null => {
  if (currentRef === null || !quiz?.feedback) return null
  const { id, title, page } = whereQuestionIsTaught(course, currentRef)
  const fallacy = fallacyOfLesson(course, page?.lesson) ?? course.standInCases?.find(({ lesson }) => lesson === id)
  if (fallacy !== undefined) return `Fallacy ${fallacy.fallacy}: "${fallacy.title}"`
  const stop = stopAt(topic.route, page?.lesson)
  if (stop !== undefined) return `From "${stop.title}"`
  // If no page teaches the question, `title` only names the lesson or track whose quiz holds it.
  const source = page ? { lesson: id, lessonTitle: title } : whereAnswerIsExplained(course, currentRef)
  if (!source) return null
  const kind = allChapters(course).some(chapter => chapter.id === source.lesson) ? 'chapter' : 'lesson'
  return `From the ${kind} "${source.lessonTitle}"`
}

const describeOrigin = (state: TopicQuizState, context: ScreenContext): string | null => {
  const { currentQuestionState: quiz } = state
  const assumed = quiz?.feedback ? currentQuizQuestion(quiz).assumed : undefined
  const separator = isPanel(layoutOf(context.size)) ? '. ' : '\n'
  return [describeTeachingLesson(state, context), assumed].filter(Boolean).join(separator) || null
}

/** Only in a quiz on a track or the whole course. It does not name the lesson, whose title may give the answer away. */
const isFromUnopenedLesson = ({ topic, currentRef }: TopicQuizState, { course, progress }: ScreenContext): boolean => {
  if (currentRef?.kind !== 'hand-written' || topic.hasRounds === undefined || !needsItsLesson(course, currentRef))
    return false
  const { page } = whereQuestionIsTaught(course, currentRef)
  return page !== undefined && lessonProgress(progress, page.lesson).status === 'new'
}

/** A workshop's case is headed by the name that its plan gives it. */
const describePosition = (state: TopicQuizState, context: ScreenContext): string => {
  const { id, currentRef, questionIndex, questionRefs } = state
  if (state.topic.placeInRound) return state.topic.placeInRound
  const caseId = id === CASES_TOPIC.id && currentRef?.kind === 'hand-written' ? currentRef.questionId : undefined
  const standIn = context.course.standInCases?.find(({ questionId }) => questionId === caseId)
  if (standIn !== undefined) return `case f${standIn.fallacy}`
  const mark = isFromUnopenedLesson(state, context) ? ', from a lesson you have not begun' : ''
  const review = state.resultsBeforeRetry ? 'second try, snippet' : 'code review'
  return `${state.topic.snippetsByFallacy ? review : 'question'} ${questionIndex + 1}${questionRefs.length > 0 ? ` of ${questionRefs.length}` : ''}${mark}`
}

/** The options get their marks only when the run has shown which is right. */
const wordsBesideRun = (
  state: TopicQuizState,
  quiz: QuizState,
  { hasSeenEnd }: PredictionRun,
  layout: Layout,
  { theme }: ScreenContext,
): readonly Line[] => {
  const room = { columns: layout.proseColumns, rows: layout.rows }
  const repair = watchedRepairOf(state)
  if (repair !== undefined)
    return fitWords(repairWords(currentQuizQuestion(quiz).stem, repair, hasSeenEnd, theme), room, theme)
  if (state.caseRuns !== undefined && hasSeenEnd) return fitWords(answeredQuestion(quiz, 'both', theme), room, theme)
  return questionLines(hasSeenEnd ? quiz : { ...quiz, feedback: null }, layout, { theme }, true)
}

const asideOf = (state: TopicQuizState, context: ScreenContext): string | null => {
  const { predictionRun: shown, caseRuns } = state
  const repair = watchedRepairOf(state)
  if (shown && repair && !showsWordsBesideRun(context)) return repairCaption(repair, shown.hasSeenEnd)
  return shown && !(caseRuns && shown.hasSeenEnd) ? shown.knobSummary : describeOrigin(state, context)
}

const viewOf = (state: TopicQuizState, quiz: QuizState, context: ScreenContext): PagedView => {
  const { predictionRun: shown, questionIndex } = state
  const layout = paneLayoutOf(context, { aside: asideOf(state, context) })
  const { rows } = layout
  if (shown === undefined) return questionViewOf(quiz, layout, context)
  const { height, draw } = layOutPageStage(predictionStageOf(shown), layout, context.theme)
  const id = `${questionIndex} ${shown.prediction.id}`
  // Enter leads to the whole explanation next, so there is no need to page through a part of it.
  const isPreliminary = ['skip-ahead', 'explain'].includes(enterActionAfterAnswer(state, context))
  const text: PagedText = {
    id: `${id} ${shown.hasSeenEnd}`,
    lines: wordsBesideRun(state, quiz, shown, layout, context),
    rows,
    isHidden: !layout.isSideBySide && context.focus === 'stage',
    stage: { id, height, rows, mustBeRead: shown.hasSeenEnd && isPanel(layout) },
    ...((isPreliminary || !showsWordsBesideRun(context)) && { use: 'commentary' }),
    ...(quiz.feedback === null && { use: 'question' }),
  }
  return { text, columns: layout.proseColumns, drawStage: draw }
}

export const quizScreenOf = (state: TopicQuizState, context: ScreenContext): ScreenProps => {
  const { currentQuestionState: quiz, currentRef, predictionRun, resultPageIndex } = state
  const { size, theme } = context
  if (currentRef === null) {
    if (state.fallacyView) return fallacyScreenOf(state, context)
    const result = topicQuizResult(state, context)
    return resultFrameOf(
      state,
      context,
      pagedViewOf({ id: `result ${resultPageIndex}` }, result, bodySizeOf(size), theme),
    )
  }
  const position = describePosition(state, context)
  const header = { title: titleOf(state), indicator: <StyledText style="dim">{position}</StyledText> }
  if (quiz === null) return { context, header, body: { kind: 'lines', lines: [line('Preparing the run.', 'dim')] } }
  const snippet = snippetViewOf(currentRef, quiz, context)
  if (snippet) return { context, header, body: { kind: 'text', ...snippet } }
  const needsVerdict =
    quiz.feedback && predictionRun?.hasSeenEnd && !showsWordsBesideRun(context) && !watchedRepairOf(state)
  return {
    context,
    header: needsVerdict
      ? { ...header, indicator: <Lines lines={[[verdictOf(quiz, theme), ...line(`  ${position}`, 'dim')]]} /> }
      : header,
    body: { kind: 'text', ...viewOf(state, quiz, context) },
    footer: { aside: context.notice === null ? asideOf(state, context) : null },
  }
}
