import type { MachineProcess } from '../run/machine/machine-process.ts'

/**
 * The most steps (loop iterations and function calls) that a `machine.inspect` callback may take in this tracker. The
 * limit is low because the tracker calls it after every statement. A slower callback can still show its variables (see
 * `MAX_STEPS_PER_SNAPSHOT`), but no line is cited for their changes.
 */
const MAX_STEPS_PER_CALLBACK = 10_000

/**
 * A cheap stand-in for a value, always in two parts: an array's length and last item, or any other value and undefined.
 * Comparing the parts with `===` misses other changes inside an object, but is fast enough to do after every statement.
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

  /** Null if the line is unknown. `variable` is undefined if the exercise's invariant check has not named one. */
  lineOfLastChange(machine: string, variable: string | undefined): number | null {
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
      // The callback may throw while the variables are only half updated. `VariableInspector` reports a callback that
      // still throws once the event is over.
    } finally {
      this.#isReading = false
    }
  }
}
