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
 * Stops keys that were typed ahead from acting on a frame that the learner has not seen yet. It briefly delays the
 * app's first frame and each new page of a lesson. Meanwhile the keys waiting in the terminal are read, and `allows`
 * rejects those that would do harm.
 *
 * no-frame-yet ──► delaying-first-frame ──► drawn ◄──► delaying-page
 */
export class TypeAheadGuard {
  phase: 'no-frame-yet' | 'delaying-first-frame' | 'drawn' | 'delaying-page' = 'no-frame-yet'
  #resolveFirstFrameDrawn = (): void => {}
  readonly firstFrameDrawn = new Promise<void>(resolve => {
    this.#resolveFirstFrameDrawn = resolve
  })

  /**
   * Calls `draw`, after a short delay if this is the first frame or a new page. Keys that are read during the delay
   * were pressed before the learner could see that frame.
   *
   * Further calls during the delay are ignored, so `draw` must always draw the latest state.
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
   * Whether a key with this action should be handled rather than dropped. Before the first frame, the learner cannot
   * know what a key will do, so only `quit` is handled. Before a new page, only `next` is dropped, because it would
   * skip that page unseen.
   */
  allows(action: KeyAction | undefined): boolean {
    return this.phase === 'drawn' || (this.phase === 'delaying-page' ? action !== 'next' : action === 'quit')
  }
}
