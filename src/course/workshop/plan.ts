import { sum } from '../../kernel/sum.ts'
import type { CourseIndex } from '../catalogue/course.ts'
import {
  activitiesForUnusedIncidents,
  candidateActivitiesOf,
  exerciseActivitiesUpToLesson,
  type LessonOrPuzzleActivity,
  totalMinutes,
  type WorkshopActivity,
} from './activities.ts'
import { type ChosenCourse, narrowCourseToSelection } from './chosen-course.ts'
import type { PastWorkshopEvents } from './page-times.ts'
import { minutesForCorePages, selectActivitiesWithinBudget } from './select-activities.ts'
import { formatWorkshopSelection } from './selection.ts'
import { WORKSHOP_PLANNING_MINUTES } from './times.ts'

/**
 * A scheduled activity. `at` is its start, in minutes from the start of the workshop. `isOptional` is true if the
 * activity was added to fill spare time.
 */
export type ScheduledActivity = WorkshopActivity & { readonly at: number; readonly isOptional: boolean }

/** The timetable of a workshop that lasts `minutes`. */
export interface WorkshopPlan {
  readonly minutes: number
  /** Everything between the welcome and the closing. Empty if nothing fits. */
  readonly schedule: readonly ScheduledActivity[]
  /**
   * The activities that do not fit. If time runs out in the middle of a lesson, the rest of that lesson is among them.
   * A lesson that the plan shortens to a few chosen pages is not.
   */
  readonly leftOut: readonly WorkshopActivity[]
  readonly spareMinutes: number
  /**
   * The lessons, pages and exercises that the plan keeps, as participants type them on the command line. For example,
   * `1c` is the core pages of the course's first lesson. Set only if the planner chose pages to leave out.
   */
  readonly selection?: string
  /**
   * How long the workshop would have to be to cover the core pages of every lesson, except the lessons that their
   * author marks as `supplementary`. Set only if the workshop is shorter than that.
   */
  readonly minutesToCoverAllLessons?: number
}

/** Activities, divided into those that fit into the time and those that do not. */
interface ActivitySplit {
  readonly taken: readonly WorkshopActivity[]
  readonly leftOut: readonly WorkshopActivity[]
}

/** A shorter workshop has no break. */
const MIN_MINUTES_FOR_BREAK = 60
/** A workshop gets a break for every 80 minutes of its length: two from 160 minutes, three from 240, and so on. */
const MINUTES_PER_BREAK = 80
/** In a workshop of at least this length, every break is a long one. */
const MIN_MINUTES_FOR_LONG_BREAKS = 120

/**
 * Splits a lesson after the last page that fits, but never between a prediction and its answer. Null if the first part
 * would be shorter than `WORKSHOP_PLANNING_MINUTES.minLessonPart`.
 */
const split = (
  activity: LessonOrPuzzleActivity,
  budgetMinutes: number,
): readonly [LessonOrPuzzleActivity, LessonOrPuzzleActivity] | null => {
  const part = (from: number, to?: number): LessonOrPuzzleActivity => {
    const pages = activity.pages.slice(from, to)
    return { ...activity, pages, minutes: totalMinutes(pages), isPartialLesson: true }
  }
  const end =
    1 +
    activity.pages.findLastIndex(
      ({ page }, at) => page.task.kind !== 'predict' && part(0, at + 1).minutes <= budgetMinutes,
    )
  return part(0, end).minutes < WORKSHOP_PLANNING_MINUTES.minLessonPart ? null : [part(0, end), part(end)]
}

/**
 * Takes the activities that fit, in order. A lesson that is too long ends the list, with as many of its pages as fit,
 * because what follows builds on it. Any other activity that is too long is skipped.
 */
