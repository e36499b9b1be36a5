import { setImmediate as nextTurn } from 'node:timers/promises'
import type { KeyAction } from '../keymap.ts'

/**
 * Stops keys that were typed ahead from acting on a frame that the learner has not seen yet. It delays the first frame,
 * and each new page of a lesson, until the input waiting in the terminal has been read. During the delay, `allows` says
 * which keys to drop.
 *
 * loading ──► opening ──► open ◄──► changing-page
 */
export class TypeAheadGuard {
  phase: 'loading' | 'opening' | 'open' | 'changing-page' = 'loading'
  #resolveFirstFrame = (): void => {}
  /** Resolves once the first frame has been drawn. */
  readonly firstFrame = new Promise<void>(resolve => {
    this.#resolveFirstFrame = resolve
  })

  /**
   * Calls `draw`, first discarding type-ahead if this is the first frame or a new page. To discard it, this waits while
   * Node.js reads the pending keys and `allows` rejects them. It takes two turns of the event loop to be sure that
   * input has been polled. A call during the wait is dropped, so `draw` must draw the latest state.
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

  /** Whether a key may pass. Before the first frame only `quit` does, and during a page change all but `next`. */
  allows(action: KeyAction | undefined): boolean {
    return this.phase === 'open' || (this.phase === 'changing-page' ? action !== 'next' : action === 'quit')
  }
}
