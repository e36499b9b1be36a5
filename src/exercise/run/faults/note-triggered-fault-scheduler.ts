import type { Fault } from '../../../../lessons/exercises/netsplit-judge.d.ts'
import type { Exercise } from '../../../course/exercises/exercise.ts'
import type { PinnableFault } from '../scenario.ts'
import type { ExerciseSimulation } from '../simulation.ts'
import type { FaultInjector } from './fault-injector.ts'
import type { FaultLog } from './fault-log.ts'

type NoteTriggeredFault = PinnableFault & Required<Pick<Fault, 'when'>>

/** Replaces each placeholder `$n` in a fault with `machines[n]`, wrapping around at the end. */
const resolveTargets = (fault: NoteTriggeredFault, machines: readonly string[]): Fault =>
  JSON.parse(
    JSON.stringify(fault).replace(/"\$(\d)"/g, (_, index) => JSON.stringify(machines[index % machines.length])),
  )

/**
 * Injects the faults that wait for a call of `world.note`, such as "crash `$0` once it is elected". They strike at the
 * right moment however fast or slow the solution is. A fault's `when.note` names its note. `$0` is the machine that the
 * note is about, and `$1` the next machine in exercise.yaml that runs the same code.
 *
 * `when.turn` groups the faults into numbered turns, and each note starts one turn: crash the first leader, say, and
 * then cut off the second. Turn numbers may have gaps, because shrinking a failing scenario removes faults.
 */
export class NoteTriggeredFaultScheduler {
  #waiting: readonly NoteTriggeredFault[]
  /** Functions that end the active faults marked `when.untilNextTurn`. */
  #endOnNextTurn: (() => void)[] = []
  readonly #exercise: Exercise
  readonly #simulation: ExerciseSimulation
  readonly #injector: FaultInjector
  readonly #log: FaultLog

  constructor(
    exercise: Exercise,
    simulation: ExerciseSimulation,
    injector: FaultInjector,
    log: FaultLog,
    faults: readonly PinnableFault[],
  ) {
    this.#exercise = exercise
    this.#simulation = simulation
    this.#injector = injector
    this.#log = log
    this.#waiting = faults
      .filter((fault): fault is NoteTriggeredFault => fault.when !== undefined)
      .sort((a, b) => a.when.turn - b.when.turn)
  }

  /** Starts the faults of the next turn if they wait for this type of note. */
  onNote(machine: string, type: string): void {
    const simulation = this.#simulation
    const [next] = this.#waiting
    if (next?.when.note !== type) return
    const isTooEarly = simulation.nowMs < (next.atMs ?? 0)
    const { stormMs: faultsStopAtMs } = this.#exercise
    const isTooLate = simulation.nowMs >= faultsStopAtMs || simulation.isInFinalPhase
    if (isTooEarly || isTooLate) return
    const due = this.#waiting.filter(({ when }) => when.turn === next.when.turn)
    this.#waiting = this.#waiting.slice(due.length)
    this.#log.deterministicFaults.push(...due)
    const peers = this.#peersStartingAt(machine)
    const [previous, endings] = [this.#endOnNextTurn, [] as (() => void)[]]
    this.#endOnNextTurn = endings
    simulation.at(simulation.nowMs + Math.min(...due.map(({ when }) => when.waitMs ?? 0)), () => {
      for (const end of previous) end()
    })
    for (const fault of due)
      simulation.at(simulation.nowMs + (fault.when.waitMs ?? 0), () => {
        const end = this.#injector.inject(resolveTargets(fault, peers))
        if (end && fault.when.untilNextTurn) endings.push(end)
      })
  }

  /**
   * The machines that run the same code as `machine`, in the order of exercise.yaml, rotated so that `machine` comes
   * first.
   */
  #peersStartingAt(machine: string): readonly string[] {
    const { machines } = this.#exercise
    const group = Object.keys(machines).filter(id => machines[id]?.runs === machines[machine]?.runs)
    const index = group.indexOf(machine)
    return [...group.slice(index), ...group.slice(0, index)]
  }
}
