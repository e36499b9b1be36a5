import { types } from 'node:util'
import type { CodeError, CodeLocation } from './code-error.ts'

/** The most steps (loop iterations and function calls) that handling one event may take. */
const MAX_STEPS_PER_EVENT = 1_000_000
/** The most steps that a whole run may take, for every ten seconds of simulated time. */
const MAX_STEPS_PER_TEN_SECONDS = 50_000_000

/**
 * Code that catches more TypeErrors and ReferenceErrors than this while handling one event is taken to have a bug
 * inside a retry loop.
 */
const MAX_CAUGHT_PER_EVENT = 1000

/**
 * Indexes into the memory shared with the watchdog, the thread that kills a process which hangs. `beat` counts
 * heartbeats. `line` is the solution's line that last began a loop iteration or a function, or 0 while the exercise's
 * own code runs.
 */
export const WATCHDOG_CELLS = { beat: 0, line: 1 } as const

/**
 * Thrown to unwind the learner's or the exercise's code after a `CodeError`. Catching it does not help: it is thrown
 * again at the next loop iteration or function call.
 */
const HALT = new Error('the run has ended')

/**
 * A dummy error for `withCodeBlocked`. Instrumented code throws as soon as it is called while `codeError` is set, so
 * setting this keeps it from running.
 */
const CODE_BLOCKED: CodeError = { file: '', line: null, text: '' }

/**
 * The functions that compiled exercise code calls to report what it is doing. compile.ts inserts the calls as text, so
 * their names must match.
 */
export interface InstrumentationHooks {
  /** Called when a function is entered. Counts one step towards the limit that stops endless loops. */
  enterFunction(line: number): void
  /** Called at the start of each loop iteration, which also counts as a step. */
  loop(line: number): void
  /** Called when a `catch` block is entered, so that a bug which the block hides can be reported. */
  caught(error: unknown): void
  /**
   * `return x` is compiled to `return returns(line, x)`. Records the line that returned an object, and gives back
   * `value`.
   */
  returns(line: number, value: unknown): unknown
  /**
   * Called after an expression that may have changed a variable, so that the change can be attributed to `line`. Such
   * an expression is a statement of its own, or a call or increment that initialises a variable. Gives back `value`.
   */
  afterExpression(line: number, value: unknown): unknown
}

/**
 * Watches the code of an exercise as it runs, through the hooks that were compiled into it. It counts steps (loop
 * iterations and function calls), so that an endless loop is stopped at the same point on every computer. It also halts
 * the code after the run's first error, and notes errors that the solution catches.
 */
export class ExecutionMonitor {
  codeError: CodeError | null = null
  steps = 0
  /**
   * For each object that the code has returned, the line of its latest `return`. A replay uses it to show which line
   * produced a reply. Null unless the run is recorded.
   */
  returnLineByObject: WeakMap<object, number> | null = null
  /**
   * Of the errors that the solution has caught, the one most likely to be a bug: the first ReferenceError, or else the
   * first TypeError.
   */
  swallowedError: Error | null = null
  /**
   * Called with the line number after the solution has run a statement that may have changed a variable: an expression
   * statement, or a declaration initialised by a call or an increment.
   */
  onStatement: ((line: number) => void) | null = null
  #stepLimit = 0
  // The simulated second of the latest event.
  #second = 0
  /** The TypeErrors and ReferenceErrors that the solution has caught during the current event. */
  readonly #caught = new Set<Error>()
  // The loop to blame if the step limit is reached.
  #suspectLoop: CodeLocation | null = null
  readonly #watchdogMemory: Int32Array

  constructor(watchdogMemory: Int32Array) {
    this.#watchdogMemory = watchdogMemory
  }

  startRun(isRecorded: boolean): void {
    this.codeError = null
    this.steps = 0
    this.swallowedError = null
    this.onStatement = null
    this.returnLineByObject = isRecorded ? new WeakMap() : null
    this.#stepLimit = MAX_STEPS_PER_TEN_SECONDS
    this.#second = 0
    this.heartbeat()
  }

