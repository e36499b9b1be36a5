/** Enough for a handler, a few helpers and the frames of netsplit between them. */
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
 * Finds the line of the solution that has called into netsplit, for example to send a message, so that the story can
 * point at it.
 */
export class CallerLineFinder {
  readonly #lines: readonly string[]
  /** The calling line that was last seen on the stack, by context, literal and innermost line. */
  readonly #lastCallers = new Map<string, number>()
  /**
   * For each literal, the only line of the solution that contains it. Null if there are several such lines, or none.
   */
  readonly #onlyLineByLiteral = new Map<string, number | null>()
  /**
   * Results that need no further stack trace, by context and literal. A line is cached once it has made the call
   * itself, if no other line contains the literal.
   */
  readonly #cachedLines = new Map<string, number>()

  constructor(source: string) {
    this.#lines = source.split(/\r\n?|\n/)
  }

  /**
   * Returns the innermost line on the stack whose source contains `literal` in quotes, or else the innermost line.
   * `literal` is a message type or a disk key. For `retry('charge')`, this finds that call rather than a line inside
   * `retry`.
   *
   * `context` identifies the machine and the request or event that it is working on.
   */
  find(literal: string | undefined, context: string): number | null {
    // Without this cache, a run with minutes of gossip would spend a third of its time on stack traces.
    const cached = this.#cachedLines.get(`${context} ${literal}`)
    if (cached !== undefined) return cached
    const lines = linesOnStack()
    const [innermost = null] = lines
    if (literal === undefined || innermost === null) return innermost
    const caller = lines.find(line => this.#mentions(line, literal))
    if (caller === innermost && caller === this.#onlyLineWith(literal))
      this.#cachedLines.set(`${context} ${literal}`, caller)
    if (caller === innermost) return caller
    // The innermost line is in a helper, such as a retry loop. A caller that does not await the helper is on the stack
    // only for the first attempt, so remember the caller for later attempts.
    const key = `${context} ${literal} ${innermost}`
    if (caller !== undefined) this.#lastCallers.set(key, caller)
    return this.#lastCallers.get(key) ?? innermost
  }

  #onlyLineWith(literal: string): number | null {
    if (!this.#onlyLineByLiteral.has(literal)) {
      const lines = this.#lines.flatMap((_, index) => (this.#mentions(index + 1, literal, 0) ? index + 1 : []))
      this.#onlyLineByLiteral.set(literal, lines.length === 1 ? lines[0]! : null)
    }
    return this.#onlyLineByLiteral.get(literal) ?? null
  }

  // Whether the line, or the arguments that continue it, contain `literal` in quotes. Registering a handler with `.on(`
  // does not count.
  #mentions(line: number, literal: string, moreLines = 3): boolean {
    const text = this.#lines[line - 1] ?? ''
    if ([`'${literal}'`, `"${literal}"`, `\`${literal}\``].some(literal => text.includes(literal)))
      return !text.slice(0, text.lastIndexOf(literal) - 1).endsWith('.on(')
    // The arguments may continue on the next line.
    return moreLines > 0 && /[(,]$/.test(text.trimEnd()) && this.#mentions(line + 1, literal, moreLines - 1)
  }
}
