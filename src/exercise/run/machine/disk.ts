import type { Data } from '../../../../lessons/exercises/netsplit.d.ts'
import { type DiskContents, prefixedDiskKey } from '../disk-contents.ts'
import type { FaultInjector } from '../faults/fault-injector.ts'
import type { ExerciseRecorder } from '../recorder.ts'
import type { ExerciseSimulation } from '../simulation.ts'
import type { MachineProcess } from './machine-process.ts'

/** The calls of `disk.sync` that a machine has made while handling one event. The simulator completes them together. */
interface SyncBatch {
  /** Identifies the simulator event that started this batch. Each event has its own outbox object. */
  readonly outbox: MachineProcess['outbox']
  /** Messages that are sent after the sync are attributed to the cause of the first `disk.sync` call. */
  readonly originId: string
  readonly waiting: (() => void)[]
}

/** The simulator decides which of the disk's contents survive a crash. */
export class MachineDisk {
  /** Oldest first. The simulator will send one `synced` event for each batch. */
  readonly #pendingSyncs: SyncBatch[] = []
  readonly #contents: DiskContents
  readonly #process: MachineProcess
  readonly #simulation: ExerciseSimulation
  readonly #injector: FaultInjector
  readonly #recorder: ExerciseRecorder | null

  constructor(
    contents: DiskContents,
    machineProcess: MachineProcess,
    simulation: ExerciseSimulation,
    injector: FaultInjector,
    recorder: ExerciseRecorder | null,
  ) {
    this.#contents = contents
    this.#process = machineProcess
    this.#simulation = simulation
    this.#injector = injector
    this.#recorder = recorder
  }

  get(key: string): Data {
    const json = this.#contents[prefixedDiskKey(key)]
    return json === undefined ? undefined : this.#process.realm.intrinsics.parse(json)
  }

  jsonByKey(): Record<string, string> {
    const prefixLength = prefixedDiskKey('').length
    return Object.fromEntries(Object.entries(this.#contents).map(([key, json]) => [key.slice(prefixLength), json]))
  }

  set(key: string, value: unknown): void {
    const machineProcess = this.#process
    const property = prefixedDiskKey(key)
    if (value === undefined) delete this.#contents[property]
    else this.#contents[property] = machineProcess.serialize(value, 'The value for', `${key}`)
    this.#recorder?.beforeAction(machineProcess)
    if (machineProcess.isSolution)
      this.#recorder?.recordWrite(machineProcess.id, `${key}`, this.#contents[property], machineProcess.line(`${key}`))
    this.#injector.afterAction(machineProcess.id, 'write', key)
  }

  /** Resolves when the writes so far would survive a crash. */
  sync(): Promise<void> {
    const machineProcess = this.#process
    machineProcess.spendQuota('syncs')
    const line = machineProcess.line()
    return new machineProcess.realm.intrinsics.Promise<void>(resolve => {
      const { outbox } = machineProcess
      if (this.#pendingSyncs.at(-1)?.outbox !== outbox)
        this.#pendingSyncs.push({ outbox, originId: this.#simulation.originId, waiting: [] })
      this.#pendingSyncs.at(-1)?.waiting.push(() => {
        if (machineProcess.isSolution) this.#recorder?.recordSync(machineProcess.id, line)
        resolve()
      })
      outbox.sync()
    })
  }

  finishSync(): void {
    const { originId, waiting } = this.#pendingSyncs.shift()!
    this.#simulation.originId = originId
    this.#injector.afterAction(this.#process.id, 'sync', '')
    for (const done of waiting) done()
  }
}
