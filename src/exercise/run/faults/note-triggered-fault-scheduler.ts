import type { Fault } from '../../../../lessons/exercises/netsplit-judge.d.ts'
import type { Exercise } from '../../../course/exercises/exercise.ts'
import type { ScenarioFault } from '../scenario.ts'
import type { ExerciseSimulation } from '../simulation.ts'
import type { FaultInjector } from './fault-injector.ts'
import type { FaultLog } from './fault-log.ts'

type NoteTriggeredFault = ScenarioFault & Required<Pick<Fault, 'when'>>

/** Replaces each placeholder `$n` in a fault with `machines[n]`, wrapping around at the end. */
const resolveTargets = (fault: NoteTriggeredFault, machines: readonly string[]): Fault =>
  JSON.parse(
    JSON.stringify(fault).replace(/"\$(\d)"/g, (_, index) => JSON.stringify(machines[index % machines.length])),
  )

/**
 * Injects the faults that wait for a note (see `NoteLog`), such as "crash the leader once it is elected". They strike
 * at the right moment however fast or slow the solution is.
 *
 * The faults strike in numbered groups, called turns. For example, turn 1 crashes the first leader, and turn 2 cuts off
 * the second. Only the lowest remaining `when.turn` is armed, and the next note of its type (`when.note`) sets it off.
 *
 * A fault names its victims by placeholders. If n1, n2 and n3 run the same code and the note is about n2, then `$0` is
 * n2, `$1` is n3 and `$2` is n1.
 */
export class NoteTriggeredFaultScheduler {
  /** The faults still to come, sorted by `when.turn`. The numbers may have gaps, because shrinking removes faults. */
  #waiting: readonly NoteTriggeredFault[]
  /**
   * Functions that each end one fault, for example by healing a cut. A fault with `when.untilNextTurn` adds its
   * function here, to be called when the next group of faults (the next `when.turn`) strikes.
   */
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
   * Schedules the waiting faults with the lowest `when.turn`, if this is the type of note that they wait for. Faults
   * with a higher number need a later note. A note that comes too early or too late is ignored.
   */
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
