import type { Fault } from '../../../../lessons/exercises/netsplit-judge.d.ts'
import type { Exercise } from '../../../course/exercises/exercise.ts'
import type { ScenarioFault } from '../scenario.ts'
import type { Simulation } from '../simulation.ts'
import type { FaultInjector } from './fault-injector.ts'
import type { FaultLog } from './fault-log.ts'

type NoteTriggeredFault = ScenarioFault & Required<Pick<Fault, 'when'>>

/** Replaces `$0`, `$1` and so on in a fault with the entries of `machines`, wrapping around. */
const resolveTargets = (fault: NoteTriggeredFault, machines: readonly string[]): Fault =>
  JSON.parse(
    JSON.stringify(fault).replace(/"\$(\d)"/g, (_, index) => JSON.stringify(machines[index % machines.length])),
  )

/**
 * Injects the faults that have a `when` trigger, such as "crash `$0` once it is elected", and so do not depend on the
 * solution's timing. The trigger is a `world.note` about a machine, and `$0` stands for that machine.
 *
 * Faults come in waves, numbered by `when.turn`: crash the first leader, say, and then cut off the second. Each wave
 * waits for a new note, and its faults strike together. If shrinking removes a wave, the later ones move up.
 */
export class NoteTriggeredFaults {
  #waiting: readonly NoteTriggeredFault[]
  /** Ends each fault of the latest wave that lasts only until the next wave (`when.untilNextTurn`). */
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
   * Called for each `world.note`, such as "elected", about `machine`. Starts the next wave of faults if it is waiting
   * for this type of note, its `atMs` has come, and the time at which the exercise's faults stop (`stormMs`) has not.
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

  /** The machines that run the same code as `machine`, in the order of exercise.yaml, rotated to start with it. */
  #peersStartingWith(machine: string): readonly string[] {
    const { machines } = this.#exercise
    const group = Object.keys(machines).filter(id => machines[id]?.runs === machines[machine]?.runs)
    const index = group.indexOf(machine)
    return [...group.slice(index), ...group.slice(0, index)]
  }
}
