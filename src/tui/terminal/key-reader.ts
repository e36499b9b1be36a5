import type { TerminalInput } from './key.ts'
import { KeyParser } from './key-parser.ts'

/**
 * How long to wait for the rest of an escape sequence before a lone ESC counts as the escape key. A slow connection can
 * split a sequence, but the escape key must not feel slow.
 */
export const ESCAPE_SEQUENCE_TIMEOUT_MS = 80
/** How long to wait for more of a paste, so that a missing end marker does not swallow all further keys. */
export const PASTE_TIMEOUT_MS = 1000

/** Calls `onExpiry` after `delayMs`, and returns a function that cancels the call. */
export type TimerStarter = (onExpiry: () => void, delayMs: number) => () => void

const startWallClockTimer: TimerStarter = (onExpiry, delayMs) => {
  const timeout = setTimeout(onExpiry, delayMs)
  return () => clearTimeout(timeout)
}

/** Feeds bytes to a `KeyParser`, and flushes it when an unfinished sequence or paste times out. */
export class KeyReader {
  #parser = new KeyParser()
  #cancelTimer: (() => void) | undefined
  readonly #deliver: (input: TerminalInput) => void
  readonly #timer: TimerStarter

  constructor(deliver: (input: TerminalInput) => void, timer: TimerStarter = startWallClockTimer) {
    this.#deliver = deliver
    this.#timer = timer
  }

  read(bytes: Uint8Array): void {
    this.cancelTimeout()
    const inputs = this.#parser.feed(bytes)
    const waitingFor = this.#parser.waitingFor
    if (waitingFor !== 'nothing') {
      const delayMs = waitingFor === 'paste' ? PASTE_TIMEOUT_MS : ESCAPE_SEQUENCE_TIMEOUT_MS
      this.#cancelTimer = this.#timer(() => this.#expire(), delayMs)
    }
    for (const input of inputs) this.#deliver(input)
  }

  /**
   * Cancels the timeout for an unfinished sequence or paste. The parser keeps the partial input, and the next `read`
   * continues it.
   */
  cancelTimeout(): void {
    this.#cancelTimer?.()
    this.#cancelTimer = undefined
  }

  #expire(): void {
    this.#cancelTimer = undefined
    for (const input of this.#parser.flush()) this.#deliver(input)
  }
}
