import type { Fault, Run } from '../../../../lessons/exercises/netsplit-judge.d.ts'
import { type PinnableFault, waitsForTrigger } from '../scenario.ts'
import type { ExerciseSimulation } from '../simulation.ts'

/**
 * Records the faults of a run in two forms. `occurrences` is for the exercise's rules to check. `deterministicFaults`
 * is for repeating the run, and pins each random fault to the places where it struck.
 */
export class FaultLog {
  /** One entry for each injected fault, with its start and end. The exercise's checks read it as `Run.faults`. */
  readonly occurrences: Run['faults'] = []
  /**
   * Faults that reproduce this run, and that shrinking can remove one at a time:
   * - A fault with a fixed time is always listed, unchanged.
   * - A fault that waits for a `world.note` is listed unchanged once that note has occurred.
   * - A random fault becomes one fault for each message that it struck, or each step of a machine, such as a sync.
   */
  readonly deterministicFaults: PinnableFault[]
  readonly #simulation: ExerciseSimulation

  constructor(simulation: ExerciseSimulation, faults: readonly PinnableFault[]) {
    this.#simulation = simulation
    this.deterministicFaults = faults.filter(fault => !waitsForTrigger(fault))
  }

  /**
   * Logs a fault that starts now and ends by itself after `forMs`, such as a delay. The run lasts at least until then.
   */
  addAndExtendRun(fault: Fault, forMs: number): void {
    this.#simulation.extendScenarioUntil(this.add(fault, forMs).endMs)
  }

  /** Logs a fault that starts now, and returns its entry, so that the caller can correct `endMs` if it ends early. */
  add(fault: Fault, forMs: number): { endMs: number } {
    const { nowMs } = this.#simulation
    const entry = { ...fault, atMs: nowMs, endMs: nowMs + forMs }
    this.occurrences.push(entry)
    return entry
  }
}
