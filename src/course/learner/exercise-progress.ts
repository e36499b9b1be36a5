import type { ProgressEvent } from './progress-event.ts'

/** How far a learner has got with an exercise that has been judged at least once. */
export interface ExerciseProgress {
  /** Stays true after a pass, whatever the learner saves later. */
  readonly passed: boolean
  /**
   * The id of the rule that the most recent failed attempt violated, or null if no attempt has ever failed. If that
   * attempt threw or did not compile, the id is `CODE_ERROR_PSEUDO_RULE`.
   */
  readonly stoppedBy: string | null
}

/** The progress of each attempted exercise, keyed by exercise id. The events must be in chronological order. */
export const exerciseProgressFromEvents = (events: readonly ProgressEvent[]): ReadonlyMap<string, ExerciseProgress> => {
  const exercises = new Map<string, ExerciseProgress>()
  for (const event of events) {
    if (event.kind !== 'exercise-judged') continue
    const { passed: passedBefore = false, stoppedBy: lastBrokenRule = null } = exercises.get(event.exercise) ?? {}
    const brokenRule = event.rule
    exercises.set(event.exercise, {
      passed: passedBefore || brokenRule === null,
      stoppedBy: brokenRule ?? lastBrokenRule,
    })
  }
  return exercises
}

/** `new` if the exercise has never been judged, and `started` if it has been but has not passed. */
export const exerciseStatus = (progress: ExerciseProgress | undefined): 'new' | 'started' | 'passed' =>
  progress === undefined ? 'new' : progress.passed ? 'passed' : 'started'
