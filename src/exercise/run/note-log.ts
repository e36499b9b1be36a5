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

  /** Records a note under the name of the machine `by`, and triggers the faults that wait for it. */
  add(by: string, type: string, data: unknown, line: number | null = null): void {
    this.all.push({ by, type, data, atMs: this.#simulation.nowMs })
    this.#recorder?.recordNote(by, type, data, line)
    // A fault with `after: 'note'` crashes or pauses the machine that has made the note.
    this.#injector.afterAction(by, 'note', type)
    // A fault with `when` may be of any kind, and may strike other machines.
    this.#faultScheduler.onNote(by, type)
  }
}
