import type * as z from 'zod'
import { lookup } from '../../kernel/lookup.ts'
import type { MapPositions } from '../../lab/definition/lab.ts'
import type { TextFile } from '../loading/read-content-file.ts'
import type { exerciseSchema } from './exercise-schema.ts'

/** An exercise as data. Its code is held as text, so reading or listing an exercise never executes it. */
export interface Exercise extends z.infer<typeof exerciseSchema> {
  readonly id: string
  readonly mapPositions: MapPositions
  /**
   * If the exercise belongs to a project (a series of exercises, or stages, that extend one program): the stages before
   * it, in order. Its judge.ts may import theirs.
   */
  readonly earlierProjectStages: readonly { readonly id: string; readonly judge: TextFile }[]
  /**
   * `starter` is the code that the learner begins with, and `solution` the reference solution. `machines` implements
   * the other machines, `judge` checks the runs, and `messages` holds the message typings.
   */
  readonly files: Readonly<Record<'starter' | 'solution' | 'machines' | 'judge' | 'messages', TextFile>>
}

/** An exercise's entry in the course index: what menus need without loading its code. */
export type ExerciseSummary = Pick<
  Exercise,
  'id' | 'title' | 'about' | 'after' | 'minutes' | 'rules' | 'continues' | 'project'
>

export const exerciseSummary = (exercise: Exercise): ExerciseSummary => {
  const { id, title, about, after, minutes, rules, continues, project } = exercise
  return { id, title, about, after, minutes, rules, continues, project }
}

/** The exercise that continues the exercise `id`. Such a series is a project, and each exercise is a project stage. */
export const nextProjectStage = (exercises: readonly ExerciseSummary[], id: string): ExerciseSummary | undefined =>
  exercises.find(({ continues }) => continues === id)

/** The tips for a learner whose code broke `rule`, one of the exercise's invariants. Falls back to general tips. */
export const exerciseTipsFor = ({ tips, ruleTips }: Exercise, rule: string | null | undefined): readonly string[] =>
  lookup(ruleTips, rule ?? '') ?? tips

/** The name of the learner's file without its extension. All stages of a project use the same file. */
export const exerciseFileName = ({ file, id }: Pick<Exercise, 'file' | 'id'>): string => file ?? id

/** A sample solution for testing the judge. `breaks` is the rule that it must break, or null if it must pass. */
export interface SampleSolution extends TextFile {
  readonly breaks: string | null
}

/** In exercise.yaml, `runs: solution` means that a machine runs the learner's solution, not the reference one. */
export const LEARNER_PROGRAM = 'solution'

/**
 * Reported in place of a broken rule's id if the learner's code throws, hangs or misuses the API: a slip in the code,
 * not a flaw in the algorithm. The value appears in saved progress and in exercise files.
 */
export const CODE_ERROR_RULE = 'slip'
