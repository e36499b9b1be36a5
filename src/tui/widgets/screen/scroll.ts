import { lookup } from '../../../engine/kernel/lookup.ts'
import type { Line } from '../../terminal/line.ts'
import { withViKeys } from '../prose/list.ts'
import type { ScreenContext } from './context.ts'
import type { KeyHint } from './keys.tsx'
import { layoutOf } from './layout.ts'

export interface ScrollWindow {
  readonly lines: Line[]
  readonly keys: KeyHint[]
  readonly isAtEnd: boolean
  /** The new offset, in lines. It may be past the end of the text, which `scrollWindowOf` corrects. */
  topAfterKey(key: string): number
}

const OVERLAP_ROWS = 2

export const scrollWindowOf = (lines: readonly Line[], { size, theme }: ScreenContext, scrolled = 0): ScrollWindow => {
  const rows = theme.screenReader ? lines.length : layoutOf(size).rows
  const lastTop = Math.max(0, lines.length - rows)
  const top = Math.min(scrolled, lastTop)
  const step = rows - OVERLAP_ROWS
  return {
    lines: lines.slice(top, top + rows),
    keys: [
      ...(top > 0 ? [{ key: '↑', label: 'more above' }] : []),
      ...(top < lastTop ? [{ key: '↓', label: 'more below' }] : []),
    ],
    isAtEnd: top === lastTop,
    topAfterKey: key => {
      const [up, down] = [Math.max(0, top - step), Math.min(lastTop, top + step)]
      return lookup({ up, pageup: up, down, pagedown: down, home: 0, end: lastTop }, withViKeys(key)) ?? top
    },
  }
}
