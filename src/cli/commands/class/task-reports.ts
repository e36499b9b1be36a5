import { CODE_ERROR_PSEUDO_RULE, type ExerciseSummary } from '../../../course/exercises/exercise.ts'
import { incidentOf, isIncidentDate, isIncidentNumber } from '../../../course/incidents/incident.ts'
import { type IncidentResult, parseIncidentShareText } from '../../../course/incidents/share-text.ts'
import { lessonProgress } from '../../../course/learner/progress.ts'
import type { Lesson } from '../../../course/lesson/lesson.ts'
import { resolveLabWithBuiltIns } from '../../../course/loading/lab-evaluator.ts'
import type { WorkshopParticipant } from '../../workshop/group.ts'
import type { Headcount, PeopleCounter } from './headcount.ts'

export interface ClassResultForPuzzle {
  /** The id of the puzzle's lesson. */
  readonly lesson: string
  readonly title: string
  readonly solved: Headcount
  readonly unsolved: Headcount
  readonly neededTips: Headcount
  /** A move is a changed knob or a command, such as a key press. Null if nobody has solved the puzzle. */
  readonly fewestMoves: number | null
}

/** One result for each puzzle that somebody has opened. */
export const classResultsForPuzzles = (
  lessons: readonly Lesson[],
  people: readonly WorkshopParticipant[],
  countPeople: PeopleCounter,
): readonly ClassResultForPuzzle[] =>
  lessons.flatMap(({ id, pages, puzzle: file }) => {
    const page = pages.find(({ task, skipped }) => task.kind === 'puzzle' && !skipped)
    const puzzle = file && resolveLabWithBuiltIns(file).puzzle
    if (!page || !puzzle) return []
    const tried = people.flatMap(({ name, events, progress }) => {
      const { puzzleMoves: moves, tipsOpened } = lessonProgress(progress, id)
      const hasOpened = events.some(event => event.kind === 'position' && event.lesson === id && event.page === page.id)
      return hasOpened || moves !== null ? { name, moves, tips: tipsOpened } : []
    })
    if (tried.length === 0) return []
    const scores = tried.flatMap(({ moves }) => moves ?? [])
    return {
      lesson: id,
      title: puzzle.description,
      solved: countPeople(tried.filter(({ moves }) => moves !== null)),
      unsolved: countPeople(tried.filter(({ moves }) => moves === null)),
      neededTips: countPeople(tried.filter(({ tips }) => tips.has(puzzle.id))),
      fewestMoves: scores.length === 0 ? null : Math.min(...scores),
    }
  })

interface ClassResultForRule {
  readonly id: string
  /** The rule's description. */
  readonly say: string
  /** The people who never passed, and whose last attempt failed on this rule. */
  readonly stopped: Headcount
  readonly everBroken: Headcount
}

export interface ClassResultForExercise {
  readonly id: string
  readonly title: string
  readonly passed: Headcount
  readonly notPassed: Headcount
  /** The rules that somebody has broken. An error in the code counts as one more rule. */
  readonly rules: readonly ClassResultForRule[]
}

/**
 * One result for each exercise that somebody has attempted. The counts for a rule may be too low, because saved
 * progress records only one broken rule for each failed attempt.
 */
export const classResultsForExercises = (
  exercises: readonly ExerciseSummary[],
  people: readonly WorkshopParticipant[],
  countPeople: PeopleCounter,
): readonly ClassResultForExercise[] =>
  exercises.flatMap(({ id, title, rules }) => {
    const tried = people.flatMap(({ name, events, progress }) => {
      const result = progress.exercises.get(id)
      const broken = events.flatMap(event =>
        event.kind === 'exercise-judged' && event.exercise === id ? event.rule : [],
      )
      return result ? { name, broken, ...result } : []
    })
    if (tried.length === 0) return []
    return {
      id,
      title,
      passed: countPeople(tried.filter(({ passed }) => passed)),
      notPassed: countPeople(tried.filter(({ passed }) => !passed)),
      rules: Object.entries({ ...rules, [CODE_ERROR_PSEUDO_RULE]: 'The code compiles and runs without an error' })
        .map(([rule, description]) => ({
          id: rule,
          say: description,
          stopped: countPeople(tried.filter(({ passed, stoppedBy }) => !passed && stoppedBy === rule)),
          everBroken: countPeople(tried.filter(({ broken }) => broken.includes(rule))),
        }))
        .filter(({ everBroken }) => everBroken.count > 0)
        .sort((a, b) => b.stopped.count - a.stopped.count),
    }
  })

/**
 * One result for each incident that somebody has solved; saved progress does not record the others. If a person has
 * solved an incident twice, their first result is used.
 */
export const classResultsForIncidents = (people: readonly WorkshopParticipant[], countPeople: PeopleCounter) => {
  const results = people.map(({ name, progress }) => ({
    name,
    incidents: new Map([...progress.lessons.values()].flatMap(({ incidents }) => [...incidents])),
  }))
  return [...new Set(results.flatMap(({ incidents }) => [...incidents.keys()]))]
    .filter(id => isIncidentNumber(id) || isIncidentDate(id))
    .sort((a, b) => a.localeCompare(b, 'en', { numeric: true }))
    .map(id => {
      const countWhere = (isMatch: (result: IncidentResult) => boolean): Headcount =>
        countPeople(
          results.filter(({ incidents }) => {
            const result = parseIncidentShareText(incidents.get(id) ?? '')
            return result !== null && isMatch(result)
          }),
        )
      return {
        id,
        cause: incidentOf(id).cause.label,
        solved: countPeople(results.filter(({ incidents }) => incidents.has(id))),
        firstTry: countWhere(({ tryCount }) => tryCount === 1),
        wrongCause: countWhere(({ isCauseRight }) => !isCauseRight),
        neededTips: countWhere(({ tipCount }) => tipCount > 0),
      }
    })
}
