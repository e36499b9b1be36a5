import type { CourseIndex } from '../course/catalogue/course.ts'
import { sum } from '../kernel/sum.ts'
import {
  activitiesForUnusedIncidents,
  candidateActivitiesOf,
  caseActivitiesBeside,
  exerciseActivitiesUpToLesson,
  type LessonOrPuzzleActivity,
  totalMinutes,
  type WorkshopActivity,
} from './activities.ts'
import { withBreakPage } from './break-pages.ts'
import { type ChosenCourse, narrowCourseToSelection } from './chosen-course.ts'
import type { PastWorkshopEvents } from './page-times.ts'
import {
  coreCoverageTest,
  selectActivitiesWithinBudget,
  selectQuickTour,
  selectTourOfAllLessons,
  type TimeBudget,
} from './select-activities.ts'
import { formatWorkshopSelection, type WorkshopSelection } from './selection.ts'
import { WORKSHOP_PLANNING_MINUTES } from './times.ts'

/** `at` is in minutes from the start of the workshop. An optional activity was added to fill spare time. */
export type ScheduledActivity = WorkshopActivity & { readonly at: number; readonly isOptional: boolean }

export interface WorkshopPlan {
  readonly minutes: number
  /** Everything between the welcome and the closing. Empty if nothing fits. */
  readonly schedule: readonly ScheduledActivity[]
  /** The lessons, remainders of lessons, puzzles and exercises for which there is no time. */
  readonly leftOut: readonly WorkshopActivity[]
  readonly spareMinutes: number
  /** Which pages to show, such as the `1c` of `netsplit learn fallacies:1c`. Set only if the plan leaves some out. */
  readonly selection?: string
  /** Does not count `supplementary` lessons. Set only if the workshop is shorter than this. */
  readonly workshopMinutesToCoverCorePages?: number
  /** A `selection` that hurries through every main lesson. Set only if it fits and this plan drops some. */
  readonly quickTour?: string
}

interface ActivitySplit {
  readonly taken: readonly WorkshopActivity[]
  readonly leftOut: readonly WorkshopActivity[]
}

/** A workshop of this length has an exercise, even if it then covers fewer lessons, unless it is on the fallacies. */
const MIN_MINUTES_FOR_EXERCISE = 90
/** A workshop of this length meets every fallacy: in its lesson if they all fit, or else in one case. */
export const MIN_MINUTES_FOR_CASES = 90
/** A plan leaves a gap that is too short for another core. Printed again under its name, it must not fill that gap. */
const MIN_MINUTES_FOR_EXTRAS_IN_NAMED_PLAN = 12
const MIN_MINUTES_FOR_BREAK = 60
/** Two breaks from 160 minutes, three from 240, and so on. */
const MINUTES_PER_BREAK = 80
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
 * A lesson that is too long ends the list, with as many of its pages as fit, because what follows builds on it. Any
 * other activity that is too long is skipped.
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

const minutesForActivities = (minutes: number): number =>
  minutes - WORKSHOP_PLANNING_MINUTES.welcome - WORKSHOP_PLANNING_MINUTES.closing - totalMinutes(breaksFor(minutes))

/** A tenth of a workshop stays unplanned, for questions and for whatever takes longer. */
export const reserveMinutesOf = (minutes: number): number => Math.ceil(minutes / 10)

/** The quiz, if the plan keeps its reserve only because the quiz can become homework. */
export const quizInReserveOf = ({ minutes, schedule, spareMinutes }: WorkshopPlan): WorkshopActivity | undefined => {
  const missing = reserveMinutesOf(minutes) - spareMinutes
  return schedule.find(activity => activity.kind === 'quiz' && missing > 0 && missing <= activity.minutes)
}

const usableMinutes = (minutes: number): number => minutesForActivities(minutes) - reserveMinutesOf(minutes)

/** Each length is tried in turn, because a longer workshop may gain a break and so leave less time. */
export const shortestWorkshopFor = (neededMinutes: number, minMinutes = 1): number => {
  let length = minMinutes
  while (usableMinutes(length) < neededMinutes) length++
  return length
}

/** Includes the welcome, the breaks, the reserve and the closing. */
export const workshopMinutesToCoverAll = (
  course: ChosenCourse,
  pastWorkshop: PastWorkshopEvents,
  minMinutes = 1,
): number => shortestWorkshopFor(totalMinutes(candidateActivitiesOf(course, pastWorkshop)), minMinutes)

const buildPlan = (
  minutes: number,
  { taken, leftOut }: ActivitySplit,
  optionalActivities: readonly WorkshopActivity[] = [],
): WorkshopPlan => {
  const inOrder = [...taken, ...optionalActivities].sort(
    (a, b) => Number(a.kind === 'quiz') - Number(b.kind === 'quiz'),
  )
  const schedule = withBreaks(inOrder, breaksFor(minutes), usableMinutes(minutes)).map((activity, index, all) => ({
    ...activity,
    at: WORKSHOP_PLANNING_MINUTES.welcome + totalMinutes(all.slice(0, index)),
    isOptional: optionalActivities.includes(activity),
  }))
  return {
    minutes,
    schedule,
    leftOut,
    spareMinutes:
      minutes - WORKSHOP_PLANNING_MINUTES.welcome - WORKSHOP_PLANNING_MINUTES.closing - totalMinutes(schedule),
  }
}

