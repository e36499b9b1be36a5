import { EventEmitter } from 'node:events'

/** What a terminal sends for the keys that Ink's menus handle. */
const SEQUENCES: { readonly [key: string]: string } = { up: '\x1b[A', down: '\x1b[B', enter: '\r' }

/**
 * The stream that Ink gets as its standard input. Only `KeyReader` reads the terminal, and the keys for menus are
 * passed on to Ink through this stream, one at a time.
 *
 * Ink cannot be left to read the terminal. It takes several letters that arrive together for one key, and waits only
 * 20 ms for the rest of an escape sequence. It also passes the terminal's report of its colour on as typing, and here
 * nearly every letter is a command.
 */
export class InkInput extends EventEmitter {
  readonly isTTY = true
  #next: string | null = null

  static handles(key: string): boolean {
    return key in SEQUENCES
  }

  /** Drops any key but up, down and enter, which are all that Ink's menus need. */
  press(key: string): void {
    this.#next = SEQUENCES[key] ?? null
    this.emit('readable')
  }

  read(): string | null {
    const next = this.#next
    this.#next = null
    return next
  }

  setEncoding(): this {
    return this
  }
  setRawMode(): this {
    return this
  }
  ref(): this {
    return this
  }
  unref(): this {
    return this
  }
}
