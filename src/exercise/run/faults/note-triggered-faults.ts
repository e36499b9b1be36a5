import type { Fault } from '../../../../lessons/exercises/netsplit-judge.d.ts'
import type { Exercise } from '../../../course/exercises/exercise.ts'
import type { ScenarioFault } from '../scenario.ts'
import type { Simulation } from '../simulation.ts'
import type { FaultInjector } from './fault-injector.ts'
import type { FaultLog } from './fault-log.ts'

type NoteTriggeredFault = ScenarioFault & Required<Pick<Fault, 'when'>>

/**
 * Replaces the placeholders `$0`, `$1` and so on, which the exercise's author writes in a fault in place of machine
 * names. Each is an index into `machines`. An index beyond the end wraps around.
 */
const resolveTargets = (fault: NoteTriggeredFault, machines: readonly string[]): Fault =>
  JSON.parse(
    JSON.stringify(fault).replace(/"\$(\d)"/g, (_, index) => JSON.stringify(machines[index % machines.length])),
  )

/**
 * Injects the faults that wait for a note, such as "crash `$0` once it is elected". Such faults do not depend on the
 * solution's timing. A fault's `when` field names the type of `world.note`, and `$0` stands for the machine that the
 * note is about.
 *
 * Faults with the same `when.turn` form a wave, and strike together. The waves follow in order, each after a new note:
 * crash the first leader, say, and then cut off the second. The numbers may have gaps, because shrinking a failing
 * scenario removes faults.
 */
export class NoteTriggeredFaults {
  #waiting: readonly NoteTriggeredFault[]
  /**
   * Functions that end the active faults marked `when.untilNextTurn`. They are called when the next wave of faults
   * strikes.
   */
  #endOnNextWave: (() => void)[] = []
  readonly #exercise: Exercise
  readonly #simulation: Simulation
  readonly #injector: FaultInjector
  readonly #log: FaultLog

  constructor(
    exercise: Exercise,
    simulation: Simulation,
    injector: FaultInjector,
    log: FaultLog,
    faults: readonly ScenarioFault[],
  ) {
    this.#exercise = exercise
    this.#simulation = simulation
    this.#injector = injector
    this.#log = log
    this.#waiting = faults
      .filter((fault): fault is NoteTriggeredFault => fault.when !== undefined)
      .sort((a, b) => a.when.turn - b.when.turn)
  }

  /**
   * Called for each `world.note` about `machine`, such as "elected". Starts the next faults in line if they are waiting
   * for this type of note. A note counts only between their `atMs` and the exercise's cut-off for faults (`stormMs`),
   * and never during the final requests.
   */
  onNote(machine: string, type: string): void {
    const simulation = this.#simulation
    const [next] = this.#waiting
    if (next?.when.note !== type || simulation.isInFinalPhase) return
    if (simulation.nowMs < (next.atMs ?? 0) || simulation.nowMs >= this.#exercise.stormMs) return
    const due = this.#waiting.filter(({ when }) => when.turn === next.when.turn)
    this.#waiting = this.#waiting.slice(due.length)
    this.#log.deterministicFaults.push(...due)
    const targets = this.#peersStartingWith(machine)
    const [previous, endings] = [this.#endOnNextWave, [] as (() => void)[]]
    this.#endOnNextWave = endings
    simulation.at(simulation.nowMs + Math.min(...due.map(({ when }) => when.waitMs ?? 0)), () => {
      for (const end of previous) end()
    })
    for (const fault of due)
      simulation.at(simulation.nowMs + (fault.when.waitMs ?? 0), () => {
        const end = this.#injector.inject(resolveTargets(fault, targets))
        if (end && fault.when.untilNextTurn) endings.push(end)
      })
  }

  /**
   * The machines that run the same code as `machine`, in the order of exercise.yaml, rotated so that `machine` comes
   * first.
   */
  #peersStartingWith(machine: string): readonly string[] {
    const { machines } = this.#exercise
    const group = Object.keys(machines).filter(id => machines[id]?.runs === machines[machine]?.runs)
    const index = group.indexOf(machine)
    return [...group.slice(index), ...group.slice(0, index)]
  }
}
