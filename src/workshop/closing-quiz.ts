import { allLessons, type CourseIndex, type StandInCase } from '../course/catalogue/course.ts'
import type { Course, TrackQuestion } from '../course/catalogue/course-content.ts'
import { foldProgress } from '../course/learner/progress.ts'
import type { Lesson } from '../course/lesson/lesson.ts'
import { type QuizTopic, remainingTopicQuestions } from '../course/quiz/quiz-topic.ts'

/** A fallacy whose lesson names no question of its track is asked about with its stand-in case. */
export const closingQuestionsOf = ({ index }: Course, lessons: readonly Lesson[]): readonly StandInCase[] => {
  const questions = (index.standInCases ?? []).map(standIn => {
    const lesson = lessons.find(({ id }) => id === standIn.lesson)
    const known = index.tracks.find(({ id }) => id === standIn.ownerId)?.questionIds
    const questionId = known?.find(id => id === lesson?.workshop?.question) ?? standIn.questionId
    return lesson && { ...standIn, questionId }
  })
  return questions.every(question => question !== undefined) ? questions : []
}

/** Its id is saved with the answers. */
export const closingQuizOf = ({ closingQuestions = [] }: CourseIndex): QuizTopic | undefined => {
  const [first] = closingQuestions
  if (first === undefined) return undefined
  const questionIds = closingQuestions.map(({ questionId }) => questionId)
  const set = { id: first.ownerId, title: '', questionIds, predictionIds: [] }
  return {
    id: 'closing-quiz',
    title: 'The fallacies',
    about: '',
    handWrittenSets: [set],
    generatedKinds: [],
    hasFixedOrder: true,
    hasFixedVariant: true,
  }
}

export const quizAfterLesson = (course: CourseIndex, lesson: string): QuizTopic | undefined =>
  allLessons(course).at(-1)?.id === lesson ? closingQuizOf(course) : undefined

export type ClosingQuestion = StandInCase & { readonly question: TrackQuestion }

export const closingQuestionsInOrder = ({ index, trackQuizzes }: Course): readonly ClosingQuestion[] => {
  const topic = closingQuizOf(index)
  return (topic ? remainingTopicQuestions(topic, foldProgress([])) : []).flatMap(ref => {
    if (ref.kind !== 'hand-written') return []
    const fallacy = index.closingQuestions?.find(({ questionId }) => questionId === ref.questionId)
    const question = trackQuizzes()[ref.ownerId]?.find(({ id }) => id === ref.questionId)
    return fallacy && question ? { ...fallacy, question } : []
  })
}
