export interface OutputStream {
  readonly isTerminal: boolean
  /** Undefined for a file or a pipe. */
  readonly columns?: number | undefined
  write(text: string): void
}

export interface Io {
  readonly stdout: OutputStream
  readonly stderr: OutputStream
  readonly stdin: {
    readonly isTerminal: boolean
    /** Stops once it has read more than `maxBytes`, so a longer result means that the input was too long. */
    read(maxBytes: number): Promise<Buffer>
    confirm(question: string): Promise<boolean>
  }
  /** A monotonic clock, in ms. */
  readonly now: () => number
  /** Makes the next ctrl+c call `stop` instead of ending the process. Returns a function that removes the handler. */
  readonly onInterrupt: (stop: () => void) => () => void
  readonly env: { readonly [name: string]: string | undefined }
  /** Whether both stdin and stdout are terminals. A terminal whose TERM is "dumb" counts only with a screen reader. */
  readonly interactive: boolean
  readonly unicode: boolean
}
