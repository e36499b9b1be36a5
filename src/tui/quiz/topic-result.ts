import { CERTAINTY_FAIRLY_SURE } from '../../course/quiz/grade.ts'
import {
  type LessonOrTrackScore,
  lessonScores,
  MIN_RIGHT_ANSWERS_TO_SKIP_LESSON,
  perfectScoresOfUnstartedLessons,
  type ScorableAnswer,
  weakLessonScores,
} from '../../course/quiz/scores.ts'
import { findRoute } from '../../course/route/route.ts'
import { routePageToContinue, statusOfRoute } from '../../course/route/route-progress.ts'
import { lookup } from '../../kernel/lookup.ts'
import { type Line, line } from '../line.ts'
import { headingWithBlocksThatFit, joinWithBlankRows, type LineBlock, takeBlocksThatFit } from '../prose/line-blocks.ts'
import { sanitizeLine } from '../sanitize.ts'
import type { ScreenContext } from '../screen/context.ts'
import { layoutOf, type Size } from '../screen/layout.ts'
import { stringWidth } from '../width.ts'
import { wrapAfterPrefix } from '../wrap-text.ts'
import { CERTAINTY_KEYS } from './answer-input.ts'
import { drawCorrectlyAnsweredQuestions, formatScore } from './result.ts'
import { firstTryResults, rankedMisconceptions, type TopicQuizState } from './topic-quiz.ts'

/** A full page lists nine lessons, because the learner opens a lesson with one of the keys 1 to 9. */
const LESSONS_PER_FULL_PAGE = 9
const LESSONS_PER_SHORT_PAGE = 3

/** The smallest screen that shows a full page of lessons: 80x24, less one row for tmux's status line. */
const MIN_SIZE_FOR_FULL_PAGE: Size = { columns: 80, rows: 23 }

/**
 * Splits the lessons in which the learner made a mistake into pages for the result screen, weakest lesson first.
 * `current` is the index of the page that is shown.
 */
export const paginateWeakLessons = (
  state: TopicQuizState,
  { course, size }: ScreenContext,
): { readonly pages: readonly (readonly LessonOrTrackScore[])[]; readonly current: number } => {
  const weak = weakLessonScores(lessonScores(course, firstTryResults(state)))
  const isSmall = size.columns < MIN_SIZE_FOR_FULL_PAGE.columns || size.rows < MIN_SIZE_FOR_FULL_PAGE.rows
  const pageSize = isSmall ? LESSONS_PER_SHORT_PAGE : LESSONS_PER_FULL_PAGE
  const pages = weak.flatMap((_, index) => (index % pageSize === 0 ? [weak.slice(index, index + pageSize)] : []))
  return { pages, current: Math.min(state.resultPageIndex, Math.max(0, pages.length - 1)) }
}

/**
 * A text such as "marked as sure: 3 of 4" for each level of certainty. Empty if every answer was left at the default
 * level, `CERTAINTY_FAIRLY_SURE`.
 */
const formatScoresByCertainty = (answers: readonly ScorableAnswer[]): readonly string[] =>
  answers.every(({ certainty }) => certainty === CERTAINTY_FAIRLY_SURE)
    ? []
    : [...CERTAINTY_KEYS, { certainty: CERTAINTY_FAIRLY_SURE, label: null }].flatMap(({ certainty, label }) => {
        const matching = answers.filter(answer => answer.certainty === certainty)
        const name = label === null ? 'the rest' : `marked as ${label}`
        return matching.length === 0 ? [] : `${name}: ${formatScore(matching)}`
      })

/**
 * Whether this quiz belongs to a route, and the learner has both read the route's last page and completed the quiz.
 * Both checks are needed, because `netsplit quiz` lets a learner take the quiz without reading the route.
 */
const endsRoute = ({ topic }: TopicQuizState, { course, progress }: ScreenContext): boolean => {
  const route = findRoute(course, topic.id)
  if (route === undefined) return false
  const hasReadLastPage = routePageToContinue(route, progress) === null
  // `statusOfRoute` reports 'finished' as soon as the quiz is complete, whether or not the pages were read.
  const hasCompletedQuiz = statusOfRoute(route, progress) === 'finished'
  return hasReadLastPage && hasCompletedQuiz
}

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

/**
 * Returns functions that draw the heading and the rows of a table of lesson titles, scores and remarks. Even a perfect
 * score gets no tick, because some lesson titles state a fallacy, which a tick would seem to endorse.
 */
