import { setImmediate as nextTurn } from 'node:timers/promises'

/** Node.js polls for input once in each turn of the event loop, and the current turn may have polled already. */
const waitForInputPoll = async (): Promise<void> => {
  await nextTurn()
  await nextTurn()
}

/** Tells the keys that were pressed before the learner saw a screen from those that were pressed on it. */
export class TypeAheadGuard {
  phase: 'no-frame-yet' | 'delaying-first-frame' | 'drawn' | 'delaying-page' = 'no-frame-yet'
  #resolveFirstFrameDrawn = (): void => {}
  readonly firstFrameDrawn = new Promise<void>(resolve => {
    this.#resolveFirstFrameDrawn = resolve
  })
  readonly #hasWaitingInput: () => boolean

  constructor(hasWaitingInput: () => boolean) {
    this.#hasWaitingInput = hasWaitingInput
  }

  /**
   * Calls `draw`. Before the first frame or a new page, waits briefly to read buffered input: any key that arrives
   * during the wait was pressed before the learner saw the page.
   *
   * Calls during the wait are ignored, so `draw` must always draw the latest state.
   */
  async drawWhenReady(draw: () => void, isNewPage: boolean): Promise<void> {
    if (this.phase === 'delaying-first-frame' || this.phase === 'delaying-page') return
    if (this.phase === 'no-frame-yet' || isNewPage) {
      this.phase = this.phase === 'no-frame-yet' ? 'delaying-first-frame' : 'delaying-page'
      do await waitForInputPoll()
      while (this.isBeforeFirstFrame && this.#hasWaitingInput())
      this.phase = 'drawn'
    }
    draw()
    this.#resolveFirstFrameDrawn()
  }

  get isBeforeFirstFrame(): boolean {
    return this.phase === 'no-frame-yet' || this.phase === 'delaying-first-frame'
  }
}
