import type { MachineProcess } from '../run/machine/machine-process.ts'

/**
 * The most steps (loop iterations and function calls) that a `machine.inspect` callback may take in this tracker. The
 * limit is low because the tracker calls it after every statement. A slower callback can still show its variables (see
 * `MAX_STEPS_PER_SNAPSHOT`), but no line is cited for their changes.
 */
const MAX_STEPS_PER_CALLBACK = 10_000

/**
 * A digest of a value that is cheap enough to compare after every statement: `[length, lastItem]` for an array, and
 * `[value, undefined]` for anything else. A `push` changes the fingerprint, but `object.field = 1` goes unnoticed.
 */
type Fingerprint = readonly [unknown, unknown]

const fingerprintOf = (value: unknown): Fingerprint =>
  Array.isArray(value) ? [value.length, value.at(-1)] : [value, undefined]

const isSameFingerprint = (a: Fingerprint, b: Fingerprint): boolean => a[0] === b[0] && a[1] === b[1]

/**
 * Tracks which line of the solution last changed each variable that the `machine.inspect` callback returns. After every
 * statement it reads those variables, and compares a cheap fingerprint of each with the previous one.
 */
export class VariableChangeTracker {
  readonly #changes = new Map<string, { readonly fingerprint: Fingerprint; readonly line: number | null }>()
  #isReading = false

  /** Returns the line of the solution that last changed `variable` on `machine`, or null if no line is known. */
  lineOfLastChange(machine: string, variable: string): number | null {
    return this.#changes.get(`${machine} ${variable}`)?.line ?? null
  }

  afterStatement({ id, inspectCallback, realm }: MachineProcess, line: number): void {
    if (inspectCallback === null || this.#isReading) return
    this.#isReading = true
    try {
      for (const [variable, value] of Object.entries(
        realm.monitor.runUncounted(MAX_STEPS_PER_CALLBACK, inspectCallback).result as object,
      )) {
        const [key, fingerprint] = [`${id} ${variable}`, fingerprintOf(value)]
        const previous = this.#changes.get(key)
        if (previous === undefined || !isSameFingerprint(previous.fingerprint, fingerprint))
          this.#changes.set(key, { fingerprint, line })
      }
    } catch {
      // Ignore errors from the learner's `machine.inspect` callback. We call the callback in the middle of an event
      // handler, when the machine's state may be inconsistent.
    } finally {
      this.#isReading = false
    }
  }
}
