import { Box } from 'ink'
import type { ReactNode } from 'react'
import { allLessons, type CourseIndex } from '../../course/catalogue/course.ts'
import { outlookAt } from '../../course/review/due.ts'
import { stageOf } from '../lesson/lesson-screen.tsx'
import { pageOf } from '../lesson/lesson-state.ts'
import { blankLine, type Line, line } from '../line.ts'
import { sanitizeLine } from '../plain.ts'
import { REVIEW } from '../review/review.ts'
import type { ViewProps } from '../screen/context.ts'
import { type Layout, layoutOf } from '../screen/layout.ts'
import { Screen } from '../screen/screen.tsx'
import type { Style, Theme } from '../theme.ts'
import { Say, useTheme } from '../words/say.tsx'
import { wrap } from '../wrap.ts'
import { escapeHint, QuestionWords, questionKeys, questionStage } from './question-screen.tsx'
import { CERTAINTIES } from './quiz-state.ts'
import { metMisconceptions, resultRows, savedUnder, type TopicQuiz } from './topic-quiz.ts'

/** Of the answers that were given so surely, how many were right. */
const Sure = ({ results }: Pick<TopicQuiz, 'results'>): ReactNode =>
  ([3, 2, 1] as const).map(certainty => {
    const own = results.filter(result => result.certainty === certainty)
    const right = own.filter(result => result.right).length
    return own.length === 0 ? null : (
      <Say key={certainty}>{`${CERTAINTIES[certainty].padEnd(12)} ${right} of ${own.length} right`}</Say>
    )
  })

/** How many were right, group by group, and how sure the learner was. */
const Result = ({ state }: { readonly state: TopicQuiz }): ReactNode => {
  const { glyph } = useTheme()
  const right = state.results.filter(result => result.right).length
  return (
    <Box flexDirection="column" rowGap={1}>
      <Say style="title">{`${right} of ${state.results.length} right`}</Say>
      <Box flexDirection="column">
        {resultRows(state).map(({ group, marks }) => (
          <Say key={group}>{`${marks.map(mark => (mark ? glyph.ok : glyph.bad)).join('')} ${group}`}</Say>
        ))}
      </Box>
      <Box flexDirection="column">
        <Sure results={state.results} />
      </Box>
    </Box>
  )
}

/** The beliefs behind the wrong answers, and what is true: as many as there is room for. */
const resultStage = (state: TopicQuiz, course: CourseIndex, layout: Layout, theme: Theme): readonly Line[] => {
  const rows: Line[] = []
  const indented = (text: string, style: Style, sign = '  '): readonly Line[] =>
    wrap(line(sanitizeLine(text), style), layout.stageColumns - 2).map((row, index) => [
      { text: index === 0 ? sign : '  ', style: 'bad' },
      ...row,
    ])
  for (const name of metMisconceptions(state)) {
    const known = course.misconceptions[name]
    if (known === undefined) continue
    const more = [...indented(known.belief, 'old', `${theme.glyph.bad} `), ...indented(known.fact, 'plain')]
    if (rows.length + more.length > layout.rows) break
    rows.push(...more, blankLine)
  }
  return rows
}

/** A quiz outside the lessons. */
export const QuizScreen = ({ context, state }: ViewProps<TopicQuiz>): ReactNode => {
  const { quiz, source, topic, results } = state
  const layout = layoutOf(context.size)
  const isAsking = quiz !== null && quiz.feedback === null
  const scene = isAsking ? state.scene : undefined
  const isReview = topic === REVIEW
  const lesson = isReview && source !== null && allLessons(context.course).find(({ id }) => id === savedUnder(source))
  const place = `question ${results.length + 1}${isReview ? ` of ${state.sources.length}` : ''}`
  return (
    <Screen
      context={context}
      title={lesson ? `${topic.title}: ${lesson.title}` : topic.title}
      place={source === null ? null : <Say style="old">{place}</Say>}
      notice={context.notice ?? (isReview && source === null ? outlookAt(context.schedule, context.nowMs) : null)}
      words={
        quiz !== null ? (
          <QuestionWords quiz={quiz} beside={layout.beside} />
        ) : source === null ? (
          <Result state={state} />
        ) : (
          <Say style="old">The run is being made.</Say>
        )
      }
      stage={
        quiz === null
          ? resultStage(state, context.course, layout, context.theme)
          : scene
            ? stageOf(scene, pageOf(scene), context.size, context.theme)
            : questionStage(quiz, layout, context.theme)
      }
      keys={quiz === null ? [] : questionKeys(quiz)}
      fixedKeys={[
        ...(isAsking ? [] : [{ key: 'enter', label: 'next' }]),
        quiz === null ? { key: 'esc', label: 'back' } : escapeHint(quiz),
      ]}
    />
  )
}
