import { fallacyOfLesson } from '../../../course/catalogue/course.ts'
import { CERTAINTY_FAIRLY_SURE } from '../../../course/questions/grade.ts'
import {
  flawlessUnstartedLessons,
  type LessonOrTrackScore,
  lessonScores,
  type ScorableAnswer,
} from '../../../course/quiz/scores.ts'
import { isStory } from '../../../course/route/route.ts'
import { lookup } from '../../../engine/kernel/lookup.ts'
import { type Line, line } from '../../terminal/line.ts'
import { sanitizeLine } from '../../terminal/sanitize.ts'
import type { Size } from '../../terminal/size.ts'
import { wrapAfterPrefix, wrapToWidth } from '../../terminal/wrap-text.ts'
import {
  headingWithBlocksThatFit,
  joinWithBlankRows,
  type LineBlock,
  takeBlocksThatFit,
} from '../../widgets/prose/line-blocks.ts'
import type { ScreenContext } from '../../widgets/screen/context.ts'
import { bodyColumnsOf, layoutOf } from '../../widgets/screen/layout.ts'
import { CERTAINTY_KEYS } from '../question/answer-input.ts'
import { drawCorrectlyAnsweredQuestions, formatScore } from '../question/result.ts'
import { drawMissedQuestions } from './missed-questions.ts'
import { firstTryResults, rankedMisconceptions, type TopicQuizState } from './topic-quiz.ts'

const formatScoresByCertainty = (answers: readonly ScorableAnswer[]): readonly string[] =>
  answers.every(({ certainty }) => certainty === CERTAINTY_FAIRLY_SURE)
    ? []
    : [...CERTAINTY_KEYS, { certainty: CERTAINTY_FAIRLY_SURE, label: null }].flatMap(({ certainty, label }) => {
        const matching = answers.filter(answer => answer.certainty === certainty)
        const name = label === null ? 'the rest' : `marked as ${label}`
        return matching.length === 0 ? [] : `${name}: ${formatScore(matching)}`
      })

const drawScore = (state: TopicQuizState, columns: number): LineBlock => {
  const answers = firstTryResults(state)
  const retried =
    state.resultsBeforeRetry && state.results.length > 0 ? [`asked again: ${formatScore(state.results)}`] : []
  return wrapAfterPrefix(
    line(`${formatScore(answers)} right   `, 'title'),
    line([...retried, ...formatScoresByCertainty(answers)].join(', '), 'dim'),
    columns,
  )
}

const flawlessLessonsOf = (answers: readonly ScorableAnswer[], { course, progress }: ScreenContext) => {
  const scores = lessonScores(course, answers)
  const candidates = flawlessUnstartedLessons(course, progress).filter(({ id }) => scores.some(one => one.id === id))
  const isSafeToSkip = ({ id }: LessonOrTrackScore): boolean =>
    candidates.some(lesson => lesson.id === id && lesson.isSafeToSkip)
  // A fallacy's title also stands for its companion lesson.
  const subjectOf = ({ id }: LessonOrTrackScore): string => fallacyOfLesson(course, id)?.id ?? id
  const missedSubjects = scores.filter(({ asked, right }) => right < asked).map(subjectOf)
  const flawless = scores.filter(score => !missedSubjects.includes(subjectOf(score)))
  return { candidates, flawless, isSafeToSkip }
}

/** The lessons get no tick, which would seem to endorse a fallacy's title. */
const drawLessonList = (heading: string, lessons: readonly LessonOrTrackScore[], columns: number): LineBlock => {
  const titles = lessons.map(({ title }) => `"${sanitizeLine(title)}"`).join(', ')
  return lessons.length === 0 ? [] : wrapToWidth([...line(`${heading}: `, 'strong'), ...line(titles)], columns)
}

export const drawLessonsToSkip = (
  answers: readonly ScorableAnswer[],
  context: ScreenContext,
  columns: number,
): LineBlock => {
  const { flawless, isSafeToSkip } = flawlessLessonsOf(answers, context)
  return drawLessonList('You might skip', flawless.filter(isSafeToSkip), columns)
}

const drawFlawlessLessons = (
  answers: readonly ScorableAnswer[],
  context: ScreenContext,
  { columns, rows }: Size,
): LineBlock => {
  const { candidates, flawless, isSafeToSkip } = flawlessLessonsOf(answers, context)
  const caveat = line('That is too little evidence to skip a lesson.', 'dim')
  return takeBlocksThatFit(
    [
      drawLessonsToSkip(answers, context, columns),
      drawLessonList(
        'Subjects without a mistake',
        flawless.filter(score => !isSafeToSkip(score)),
        columns,
      ),
      candidates.length > 0 && flawless.length > 0 && !flawless.some(isSafeToSkip) ? wrapToWidth(caveat, columns) : [],
    ],
    rows,
  ).flat()
}

const drawMisconceptions = (
  state: TopicQuizState,
  { course, theme }: ScreenContext,
  { columns, rows }: Size,
): LineBlock => {
  const entries = rankedMisconceptions(state)
    .flatMap(name => lookup(course.misconceptions, name) ?? [])
    .map(({ belief, fact }) => [
      ...wrapAfterPrefix(line(`${theme.glyph.bad} `, 'bad'), line(sanitizeLine(belief), 'dim'), columns),
      ...wrapAfterPrefix(line('  '), line(sanitizeLine(fact)), columns),
    ])
  return headingWithBlocksThatFit(line('Beliefs that often lead to such mistakes', 'strong'), entries, rows)
}

export const drawTopicQuizResult = (state: TopicQuizState, context: ScreenContext): readonly Line[] => {
  const { size, theme } = context
  const columns = bodyColumnsOf(size)
  const answers = firstTryResults(state)
  const correctlyAnswered = answers.every(({ right }) => right) ? answers.flatMap(({ question }) => question ?? []) : []
  const sections: readonly ((room: Size) => LineBlock)[] = [
    room => drawMissedQuestions(state, context, room),
    room => (state.topic.route && isStory(state.topic.route) ? [] : drawFlawlessLessons(answers, context, room)),
    room => drawMisconceptions(state, context, room),
    room => drawCorrectlyAnsweredQuestions(correctlyAnswered, room, theme),
  ]
  const rows = layoutOf(size).rows
  return sections.reduce(
    (above, draw) => joinWithBlankRows([above, draw({ columns, rows: rows - above.length - 1 })]),
    drawScore(state, columns),
  )
}
