import type { Data } from '../../../../lessons/exercises/netsplit.d.ts'
import { type DiskContents, diskPropertyOf } from '../disk-contents.ts'
import type { FaultInjector } from '../faults/fault-injector.ts'
import type { Recorder } from '../recorder.ts'
import type { Simulation } from '../simulation.ts'
import type { MachineProcess } from './machine-process.ts'

/** The disk of one machine. The simulator decides which of its contents survive a crash. */
export class MachineDisk {
  /**
   * The pending syncs, oldest first, with one entry for each `synced` event to come. Syncs requested during the same
   * event (recognised by its `outbox`) share an entry, because the simulator answers them together.
   *
   * `correlationId` names what led to the sync, such as a client request. `finishSync` restores it in the `Simulation`.
   */
  readonly #syncs: { readonly outbox: unknown; readonly correlationId: string; readonly waiting: (() => void)[] }[] = []
  readonly #contents: DiskContents
  readonly #code: MachineProcess
  readonly #simulation: Simulation
  readonly #injector: FaultInjector
  readonly #recorder: Recorder | null

  constructor(
    contents: DiskContents,
    code: MachineProcess,
    simulation: Simulation,
    injector: FaultInjector,
    recorder: Recorder | null,
  ) {
    this.#contents = contents
    this.#code = code
    this.#simulation = simulation
    this.#injector = injector
    this.#recorder = recorder
  }

  get(key: string): Data {
    const json = this.#contents[diskPropertyOf(key)]
    return json === undefined ? undefined : this.#code.realm.intrinsics.parse(json)
  }

  set(key: string, value: unknown): void {
    const code = this.#code
    const property = diskPropertyOf(key)
    if (value === undefined) delete this.#contents[property]
    else this.#contents[property] = code.serialize(value, 'The value for', `${key}`)
    this.#recorder?.beforeAction(code)
    if (code.isSolution) this.#recorder?.recordWrite(code.id, `${key}`, this.#contents[property], code.line(`${key}`))
    this.#injector.afterAction(code.id, 'write', key)
  }

  /** Resolves when the writes so far would survive a crash. */
  sync(): Promise<void> {
    const code = this.#code
    code.spend('syncs')
    const line = code.line()
    return new code.realm.intrinsics.Promise<void>(resolve => {
      const { outbox } = code
      if (this.#syncs.at(-1)?.outbox !== outbox)
        this.#syncs.push({ outbox, correlationId: this.#simulation.correlationId, waiting: [] })
      this.#syncs.at(-1)?.waiting.push(() => {
        if (code.isSolution) this.#recorder?.recordSync(code.id, line)
        resolve()
      })
      outbox.sync()
    })
  }

  /** Completes the oldest pending sync, on the simulator's `synced` event. */
  finishSync(): void {
    const { correlationId, waiting } = this.#syncs.shift()!
    this.#simulation.correlationId = correlationId
    this.#injector.afterAction(this.#code.id, 'sync', '')
    for (const done of waiting) done()
  }
}
