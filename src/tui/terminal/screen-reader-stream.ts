import { stripVTControlCharacters } from 'node:util'
import { FrameStream } from './frame-stream.ts'

/**
 * A frame must stay unchanged for this long to be printed, because a playing run changes the screen many times a
 * second.
 */
const DEBOUNCE_MS = 300

/** Prints only the lines that were not in the last printed frame, as plain text without control sequences. */
export class ScreenReaderStream extends FrameStream {
  #printed = new Set<string>()
  #latest = ''
  #debounceTimer: NodeJS.Timeout | undefined

  protected override show(frame: string): void {
    // A playing run draws many frames that are identical for a screen reader.
    if (frame === this.#latest) return
    this.#latest = frame
    clearTimeout(this.#debounceTimer)
    this.#debounceTimer = setTimeout(() => this.#print(frame), DEBOUNCE_MS)
  }

  override end(): void {
    clearTimeout(this.#debounceTimer)
    super.end()
  }

  #print(frame: string): void {
    const lines = stripVTControlCharacters(frame)
      .split('\n')
      .map(line => line.trimEnd())
      .filter(line => line !== '')
    const fresh = lines.filter(line => !this.#printed.has(line))
    this.#printed = new Set(lines)
    if (fresh.length > 0) this.sink.write(`${fresh.join('\n')}\n\n`)
  }
}
