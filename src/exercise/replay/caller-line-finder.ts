/** Enough stack frames for the solution's handler and a few helpers, plus those of netsplit's own code. */
const MAX_FRAMES = 12

/**
 * The line numbers of the stack frames in the solution and the exercise's files, innermost first, including async
 * frames. It reads the call sites directly, because formatting a stack trace is slow.
 */
const linesOnStack = (): readonly number[] => {
  const { prepareStackTrace, stackTraceLimit } = Error
  Error.stackTraceLimit = MAX_FRAMES
  Error.prepareStackTrace = (_, frames) => frames
  const frames = new Error().stack as unknown as readonly NodeJS.CallSite[]
  Object.assign(Error, { prepareStackTrace, stackTraceLimit })
  return frames.flatMap(frame => (frame.getFileName()?.startsWith('exercise-file-') && frame.getLineNumber()) || [])
}

/**
 * Finds the line of the solution that made the current call to the `machine` API, such as `machine.send`, so that the
 * story can cite that line.
 */
export class CallerLineFinder {
  readonly #lines: readonly string[]
  /**
   * When a helper such as a retry loop sends after an `await`, its caller may be gone from the stack. `find` then uses
   * the caller's line that is remembered here.
   */
  readonly #lastCallerOfHelper = new Map<string, number>()
  /**
   * For each message type or disk key, the one line of the solution that contains it as a string literal. Null if
   * several lines contain it, or none.
   */
  readonly #onlyLineByTypeOrKey = new Map<string, number | null>()
  /**
   * Results of `find`, by its arguments. A line of the solution is cached only if it calls the `machine` API directly
   * and is the only line with `typeOrKey` as a literal, because then no other line can be the answer.
   */
  readonly #cachedLines = new Map<string, number>()

  constructor(source: string) {
    this.#lines = source.split(/\r\n?|\n/)
  }

  /**
   * Returns the innermost line on the stack that contains `typeOrKey` (a message type or a disk key) as a string
   * literal, or else the innermost line. For `retry('charge')`, this finds that call rather than a line inside `retry`.
   *
   * `activityId` identifies the machine and the request that it is working on. A line remembered for one activity is
   * not reused for another.
   */
  find(typeOrKey: string | undefined, activityId: string): number | null {
    // Without this cache, recording a long run with many messages would spend a third of its time on stack traces.
    const cached = this.#cachedLines.get(`${activityId} ${typeOrKey}`)
    if (cached !== undefined) return cached
    const lines = linesOnStack()
    const [innermost = null] = lines
    if (typeOrKey === undefined || innermost === null) return innermost
    const caller = lines.find(line => this.#mentions(line, typeOrKey))
    if (caller === innermost && caller === this.#onlyLineWith(typeOrKey))
      this.#cachedLines.set(`${activityId} ${typeOrKey}`, caller)
    if (caller === innermost) return caller
    // The API was called from a helper.
    const key = `${activityId} ${typeOrKey} ${innermost}`
    if (caller !== undefined) this.#lastCallerOfHelper.set(key, caller)
    return this.#lastCallerOfHelper.get(key) ?? innermost
  }

  #onlyLineWith(typeOrKey: string): number | null {
    if (!this.#onlyLineByTypeOrKey.has(typeOrKey)) {
      const lines = this.#lines.flatMap((_, index) => (this.#mentions(index + 1, typeOrKey, 0) ? index + 1 : []))
      this.#onlyLineByTypeOrKey.set(typeOrKey, lines.length === 1 ? lines[0]! : null)
    }
    return this.#onlyLineByTypeOrKey.get(typeOrKey) ?? null
  }

  // Whether the source line contains `typeOrKey`, a message type or disk key, as a string literal. If the line ends
  // with `(` or `,`, the call's arguments continue below, so up to `moreLines` further lines are searched. Registering
  // a handler with `.on(` does not count.
  #mentions(line: number, typeOrKey: string, moreLines = 3): boolean {
    const text = this.#lines[line - 1] ?? ''
    if ([`'${typeOrKey}'`, `"${typeOrKey}"`, `\`${typeOrKey}\``].some(literal => text.includes(literal)))
      return !text.slice(0, text.lastIndexOf(typeOrKey) - 1).endsWith('.on(')
    return moreLines > 0 && /[(,]$/.test(text.trimEnd()) && this.#mentions(line + 1, typeOrKey, moreLines - 1)
  }
}
