import type { Fault, Run } from '../../../../lessons/exercises/netsplit-judge.d.ts'
import { isTriggeredFault, type ScenarioFault } from '../scenario.ts'
import type { Simulation } from '../simulation.ts'

/**
 * Records the faults of a run in two forms. `occurrences` is for the exercise's rules to check. `deterministicFaults`
 * is for repeating the run, and replaces each fault that strikes by chance with the exact strikes that it made.
 */
export class FaultLog {
  /** One entry for each injected fault, with its start and end. The exercise's checks read it as `Run.faults`. */
  readonly occurrences: Run['faults'] = []
  /**
   * Faults that reproduce this run, and that shrinking can remove one at a time:
   * - A fault with a fixed time is always listed, unchanged.
   * - A fault with a `when` trigger is listed unchanged once the trigger has fired.
   * - A random fault becomes one fault for each message or action that it struck.
   */
  readonly deterministicFaults: ScenarioFault[]
  readonly #simulation: Simulation

  constructor(simulation: Simulation, faults: readonly ScenarioFault[]) {
    this.#simulation = simulation
    this.deterministicFaults = faults.filter(fault => !isTriggeredFault(fault))
  }

  /** Logs a fault that starts now and ends by itself, such as a delay. Keeps the run going for at least `forMs`. */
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
