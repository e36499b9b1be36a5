import type { LessonSummary, Track } from '../../course/catalogue/course.ts'
import { lessonProgress } from '../../course/learner/progress.ts'
import { answeredIn } from '../../course/review/answered.ts'
import type { Belief } from '../../course/review/beliefs.ts'
import type { Pressed } from '../keymap.ts'
import type { Context } from '../screen/context.ts'
import type { Entries } from '../screen/menu.tsx'
import type { Turn } from '../screen/turn.ts'

/** The end of a track. `shown` is the number of the belief on the stage, `next` the lesson that enter opens. */
export interface LookBack {
  readonly track: Track
  readonly beliefs: readonly Belief[]
  readonly shown: number
  readonly next: LessonSummary | null
}

export const LOOK_BACK = 'Looking back'

const hasAnswers = ({ progress }: Context, { lessons }: Track): boolean => answeredIn(lessons, progress).length > 0

/** The track to look back on after this lesson: the lesson is its last one, or all the others are finished. */
export const trackEndedBy = (context: Context, lesson: string): Track | undefined =>
  context.course.tracks.find(track => {
    const ids = track.lessons.map(({ id }) => id)
    const isDone = (id: string): boolean => id === lesson || lessonProgress(context.progress, id).status === 'finished'
    return ids.includes(lesson) && (ids.at(-1) === lesson || ids.every(isDone)) && hasAnswers(context, track)
  })

/** The row on home below the lessons of a track. */
export const lookBackEntries = (context: Context, track: Track): Entries =>
  hasAnswers(context, track)
    ? [
        {
          value: `look-back ${track.id}`,
          label: `  ${LOOK_BACK}`,
          about: 'What you first believed in these lessons, and what you know now.',
        },
      ]
    : []

export const lookBackKey = (state: LookBack, { id, action }: Pressed): Turn<LookBack> => {
  const { next, beliefs } = state
  if (action === 'next') return { state, leaves: 'back', effects: next ? [{ type: 'open-lesson', id: next.id }] : [] }
  const shown = state.shown + (id === 'right' ? 1 : id === 'left' ? -1 : 0)
  return { state: shown in beliefs ? { ...state, shown } : state }
}
