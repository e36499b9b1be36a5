import { setImmediate as nextTurn } from 'node:timers/promises'
import type { KeyAction } from '../keymap.ts'

/**
 * Waits until Node.js has polled for input, which it does once in each turn of the event loop. The current turn may
 * have polled already, so this waits for the end of the next turn too.
 */
const waitForInputPoll = async (): Promise<void> => {
  await nextTurn()
  await nextTurn()
}

/**
 * Stops buffered key presses from acting on a screen that the learner has not seen yet. For example, pressing enter
 * twice while a lesson's page is loading must not skip that page.
 *
 * Draw with `drawWhenReady`, and discard any key for which `allows` returns false.
 */
export class TypeAheadGuard {
  phase: 'no-frame-yet' | 'delaying-first-frame' | 'drawn' | 'delaying-page' = 'no-frame-yet'
  #resolveFirstFrameDrawn = (): void => {}
  readonly firstFrameDrawn = new Promise<void>(resolve => {
    this.#resolveFirstFrameDrawn = resolve
  })

  /**
   * Calls `draw`. Before the first frame or a new page, waits briefly to drain buffered input: any key that arrives
   * during the wait was pressed before the learner saw the page.
   *
   * Calls during the wait are ignored, so `draw` must always draw the latest state.
   */
  async drawWhenReady(draw: () => void, isNewPage: boolean): Promise<void> {
    if (this.phase === 'delaying-first-frame' || this.phase === 'delaying-page') return
    if (this.phase === 'no-frame-yet' || isNewPage) {
      this.phase = this.phase === 'no-frame-yet' ? 'delaying-first-frame' : 'delaying-page'
      await waitForInputPoll()
      this.phase = 'drawn'
    }
    draw()
    this.#resolveFirstFrameDrawn()
  }

  /**
   * Whether to handle a key with this action now. If false, the caller drops the key.
   * - Until the first frame is drawn, only `quit` is allowed, because the learner cannot know what other keys will do.
   * - While a new page is waiting to be drawn, `next` is rejected, because `next` would skip the page unseen.
   */
  allows(action: KeyAction | undefined): boolean {
    return this.phase === 'drawn' || (this.phase === 'delaying-page' ? action !== 'next' : action === 'quit')
  }
}
