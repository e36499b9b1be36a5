import { isDeepStrictEqual, types } from 'node:util'
import type { MachineProcess } from '../run/machine/machine-process.ts'

/**
 * The limit is low because the `machine.inspect` callback runs after every statement. A slower callback still shows its
 * variables, but no line is cited for their changes.
 */
const MAX_STEPS_PER_CALLBACK = 10_000
/** A larger collection is too slow to compare after every statement, so no line is cited for its changes. */
const MAX_ITEMS = 500

/** A shallow copy: it notices `log[2] = entry` and `votes.add(id)`, but not `log[2].term = 1`. */
const itemsOf = (value: unknown): readonly unknown[] | null => {
  if (typeof value !== 'object' || value === null) return [value]
  if (Array.isArray(value)) return value.length > MAX_ITEMS ? null : [...value]
  if (types.isSet(value) || types.isMap(value)) return value.size > MAX_ITEMS ? null : [...value.entries()].flat()
  const entries = Object.entries(value)
  return entries.length > MAX_ITEMS ? null : entries.flat()
}

/** Items are also compared by value, because a callback such as `log.map(...)` makes new ones each time. */
const startsWith = (items: readonly unknown[], prefix: readonly unknown[]): boolean =>
  prefix.length <= items.length &&
  prefix.every((item, index) => item === items[index] || isDeepStrictEqual(item, items[index]))

export interface ChangeLines {
  readonly last: number
  /** For an array, the first line that removed or replaced an item. */
  readonly removal: number | undefined
}

/**
 * Finds the lines of the solution that change its inspected variables during one event, by reading them after every
 * assignment and statement. A change that it does not see happen gets no line.
 */
export class VariableChangeTracker {
  readonly #items = new WeakMap<MachineProcess, Map<string, readonly unknown[] | null>>()
  #lines = new Map<string, ChangeLines>()
  #isReading = false

  /** The changes since `startEvent`, by variable. */
  get lines(): ReadonlyMap<string, ChangeLines> {
    return this.#lines
  }

  startEvent(machineProcess: MachineProcess): void {
    machineProcess.realm.monitor.onStatement = line => this.#read(machineProcess, line)
  }

  endEvent({ realm }: MachineProcess): void {
    realm.monitor.onStatement = null
    this.#lines = new Map()
  }

  #read(machineProcess: MachineProcess, line: number): void {
    const { inspectCallback, realm } = machineProcess
    if (inspectCallback === null || this.#isReading) return
    const previous = this.#items.get(machineProcess)
    this.#isReading = true
    try {
      const state = realm.monitor.runUncounted(MAX_STEPS_PER_CALLBACK, inspectCallback).result as object
      const current = new Map<string, readonly unknown[] | null>()
      for (const [variable, value] of Object.entries(state)) {
        const [before, items] = [previous?.get(variable), itemsOf(value)]
        current.set(variable, items)
        if (!before || !items) continue
        const keepsAll = startsWith(items, before)
        if (keepsAll && items.length === before.length) continue
        const removal = this.#lines.get(variable)?.removal ?? (Array.isArray(value) && !keepsAll ? line : undefined)
        this.#lines = new Map(this.#lines).set(variable, { last: line, removal })
      }
      this.#items.set(machineProcess, current)
    } catch {
      // In the middle of a handler the state may be inconsistent, so the callback may throw. Start afresh, or the next
      // line would be blamed for what this one has changed.
      this.#items.delete(machineProcess)
    } finally {
      this.#isReading = false
    }
  }
}
