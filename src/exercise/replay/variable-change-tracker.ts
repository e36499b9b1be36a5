import type { MachineProcess } from '../run/machine/machine-process.ts'

/**
 * The most steps (loop iterations and function calls) that a `machine.inspect` callback may take in this tracker. The
 * limit is low because the tracker calls it after every statement. A slower callback can still show its variables (see
 * `MAX_STEPS_PER_SNAPSHOT`), but no line is cited for their changes.
 */
const MAX_STEPS_PER_CALLBACK = 10_000

/**
 * A cheap stand-in for a value: the value itself or, for an array, its length and last item. Comparing fingerprints
 * with `===` misses other changes inside an object, but is fast enough to do after every statement.
 */
const fingerprintOf = (value: unknown): readonly unknown[] =>
  Array.isArray(value) ? [value.length, value.at(-1)] : [value, undefined]

/**
 * Tracks which line of the solution last changed each variable that the `machine.inspect` callback returns. It does so
 * by reading those variables after every statement.
 */
export class VariableChangeTracker {
  readonly #changes = new Map<string, { readonly fingerprint: readonly unknown[]; readonly line: number | null }>()
  #isReading = false

  /** Null if the line is unknown, or if `field`, the variable's name, is undefined. */
  lineOfLastChange(machine: string, field: string | undefined): number | null {
    return this.#changes.get(`${machine} ${field}`)?.line ?? null
  }

  afterStatement({ id, inspectCallback, realm }: MachineProcess, line: number): void {
    if (inspectCallback === null || this.#isReading) return
    this.#isReading = true
    try {
      for (const [field, value] of Object.entries(
        realm.monitor.runUncounted(MAX_STEPS_PER_CALLBACK, inspectCallback).result as object,
      )) {
        const [key, fingerprint] = [`${id} ${field}`, fingerprintOf(value)]
        const previous = this.#changes.get(key)
        if (!previous?.fingerprint.every((part, index) => part === fingerprint[index]))
          this.#changes.set(key, { fingerprint, line })
      }
    } catch {
      // Ignore the error. The `machine.inspect` callback may throw while the variables are only half updated.
    } finally {
      this.#isReading = false
    }
  }
}
