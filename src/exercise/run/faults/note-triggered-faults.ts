import type { Fault } from '../../../../lessons/exercises/netsplit-judge.d.ts'
import type { Exercise } from '../../../course/exercises/exercise.ts'
import type { ScenarioFault } from '../scenario.ts'
import type { Simulation } from '../simulation.ts'
import type { FaultInjector } from './fault-injector.ts'
import type { FaultLog } from './fault-log.ts'

type NoteTriggeredFault = ScenarioFault & Required<Pick<Fault, 'when'>>

/**
 * Replaces the placeholders `$0`, `$1` and so on in a fault with the machines at those indexes of `machines`, wrapping
 * around.
 */
const resolveTargets = (fault: NoteTriggeredFault, machines: readonly string[]): Fault =>
  JSON.parse(
    JSON.stringify(fault).replace(/"\$(\d)"/g, (_, index) => JSON.stringify(machines[index % machines.length])),
  )

/**
 * Injects the faults that have a `when` trigger, such as "crash `$0` once it is elected". The trigger is a note, a fact
 * that the exercise's code records about a machine, and `$0` stands for that machine. Such faults hit whatever the
 * solution's timing is.
 *
 * Faults with the same `when.turn` form a turn, and strike together. Turns happen in order, and each waits for a new
 * note. If shrinking removes a turn, the later ones move up.
 */
export class NoteTriggeredFaults {
  #waiting: readonly NoteTriggeredFault[]
  /**
   * Functions that end the latest faults with `when.untilNextTurn`. They are called when the next group of faults
   * strikes.
   */
  #endOnNextTurn: (() => void)[] = []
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
   * Called when the exercise's code records a note (a fact such as an election) about `machine`. If the next group of
   * faults is waiting for this type of note, the group strikes, and the previous group's `untilNextTurn` faults end.
   * Notes before the group's `atMs` or after the exercise's period of faults (`stormMs`) are ignored.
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
    const [previous, endings] = [this.#endOnNextTurn, [] as (() => void)[]]
    this.#endOnNextTurn = endings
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
