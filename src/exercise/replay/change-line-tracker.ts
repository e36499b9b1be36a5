import type { RunningCode } from '../run/machine/running-code.ts'

/** The most loop iterations and function calls that one call of the `machine.inspect` callback may make. */
const MAX_STEPS = 10_000

/**
 * The value itself, or for an array its length and last item. Comparing these with `===` misses other changes inside an
 * object, but is cheap enough to do after every statement.
 */
const fingerprintOf = (value: unknown): readonly unknown[] =>
  Array.isArray(value) ? [value.length, value.at(-1)] : [value, undefined]

/**
 * Tracks which line of the solution last changed each inspected variable (one that the `machine.inspect` callback
 * returns), by checking them after every statement.
 */
export class ChangeLineTracker {
  readonly #changes = new Map<string, { readonly fingerprint: readonly unknown[]; readonly line: number | null }>()
  #isReading = false

  /** The line that last changed the variable `field` of a machine. Null if that is unknown, or no variable is named. */
  lineOf(machine: string, field: string | undefined): number | null {
    return this.#changes.get(`${machine} ${field}`)?.line ?? null
  }

  afterStatement({ id, inspector, realm }: RunningCode, line: number): void {
    if (inspector === null || this.#isReading) return
    this.#isReading = true
    try {
      for (const [field, value] of Object.entries(realm.monitor.runUncounted(MAX_STEPS, inspector).result as object)) {
        const [key, fingerprint] = [`${id} ${field}`, fingerprintOf(value)]
        const previous = this.#changes.get(key)
        if (!previous?.fingerprint.every((part, index) => part === fingerprint[index]))
          this.#changes.set(key, { fingerprint, line })
      }
    } catch {
      // The callback may throw in the middle of an event, when the solution's variables are only half updated. Skip
      // this reading.
    } finally {
      this.#isReading = false
    }
  }
}
