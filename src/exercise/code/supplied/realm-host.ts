import { createRequire } from 'node:module'
import { inspect, types } from 'node:util'

// Exercise code runs in a realm, a `node:vm` context with its own globals. The `install...` functions and module
// factories in this folder are evaluated inside the realm from their source text, so that their objects and promises
// belong to the realm. They can use nothing but their arguments and the realm's globals.

/**
 * One simulated machine's timers, clocks, random numbers and console. Globals such as `setTimeout` and `Date.now`
 * delegate to the runtime of whichever machine is running.
 */
export interface MachineRuntime {
  /** Whether the machine runs the learner's code, rather than code that the exercise provides. */
  readonly isSolution: boolean
  /** The machine's wall clock, as `Date.now` returns it. */
  dateMs(): number
  /** The simulated time since the machine last started, as `performance.now` returns it. */
  uptimeMs(): number
  random(): number
  /** Starts a timer and returns its id. `ms` is whatever the machine's code has passed, and need not be a number. */
  startTimer(ms: unknown, action: () => unknown, repeats: boolean): number
  stopTimer(id: number): void
  log(values: readonly unknown[]): void
  /** Ends the run with this error message. */
  halt(text: string): never
}

/**
 * Loads `assert` and `crypto` on demand. Few solutions need them, and start-up time matters because the judge starts a
 * new process whenever the learner saves.
 */
const lazyRequire = createRequire(import.meta.url)

/**
 * Creates the helpers that netsplit passes into the realm, the isolated `node:vm` context in which an exercise's code
 * runs. The helpers give access to parts of Node.js and to the simulation.
 *
 * `currentRuntime` must return the timers and clocks of the simulated machine that is running, or throw if none is.
 */
export const createRealmHost = (currentRuntime: () => MachineRuntime) => ({
  currentRuntime,
  /**
   * Adds or replaces properties of `target`. Like built-in properties they are not enumerable, so `for...in` does not
   * see them.
   */
  define: (target: object, properties: object): void => {
    for (const [key, value] of Object.entries(properties))
      Object.defineProperty(target, key, { value, writable: true, enumerable: false, configurable: true })
  },
  Buffer,
  TextDecoder,
  atob,
  btoa,
  isError: types.isNativeError,
  /** Formats a value as text, for messages. */
  describe: (value: unknown): string => inspect(value, { breakLength: Infinity, customInspect: false }),
  /** Loads `node:assert` on first use. */
  assert: (): typeof import('node:assert') => lazyRequire('node:assert'),
  /** Loads `node:crypto` on first use. */
  crypto: (): typeof import('node:crypto') => lazyRequire('node:crypto'),
})

/**
 * The helpers that netsplit passes into the realm, the isolated `node:vm` context in which an exercise's code runs.
 * They include parts of Node.js, such as `Buffer` and `crypto`, and the timers and clocks of the running machine.
 */
export type RealmHost = ReturnType<typeof createRealmHost>
