import * as z from 'zod'
import { lookup } from '../../engine/kernel/lookup.ts'
import { ContentError } from '../../files/content-error.ts'
import { readContentFile } from '../../files/read-content-file.ts'
import { parseYamlFile, parseYamlWithSchema } from '../../files/yaml-file.ts'
import {
  type CourseIndex,
  findLessonOrChapter,
  type LessonSummary,
  questionSetOf,
  type Track,
} from '../catalogue/course.ts'
import type { Course } from '../catalogue/course-content.ts'
import { describeBrokenIdeaPath } from '../catalogue/validate-ideas.ts'
import { goalsOf, type IdeaPage, ideaOfQuestionsOn, pathOfIdea } from '../lesson/ideas.ts'
import type { ArchivedRelease } from './archive.ts'
import type { FormerCourse } from './former-course.ts'

/** `archive/ideas.yaml`: by lesson and by idea, the released pages that were about it. */
const tableSchema = z.record(z.string(), z.record(z.string(), z.array(z.string())))

type IdeaTable = z.infer<typeof tableSchema>

/** Throws ContentError if the course has lost an idea, which learners may have earned. */
const readIdeaTable = (folder: string, index: CourseIndex): IdeaTable => {
  const { file, text } = readContentFile(folder, 'ideas.yaml')
  const yaml = parseYamlFile(file, text)
  const table = parseYamlWithSchema(yaml, tableSchema)
  const ideasOf = (id: string) => findLessonOrChapter(index, id)?.ideas
  for (const [lesson, pagesByIdea] of Object.entries(table))
    for (const name of Object.keys(pagesByIdea)) {
      const problem = describeBrokenIdeaPath(pathOfIdea(lesson, name), ideasOf)
      if (problem !== null) throw new ContentError(yaml.locate([lesson, name]), problem)
    }
  return table
}

/**
 * For the build: adds what the release's pages and questions were about, wherever today's course would say otherwise,
 * so that an idea stays earned after they have gone.
 */
export const indexWithArchivedIdeas = (
  index: CourseIndex,
  course: Pick<Course, 'lesson'>,
  release: ArchivedRelease,
  changedQuestionIds: FormerCourse['changedQuestionIds'],
  folder: string,
): CourseIndex => {
  const table = readIdeaTable(folder, index)
  const releasedPagesOf = (lesson: string): readonly IdeaPage[] =>
    (lookup(release.pages, lesson) ?? []).flatMap(page => {
      const entries = Object.entries(lookup(table, lesson) ?? {})
      const ideas = entries.flatMap(([idea, pageIds]) => (pageIds.includes(page.id) ? idea : []))
      const goals = page.task ? goalsOf({ task: page.task }) : []
      return ideas.length === 0 ? [] : { id: page.id, ideas, ...(goals.length > 0 && { goals }) }
    })
  const isTodaysIdea = (ownerId: string, questionId: string, path: string): boolean => {
    const page = questionSetOf(index, ownerId)?.teachingPageByQuestion?.[questionId]
    const lesson = findLessonOrChapter(index, page?.lesson)
    const today = lesson && ideaOfQuestionsOn(page?.id, lesson)
    return today === path || (today === lesson?.id && path.startsWith(`${today}/`))
  }
  const archivedIdeasOf = (ownerId: string): Record<string, string> =>
    Object.fromEntries(
      (lookup(changedQuestionIds, ownerId) ?? []).flatMap(questionId => {
        const { taughtOn, explainedOn } = release.questions[ownerId]![questionId]!
        const { lesson = ownerId, id } = taughtOn ?? explainedOn ?? {}
        const ideaPages = releasedPagesOf(lesson)
        const named = [...new Set(ideaPages.flatMap(page => page.ideas))]
        const onPage = ideaPages.find(page => page.id === id)?.ideas[0]
        // A question without a page could be about any of several ideas.
        const idea = onPage ?? (id !== undefined || named.length === 1 ? named[0] : undefined)
        const path = idea && pathOfIdea(lesson, idea)
        return path === undefined || isTodaysIdea(ownerId, questionId, path) ? [] : [[questionId, path]]
      }),
    )
  const inLesson = (lesson: LessonSummary): LessonSummary => {
    const { pages, formerPages } = course.lesson(lesson.id)
    const isUnchanged = ({ id, goals }: IdeaPage): boolean =>
      pages.some(page => (goals ? `${goalsOf(page)}` === `${goals}` : page.id === id && goalsOf(page).length === 0))
    const gone = releasedPagesOf(lesson.id)
      .filter(page => !isUnchanged(page))
      .map(page => {
        // A journal is read with the ids of the pages that took over.
        const successor = lookup(formerPages.successors, page.id)
        return successor && !successor.hasMore && !page.goals ? { ...page, id: successor.id } : page
      })
    return withQuestions({ ...lesson, ideaPages: [...lesson.ideaPages, ...gone] })
  }
  const withQuestions = <Set extends { readonly id: string }>(set: Set): Set => {
    const archivedIdeas = archivedIdeasOf(set.id)
    return Object.keys(archivedIdeas).length === 0 ? set : { ...set, archivedIdeas }
  }
  const inTrack = (track: Track): Track => ({ ...withQuestions(track), lessons: track.lessons.map(inLesson) })
  return { ...index, tracks: index.tracks.map(inTrack), chapterGroups: index.chapterGroups?.map(inTrack) }
}
