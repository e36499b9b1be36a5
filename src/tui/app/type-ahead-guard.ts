import { setImmediate as nextTurn } from 'node:timers/promises'
import type { KeyAction } from '../keymap.ts'

/**
 * Stops keys that were typed ahead from acting on a frame that the learner has not seen yet. It delays the first frame
 * (phase `opening`) and each new page of a lesson (`changing-page`) until the input waiting in the terminal has been
 * read and filtered by `allows`.
 *
 * loading ──► opening ──► open ◄──► changing-page
 */
export class TypeAheadGuard {
  phase: 'loading' | 'opening' | 'open' | 'changing-page' = 'loading'
  #resolveFirstFrame = (): void => {}
  readonly firstFrame = new Promise<void>(resolve => {
    this.#resolveFirstFrame = resolve
  })

  /**
   * Calls `draw`. Before the first frame or a new page, it first waits while Node.js reads any keys that were typed
   * ahead, so that `allows` can reject them. The wait lasts two turns of the event loop, which ensures that input has
   * been polled.
   *
   * Further calls during the wait are ignored, so `draw` must always draw the latest state.
   */
  async drawWhenReady(draw: () => void, isNewPage: boolean): Promise<void> {
    if (this.phase === 'opening' || this.phase === 'changing-page') return
    if (this.phase === 'loading' || isNewPage) {
      this.phase = this.phase === 'loading' ? 'opening' : 'changing-page'
      await nextTurn()
      await nextTurn()
      this.phase = 'open'
    }
    draw()
    this.#resolveFirstFrame()
  }

  /**
   * Whether a key with this action should be handled rather than dropped. Before the first frame, only `quit` is
   * handled. During a page change, only `next` is dropped, because it would skip a page that the learner has not seen.
   */
  allows(action: KeyAction | undefined): boolean {
    return this.phase === 'open' || (this.phase === 'changing-page' ? action !== 'next' : action === 'quit')
  }
}
