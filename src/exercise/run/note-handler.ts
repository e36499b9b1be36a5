import type { Note } from '../../../lessons/exercises/netsplit-judge.d.ts'
import type { FaultInjector } from './faults/fault-injector.ts'
import type { NoteTriggeredFaultScheduler } from './faults/note-triggered-fault-scheduler.ts'
import type { ExerciseRecorder } from './recorder.ts'
import type { ExerciseSimulation } from './simulation.ts'

/**
 * Collects the notes of a run: facts such as "an account was charged", which the exercise's code records with
 * `world.note`. The exercise's rules read the notes, and the story mentions them. A note can also trigger faults, such
 * as "crash the leader once it is elected".
 */
export class NoteHandler {
  readonly all: Note[] = []
  readonly #simulation: ExerciseSimulation
  readonly #injector: FaultInjector
  readonly #faultScheduler: NoteTriggeredFaultScheduler
  readonly #recorder: ExerciseRecorder | null

  constructor(
    simulation: ExerciseSimulation,
    injector: FaultInjector,
    faultScheduler: NoteTriggeredFaultScheduler,
    recorder: ExerciseRecorder | null,
  ) {
    this.#simulation = simulation
    this.#injector = injector
    this.#faultScheduler = faultScheduler
    this.#recorder = recorder
  }

  add(by: string, type: string, data: unknown, line: number | null = null, variable?: string): void {
    this.all.push({ by, type, data, atMs: this.#simulation.nowMs })
    this.#recorder?.recordNote(by, type, data, line, variable)
    this.#injector.afterAction(by, 'note', type)
    this.#faultScheduler.onNote(by, type)
  }
}
