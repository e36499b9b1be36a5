import { blockingInput } from './blocking-input.ts'
import { ESCAPE_WITHDRAWN, type TerminalInput, type TerminalReply } from './key.ts'
import { KeyParser, type ParsedInput } from './key-parser.ts'
import type { Background } from './palette.ts'

/**
 * How long to wait for the rest of an escape sequence before a lone ESC counts as the escape key. A slow connection can
 * split a sequence, but the escape key must not feel slow.
 */
export const ESCAPE_SEQUENCE_TIMEOUT_MS = 80
/** A missing end marker must not swallow all further keys. */
export const PASTE_TIMEOUT_MS = 1000
/** How long after a query its reply is expected. A later one still counts, but nothing waits for it. */
const REPLY_TIMEOUT_MS = 1000

/**
 * The keys for which the first piece of an arrow key or of a late reply is mistaken, with their bytes and the pattern
 * of the rest.
 */
const FIRST_PIECES = [
  { id: 'escape', bytes: '\x1b', rest: /^(\[([\d;]*[A-DFHP-SZ~]|\d+[$^@])|O[\d;]*[A-DFHP-S]|\]11;|\[\?\d)/ },
  { id: 'alt+[', bytes: '\x1b[', rest: /^([\d;]*[A-DFHP-SZ~]|\d+[$^@]|\?\d)/ },
  { id: 'alt+]', bytes: '\x1b]', rest: /^11;/ },
  { id: 'alt+O', bytes: '\x1bO', rest: /^[\d;]*[A-DFHP-S]/ },
] as const

interface Host {
  readonly platform: string
  readonly env: { readonly [name: string]: string | undefined }
}

/** Returns a function that cancels the timer. */
export type TimerStarter = (onExpiry: () => void, delayMs: number) => () => void

const startWallClockTimer: TimerStarter = (onExpiry, delayMs) => {
  const timeout = setTimeout(onExpiry, delayMs)
  return () => clearTimeout(timeout)
}

/** Feeds bytes to a `KeyParser`, and flushes it when an unfinished sequence or paste times out. */
export class KeyReader {
  #parser = new KeyParser()
  #cancelTimer: (() => void) | undefined
  #onBackground: ((background: Background) => void) | undefined
  /** Set from the query until its reply is complete. */
  #replyDeadlineMs: number | undefined
  #awaitedReplies = new Set<TerminalReply['kind']>()
  #cancelReplyTimer: (() => void) | undefined
  /** Whether a sequence has timed out, but is kept because it may begin the expected reply. */
  #isHolding = false
  #timedOut: (typeof FIRST_PIECES)[number] | undefined
  #postponesInput = false
  readonly #postponed: TerminalInput[] = []
  readonly #deliver: (input: TerminalInput) => void
  readonly #timer: TimerStarter

  constructor(deliver: (input: TerminalInput) => void, timer: TimerStarter = startWallClockTimer) {
    this.#deliver = deliver
    this.#timer = timer
  }

  /**
   * Call this after sending `BACKGROUND_QUERY`. Until the reply is complete, a pause in it does not make it keys. On
   * Windows `drainReply` cannot read, so there a key that might quit or open an editor has to wait for the reply.
   */
  expectReply(onBackground: (background: Background) => void, { platform, env }: Host = process): void {
    // GNU screen sends its own device attributes at once, and passes the other query on to the terminal that shows it.
    this.#awaitedReplies = new Set(env.STY ? ['device-attributes', 'background'] : ['device-attributes'])
    this.#postponesInput = platform === 'win32'
    this.#onBackground = onBackground
    this.#replyDeadlineMs = performance.now() + REPLY_TIMEOUT_MS
    this.#cancelReplyTimer = this.#timer(() => {
      this.#cancelReplyTimer = undefined
      this.#deliverOrPostpone([])
      if (this.#isHolding) this.#expire()
    }, REPLY_TIMEOUT_MS)
  }

  /** Blocks until an outstanding reply has come, or it would be typed into the shell or an editor. Keys are dropped. */
  drainReply(): void {
    if (this.#replyDeadlineMs === undefined) return
    this.cancelTimeout()
    this.#isHolding = false
    for (const byte of blockingInput(this.#replyDeadlineMs)) {
      this.#takeReplies(this.#parser.feed(byte))
      if (this.#replyDeadlineMs === undefined) break
    }
    this.#parser.flush()
    this.#endQuery()
  }

  read(bytes: Uint8Array): void {
    this.cancelTimeout()
    this.#rejoin(bytes)
    const wasEscapeKey =
      this.#isHolding && this.#parser.isAfterEscape && !'[]'.includes(String.fromCharCode(bytes[0] ?? 0))
    this.#isHolding = false
    const inputs = this.#takeReplies([...(wasEscapeKey ? this.#parser.flush() : []), ...this.#parser.feed(bytes)])
    const waitingFor = this.#parser.waitingFor
    if (waitingFor !== 'nothing') {
      const delayMs = waitingFor === 'paste' ? PASTE_TIMEOUT_MS : ESCAPE_SEQUENCE_TIMEOUT_MS
      this.#cancelTimer = this.#timer(() => this.#expire(), delayMs)
    }
    this.#deliverOrPostpone(inputs)
  }

  /** The parser keeps the partial input, and the next `read` continues it. */
  cancelTimeout(): void {
    this.#cancelTimer?.()
    this.#cancelTimer = undefined
  }

  #deliverOrPostpone(inputs: readonly TerminalInput[]): void {
    this.#postponed.push(...inputs)
    if (this.#postponesInput && this.#cancelReplyTimer !== undefined) return
    for (const input of this.#postponed.splice(0)) this.#deliver(input)
  }

  #expire(): void {
    this.#cancelTimer = undefined
    this.#isHolding = this.#cancelReplyTimer !== undefined
    if (this.#isHolding) return
    for (const input of this.#takeReplies(this.#parser.flush())) {
      this.#timedOut = FIRST_PIECES.find(({ id }) => input.kind === 'key' && input.key.id === id)
      this.#deliver(input)
    }
  }

  /** Puts a key or a reply together again whose second piece has come after the timeout. */
  #rejoin(bytes: Uint8Array): void {
    const first = this.#timedOut
    this.#timedOut = undefined
    if (!first?.rest.test(String.fromCharCode(...bytes.subarray(0, 8)))) return
    if (first.id === 'escape') this.#deliver({ kind: 'key', key: { id: ESCAPE_WITHDRAWN } })
    this.#parser.feed(Buffer.from(first.bytes))
  }

  /** Handles the replies, and returns the rest. */
  #takeReplies(inputs: readonly ParsedInput[]): TerminalInput[] {
    const rest: TerminalInput[] = []
    for (const input of inputs) {
      if (input.kind === 'background' || input.kind === 'device-attributes') this.#onReply(input)
      else rest.push(input)
    }
    return rest
  }

  #onReply(reply: TerminalReply): void {
    if (reply.kind === 'background') this.#onBackground?.(reply.background)
    this.#awaitedReplies.delete(reply.kind)
    if (this.#awaitedReplies.size === 0) this.#endQuery()
  }

  #endQuery(): void {
    this.#cancelReplyTimer?.()
    this.#cancelReplyTimer = undefined
    this.#replyDeadlineMs = undefined
  }
}
