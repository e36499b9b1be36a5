import type { Lesson } from '../../course/lesson/lesson.ts'
import { openIncident } from '../incident/incident-state.ts'
import { expectedRun } from '../lesson/expected-run.ts'
import type { LessonTurn } from '../lesson/lesson-keys.ts'
import { pageLeft, pageOf, turnTo } from '../lesson/lesson-state.ts'
import { trackEndedBy } from '../review/look-back.ts'
import { withVotes } from '../workshop/vote.ts'
import { followingLesson } from '../workshop/workshop.ts'
import type { Of, Updated } from './message.ts'
import { closed, HOME, type Model, opened, withShown } from './model.ts'

/** The lesson after a turn: what happened is recorded, and the screen goes on. */
export const turned = (model: Model, turn: LessonTurn): Updated => {
  const { state, happenings = [], notice, leaves, copies, incident } = turn
  if (incident !== undefined) return [openIncident(model, incident), []]
  const [shown, effects] = leaves
    ? onward(model, state.lesson.id)
    : copied(
        {
          ...withShown(model, { kind: 'lesson', state: withVotes(state, model) }),
          notice: notice === undefined ? model.notice : notice,
        },
        copies,
      )
  return [shown, happenings.length === 0 ? effects : [{ type: 'record', happenings }, ...effects]]
}

/** From the end of a lesson to the next one, with a look back at the end of a track; home once there is none. */
const onward = (model: Model, lesson: string): Updated => {
  const [, ...others] = model.screens
  const next = followingLesson(model, lesson)
  const over: Model = { ...model, left: null, screens: [HOME, ...others] }
  const track = trackEndedBy(model, lesson)
  if (track !== undefined) return [over, [{ type: 'look-back', track, progress: model.progress, next: next ?? null }]]
  return next === undefined ? [closed(over), []] : [over, [{ type: 'open-lesson', id: next.id }]]
}

/** A run that is copied is shown as well, because not every terminal has a clipboard. */
export const copied = (model: Model, code: string | undefined): Updated =>
  code === undefined ? [model, []] : [{ ...model, code }, [{ type: 'copy', text: code }]]

/** If a workshop leaves out the page with this number, the next one that it has takes its place, or else its last. */
const chosenPage = ({ pages }: Lesson, number: number): number => {
  const next = pages.findIndex(({ skipped }, at) => !skipped && at >= number - 1)
  return next >= 0 ? next : pages.findLastIndex(({ skipped }) => !skipped)
}

export const onLessonOpened = (model: Model, { lesson, lab, shows, page }: Of<'lesson-opened'>): Updated => {
  const at = page === undefined ? pageLeft(lesson, model.progress) : chosenPage(lesson, page)
  // Solving the goal before this page can take a second or two. Somebody who just resumes a lesson should not wait for that.
  const joinsGroup = page !== undefined || model.workshop.role !== 'alone' || lesson.pages[at - 1]?.skipped
  const state = withVotes(
    turnTo(lesson, lab, at, model.progress, joinsGroup ? expectedRun(lesson, lab, at) : null),
    model,
  )
  if (!shows) return [{ ...model, left: state }, []]
  const known = model.screens.find(screen => screen.kind === 'lesson' && screen.state.lesson.id === lesson.id)
  if (known !== undefined) return [opened(model, known), []]
  return [
    opened(model, { kind: 'lesson', state }),
    [{ type: 'record', happenings: [{ kind: 'position', lesson: lesson.id, page: pageOf(state).id }] }],
  ]
}
