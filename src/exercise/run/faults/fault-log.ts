import type { Fault, Run } from '../../../../lessons/exercises/netsplit-judge.d.ts'
import { type ScenarioFault, waitsForTrigger } from '../scenario.ts'
import type { ExerciseSimulation } from '../simulation.ts'

/** Records the faults that strike during a run, so that the run can be judged and reproduced. */
export class FaultLog {
  /** The exercise's checks read these as `Run.faults`. */
  readonly occurrences: Run['faults'] = []
  /**
   * The faults that actually occurred, in a form that reproduces this run. Shrinking removes entries one at a time.
   * - A fault with a fixed time is listed unchanged.
   * - A random fault, such as "lose 10% of the messages", becomes one entry per affected message: "lose this message".
   * - A fault that waits for a note, such as "a leader is elected", is listed only if the note occurred.
   */
  readonly deterministicFaults: ScenarioFault[]
  readonly #simulation: ExerciseSimulation

  constructor(simulation: ExerciseSimulation, faults: readonly ScenarioFault[]) {
    this.#simulation = simulation
    // Only faults with a fixed time are known in advance. The others are appended when they occur.
    this.deterministicFaults = faults.filter(fault => !waitsForTrigger(fault))
  }

  addFaultAndExtendRun(fault: Fault, forMs: number): void {
    this.#simulation.extendScenarioUntil(this.addFault(fault, forMs).endMs)
  }

  /** Returns the entry, so that the caller can correct `endMs` if the fault ends early. */
  addFault(fault: Fault, forMs: number): { endMs: number } {
    const { nowMs } = this.#simulation
    const entry = { ...fault, atMs: nowMs, endMs: nowMs + forMs }
    this.occurrences.push(entry)
    return entry
  }
}
