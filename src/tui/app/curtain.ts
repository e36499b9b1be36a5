import { setImmediate as nextTurn } from 'node:timers/promises'
import type { Action } from '../keymap.ts'

/**
 * Holds a new picture back until the keys that wait in the terminal have been read, because they were not meant for it.
 *
 *   down ──► rising ──► up ◄──► turning
 *
 * It is `down` while the first screen loads, `rising` just before the first picture, and `turning` just before a new page.
 */
export class Curtain {
  phase: 'down' | 'rising' | 'up' | 'turning' = 'down'
  private onRisen = (): void => {}
  /** Resolves after the first picture. */
  readonly risen = new Promise<void>(resolve => {
    this.onRisen = resolve
  })

  /** Draws at once, or two turns of the event loop later if this is the first picture or a new page. */
  async show(draw: () => void, isNewPage: boolean): Promise<void> {
    if (this.phase === 'rising' || this.phase === 'turning') return
    if (this.phase === 'down' || isNewPage) {
      this.phase = this.phase === 'down' ? 'rising' : 'turning'
      await nextTurn()
      await nextTurn()
      this.phase = 'up'
    }
    draw()
    this.onRisen()
  }

  /** Before the first picture one can only quit, and enter does not turn a page that nobody has seen. */
  admits(action: Action | undefined): boolean {
    return this.phase === 'up' || (this.phase === 'turning' ? action !== 'next' : action === 'quit')
  }
}