const takeWhatFits = (candidates: readonly WorkshopActivity[], budgetMinutes: number): ActivitySplit => {
  const taken: WorkshopActivity[] = []
  const leftOut: WorkshopActivity[] = []
  for (const [at, activity] of candidates.entries()) {
    const minutesLeft = budgetMinutes - totalMinutes(taken)
    if (activity.minutes <= minutesLeft) taken.push(activity)
    else if (activity.kind !== 'lesson') leftOut.push(activity)
    else {
      const parts = split(activity, minutesLeft)
      if (parts) taken.push(parts[0])
      leftOut.push(parts?.[1] ?? activity, ...candidates.slice(at + 1))
      break
    }
  }
  return { taken, leftOut }
}

/**
 * Spreads the breaks evenly over `budgetMinutes`. Each break goes into the gap between activities that is nearest to
 * its ideal time, but does not separate a lesson from its puzzle if that can be avoided. A break is dropped if the
 * activities end before its ideal time.
 */
const withBreaks = (
  activities: readonly WorkshopActivity[],
  breaks: readonly WorkshopActivity[],
  budgetMinutes: number,
): readonly WorkshopActivity[] => {
  const ends = activities.map((_, at) => totalMinutes(activities.slice(0, at + 1)))
  const inner = [...ends.keys()].slice(0, Math.max(1, ends.length - 1))
  const gaps: number[] = []
  for (const at of breaks.keys()) {
    const idealMinute = (budgetMinutes * (at + 1)) / (breaks.length + 1)
    const cost = (gap: number): number =>
      Math.abs((ends[gap] ?? 0) - idealMinute) + (activities[gap + 1]?.kind === 'puzzle' ? budgetMinutes : 0)
    const [best] = inner.filter(gap => !gaps.includes(gap)).sort((a, b) => cost(a) - cost(b))
    if (best !== undefined && idealMinute <= totalMinutes(activities)) gaps.push(best)
  }
  return activities.flatMap((activity, at) => [activity].concat(breaks[gaps.indexOf(at)] ?? []))
}

const breaksFor = (minutes: number): readonly WorkshopActivity[] =>
  Array.from(
    { length: minutes < MIN_MINUTES_FOR_BREAK ? 0 : Math.max(1, Math.floor(minutes / MINUTES_PER_BREAK)) },
    () => ({
      kind: 'break',
      minutes:
        minutes < MIN_MINUTES_FOR_LONG_BREAKS ? WORKSHOP_PLANNING_MINUTES.break : WORKSHOP_PLANNING_MINUTES.longBreak,
    }),
  )

/** The time between the welcome and the closing, without the breaks. */
const usableMinutes = (minutes: number): number =>
  minutes - WORKSHOP_PLANNING_MINUTES.welcome - WORKSHOP_PLANNING_MINUTES.closing - totalMinutes(breaksFor(minutes))

/**
 * The length of the shortest workshop that lasts at least `minMinutes` and leaves `neededMinutes` for activities. Each
 * length is tried in turn, because a longer workshop may gain a break and so leave less time.
 */
const shortestWorkshopFor = (neededMinutes: number, minMinutes = 1): number => {
  let length = minMinutes
  while (usableMinutes(length) < neededMinutes) length++
  return length
}

/**
 * The length of the shortest workshop that covers everything in `course`, including the welcome, the breaks and the
 * closing. Page times measured in `pastWorkshop` replace the estimates.
 */
export const workshopMinutesToCoverAll = (course: ChosenCourse, pastWorkshop: PastWorkshopEvents): number =>
  shortestWorkshopFor(totalMinutes(candidateActivitiesOf(course, pastWorkshop)))

const buildPlan = (
  minutes: number,
  { taken, leftOut }: ActivitySplit,
  fillers: readonly WorkshopActivity[] = [],
): WorkshopPlan => {
  const schedule = withBreaks([...taken, ...fillers], breaksFor(minutes), usableMinutes(minutes)).map(
    (activity, index, all) => ({
      ...activity,
      at: WORKSHOP_PLANNING_MINUTES.welcome + totalMinutes(all.slice(0, index)),
      isOptional: fillers.includes(activity),
    }),
  )
  return {
    minutes,
    schedule,
    leftOut,
    spareMinutes:
      minutes - WORKSHOP_PLANNING_MINUTES.welcome - WORKSHOP_PLANNING_MINUTES.closing - totalMinutes(schedule),
  }
}