const createScoreTable = (scores: readonly LessonOrTrackScore[], { size, theme }: ScreenContext) => {
  const columns = size.columns - 2
  const scoreText = ({ right, asked }: LessonOrTrackScore): string => `${right} of ${asked}`
  const widest = Math.max(16, ...scores.map(({ title }) => stringWidth(sanitizeLine(title))))
  const titleColumns = Math.min(widest, Math.floor(columns / 2)) + 2
  const scoreColumns = Math.max(6, ...scores.map(score => scoreText(score).length)) + 2
  const pad = (text: string, width: number): string => text + ' '.repeat(Math.max(2, width - stringWidth(text)))
  return {
    heading: (title: string, remark: string): LineBlock => [
      theme.screenReader
        ? line(`${title}:`)
        : [...line(pad(title, titleColumns + 2), 'strong'), ...line(pad('right', scoreColumns) + remark, 'dim')],
    ],
    row: (key: string, score: LessonOrTrackScore, remark: string): LineBlock => {
      const title = sanitizeLine(score.title)
      const digit = line(key.padEnd(2), 'key')
      if (theme.screenReader || stringWidth(title) + 2 > titleColumns)
        return wrapAfterPrefix(digit, line(`${title}: ${scoreText(score)} right. ${remark}`), columns)
      const cells = line(pad(title, titleColumns) + pad(scoreText(score), scoreColumns))
      return wrapAfterPrefix([...digit, ...cells], line(remark), columns)
    },
  }
}

type Table = ReturnType<typeof createScoreTable>

const drawWeakLessons = (state: TopicQuizState, context: ScreenContext, table: Table): LineBlock => {
  const { pages, current } = paginateWeakLessons(state, context)
  const rows = (pages[current] ?? []).map((score, index) =>
    score.page ? table.row(`${index + 1}`, score, sanitizeLine(score.page.title)) : table.row('', score, ''),
  )
  const title = pages.length > 1 ? `Weak topics (${current + 1}/${pages.length})` : 'Weak topics'
  return rows.length === 0 ? [] : [table.heading(title, 'page to read'), ...rows].flat()
}

/**
 * Draws the "No mistakes" table, which lists each lesson for which every answer in this quiz was right. A lesson that
 * the learner seems to know already is marked "you might skip this lesson".
 */
const drawFlawlessLessons = (
  /** The score for each lesson in this quiz. */
  scores: readonly LessonOrTrackScore[],
  /** The scores, over all quizzes so far, of unstarted lessons in which no question was ever missed or guessed. */
  skipCandidates: readonly LessonOrTrackScore[],
  table: Table,
  { columns, rows }: Size,
): LineBlock => {
  const isSafeToSkip = ({ id }: LessonOrTrackScore): boolean =>
    skipCandidates.some(score => score.id === id && score.rightWithoutGuessing >= MIN_RIGHT_ANSWERS_TO_SKIP_LESSON)
  const flawless = scores.filter(({ asked, right }) => right === asked)
  const caveat =
    skipCandidates.length > 0 && !flawless.some(isSafeToSkip)
      ? wrapAfterPrefix(
          [],
          line('One or two right answers may be luck. Answer more before you skip a lesson.', 'dim'),
          columns,
        )
      : []
  const heading = table.heading('No mistakes', '')
  const blocks = flawless
    .toSorted((a, b) => Number(isSafeToSkip(b)) - Number(isSafeToSkip(a)))
    .map(score => table.row('', score, isSafeToSkip(score) ? 'you might skip this lesson' : ''))
  const room = rows - heading.length - caveat.length
  const visible = takeBlocksThatFit(blocks, blocks.flat().length <= room ? room : room - 1)
  const more = visible.length < blocks.length ? [line(`  and ${blocks.length - visible.length} more`, 'dim')] : []
  return visible.length === 0 ? [] : [...heading, ...visible.flat(), ...more, ...caveat]
}

/** The misconceptions behind the wrong answers, each with its correction, as many as fit. */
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

/** Draws the result screen: the score, what to read and what to skip, and then whatever else fits. */
export const drawTopicQuizResult = (state: TopicQuizState, context: ScreenContext): readonly Line[] => {
  const { course, progress, size, theme } = context
  const columns = size.columns - 2
  const answers = firstTryResults(state)
  const scores = lessonScores(course, answers)
  const skipCandidates = perfectScoresOfUnstartedLessons(course, progress, scores)
  const table = createScoreTable(scores, context)
  const correctlyAnswered = answers.flatMap(({ question, right }) => (right ? (question ?? []) : []))
  const sections: readonly ((room: Size) => LineBlock)[] = [
    () => drawWeakLessons(state, context, table),
    room => drawFlawlessLessons(scores, skipCandidates, table, room),
    room => drawMisconceptions(state, context, room),
    room => drawCorrectlyAnsweredQuestions(correctlyAnswered, room, theme),
  ]
  const rows = layoutOf(size).rows
  const finished = endsRoute(state, context) ? [line('You have finished this route. Well done!', 'ok')] : []
  return sections.reduce(
    (above, draw) => joinWithBlankRows([above, draw({ columns, rows: rows - above.length - 1 })]),
    joinWithBlankRows([finished, drawScore(state, columns)]),
  )
}
