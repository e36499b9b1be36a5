import type { DiskEntry, RecordedMachineState } from '../run/recording.ts'
import type { Snapshotter } from './snapshot.ts'

const MAX_KEYS = 40

/** The JSON text of a key's value; undefined if it has none. */
type JsonText = string | undefined

/** Mirrors one machine's disk for a recording. */
export class DiskTracker {
  readonly #snapshots: Snapshotter
  /** The value that a key would have after a crash. */
  readonly #readDurable: (key: string) => JsonText
  readonly #values = new Map<string, string>()
  readonly #unsynced = new Set<string>()
  /** Holds at most `MAX_KEYS` entries. A key that was hidden to make room reappears at its next write. */
  readonly #shownEntries = new Map<string, DiskEntry>()

  constructor(snapshots: Snapshotter, readDurable: (key: string) => JsonText) {
    this.#snapshots = snapshots
    this.#readDurable = readDurable
  }

  get state(): Pick<RecordedMachineState, 'disk' | 'omittedKeyCount'> {
    const disk = [...this.#shownEntries.values()]
    return { disk, omittedKeyCount: this.#values.size - disk.filter(({ key }) => this.#values.has(key)).length }
  }

  /** Records a write, or a deletion if `json` is undefined. Returns false if the key already had this value. */
  set(key: string, json: JsonText): boolean {
    if (this.#values.get(key) === json) return false
    this.#put(key, json)
    return true
  }

  get unsyncedKeys(): readonly string[] {
    return [...this.#unsynced]
  }

  refreshUnsynced(): void {
    // `#put` compares the value with the durable one, and updates `#unsynced`.
    for (const key of [...this.#unsynced]) this.#put(key, this.#values.get(key))
  }

  /** Returns the keys whose writes were lost. */
  recordCrash(): readonly string[] {
    // Without this, keys whose sync finished while the machine was paused would be reported as lost.
    this.refreshUnsynced()
    const keys = [...this.#unsynced]
    for (const key of keys)
      this.#put(key, this.#readDurable(key), { value: this.#snapshot(key, this.#values.get(key)) })
    return keys
  }

  #snapshot(key: string, json: JsonText): unknown {
    return json === undefined ? undefined : this.#snapshots.take(JSON.parse(json), this.#shownEntries.get(key)?.value)
  }

  /** `lost` is the value that a crash wiped. */
  #put(key: string, json: JsonText, lost?: DiskEntry['lost']): void {
    const durable = this.#readDurable(key)
    if (json === undefined) this.#values.delete(key)
    else this.#values.set(key, json)
    if (json === durable) this.#unsynced.delete(key)
    else this.#unsynced.add(key)
    const unsynced = json === durable ? undefined : { durable: this.#snapshot(key, durable) }
    if (json === undefined && !unsynced && !lost) this.#shownEntries.delete(key)
    else
      this.#shownEntries.set(key, {
        key,
        value: this.#snapshot(key, json),
        ...(unsynced && { unsynced }),
        ...(lost && { lost }),
      })
    if (this.#shownEntries.size <= MAX_KEYS) return
    const keys = [...this.#shownEntries.keys()]
    this.#shownEntries.delete(keys.find(other => other !== key && !this.#unsynced.has(other)) ?? keys[0]!)
  }
}
