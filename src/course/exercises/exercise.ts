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
   * In a multi-part exercise, the parts before this one, in order. This part's judge.ts may import their judge.ts
   * files.
   */
  readonly earlierProjectStages: readonly { readonly id: string; readonly judge: TextFile }[]
  /**
   * `starter` is the code that the learner begins with, `solution` the reference solution, `machines` the code of the
   * machines that do not run the learner's, `judge` the exercise's judge.ts, and `messages` the typings of its
   * messages.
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

/** The part that follows the exercise `id` in a multi-part exercise. */
export const nextProjectStage = (exercises: readonly ExerciseSummary[], id: string): ExerciseSummary | undefined =>
  exercises.find(({ continues }) => continues === id)

/**
 * The tips for a broken rule: the rule's own if it has any, and otherwise, or without a rule, the exercise's general
 * tips.
 */
export const exerciseTipsFor = ({ tips, ruleTips }: Exercise, rule: string | null | undefined): readonly string[] =>
  lookup(ruleTips, rule ?? '') ?? tips

/** The name of the learner's file without its extension. All parts of a multi-part exercise use the same file. */
export const exerciseFileName = ({ file, id }: Pick<Exercise, 'file' | 'id'>): string => file ?? id

/** A sample solution for testing the judge. `breaks` is the rule that it must break, or null if it must pass. */
export interface SampleSolution extends TextFile {
  readonly breaks: string | null
}

/** In exercise.yaml, a machine with `runs: solution` runs the learner's file. */
export const LEARNER_PROGRAM = 'solution'

/**
 * The judge reports a failure by the id of the exercise's rule that was broken. It reports this reserved id if the
 * learner's code throws, hangs or misuses the API.
 */
export const CODE_ERROR_RULE = 'slip'
