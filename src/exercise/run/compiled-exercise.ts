import type { Watcher, WatchTools } from '../../../lessons/exercises/netsplit-judge.d.ts'
import type { Exercise } from '../../course/exercises/exercise.ts'
import type { CompiledModule, Realm } from '../code/realm.ts'

/** The `watch` function that an exercise's judge.ts may export, to check invariants after each event. */
export type CreateWatcher = (tools: WatchTools) => Watcher

/** An exercise and a solution, compiled. */
export interface CompiledExercise {
  readonly exercise: Exercise
  readonly realm: Realm
  readonly solution: CompiledModule
  readonly solutionText: string
  /** The exercise's machines.ts: the code of the machines that do not run the solution. */
  readonly machines: CompiledModule
  readonly watch?: CreateWatcher | undefined
}