  /**
   * Sets the step limit for the next event. A longer run has more work to do, so its total limit grows with
   * `tenSecondPeriods`, its simulated length so far.
   */
  startEvent(tenSecondPeriods: number, nowMs: number): void {
    // Tell the watchdog that the code is not hanging whenever simulated time reaches a new second. Code that keeps time
    // moving but does too much work is stopped by the step limit below.
    const second = Math.floor(nowMs / 1000)
    if (second > this.#second) this.heartbeat()
    this.#second = second
    this.#stepLimit = Math.min(this.steps + MAX_STEPS_PER_EVENT, tenSecondPeriods * MAX_STEPS_PER_TEN_SECONDS)
    this.#suspectLoop = null
    if (this.#caught.size > 0) this.#caught.clear()
  }

  /** Tells the watchdog that the code is not stuck. */
  heartbeat(): void {
    Atomics.add(this.#watchdogMemory, WATCHDOG_CELLS.beat, 1)
  }

  /** Sets the run's error, unless it has one already. The code is unwound at its next step. */
  report(location: CodeLocation, text: string): void {
    this.codeError ??= { ...location, text }
  }

  /** Like `report`, but unwinds the code at once. */
  halt(location: CodeLocation, text: string): never {
    this.report(location, text)
    throw HALT
  }

  /**
   * Records a TypeError or ReferenceError that the solution has caught, and ignores other errors. Returns true once it
   * has caught more than `MAX_CAUGHT_PER_EVENT` in one event, which suggests a retry loop that hides a bug.
   */
  recordCaught(error: unknown): error is Error {
    if (!types.isNativeError(error) || !['TypeError', 'ReferenceError'].includes(error.name)) return false
    // Keep the first error, but prefer a ReferenceError. Code may catch a TypeError on purpose, whereas a
    // ReferenceError is almost always a bug.
    if (this.swallowedError === null || (this.swallowedError.name === 'TypeError' && error.name !== 'TypeError'))
      this.swallowedError = error
    return this.#caught.add(error).size > MAX_CAUGHT_PER_EVENT
  }

  /**
   * Runs `action`, and makes any of the learner's or the exercise's code that it calls throw at once. Returns undefined
   * if the action throws.
   */
  withCodeBlocked<Result>(action: () => Result): Result | undefined {
    const { codeError } = this
    this.codeError = CODE_BLOCKED
    try {
      return action()
    } catch {
      return undefined
    } finally {
      this.codeError = codeError
    }
  }

  /**
   * Runs code that is not part of the run, and halts it after `maxSteps`. Its steps and errors do not count towards the
   * run.
   */
  runUncounted<Result>(maxSteps: number, action: () => Result): { readonly result: Result; readonly steps: number } {
    const [codeError, steps, limit, loop] = [this.codeError, this.steps, this.#stepLimit, this.#suspectLoop]
    this.codeError = null
    this.#stepLimit = steps + maxSteps
    try {
      return { result: action(), steps: this.steps - steps }
    } finally {
      Object.assign(this, { codeError, steps })
      this.#stepLimit = limit
      this.#suspectLoop = loop
    }
  }

  /**
   * The hooks for the code of one file, except the hook for `catch` blocks, which `Realm` supplies. Only the learner's
   * file (`isSolution`) reports its lines to the watchdog and to `onStatement`.
   */
  hooksFor(file: string, isSolution: boolean): Omit<InstrumentationHooks, 'caught'> {
    const step = (line: number): void => {
      if (this.codeError !== null) throw HALT
      this.#watchdogMemory[WATCHDOG_CELLS.line] = isSolution ? line : 0
      if (++this.steps > this.#stepLimit)
        this.halt(
          this.#suspectLoop ?? { file, line },
          'This looks like an endless loop; end it, or let time pass in it with "await machine.sleep(10)".',
        )
    }
    return {
      enterFunction: step,
      loop: line => {
        // Of the loops that iterate shortly before the limit, blame the one with the lowest line number. If an inner
        // loop were endless, the loop around it would not be iterating any more.
        const isNearLimit = this.steps > this.#stepLimit - MAX_STEPS_PER_EVENT / 10
        if (isNearLimit && line < (this.#suspectLoop?.line ?? Infinity)) this.#suspectLoop = { file, line }
        step(line)
      },
      afterExpression: (line, value) => {
        if (isSolution) this.onStatement?.(line)
        return value
      },
      returns: (line, value) => {
        if (typeof value === 'object' && value !== null) this.returnLineByObject?.set(value, line)
        return value
      },
    }
  }
}
