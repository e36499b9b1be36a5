import { blankLine, type Line, line } from '../line.ts'
import type { Size } from '../screen/layout.ts'
import type { Theme, Tone } from '../theme.ts'

/** Five rows of dots for each sign. */
const FONT: { readonly [sign: string]: string } = {
  0: '### #.# #.# #.# ###',
  1: '.#. ##. .#. .#. ###',
  2: '### ..# ### #.. ###',
  3: '### ..# ### ..# ###',
  4: '#.# #.# ### ..# ..#',
  5: '### #.. ### ..# ###',
  6: '### #.. ### #.# ###',
  7: '### ..# ..# ..# ..#',
  8: '### #.# ### #.# ###',
  9: '### #.# ### ..# ###',
  D: '##. #.# #.# #.# ##.',
  E: '### #.. ##. #.. ###',
  H: '#.# #.# ### #.# #.#',
  L: '#.. #.. #.. #.. ###',
  N: '#..# ##.# #.## #..# #..#',
  O: '### #.# #.# #.# ###',
  P: '### #.# ### #.. #..',
  _: '... ... ... ... ###',
  '■': '##### ##### ##### ##### #####',
  '◣': '#.... ##... ###.. ####. #####',
  '+': '..#.. ..#.. ##### ..#.. ..#..',
  '◆': '..#.. .###. ##### .###. ..#..',
  '×': '#...# .#.#. ..#.. .#.#. #...#',
  '=': '##### ..... ##### ..... #####',
}
const HEIGHT = 5

/** A few signs, as large as they fit, in the middle of the room that they get. */
export const drawLarge = (text: string, tone: Tone, { columns, rows }: Size, theme: Theme): readonly Line[] => {
  if (theme.isRead) return []
  const dots = Array.from({ length: HEIGHT }, (_, row) => [...text].map(sign => FONT[sign]?.split(' ')[row]).join('.'))
  const width = dots[0]?.length ?? 1
  const tall = Math.floor(rows / HEIGHT)
  const wide = Math.min(Math.floor(columns / width), 2 * tall + 1)
  const margin = ' '.repeat((columns - wide * width) / 2)
  const drawn = dots.map(row =>
    line(margin + row.replace(/./g, dot => (dot === '#' ? theme.glyph.block : ' ').repeat(wide)), tone),
  )
  return [
    ...Array<Line>(Math.floor((rows % HEIGHT) / 2)).fill(blankLine),
    ...drawn.flatMap(row => Array<Line>(tall).fill(row)),
  ]
}
