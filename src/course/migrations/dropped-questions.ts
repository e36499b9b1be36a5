import { lookup } from '../../engine/kernel/lookup.ts'
import {
  allQuestionSets,
  type CourseIndex,
  isLessonOrChapter,
  type QuestionSet,
  type Track,
} from '../catalogue/course.ts'
import type { Course } from '../catalogue/course-content.ts'
import { teachingPage } from '../catalogue/question-pages.ts'
import { predictionQuestionId } from '../questions/prediction-question-id.ts'
import type { ArchivedQuestion, ArchivedQuestions } from './archived-questions.ts'
import { wordingsOf } from './question-wordings.ts'

const PREDICTION_PREFIX = predictionQuestionId('')

const compareWithArchive = (course: Course, archive: ArchivedQuestions, ownerId: string) => {
  const today = wordingsOf(lookup(course.trackQuizzes(), ownerId) ?? course.lesson(ownerId))
  const archived = Object.entries(lookup(archive, ownerId) ?? {})
  return {
    dropped: archived.filter(([id]) => !today.has(id)),
    changedIds: archived.flatMap(([id, { wording }]) => (today.get(id) === wording ? [] : id)),
  }
}

/** By lesson or track, the released questions that today's course has dropped, or asks in other words. */
export const changedQuestionIdsOf = (course: Course, archive: ArchivedQuestions): Record<string, readonly string[]> =>
  Object.fromEntries(
    allQuestionSets(course.index).map(({ id }) => [id, compareWithArchive(course, archive, id).changedIds]),
  )

/** Lists each dropped question as retired, so that stored answers still count for their lesson and lead to a page. */
export const indexWithDroppedQuestions = (course: Course, archive: ArchivedQuestions): CourseIndex => {
  const { index } = course
  const explainingPages = { ...index.explainingPages }
  const pageOf = (ref: ArchivedQuestion['explainedOn']) =>
    ref && isLessonOrChapter(index, ref.lesson) ? teachingPage(course.lesson(ref.lesson), ref.id) : undefined
  const withDropped = <Set extends Partial<QuestionSet> & { readonly id: string }>(set: Set): Set => {
    const { dropped } = compareWithArchive(course, archive, set.id)
    const traitsByQuestion = { ...set.traitsByQuestion }
    const teachingPageByQuestion = { ...set.teachingPageByQuestion }
    for (const [id, { traits, taughtOn, explainedOn }] of dropped) {
      const [taught, explained] = [pageOf(taughtOn), pageOf(explainedOn)]
      // What 1.9.0 had retired already is older than the mark for reasoning.
      const takesReasoning = traits?.isRetired ? undefined : false
      traitsByQuestion[id] = { kind: 'run', takesReasoning, ...traits, isStandIn: undefined, isRetired: true }
      if (taught) teachingPageByQuestion[id] = taught
      if (explainedOn !== undefined)
        explainingPages[`${set.id}/${id}`] = explained
          ? { ...explained, lessonTitle: course.lesson(explained.lesson).title, isUnderMore: false }
          : null
    }
    const ids = dropped.map(([id]) => id)
    const predictionIds = ids.flatMap(id =>
      id.startsWith(PREDICTION_PREFIX) ? id.slice(PREDICTION_PREFIX.length) : [],
    )
    return {
      ...set,
      questionIds: [...(set.questionIds ?? []), ...ids.filter(id => !id.startsWith(PREDICTION_PREFIX))],
      ...(set.predictionIds && { predictionIds: [...set.predictionIds, ...predictionIds] }),
      traitsByQuestion,
      teachingPageByQuestion,
    }
  }
  const inTrack = (track: Track): Track => ({ ...withDropped(track), lessons: track.lessons.map(withDropped) })
  return {
    ...index,
    tracks: index.tracks.map(inTrack),
    chapterGroups: index.chapterGroups?.map(inTrack),
    explainingPages,
  }
}