/** A lesson has the same key however many of its pages are included. Incidents, cases and breaks go by their kind. */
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

const usesCases = ({ index }: ChosenCourse, workshopMinutes: number): boolean =>
  workshopMinutes >= MIN_MINUTES_FOR_CASES && Boolean(index.standInCases?.length)

const budgetOf = (
  course: ChosenCourse,
  workshopMinutes: number,
  minutes = usableMinutes(workshopMinutes),
): TimeBudget => ({
  minutes,
  insistsOnExercise: course.requiresExercise === true || workshopMinutes >= MIN_MINUTES_FOR_EXERCISE,
  minutesPerMissingLesson: usesCases(course, workshopMinutes) ? WORKSHOP_PLANNING_MINUTES.case : 0,
})

/** The quiz that ends a workshop with a lesson on every fallacy. Empty for any other course. */
const quizOf = (course: ChosenCourse, workshopMinutes: number): readonly WorkshopActivity[] => {
  const { closingQuestion, walkthrough } = WORKSHOP_PLANNING_MINUTES
  const minutes = Math.ceil(closingQuestion * (course.index.standInCases?.length ?? 0)) + walkthrough
  const isRoute = course.hasFixedSequence && !course.index.isWorkshopSelection
  return isRoute || !usesCases(course, workshopMinutes) ? [] : [{ kind: 'quiz', minutes }]
}

/** The quiz may take the reserve, because it can become homework if the group runs late. */
const withQuiz = (split: ActivitySplit, course: ChosenCourse, workshopMinutes: number): ActivitySplit => {
  const taken = [...split.taken, ...quizOf(course, workshopMinutes)]
  const fits = totalMinutes(taken) <= minutesForActivities(workshopMinutes)
  return fits && caseActivitiesBeside(split.taken, course).length === 0 ? { ...split, taken } : split
}

/** Undefined unless the workshop is on the fallacies, and has time for a lesson on each. */
const tourOf = (
  course: ChosenCourse,
  candidates: readonly WorkshopActivity[],
  workshopMinutes: number,
  pastWorkshop: PastWorkshopEvents,
): WorkshopSelection | undefined => {
  const quiz = quizOf(course, workshopMinutes)
  if (quiz.length === 0) return undefined
  const maxMinutes = usableMinutes(workshopMinutes)
  const wantedMinutes = maxMinutes - totalMinutes(quiz)
  const requiresExercise = course.requiresExercise === true
  // An exercise that joined sooner would drop out again where the breaks get longer.
  const exercises = requiresExercise || workshopMinutes >= MIN_MINUTES_FOR_LONG_BREAKS ? candidates : []
  const tour = selectTourOfAllLessons(course, exercises, { wantedMinutes, maxMinutes, requiresExercise }, pastWorkshop)
  const lacksExercise = tour?.exercises.length === 0 && candidates.some(({ kind }) => kind === 'exercise')
  if (tour === undefined || lacksExercise || tour.lessons.some(({ isShort }) => isShort)) return tour
  return selectActivitiesWithinBudget(
    course,
    candidates,
    budgetOf(course, workshopMinutes, wantedMinutes),
    pastWorkshop,
  )
}

/** A route gives up its last lessons to make room for the cases. A named plan has been handed out, so it stays. */
const takeFixedSequence = (
  course: ChosenCourse,
  candidates: readonly WorkshopActivity[],
  workshopMinutes: number,
  budgetMinutes: number,
): ActivitySplit => {
  const counts = course.index.isWorkshopSelection
    ? [candidates.length]
    : candidates.map((_, at) => candidates.length - at)
  const splits = (usesCases(course, workshopMinutes) ? counts : []).map(count => {
    const first = candidates.slice(0, count)
    return { taken: [...first, ...caseActivitiesBeside(first, course)], leftOut: candidates.slice(count) }
  })
  return splits.find(({ taken }) => totalMinutes(taken) <= budgetMinutes) ?? takeWhatFits(candidates, budgetMinutes)
}

/** Empty if the budget has room for the core of every main lesson. */
const adviceOnCoverage = (
  course: ChosenCourse,
  candidates: readonly WorkshopActivity[],
  minutes: number,
  budget: TimeBudget,
  pastWorkshop: PastWorkshopEvents,
): Pick<WorkshopPlan, 'workshopMinutesToCoverCorePages' | 'quickTour'> => {
  const coversCores = coreCoverageTest(course, candidates, pastWorkshop)
  if (coversCores(budget)) return {}
  const isEnough = (length: number): boolean =>
    coversCores(budgetOf(course, length)) || tourOf(course, candidates, length, pastWorkshop) !== undefined
  // Do not advise a length just short of the one at which an exercise displaces lessons again.
  let length = isEnough(MIN_MINUTES_FOR_EXERCISE) ? minutes : Math.max(minutes, MIN_MINUTES_FOR_EXERCISE)
  while (!isEnough(length)) length++
  const quickTour = selectQuickTour(course, minutesForActivities(minutes), pastWorkshop)
  return {
    workshopMinutesToCoverCorePages: length,
    ...(quickTour && { quickTour: formatWorkshopSelection(quickTour) }),
  }
}

