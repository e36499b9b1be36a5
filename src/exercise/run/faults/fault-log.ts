import type { Fault, Run } from '../../../../lessons/exercises/netsplit-judge.d.ts'
import { isTriggeredFault, type ScenarioFault } from '../scenario.ts'
import type { Simulation } from '../simulation.ts'

/** Records a run's faults: as `occurrences` for the correctness checks, and as `deterministicFaults` for replay. */
export class FaultLog {
  /** One entry for each injected fault, with its start and end. The exercise's checks read it as `Run.faults`. */
  readonly occurrences: Run['faults'] = []
  /**
   * Faults that reproduce this run, and that shrinking can remove one at a time. A random fault becomes one fault for
   * each message, write or other injection point that it hit. Faults with a fixed time or a `when` trigger that has
   * fired are listed unchanged.
   */
  readonly deterministicFaults: ScenarioFault[]
  readonly #simulation: Simulation

  constructor(simulation: Simulation, faults: readonly ScenarioFault[]) {
    this.#simulation = simulation
    this.deterministicFaults = faults.filter(fault => !isTriggeredFault(fault))
  }

  /** Like `add`, for a fault that ends by itself, such as a delay. Keeps the run going for at least `forMs`. */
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
