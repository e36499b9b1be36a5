import { allLessons, type OptionalPage } from '../../course/catalogue/course.ts'
import { lessonProgress } from '../../course/learner/progress.ts'
import { TRACK_RECAP_TITLE, trackEndedBy } from '../review/track-recap.ts'
import type { ScreenContext } from '../screen/context.ts'
import type { MenuEntries } from '../screen/menu.tsx'
import { nextPlannedExercise } from '../workshop/plan-order.ts'
import { followingLesson } from './next-lesson.ts'

/** The value of the menu entry that skips a lesson's optional pages and goes on to whatever follows the lesson. */
export const MOVE_ON_ENTRY = 'move-on'

/**
 * The optional pages that are offered under "Going deeper" at the end of a lesson. Pages that reveal the answer to a
 * prediction are left out, because their titles would give it away.
 */
export const goingDeeperPages = ({ course }: ScreenContext, lesson: string): readonly OptionalPage[] =>
  allLessons(course)
    .find(({ id }) => id === lesson)
    ?.optionalPages.filter(({ isAnswer }) => !isAnswer) ?? []

/**
 * The footer label for what comes after a lesson: an exercise in the workshop's plan, the recap at the end of a track,
 * or the next lesson. Null if the home screen follows. To get the label for what follows one of the lesson's exercises,
 * pass its id as `finishedExercise`.
 */
export const nextStepLabel = (context: ScreenContext, lesson: string, finishedExercise?: string): string | null => {
  if (nextPlannedExercise(context, lesson, finishedExercise))
    return finishedExercise === undefined ? 'the exercise' : 'another exercise'
  return trackEndedBy(context, lesson) ? TRACK_RECAP_TITLE : (followingLesson(context, lesson)?.title ?? null)
}

/**
 * The entries of the "Going deeper" menu at the end of a lesson. The first is "Move on", and the rest are the lesson's
 * optional pages.
 */
export const goingDeeperEntries = (context: ScreenContext, lesson: string): MenuEntries => {
  const { pagesRead } = lessonProgress(context.progress, lesson)
  const next = nextStepLabel(context, lesson) ?? 'all lessons'
  return [
    {
      value: MOVE_ON_ENTRY,
      label: 'Move on',
      about: `You have finished this lesson. The pages in this list go deeper, and nothing later depends on them.\n\nNext: ${next}`,
      endsGroup: true,
    },
    ...goingDeeperPages(context, lesson).map(({ id, title, position }) => ({
      value: `${position}`,
      label: `${context.theme.glyph[pagesRead.includes(id) ? 'event' : 'open']} ${title}`,
      about: 'Read on from this optional page. You can leave at any time, and the lesson stays finished.',
    })),
  ]
}
