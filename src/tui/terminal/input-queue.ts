import type { TerminalInput } from './key.ts'

/** How long keys are handled before the terminal is read again. */
const SLICE_MS = 20
const POLL_MS = 1

/**
 * - `opening`: a screen or a page has yet to be drawn. All input waits, or it would go to the previous one.
 * - `working`: the last key has not had its whole effect. Only the input that was read together with it waits, so that
 *   a slow disk or a long simulation does not freeze the screen.
 */
export type InputReadiness = 'ready' | 'working' | 'opening'

/**
 * Hands over input in order, so that keys which arrive together do what they do one by one. It works in slices, so that
 * the terminal is still read while thousands of keys wait. Ctrl+c goes ahead of them all.
 */
export class InputQueue {
  readonly #waiting: { readonly input: TerminalInput; readonly beginsRead: boolean }[] = []
  readonly #deliver: (input: TerminalInput) => void
  readonly #readiness: () => InputReadiness
  #isInRead = false
  #lastKeyId: string | undefined

  constructor(deliver: (input: TerminalInput) => void, readiness: () => InputReadiness) {
    this.#deliver = deliver
    this.#readiness = readiness
  }

  get isEmpty(): boolean {
    return this.#waiting.length === 0
  }

  add(input: TerminalInput): void {
    const id = input.kind === 'key' ? input.key.id : undefined
    // An enter that is repeated out of impatience would skip what the first one brings up.
    if (id === 'enter' && this.#lastKeyId === 'enter' && this.#readiness() === 'opening') return
    this.#lastKeyId = id
    if (id === 'ctrl+c') this.#deliver(input)
    else this.#enqueue(input)
  }

  #enqueue(input: TerminalInput): void {
    const wasEmpty = this.isEmpty
    this.#waiting.push({ input, beginsRead: !this.#isInRead })
    if (this.#isInRead) return
    this.#isInRead = true
    // The first slice waits for the rest of this read, which may hold a ctrl+c.
    process.nextTick(() => {
      this.#isInRead = false
      if (wasEmpty) this.#deliverSlice()
    })
  }

  #mustWait(): boolean {
    const readiness = this.#readiness()
    return readiness === 'opening' || (readiness === 'working' && !this.#waiting[0]?.beginsRead)
  }

  readonly #deliverSlice = (): void => {
    const deadlineMs = performance.now() + SLICE_MS
    while (!this.isEmpty && !this.#mustWait() && performance.now() < deadlineMs)
      this.#deliver(this.#waiting.shift()!.input)
    if (!this.isEmpty) setTimeout(this.#deliverSlice, POLL_MS)
  }
}
