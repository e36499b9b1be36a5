import { type ExerciseSummary, SLIP } from '../../../course/exercises/exercise.ts'
import { incidentOf, isDate, isIncidentNumber } from '../../../course/incidents/incident.ts'
import { lessonProgress } from '../../../course/learner/progress.ts'
import type { Lesson } from '../../../course/lesson/lesson.ts'
import { labOf } from '../../../course/loading/laboratory.ts'
import type { Person } from '../../workshop/group.ts'
import type { Counter } from './some.ts'

/** The puzzles that somebody has opened. */
export const puzzleReports = (lessons: readonly Lesson[], people: readonly Person[], some: Counter) =>
  lessons.flatMap(({ id, pages, puzzle: file }) => {
    const page = pages.find(({ task, skipped }) => task.kind === 'puzzle' && !skipped)
    const puzzle = file && labOf(file).puzzle
    if (!page || !puzzle) return []
    const tried = people.flatMap(({ name, events, progress }) => {
      const { puzzleMoves: moves, tips } = lessonProgress(progress, id)
      const hasOpened = events.some(one => one.kind === 'position' && one.lesson === id && one.page === page.id)
      return hasOpened || moves !== null ? { name, moves, tips } : []
    })
    if (tried.length === 0) return []
    const scores = tried.flatMap(({ moves }) => moves ?? [])
    return {
      lesson: id,
      title: puzzle.say,
      solved: some(tried.filter(({ moves }) => moves !== null)),
      unsolved: some(tried.filter(({ moves }) => moves === null)),
      neededTips: some(tried.filter(({ tips }) => tips.has(puzzle.id))),
      fewestMoves: scores.length === 0 ? null : Math.min(...scores),
    }
  })

/** The exercises that somebody has attempted. A rule stopped those who never passed and whose last attempt broke it. */
export const exerciseReports = (exercises: readonly ExerciseSummary[], people: readonly Person[], some: Counter) =>
  exercises.flatMap(({ id, title, rules }) => {
    const tried = people.flatMap(({ name, events, progress }) => {
      const outcome = progress.exercises.get(id)
      const broken = events.flatMap(one => (one.kind === 'exercise-judged' && one.exercise === id ? one.rule : []))
      return outcome ? { name, broken, ...outcome } : []
    })
    if (tried.length === 0) return []
    return {
      id,
      title,
      passed: some(tried.filter(({ passed }) => passed)),
      notPassed: some(tried.filter(({ passed }) => !passed)),
      rules: Object.entries({ ...rules, [SLIP]: 'The code compiles and runs without an error' })
        .map(([rule, say]) => ({
          id: rule,
          say,
          stopped: some(tried.filter(({ passed, stoppedBy }) => !passed && stoppedBy === rule)),
          everBroken: some(tried.filter(({ broken }) => broken.includes(rule))),
        }))
        .filter(({ everBroken }) => everBroken.count > 0)
        .sort((a, b) => b.stopped.count - a.stopped.count),
    }
  })

/** The incidents that somebody has solved, by each person's first result. Progress has no record of unsolved ones. */
export const incidentReports = (people: readonly Person[], some: Counter) => {
  const results = people.map(({ name, progress }) => ({
    name,
    incidents: new Map([...progress.lessons.values()].flatMap(({ incidents }) => [...incidents])),
  }))
  return [...new Set(results.flatMap(({ incidents }) => [...incidents.keys()]))]
    .filter(id => isIncidentNumber(id) || isDate(id))
    .sort((a, b) => a.localeCompare(b, 'en', { numeric: true }))
    .map(id => {
      // All that is stored of an incident is the text that the learner can share.
      const saying = (words: RegExp) => some(results.filter(({ incidents }) => words.test(incidents.get(id) ?? '')))
      return {
        id,
        cause: incidentOf(id).cause.say,
        solved: some(results.filter(({ incidents }) => incidents.has(id))),
        firstTry: saying(/on try 1$/),
        wrongCause: saying(/cause \u2717/),
        neededTips: saying(/tips [1-9]/),
      }
    })
}
