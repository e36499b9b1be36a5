import type { Track } from '../../course/catalogue/course.ts'
import { lessonProgress } from '../../course/learner/progress.ts'
import { answeredIn } from '../../course/review/answered.ts'
import type { Updated } from '../app/message.ts'
import { closed, type Model, type Shown, withShown } from '../app/model.ts'
import type { MenuView } from '../home/menus.ts'
import type { Pressed } from '../keymap.ts'

export const LOOK_BACK = 'Looking back'

const hasAnswers = ({ progress }: Model, { lessons }: Track): boolean => answeredIn(lessons, progress).length > 0

/** The track to look back on after this lesson: the lesson is its last one, or all the others are finished. */
export const trackEndedBy = (model: Model, lesson: string): Track | undefined =>
  model.course.tracks.find(track => {
    const ids = track.lessons.map(({ id }) => id)
    const isDone = (id: string): boolean => id === lesson || lessonProgress(model.progress, id).status === 'finished'
    return ids.includes(lesson) && (ids.at(-1) === lesson || ids.every(isDone)) && hasAnswers(model, track)
  })

/** The row on home below the lessons of a track. */
export const lookBackEntries = (model: Model, track: Track): MenuView['entries'] =>
  hasAnswers(model, track)
    ? [
        {
          value: `look-back ${track.id}`,
          label: `  ${LOOK_BACK}`,
          about: 'What you first believed in these lessons, and what you know now.',
        },
      ]
    : []

export const lookBackKey = (model: Model, screen: Shown<'look-back'>, { id, action }: Pressed): Updated => {
  const { next, beliefs } = screen
  if (action === 'next') return [closed(model), next === null ? [] : [{ type: 'open-lesson', id: next.id }]]
  const shown = screen.shown + (id === 'right' ? 1 : id === 'left' ? -1 : 0)
  return [beliefs[shown] === undefined ? model : withShown(model, { ...screen, shown }), []]
}