/**
 * A key for comparing activities. A lesson has the same key however many of its pages are included. Incidents and
 * breaks are identified by their kind alone.
 */
const keyOf = (activity: WorkshopActivity): string =>
  `${activity.kind} ${'pages' in activity ? activity.lesson.id : activity.kind === 'exercise' ? activity.exercise.id : ''}`

const isAmong = (activity: WorkshopActivity, others: readonly WorkshopActivity[]): boolean =>
  others.some(other => keyOf(activity) === keyOf(other))

const without = (
  all: readonly WorkshopActivity[],
  excluded: readonly WorkshopActivity[],
): readonly WorkshopActivity[] => all.filter(activity => !isAmong(activity, excluded))

const pageCount = (activities: readonly WorkshopActivity[]): number =>
  sum(activities.map(activity => ('pages' in activity ? activity.pages.length : 0)))

/**
 * Plans as much of `course` as fits into `minutes`. If the user has already chosen the pages, as with a route, the plan
 * follows them until time runs out. Otherwise the planner shortens or drops lessons as needed. Unless it had to do
 * that, it fills spare time with incidents, and with exercises on the lessons covered.
 *
 * `fullIndex` lists every lesson, including those outside `course`. Page times measured in `pastWorkshop` replace the
 * estimates.
 */
export const planWorkshop = (
  course: ChosenCourse,
  fullIndex: CourseIndex,
  minutes: number,
  pastWorkshop: PastWorkshopEvents,
): WorkshopPlan => {
  const candidates = candidateActivitiesOf(course, pastWorkshop)
  const budgetMinutes = usableMinutes(minutes)
  const planWithFillers = (activitySplit: ActivitySplit): WorkshopPlan => {
    const latest = activitySplit.taken.findLast((activity): activity is LessonOrPuzzleActivity => 'pages' in activity)
    const exercises = without(exerciseActivitiesUpToLesson(latest?.lesson.id ?? '', course, fullIndex), candidates)
    // If nothing of the course fits, the schedule stays empty, rather than consisting only of fillers.
    const minutesLeft = activitySplit.taken.length > 0 ? budgetMinutes - totalMinutes(activitySplit.taken) : 0
    return buildPlan(
      minutes,
      activitySplit,
      takeWhatFits([...exercises, ...activitiesForUnusedIncidents(candidates)], minutesLeft).taken,
    )
  }
  if (course.hasFixedSequence || totalMinutes(candidates) <= budgetMinutes)
    return planWithFillers(takeWhatFits(candidates, budgetMinutes))

  const chosen = selectActivitiesWithinBudget(course, candidates, budgetMinutes, pastWorkshop)
  const selection = formatWorkshopSelection(chosen)
  // Participants will type `selection` in a command to get their pages. Build the plan by parsing the same string, so
  // that their pages always match the plan.
  const taken =
    chosen.lessons.length === 0 ? [] : candidateActivitiesOf(narrowCourseToSelection(course, selection), pastWorkshop)
  const leftOut = without(candidates, taken)
  const dropsOnlyExercises = pageCount(taken) === pageCount(candidates)
  if (dropsOnlyExercises) {
    // Participants can open the whole course, without typing a selection. The plan must then number the exercises as
    // the whole course does. `candidates` has those numbers, whereas `taken` counts only the selected exercises.
    return planWithFillers({ taken: candidates.filter(activity => isAmong(activity, taken)), leftOut })
  }
  const corePageMinutes = minutesForCorePages(course, pastWorkshop)
  return {
    ...buildPlan(minutes, { taken, leftOut }),
    selection,
    ...(corePageMinutes > budgetMinutes && { minutesToCoverAllLessons: shortestWorkshopFor(corePageMinutes, minutes) }),
  }
}
