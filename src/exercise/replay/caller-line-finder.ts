/** Enough stack frames for the solution's handler and a few wrapper functions, plus those of netsplit's own code. */
const MAX_FRAMES = 12

/** Innermost first, including async frames. Reads the call sites directly, because formatting a stack trace is slow. */
const linesOnStack = (): readonly number[] => {
  const { prepareStackTrace, stackTraceLimit } = Error
  Error.stackTraceLimit = MAX_FRAMES
  Error.prepareStackTrace = (_, frames) => frames
  const frames = new Error().stack as unknown as readonly NodeJS.CallSite[]
  Object.assign(Error, { prepareStackTrace, stackTraceLimit })
  return frames.flatMap(frame => (frame.getFileName()?.startsWith('exercise-file-') && frame.getLineNumber()) || [])
}

/**
 * Finds the solution's line that is responsible for the current call to the `machine` API. If line 20 calls the
 * learner's `retry('charge')`, which calls `machine.send` on line 5, that is line 20, because it names the message
 * type.
 */
export class CallerLineFinder {
  readonly #lines: readonly string[]
  /** The line that called a wrapper such as `retry('charge')` can vanish from the stack after an `await`. */
  readonly #lastCallerOfWrapper = new Map<string, number>()
  /** The only line that has each message type or disk key in quotes. Null if several do, or none. */
  readonly #onlyLineByTypeOrKey = new Map<string, number | null>()
  readonly #cachedLines = new Map<string, number>()
  /** Whether some line takes its message type or disk key from a variable, and so may use any of them. */
  readonly #hasGenericCall: boolean

  constructor(source: string) {
    this.#hasGenericCall = /\.(call|send)\([^,]*,\s*[^\s'"]|disk\.set\(\s*[^\s'"]/.test(source)
    this.#lines = source.split(/\r\n?|\n/)
  }

  /**
   * `typeOrKey` is the call's message type or disk key. `activityId` identifies the machine and its current request.
   */
  find(typeOrKey: string | undefined, activityId: string, knownStack?: readonly number[]): number | null {
    // Without this cache, recording a long run with many messages would spend a third of its time on stack traces.
    const cached = this.#cachedLines.get(`${activityId} ${typeOrKey}`)
    if (cached !== undefined) return cached
    const lines = knownStack ?? linesOnStack()
    const [innermost = null] = lines
    if (typeOrKey === undefined || innermost === null) return innermost
    const caller = lines.find(line => this.#mentions(line, typeOrKey))
    if (caller === innermost) {
      // Cache the result only if the next call with `typeOrKey` cannot come from another line.
      if (!this.#hasGenericCall && caller === this.#onlyLineWith(typeOrKey))
        this.#cachedLines.set(`${activityId} ${typeOrKey}`, caller)
      return caller
    }
    const key = `${activityId} ${typeOrKey} ${innermost}`
    if (caller !== undefined) this.#lastCallerOfWrapper.set(key, caller)
    return this.#lastCallerOfWrapper.get(key) ?? innermost
  }

  #onlyLineWith(typeOrKey: string): number | null {
    if (!this.#onlyLineByTypeOrKey.has(typeOrKey)) {
      const lines = this.#lines.flatMap((_, index) => (this.#mentions(index + 1, typeOrKey, 0) ? index + 1 : []))
      this.#onlyLineByTypeOrKey.set(typeOrKey, lines.length === 1 ? lines[0]! : null)
    }
    return this.#onlyLineByTypeOrKey.get(typeOrKey) ?? null
  }

  /** A call's arguments may continue for `moreLines`. `.on('charge', ...)` does not count, because it only receives. */
  #mentions(line: number, typeOrKey: string, moreLines = 3): boolean {
    const text = this.#lines[line - 1] ?? ''
    if ([`'${typeOrKey}'`, `"${typeOrKey}"`, `\`${typeOrKey}\``].some(literal => text.includes(literal)))
      return !text.slice(0, text.lastIndexOf(typeOrKey) - 1).endsWith('.on(')
    return moreLines > 0 && /[(,]$/.test(text.trimEnd()) && this.#mentions(line + 1, typeOrKey, moreLines - 1)
  }
}
