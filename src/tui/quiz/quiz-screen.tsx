import { Box } from 'ink'
import type { ReactNode } from 'react'
import type { LessonSummary } from '../../course/catalogue/course.ts'
import { allLessons, type CourseIndex } from '../../course/catalogue/course.ts'
import { outlookAt } from '../../course/review/due.ts'
import { stageOf } from '../lesson/lesson-screen.tsx'
import { pageOf } from '../lesson/lesson-state.ts'
import { blankLine, type Line, line } from '../line.ts'
import { sanitizeLine } from '../plain.ts'
import { REVIEW } from '../review/review.ts'
import type { ViewProps } from '../screen/context.ts'
import type { KeyHint } from '../screen/keys.tsx'
import { type Layout, layoutOf } from '../screen/layout.ts'
import { Screen } from '../screen/screen.tsx'
import type { Style, Theme } from '../theme.ts'
import { Say } from '../words/say.tsx'
import { wrap } from '../wrap.ts'
import { QuestionWords, questionKeys, questionStage, submitKeys } from './question-screen.tsx'
import type { QuizState } from './quiz-state.ts'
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

/** How many were right, group by group, and how sure the learner was. A tick would seem to agree with a title that is a fallacy. */
const Result = ({ state }: { readonly state: TopicQuiz }): ReactNode => {
  const right = state.results.filter(result => result.right).length
  return (
    <Box flexDirection="column" rowGap={1}>
      <Say style="title">{`${right} of ${state.results.length} right`}</Say>
      <Box flexDirection="column">
        <Say style="old">{`Your score by ${state.topic.by}:`}</Say>
        {resultRows(state).map(({ group, marks }) => (
          <Say key={group}>{`${marks.filter(Boolean).length}/${marks.length} ${group}`}</Say>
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

/** A question that has no picture of its own is shown with what its lesson was about. */
const drawQuestion = (
  quiz: QuizState,
  lesson: LessonSummary | undefined,
  layout: Layout,
  theme: Theme,
): readonly Line[] => {
  const stage = questionStage(quiz, layout, theme)
  if (stage.length > 0 || lesson === undefined) return stage
  return [
    line('The lesson behind this question', 'old'),
    blankLine,
    ...wrap(sanitizeLine(lesson.about), layout.stageColumns),
  ]
}

const fixedKeysOf = ({ quiz, source, scene }: TopicQuiz): readonly KeyHint[] => {
  if (source === null) return [{ key: 'enter', label: 'leave the quiz' }]
  const stop = { key: 'esc', label: 'stop for now' }
  if (quiz === null) return [stop]
  return quiz.feedback === null
    ? [...submitKeys(quiz), stop]
    : [{ key: 'enter', label: scene ? 'explain' : 'next' }, stop]
}

/** A quiz outside the lessons. */
export const QuizScreen = ({ context, state }: ViewProps<TopicQuiz>): ReactNode => {
  const { quiz, source, sources, topic, scene, at } = state
  const { size, theme, course } = context
  const layout = layoutOf(size)
  const isReview = topic === REVIEW
  const lesson = allLessons(course).find(({ id }) => id === (source === null ? topic.id : savedUnder(source)))
  const place = `question ${at + 1}${sources.length > 0 ? ` of ${sources.length}` : ''}`
  const common = {
    context,
    title: lesson ? `${isReview ? 'Review of' : 'Quiz on'} "${lesson.title}"` : topic.title,
    place: source === null ? null : <Say style="old">{place}</Say>,
    fixedKeys: fixedKeysOf(state),
  }
  if (source === null)
    return (
      <Screen
        {...common}
        notice={context.notice ?? (isReview ? outlookAt(context.schedule, context.nowMs) : null)}
        words={<Result state={state} />}
        stage={resultStage(state, course, layout, theme)}
        keys={[]}
      />
    )
  if (quiz === null) return <Screen {...common} words={<Say style="old">The run is being made.</Say>} keys={[]} />
  return (
    <Screen
      {...common}
      words={<QuestionWords quiz={quiz} beside={layout.beside || scene !== undefined} />}
      aside={scene?.task.kind === 'predict' ? scene.task.switches : null}
      stage={scene ? stageOf(scene, pageOf(scene), size, theme) : drawQuestion(quiz, lesson, layout, theme)}
      keys={scene && quiz.feedback ? [{ key: 'space', label: 'play the run again' }] : questionKeys(quiz)}
    />
  )
}
