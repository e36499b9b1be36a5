export interface OutputStream {
  readonly isTerminal: boolean
  /** The width of the terminal. Undefined for a file or a pipe. */
  readonly columns?: number | undefined
  write(text: string): void
}

/** A command's access to the outside world: streams, clock, signals and environment. */
export interface Io {
  readonly stdout: OutputStream
  readonly stderr: OutputStream
  readonly stdin: {
    readonly isTerminal: boolean
    /**
     * Reads standard input to its end, or until more than `maxBytes` have been read. A result longer than `maxBytes`
     * thus means that the input was too long.
     */
    read(maxBytes: number): Promise<Buffer>
    confirm(question: string): Promise<boolean>
  }
  /** A monotonic clock, in ms. */
  readonly now: () => number
  /** Makes the next ctrl+c call `stop` instead of ending the process. Returns a function that removes the handler. */
  readonly onInterrupt: (stop: () => void) => () => void
  readonly env: { readonly [name: string]: string | undefined }
  /**
   * Whether the tutor can be shown. Both stdin and stdout must be terminals. A terminal whose TERM is "dumb" counts
   * only if a screen reader is in use.
   */
  readonly interactive: boolean
  /** Whether non-ASCII characters can be shown. */
  readonly unicode: boolean
}
