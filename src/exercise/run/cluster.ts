import { msToUs } from '../../kernel/time.ts'
import { CallerLineFinder } from '../replay/caller-line-finder.ts'
import type { CompiledExercise } from './compiled-exercise.ts'
import { AimedFaults } from './faults/aimed-faults.ts'
import { FaultInjector } from './faults/fault-injector.ts'
import { FaultLog } from './faults/fault-log.ts'
import { TriggeredFaults } from './faults/triggered-faults.ts'
import { InvariantWatch } from './invariant-watch.ts'
import { MachineInstance } from './machine/instance.ts'
import { Quota } from './machine/quota.ts'
import { Network } from './network.ts'
import { NoteLog } from './note-log.ts'
import { Recorder } from './recorder.ts'
import { RequestScheduler } from './request-scheduler.ts'
import type { RunPlan } from './run-plan.ts'
import { Simulation } from './simulation.ts'

/**
 * The simulated machines, network and faults of one run of a plan. It wires up these parts, none of which refers back
 * to the cluster, and decides when the run ends.
 */
export class Cluster {
  readonly plan: RunPlan
  readonly simulation: Simulation
  /** Null unless the run is recorded for watching. */
  readonly recorder: Recorder | null
  readonly faults: FaultLog
  readonly requests: RequestScheduler
  readonly network: Network
  readonly notes: NoteLog
  /** Null unless the exercise's judge.ts exports `watch`, to check invariants after each event. */
  readonly watch: InvariantWatch | null
  readonly quota: Quota
  readonly #program: CompiledExercise
  readonly #injector: FaultInjector

  constructor(program: CompiledExercise, plan: RunPlan, isRecorded: boolean) {
    const { exercise } = program
    const simulation: Simulation = new Simulation(exercise, plan.seed, {
      boot: (...machine) => new MachineInstance(environment, ...machine),
      onUndelivered: packet => recorder?.recordUndelivered(network.packets[packet]!),
    })
    const recorder = isRecorded ? new Recorder(exercise, simulation.world) : null
    const lineFinder = isRecorded ? new CallerLineFinder(program.source) : null
    const requests = new RequestScheduler(exercise.machines, simulation, recorder)
    const faults = new FaultLog(simulation, plan.faults)
    const aimed = new AimedFaults(exercise, plan, simulation, faults)
    const injector = new FaultInjector(exercise.machines, simulation, aimed, faults, recorder, machine => {
      requests.abandon(machine)
      this.watch?.onCrash(machine)
    })
    const triggered = new TriggeredFaults(exercise, simulation, injector, faults, plan.faults)
    const network = new Network(simulation, aimed, injector, recorder)
    const notes = new NoteLog(simulation, injector, triggered, recorder)
    const watch = program.watch ? new InvariantWatch(program.watch, program, simulation, notes, recorder) : null
    const quota = new Quota(program.realm.meter, simulation)
    const environment = { program, plan, simulation, injector, network, notes, quota, watch, recorder, lineFinder }

    this.plan = plan
    this.simulation = simulation
    this.recorder = recorder
    this.faults = faults
    this.requests = requests
    this.network = network
    this.notes = notes
    this.watch = watch
    this.quota = quota
    this.#program = program
    this.#injector = injector
  }

  /**
   * Runs the plan's requests and faults, lets the system settle, and then makes the final requests. Those are skipped
   * if the exercise has a `patienceMs` and a request is still unfinished. A code error or a broken invariant ends the
   * run early.
   */
  run(): void {
    const { plan, simulation, requests } = this
    const { exercise, realm } = this.#program
    realm.meter.startRun(this.recorder !== null)
    this.#injector.schedule(plan.faults)
    simulation.start()
    requests.schedule(plan.requests)
    this.#runUntilQuiet(plan.settleMs ?? exercise.settleMs)
    simulation.isFinishing = true
    const hasGivenUp = exercise.patienceMs !== undefined && !requests.areFinished
    if (plan.finalRequests.length > 0 && !hasGivenUp) {
      requests.schedule(plan.finalRequests)
      this.#runUntilQuiet(0)
    }
    realm.ambient = null
  }

  // Runs until `settleMs` after the last request or fault. It gives up on unfinished requests at the time limit, or the
  // exercise's `patienceMs` after the last request or fault.
  #runUntilQuiet(settleMs: number): void {
    const { simulation } = this
    const { exercise, realm } = this.#program
    const limitUs = simulation.world.nowUs + msToUs(this.plan.limitMs ?? exercise.limitMs)
    const patienceUs = (exercise.patienceMs ?? Infinity) * 1000
    while (realm.meter.codeError === null && !this.watch?.violation) {
      const endUs = this.requests.areFinished
        ? Math.min(limitUs, simulation.busyUntilUs) + msToUs(settleMs)
        : Math.min(limitUs, simulation.busyUntilUs + patienceUs)
      if (!simulation.advance(endUs)) return
    }
  }
}
