import type { CourseIndex } from '../../course/catalogue/course.ts'
import type { Progress } from '../../course/learner/progress.ts'
import { latestPass } from '../../course/quiz/latest-pass.ts'
import {
  drawnLesson,
  drawnSource,
  groupOf,
  type ItemSource,
  type QuizTopic,
  topicItems,
} from '../../course/quiz/quiz-topic.ts'
import type { LessonState } from '../lesson/lesson-state.ts'
import type { AppEffect } from '../screen/effect.ts'
import type { FiledItem } from './filed-items.ts'
import { attemptsAt, currentItem, type QuizState, type Result, startQuiz } from './quiz-state.ts'

/** A prediction comes with its page, whose stage is shown beside the question. */
export type PosedItem = FiledItem & { readonly scene?: LessonState }

/** A quiz outside the lessons, one question after the other. */
export interface TopicQuiz {
  readonly topic: QuizTopic
  /** The questions out of lessons, in their order; empty where runs are drawn without end. */
  readonly sources: readonly ItemSource[]
  readonly at: number
  /** What is asked now; null once the quiz is over. */
  readonly source: ItemSource | null
  /** The question; null while it is being made, and once the quiz is over. */
  readonly quiz: QuizState | null
  readonly scene?: LessonState | undefined
  readonly results: readonly TopicResult[]
}

interface TopicResult extends Omit<Result, 'item'> {
  readonly group: string
  /** What a wrong answer suggests that the learner believes, by the names in `misconceptions.yaml`. */
  readonly misconceptions: readonly string[]
}

const misconceptionsOf = (quiz: QuizState): readonly string[] => {
  const item = currentItem(quiz)
  if (!('options' in item)) return item.misconceptions
  return quiz.question.picked.flatMap(index => item.options[index]?.misconception ?? [])
}

const sourceAt = (
  topic: QuizTopic,
  sources: readonly ItemSource[],
  at: number,
  progress: Progress,
): ItemSource | null => sources[at] ?? drawnSource(topic, at, progress) ?? null

/** Begins a quiz; its first question is still to be made. */
export const startTopic = (topic: QuizTopic, progress: Progress, sources: readonly ItemSource[]): TopicQuiz => ({
  topic,
  sources,
  at: 0,
  source: sourceAt(topic, sources, 0, progress),
  quiz: null,
  results: [],
})

/** Goes on with a quiz that was left unfinished, or else begins it. */
export const resumeTopic = (topic: QuizTopic, course: CourseIndex, progress: Progress): TopicQuiz => {
  const pass = latestPass(topic.lessons, topic.id, progress).map(({ lesson, item, right, certainty }) => {
    const source: ItemSource = { kind: 'lesson', lesson, item }
    return { source, right, certainty, group: groupOf(topic, course, source), misconceptions: [] }
  })
  const done = pass.map(({ source }) => source)
  const open = topicItems(topic, progress, done)
  if (open.length === 0) return startTopic(topic, progress, topicItems(topic, progress))
  return { ...startTopic(topic, progress, open), sources: [...done, ...open], at: done.length, results: pass }
}

export const pose = ({ source }: TopicQuiz): readonly AppEffect[] =>
  source === null ? [] : [{ type: 'pose-question', source }]

/** Whether this is the question that the quiz waits for. */
const awaits = (state: TopicQuiz, source: ItemSource): boolean =>
  state.quiz === null && state.source !== null && JSON.stringify(state.source) === JSON.stringify(source)

/** The question is there. */
export const posed = (state: TopicQuiz, source: ItemSource, item: PosedItem, progress: Progress): TopicQuiz => {
  if (!awaits(state, source)) return state
  const repeats = [attemptsAt(progress, savedUnder(source), item)]
  return { ...state, quiz: startQuiz([item], { id: state.topic.id, repeats }) ?? null, scene: item.scene }
}

/** On from an answered question to the next one, or to the result. */
export const nextQuestion = (state: TopicQuiz, course: CourseIndex, progress: Progress): TopicQuiz => {
  const { topic, sources, source, quiz } = state
  if (source === null || quiz === null) return state
  const at = state.at + 1
  const group = groupOf(topic, course, source)
  const results = quiz.results.map(result => ({
    ...result,
    group,
    misconceptions: result.right ? [] : misconceptionsOf(quiz),
  }))
  return {
    ...state,
    at,
    results: [...state.results, ...results],
    source: sourceAt(topic, sources, at, progress),
    quiz: null,
  }
}

/** Stops before the end: what was answered counts, an answer whose feedback is shown as well. */
export const stopTopic = (state: TopicQuiz, course: CourseIndex, progress: Progress): TopicQuiz => ({
  ...(state.quiz?.feedback ? nextQuestion(state, course, progress) : state),
  source: null,
  scene: undefined,
  quiz: null,
})

/** The lesson under which an answer is saved. */
export const savedUnder = (source: ItemSource): string =>
  source.kind === 'lesson' ? source.lesson : drawnLesson(source.draws)

/** How many were right of those asked, group by group, in the order in which they first came up. */
export const resultRows = ({
  results,
}: TopicQuiz): readonly { readonly group: string; readonly marks: readonly boolean[] }[] => {
  const groups = new Map<string, boolean[]>()
  for (const { group, right } of results) groups.set(group, [...(groups.get(group) ?? []), right])
  return [...groups].map(([group, marks]) => ({ group, marks }))
}

/** The misconceptions behind the wrong answers, the most frequent first. */
export const metMisconceptions = ({ results }: TopicQuiz): readonly string[] => {
  const all = results.flatMap(({ misconceptions }) => misconceptions)
  const times = (name: string): number => all.filter(one => one === name).length
  return [...new Set(all)].sort((a, b) => times(b) - times(a))
}
