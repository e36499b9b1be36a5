import { tracksAndChapterGroups } from '../catalogue/course.ts'
import type { Course } from '../catalogue/course-content.ts'
import type { Lesson } from '../lesson/lesson.ts'
import type { Route } from '../route/route.ts'
import { type ChosenCourse, courseWithOnlyLessons } from './chosen-course.ts'

/** `lessons` are the story's stops. The first exercise that it suggests can follow them, if the leader asks. */
export const courseOfStory = (story: Route, lessons: readonly Lesson[], course: Course): ChosenCourse => {
  const { title, stops, questions, next } = story
  const exercises = [...next, ...stops.flatMap(({ practice }) => practice)]
    .flatMap(({ kind, id }) => course.index.exercises.filter(exercise => kind === 'exercise' && exercise.id === id))
    .slice(0, 1)
    .map(exercise => ({ ...exercise, after: stops.at(-1)!.lesson }))
  const chapterGroups = tracksAndChapterGroups(course.index).flatMap(group => {
    const questionIds = questions.flatMap(({ ownerId, questionId }) => (ownerId === group.id ? questionId : []))
    return questionIds.length === 0 ? [] : { ...group, questionIds, lessons: [] }
  })
  const index = { ...course.index, story, exercises, chapterGroups }
  return {
    ...courseWithOnlyLessons({ ...course, index }, title, lessons),
    title,
    hasFixedSequence: true,
    listedExercises: [],
  }
}
