import type { CodeErrorInfo, CodeLocation } from './code-error.ts'

/** A step is a loop iteration or a function call. */
const MAX_STEPS_PER_EVENT = 1_000_000
/** A run's budget grows by this much with every ten simulated seconds that it begins. */
const STEP_ALLOWANCE_PER_TEN_SECONDS = 50_000_000

/** A solution that catches more TypeErrors and ReferenceErrors is probably retrying buggy code for ever. */
const MAX_CAUGHT_PER_EVENT = 1000

/**
 * Indexes into the memory shared with the watchdog, the thread that kills the judge's process if it hangs. `beat`
 * counts heartbeats. `line` is the line on which the learner's code last began a loop iteration or a function, or 0
 * while other code runs.
 */
export const WATCHDOG_MEMORY_INDEXES = { beat: 0, line: 1 } as const

/**
 * Thrown to unwind instrumented code once `codeError` is set. If the code catches it, it is thrown again at the next
 * loop iteration or call.
 */
const HALT = new Error('the run has ended')

/** A dummy `codeError` for `withCodeBlocked`. While any error is set, instrumented code throws as soon as it runs. */
const CODE_BLOCKED: CodeErrorInfo = { file: '', line: null, text: '' }

/**
 * The functions through which instrumented code reports what it does. compile.ts refers to them by name inside strings,
 * so rename them there too.
 */
export interface InstrumentationHooks {
  enterFunction(line: number): void
  enterLoopBody(line: number): void
  /** Lets an error that a `catch` block swallows be reported. */
  enterCatch(error: unknown): void
  /** Traces a reply object to its line. Returns `value`. */
  beforeReturn(line: number, value: unknown): unknown
  /** Attributes a change of a variable to `line`. Returns `value`. */
  afterExpression(line: number, value: unknown): unknown
}

/**
 * Stops endless loops, and collects details that explain a run. It counts steps rather than time, so a loop is stopped
 * at the same point on every computer. Once `codeError` is set, all instrumented code is halted.
 */
export class ExecutionMonitor {
  codeError: CodeErrorInfo | null = null
  steps = 0
  /** The line that last returned each object, for a replay to show. Null unless the run is being recorded. */
  returnLineByObject: WeakMap<object, number> | null = null
  /** A caught ReferenceError or TypeError, which is shown if the run fails, because the `catch` may be hiding a bug. */
  swallowedError: Error | null = null
  /**
   * Called after each statement of the solution that may change a variable, to find the line that breaks an invariant.
   */
  onStatement: ((line: number) => void) | null = null
  #stepLimit = 0
  #latestSimulatedSecond = 0
  readonly #caughtInEvent = new Set<Error>()
  /** The location of the loop to report as endless if the code exceeds `#stepLimit`. */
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
    this.#stepLimit = STEP_ALLOWANCE_PER_TEN_SECONDS
    this.#latestSimulatedSecond = 0
    this.heartbeat()
  }

  startEvent(tenSecondPeriodsBegun: number, nowMs: number): void {
    // Keeps the watchdog from killing a long run that is still making progress.
    const second = Math.floor(nowMs / 1000)
    if (second > this.#latestSimulatedSecond) this.heartbeat()
    this.#latestSimulatedSecond = second
    const runStepBudget = tenSecondPeriodsBegun * STEP_ALLOWANCE_PER_TEN_SECONDS
    this.#stepLimit = Math.min(this.steps + MAX_STEPS_PER_EVENT, runStepBudget)
    this.#suspectLoop = null
    if (this.#caughtInEvent.size > 0) this.#caughtInEvent.clear()
  }

  /** For code that runs in another process, which counts its own steps and limits those of one event. */
  addSteps(steps: number, file: string): void {
    this.steps += steps
    if (this.steps > this.#stepLimit)
      this.report({ file, line: null }, 'The code takes too many steps in one run; look for work that keeps growing.')
  }

  heartbeat(): void {
    Atomics.add(this.#watchdogMemory, WATCHDOG_MEMORY_INDEXES.beat, 1)
  }

  /** Only the first error is kept. The running code throws at its next loop iteration or call. */
  report(location: CodeLocation, text: string): void {
    this.codeError ??= { ...location, text }
  }

  halt(location: CodeLocation, text: string): never {
    this.report(location, text)
    throw HALT
  }

  recordCaught(error: Error): void {
    // Code may catch a TypeError on purpose, whereas a ReferenceError is almost always a bug.
    if (this.swallowedError === null || (this.swallowedError.name === 'TypeError' && error.name !== 'TypeError'))
      this.swallowedError = error
    this.#caughtInEvent.add(error)
  }

  get hasCaughtTooMany(): boolean {
    return this.#caughtInEvent.size > MAX_CAUGHT_PER_EVENT
  }

  /**
   * Runs `action` while all instrumented code throws on entry, so that formatting a value cannot run the learner's
   * `toString`, for example. Returns undefined if the action throws.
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
   * Runs an observer, such as a `machine.inspect` callback, and halts it after `maxSteps` loop iterations and calls. It
   * uses none of the run's budget, and leaves the run's `codeError` unchanged. Any exception reaches the caller.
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

  hooksFor(file: string, isSolution: boolean): Omit<InstrumentationHooks, 'enterCatch'> {
    const step = (line: number): void => {
      if (this.codeError !== null) throw HALT
      this.#watchdogMemory[WATCHDOG_MEMORY_INDEXES.line] = isSolution ? line : 0
      if (++this.steps > this.#stepLimit)
        this.halt(
          this.#suspectLoop ?? { file, line },
          'This looks like an endless loop; end it, or let time pass in it with "await machine.sleep(10)".',
        )
    }
    return {
      enterFunction: step,
      enterLoopBody: line => {
        // Of the loops that still iterate near the limit, blame the topmost, because the others are probably nested in
        // it.
        const isNearLimit = this.steps > this.#stepLimit - MAX_STEPS_PER_EVENT / 10
        if (isNearLimit && line < (this.#suspectLoop?.line ?? Infinity)) this.#suspectLoop = { file, line }
        step(line)
      },
      afterExpression: (line, value) => {
        this.onStatement?.(line)
        return value
      },
      beforeReturn: (line, value) => {
        if (typeof value === 'object' && value !== null) this.returnLineByObject?.set(value, line)
        return value
      },
    }
  }
}
