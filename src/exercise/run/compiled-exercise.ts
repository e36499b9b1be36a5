import type { Watcher, WatchTools } from '../../../lessons/exercises/netsplit-judge.d.ts'
import type { Exercise } from '../../course/exercises/exercise.ts'
import type { CompiledModule, Realm } from '../code/realm.ts'

/**
 * The `watch` function that an exercise's judge.ts may export. The `Watcher` checks the exercise's invariants, and
 * `InvariantMonitor` calls it after each event.
 */
export type InvariantWatcherFactory = (tools: WatchTools) => Watcher

/** The compiled code that a run needs: the solution, and the exercise's own machines and invariant checks. */
export interface CompiledExercise {
  readonly exercise: Exercise
  readonly realm: Realm
  readonly solution: CompiledModule
  readonly solutionText: string
  /** The exercise's machines.ts: the code of the machines that do not run the solution. */
  readonly machines: CompiledModule
  /** Undefined if the exercise has no invariants. */
  readonly createWatcher?: InvariantWatcherFactory | undefined
}
