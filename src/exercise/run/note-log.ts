import type { Note } from '../../../lessons/exercises/netsplit-judge.d.ts'
import type { FaultInjector } from './faults/fault-injector.ts'
import type { NoteTriggeredFaultScheduler } from './faults/note-triggered-fault-scheduler.ts'
import type { ExerciseRecorder } from './recorder.ts'
import type { ExerciseSimulation } from './simulation.ts'

/**
 * The notes of a run: records such as "an account was charged", which the exercise's code makes with `world.note`. The
 * exercise's rules read the notes, the story mentions them, and a fault can be set to strike after a note.
 */
export class NoteLog {
  readonly all: Note[] = []
  readonly #simulation: ExerciseSimulation
  readonly #injector: FaultInjector
  readonly #triggered: NoteTriggeredFaultScheduler
  readonly #recorder: ExerciseRecorder | null

  constructor(
    simulation: ExerciseSimulation,
    injector: FaultInjector,
    triggered: NoteTriggeredFaultScheduler,
    recorder: ExerciseRecorder | null,
  ) {
    this.#simulation = simulation
    this.#injector = injector
    this.#triggered = triggered
    this.#recorder = recorder
  }

  /**
   * Records a note under the name of the machine `by`, and triggers any fault that is waiting for a note of this type.
   */
  add(by: string, type: string, data: unknown, line: number | null = null): void {
    this.all.push({ by, type, data, atMs: this.#simulation.nowMs })
    this.#recorder?.recordNote(by, type, data, line)
    this.#injector.afterAction(by, 'note', type)
    this.#triggered.onNote(by, type)
  }
}
