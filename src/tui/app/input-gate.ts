import { setImmediate as nextTurn } from 'node:timers/promises'
import type { KeyAction } from '../keymap.ts'

/**
 * Holds back a new frame until the keys already waiting in the terminal have been read, and tells which of them to
 * drop, because they were typed before it was visible. `opening` is that wait before the first frame, and
 * `changing-page` the one before another page of a lesson.
 *
 * loading ──► opening ──► open ◄──► changing-page
 */
export class InputGate {
  phase: 'loading' | 'opening' | 'open' | 'changing-page' = 'loading'
  #resolveFirstFrame = (): void => {}
  /** Resolves once the first frame has been drawn. */
  readonly firstFrame = new Promise<void>(resolve => {
    this.#resolveFirstFrame = resolve
  })

  /**
   * Draws at once, or two turns of the event loop later if this is the first frame or a new page, which gives Node time
   * to read waiting input. A call during that wait is dropped, so `draw` must draw the latest state.
   */
  async show(draw: () => void, isNewPage: boolean): Promise<void> {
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
   * Whether a key with this action may pass. Before the first frame only quitting works, and enter cannot skip a page
   * that has not been drawn yet.
   */
  allows(action: KeyAction | undefined): boolean {
    return this.phase === 'open' || (this.phase === 'changing-page' ? action !== 'next' : action === 'quit')
  }
}
