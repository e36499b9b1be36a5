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
 *
 * The most useful line is the one that spells out the message type or disk key (`typeOrKey`). If the solution sends
 * through a helper, as in `retry('charge')`, that call says more than the `machine.send` inside `retry`.
 */
export class CallerLineFinder {
  readonly #lines: readonly string[]
  /**
   * The line from which a helper was last called, such as that of `retry('charge')`. The key is made of the arguments
   * of `find` and the line inside the helper.
   */
  readonly #lastCallerOfHelper = new Map<string, number>()
  /** A cache for `#onlyLineWith`. */
  readonly #onlyLineByTypeOrKey = new Map<string, number | null>()
  /** Results of `find` that are safe to reuse without reading the stack. The key is made of the arguments of `find`. */
  readonly #cachedLines = new Map<string, number>()

  constructor(source: string) {
    this.#lines = source.split(/\r\n?|\n/)
  }

  /**
   * Returns the first of these that exists:
   * - the innermost line on the stack that has `typeOrKey`, a message type or a disk key, as a string literal
   * - the line that an earlier call from the same helper found in that way
   * - the innermost line on the stack
   *
   * `activityId` identifies the machine and the request that it is working on. Only earlier calls with the same id
   * count, because another request may reach the helper from another line.
   */
  find(typeOrKey: string | undefined, activityId: string): number | null {
    // Without this cache, recording a long run with many messages would spend a third of its time on stack traces.
    const cached = this.#cachedLines.get(`${activityId} ${typeOrKey}`)
    if (cached !== undefined) return cached
    const lines = linesOnStack()
    const [innermost = null] = lines
    if (typeOrKey === undefined || innermost === null) return innermost
    const caller = lines.find(line => this.#mentions(line, typeOrKey))
    if (caller === innermost) {
      // If no other line has the literal, later calls would find this line too.
      if (caller === this.#onlyLineWith(typeOrKey)) this.#cachedLines.set(`${activityId} ${typeOrKey}`, caller)
      return caller
    }
    // The innermost line lacks the literal, so it is in a helper, such as a retry loop. After an `await`, the helper's
    // caller may be gone from the stack. It is then most likely the caller that was seen at the previous attempt.
    const key = `${activityId} ${typeOrKey} ${innermost}`
    if (caller !== undefined) this.#lastCallerOfHelper.set(key, caller)
    return this.#lastCallerOfHelper.get(key) ?? innermost
  }

  /** The one line of the solution that has `typeOrKey` as a string literal. Null if several lines have it, or none. */
  #onlyLineWith(typeOrKey: string): number | null {
    if (!this.#onlyLineByTypeOrKey.has(typeOrKey)) {
      const lines = this.#lines.flatMap((_, index) => (this.#mentions(index + 1, typeOrKey, 0) ? index + 1 : []))
      this.#onlyLineByTypeOrKey.set(typeOrKey, lines.length === 1 ? lines[0]! : null)
    }
    return this.#onlyLineByTypeOrKey.get(typeOrKey) ?? null
  }

  /**
   * Whether the source line contains `typeOrKey` as a string literal. If the line ends with `(` or `,`, the call's
   * arguments continue below, so up to `moreLines` further lines are searched. A line such as `.on('charge', ...)` does
   * not count, because it receives that message rather than sends it.
   */
  #mentions(line: number, typeOrKey: string, moreLines = 3): boolean {
    const text = this.#lines[line - 1] ?? ''
    if ([`'${typeOrKey}'`, `"${typeOrKey}"`, `\`${typeOrKey}\``].some(literal => text.includes(literal)))
      return !text.slice(0, text.lastIndexOf(typeOrKey) - 1).endsWith('.on(')
    return moreLines > 0 && /[(,]$/.test(text.trimEnd()) && this.#mentions(line + 1, typeOrKey, moreLines - 1)
  }
}