const planWithinBudget = (
  course: ChosenCourse,
  fullIndex: CourseIndex,
  minutes: number,
  budgetMinutes: number,
  pastWorkshop: PastWorkshopEvents,
): WorkshopPlan => {
  const candidates = candidateActivitiesOf(course, pastWorkshop)
  const buildPlanAndFillSpareTime = (withoutQuiz: ActivitySplit): WorkshopPlan => {
    const activitySplit = withQuiz(withoutQuiz, course, minutes)
    const lastLessonActivity = activitySplit.taken.findLast(
      (activity): activity is LessonOrPuzzleActivity => 'pages' in activity,
    )
    const exercises = without(
      exerciseActivitiesUpToLesson(lastLessonActivity?.lesson.id ?? '', course, fullIndex),
      candidates,
    )
    // If nothing from the course fits, the schedule must stay empty, so that `netsplit teach` reports it.
    const minutesLeft = activitySplit.taken.length > 0 ? usableMinutes(minutes) - totalMinutes(activitySplit.taken) : 0
    if (course.index.isWorkshopSelection && minutesLeft < MIN_MINUTES_FOR_EXTRAS_IN_NAMED_PLAN)
      return buildPlan(minutes, activitySplit)
    return buildPlan(
      minutes,
      activitySplit,
      takeWhatFits([...exercises, ...activitiesForUnusedIncidents(candidates)], minutesLeft).taken,
    )
  }
  const { hasBreakPages } = course
  if (course.hasFixedSequence || (!hasBreakPages && totalMinutes(candidates) <= budgetMinutes))
    return buildPlanAndFillSpareTime(takeFixedSequence(course, candidates, minutes, budgetMinutes))

  const budget = budgetOf(course, minutes, budgetMinutes)
  const tour = tourOf(course, candidates, minutes, pastWorkshop)
  const selection = tour ?? selectActivitiesWithinBudget(course, candidates, budget, pastWorkshop)
  const selectionText = formatWorkshopSelection({ ...selection, hasBreakPages })
  // Participants will pass `selectionText` to `netsplit learn`, so derive the activities from it too. They then see the
  // same pages as the plan lists.
  const selectedActivities =
    selection.lessons.length === 0
      ? []
      : candidateActivitiesOf(narrowCourseToSelection(course, selectionText), pastWorkshop)
  const leftOut = without(candidates, selectedActivities)
  const dropsOnlyExercises =
    pageCount(selectedActivities) === pageCount(candidates) && !selection.lessons.some(({ isQuick }) => isQuick)
  if (dropsOnlyExercises && hasBreakPages) {
    const named = narrowCourseToSelection(course, selectionText)
    return {
      ...planWithinBudget(named, fullIndex, minutes, budgetMinutes, pastWorkshop),
      leftOut,
      selection: selectionText,
    }
  }
  if (dropsOnlyExercises) {
    // No pages are dropped, so participants will open the whole course. Take the activities from `candidates`, which
    // numbers the exercises as the whole course does.
    return buildPlanAndFillSpareTime({
      taken: candidates.filter(activity => isAmong(activity, selectedActivities)),
      leftOut,
    })
  }
  const cases = usesCases(course, minutes) ? caseActivitiesBeside(selectedActivities, course) : []
  const plan = {
    ...buildPlan(minutes, withQuiz({ taken: [...selectedActivities, ...cases], leftOut }, course, minutes)),
    selection: selectionText,
  }
  return tour ? plan : { ...plan, ...adviceOnCoverage(course, candidates, minutes, budget, pastWorkshop) }
}

/**
 * Leaves out material if there is too much, and adds optional exercises and incidents if there is time to spare.
 * `course` holds only the chosen lessons, whereas `fullIndex` lists all of them.
 */
export const planWorkshop = (
  course: ChosenCourse,
  fullIndex: CourseIndex,
  minutes: number,
  pastWorkshop: PastWorkshopEvents,
): WorkshopPlan => {
  if (usesCases(course, minutes) && !course.hasFixedSequence) {
    const breaking = { ...course, hasBreakPages: true, lesson: (id: string) => withBreakPage(course.lesson(id)) }
    const plan = planWithinBudget(breaking, fullIndex, minutes, usableMinutes(minutes), pastWorkshop)
    // A plan that has to fall back on cases has no time for further pages.
    if (plan.schedule.every(({ kind }) => kind !== 'case')) return plan
  }
  const planWithin = (budgetMinutes: number): WorkshopPlan =>
    planWithinBudget(course, fullIndex, minutes, budgetMinutes, pastWorkshop)
  // The reserve gives way to a named plan, which has been handed out already, and where nothing else would fit.
  const plan = course.index.isWorkshopSelection ? null : planWithin(usableMinutes(minutes))
  return plan?.schedule.length ? plan : planWithin(minutesForActivities(minutes))
}
