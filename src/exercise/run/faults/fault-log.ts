import type { Fault, Run } from '../../../../lessons/exercises/netsplit-judge.d.ts'
import { type ScenarioFault, waitsForOpportunity } from '../scenario.ts'
import type { Simulation } from '../simulation.ts'

/** Records the faults of a run in two forms: for the exercise's rules to read, and for replaying the run. */
export class FaultLog {
  /**
   * One entry for each time that a fault has struck, with its start and end. The exercise's rules read it as
   * `Run.faults`.
   */
  readonly occurrences: Run['faults'] = []
  /**
   * Deterministic faults that reproduce this run, and that shrinking can remove one at a time. A random fault becomes
   * one fault for each message or action that it hit. Faults with a fixed time, and those whose `when` trigger has
   * fired, are listed unchanged.
   */
  readonly deterministicFaults: ScenarioFault[]
  readonly #simulation: Simulation

  constructor(simulation: Simulation, faults: readonly ScenarioFault[]) {
    this.#simulation = simulation
    this.deterministicFaults = faults.filter(fault => !waitsForOpportunity(fault))
  }

  /**
   * Logs a fault that starts now and ends by itself, such as a message's delay. The run is kept going for at least
   * `forMs`.
   */
  addAndExtendRun(fault: Fault, forMs: number): void {
    this.#simulation.extendScenarioUntil(this.open(fault, forMs).endMs)
  }

  /** Logs a fault that starts now. The caller schedules its end, and corrects `endMs` if it ends early. */
  open(fault: Fault, forMs: number): { endMs: number } {
    const { nowMs } = this.#simulation
    const entry = { ...fault, atMs: nowMs, endMs: nowMs + forMs }
    this.occurrences.push(entry)
    return entry
  }
}
