import type { Course } from '../../../course/catalogue/course-content.ts'
import { knowledgeOf } from '../../../course/ideas/knowledge.ts'
import { configDirectory } from '../../../course/progress/config-directory.ts'
import { journalPath } from '../../../course/progress/load-journal.ts'
import type { SavedProgress } from '../../../course/progress/saved-progress.ts'
import { nextReviewOf } from '../../../course/review/due.ts'
import { allMissesOf } from '../../../course/review/misses.ts'
import { reviewScheduleOf } from '../../../course/review/schedule.ts'
import { runToCompletion } from '../../../engine/kernel/sliced.ts'
import type { ProgressSource } from '../../../tui/screens/progress/progress-state.ts'
import type { CommandContext } from '../../context.ts'
import type { ProgressReport } from './format-progress.ts'
import { recommendationsOf } from './recommendations.ts'

/** Loaded on demand, because the short report needs neither the screens, nor the labs, nor the text of any question. */
const detailsOf = async (
  course: Course,
  source: ProgressSource,
): Promise<Pick<ProgressReport, 'record' | 'achievements' | 'mistakes'>> => {
  const { sandboxLabSummariesOf } = await import('../../../course/labs/labs.ts')
  const { loadMistakes } = await import('../../../tui/app/effects/load-question.ts')
  const { achievementsOf } = await import('./achievements.ts')
  const { sectionsOfRecord } = await import('../../../tui/screens/progress/record-lines.ts')
  const { progress } = source
  return {
    record: sectionsOfRecord(source),
    achievements: achievementsOf({ course: course.index, labs: sandboxLabSummariesOf(course), progress }),
    mistakes: runToCompletion(loadMistakes(course, allMissesOf(course.index, progress))),
  }
}

export const progressReportOf = async (
  { progress, eventCount }: SavedProgress,
  isWhole: boolean,
  context: CommandContext,
): Promise<ProgressReport> => {
  const course = await context.course()
  const { index } = course
  const source = { course: index, progress, schedule: reviewScheduleOf(index, progress), nowMs: Date.now() }
  return {
    ...source,
    unicode: context.unicode,
    ...(isWhole ? await detailsOf(course, source) : { record: [], achievements: [], mistakes: [] }),
    isWhole,
    progressFile: journalPath(configDirectory(context.env)),
    eventCount,
    courseFolder: context.courseFolder,
  }
}

/** This format is stable: fields may be added, but never changed. */
export const progressJsonOf = ({
  course,
  progress,
  schedule,
  nowMs,
  achievements,
  mistakes,
}: ProgressReport): object => {
  const nextReview = nextReviewOf(schedule, nowMs)
  return {
    ...recommendationsOf(course, progress),
    nextReview: nextReview && { questions: nextReview.questions.length, inDays: nextReview.inDays },
    achievements: achievements.map(({ id, title, titleInJson, done, total, items }) => ({
      id,
      title: titleInJson ?? title,
      done,
      total,
      items,
    })),
    mistakes,
    ideas: knowledgeOf(course, progress).ideas.map(({ id, name, says, lesson, state }) => ({
      id,
      name,
      says,
      lesson: lesson.id,
      state,
    })),
  }
}
