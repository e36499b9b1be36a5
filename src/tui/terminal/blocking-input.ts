import { closeSync, constants, openSync, readSync } from 'node:fs'

const POLL_MS = 5

const openTty = (): number | undefined => {
  try {
    return openSync('/dev/tty', constants.O_RDONLY | constants.O_NONBLOCK)
  } catch {
    return undefined
  }
}

/**
 * Yields the terminal's input without the event loop, a byte at a time, so that the caller can leave the rest to the
 * next program. It waits for more until `deadlineMs`, by `performance.now`. The terminal is opened anew, because a read
 * of standard input could block for ever. On Windows, which has no such device, it yields nothing.
 */
export function* blockingInput(deadlineMs: number): Generator<Uint8Array> {
  const tty = openTty()
  if (tty === undefined) return
  const byte = new Uint8Array(1)
  const sleeper = new Int32Array(new SharedArrayBuffer(4))
  try {
    for (;;) {
      try {
        if (readSync(tty, byte) === 0) return
        yield byte
      } catch (error) {
        if ((error as NodeJS.ErrnoException).code !== 'EAGAIN' || performance.now() > deadlineMs) return
        Atomics.wait(sleeper, 0, 0, POLL_MS)
      }
    }
  } finally {
    closeSync(tty)
  }
}
