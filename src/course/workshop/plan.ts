import type { CourseIndex } from '../catalogue/course.ts'
import { type Activity, agendaOf, exercisesUpTo, minutesOf, otherIncidents, type Pages } from './activities.ts'
import type { ChosenCourse } from './chosen-course.ts'
import type { Group } from './page-times.ts'
import { MINUTES } from './times.ts'

/** `at` is the minute at which it begins. An extra was added to what the leader asked for. */
export type Slot = Activity & { readonly at: number; readonly isExtra: boolean }

export interface Plan {
  readonly minutes: number
  /** Everything between the welcome and the closing. Empty if nothing fits. */
  readonly slots: readonly Slot[]
  readonly leftOut: readonly Activity[]
  readonly spare: number
}

interface Choice {
  readonly taken: readonly Activity[]
  readonly leftOut: readonly Activity[]
}

/** From this many minutes on, a workshop has a break and an exercise. */
const FULL_LENGTH = 60
const MINUTES_PER_BREAK = 80
const LONG_BREAKS_FROM = 120
/** A shorter piece of a lesson is not worth opening it. */
const SHORTEST_PART = 5

const isExercise = ({ kind }: Activity): boolean => kind === 'exercise'

/** Splits a lesson after the last page that fits, but never between a vote and its answer. */
const split = (whole: Pages, room: number): readonly [Pages, Pages] | null => {
  const part = (from: number, to?: number): Pages => {
    const pages = whole.pages.slice(from, to)
    return { ...whole, pages, minutes: minutesOf(pages), isPart: true }
  }
  const end =
    1 + whole.pages.findLastIndex(({ page }, at) => page.task.kind !== 'predict' && part(0, at + 1).minutes <= room)
  return part(0, end).minutes < SHORTEST_PART ? null : [part(0, end), part(end)]
}

/** Skips problems that are too long, but stops at a lesson that is, because what follows builds on it. */
const whatFits = (agenda: readonly Activity[], room: number): Choice => {
  const taken: Activity[] = []
  const leftOut: Activity[] = []
  for (const [at, one] of agenda.entries()) {
    const left = room - minutesOf(taken)
    if (one.minutes <= left) taken.push(one)
    else if (one.kind !== 'lesson') leftOut.push(one)
    else {
      const parts = split(one, left)
      if (parts) taken.push(parts[0])
      leftOut.push(parts?.[1] ?? one, ...agenda.slice(at + 1))
      break
    }
  }
  return { taken, leftOut }
}

/** Puts each break into the gap between activities that divides the `room` most evenly, but not between a lesson and its puzzle. */
const withBreaks = (
  activities: readonly Activity[],
  breaks: readonly Activity[],
  room: number,
): readonly Activity[] => {
  const ends = activities.map((_, at) => minutesOf(activities.slice(0, at + 1)))
  const inner = [...ends.keys()].slice(0, Math.max(1, ends.length - 1))
  const gaps: number[] = []
  for (const at of breaks.keys()) {
    const due = (room * (at + 1)) / (breaks.length + 1)
    const cost = (gap: number): number =>
      Math.abs((ends[gap] ?? 0) - due) + (activities[gap + 1]?.kind === 'puzzle' ? room : 0)
    const [best] = inner.filter(gap => !gaps.includes(gap)).sort((a, b) => cost(a) - cost(b))
    if (best !== undefined && due <= minutesOf(activities)) gaps.push(best)
  }
  return activities.flatMap((one, at) => [one].concat(breaks[gaps.indexOf(at)] ?? []))
}

const breaksFor = (minutes: number): readonly Activity[] =>
  Array.from({ length: minutes < FULL_LENGTH ? 0 : Math.max(1, Math.floor(minutes / MINUTES_PER_BREAK)) }, () => ({
    kind: 'break',
    minutes: minutes < LONG_BREAKS_FROM ? MINUTES.break : MINUTES.longBreak,
  }))

/** Plans as much of `course` as fits, and fills the rest of the time with exercises of the `whole` course and with incidents. */
export const planWorkshop = (course: ChosenCourse, whole: CourseIndex, minutes: number, group: Group): Plan => {
  const agenda = agendaOf(course, group)
  const breaks = breaksFor(minutes)
  const between = minutes - MINUTES.welcome - MINUTES.closing
  const room = between - minutesOf(breaks)
  const wanted = whatFits(agenda, room)
  const latest = wanted.taken.findLast((one): one is Pages => 'pages' in one)
  const exercises = exercisesUpTo(latest?.lesson.id ?? '', course, whole).filter(
    one => !agenda.some(other => one.kind === 'exercise' && other.kind === 'exercise' && one.number === other.number),
  )
  // Later lessons make way for one exercise, unless a workshop file says what to do. The first lesson and its puzzle stay.
  const needsExercise = minutes >= FULL_LENGTH && course.assigned === undefined && !wanted.taken.some(isExercise)
  const first = agenda.filter(one => 'pages' in one && one.number === 1)
  const reserved = needsExercise ? exercises.find(one => one.minutes + minutesOf(first) <= room) : undefined
  const { taken, leftOut } = reserved ? whatFits(agenda, room - reserved.minutes) : wanted
  const extras = whatFits(
    [...exercises, ...otherIncidents(agenda)],
    taken.length > 0 ? room - minutesOf(taken) : 0,
  ).taken
  const slots = withBreaks([...taken, ...extras], breaks, room).map((one, index, all) => ({
    ...one,
    at: MINUTES.welcome + minutesOf(all.slice(0, index)),
    isExtra: extras.includes(one),
  }))
  return { minutes, slots, leftOut, spare: between - minutesOf(slots) }
}
