/**
 * The glyphs used on the screen, as pairs of a Unicode character and its ASCII fallback. Each is one column wide. A
 * glyph is never the only clue to a meaning: there is a word beside it or in the legend.
 */
const GLYPH_FORMS = {
  ok: ['✓', '+'],
  unknown: ['?', '?'],
  bad: ['✗', 'x'],
  lost: ['✗', 'x'],
  timer: ['◷', 't'],
  crashed: ['†', '#'],
  paused: ['‖', '='],
  playing: ['▶', '>'],
  event: ['●', '*'],
  now: ['▸', '>'],
  arrowRight: ['▶', '>'],
  arrowLeft: ['◀', '<'],
  open: ['○', 'o'],
  half: ['◐', 'o'],
  note: ['◆', '*'],
  goal: ['○', 'o'],
  star: ['★', '*'],
  hollowStar: ['☆', '+'],
  bullet: ['•', '*'],
  dot: ['·', '.'],
  ellipsis: ['…', '~'],
  dash: ['–', '-'],
  times: ['×', 'x'],
  pointer: ['❯', '>'],
  left: ['←', '<'],
  right: ['→', '>'],
  up: ['↑', '^'],
  down: ['↓', 'v'],
  above: ['▲', '^'],
  below: ['▼', 'v'],
  cut: ['╳', 'X'],
  horizontal: ['─', '-'],
  vertical: ['│', '|'],
  topLeft: ['╭', '+'],
  topRight: ['╮', '+'],
  bottomLeft: ['╰', '+'],
  bottomRight: ['╯', '+'],
  teeLeft: ['├', '+'],
  teeRight: ['┤', '+'],
  teeDown: ['┬', '+'],
  teeUp: ['┴', '+'],
  cross: ['┼', '+'],
  heavy: ['━', '='],
  double: ['═', '='],
  doubleVertical: ['║', '|'],
  heavyVertical: ['┃', '|'],
  heavyTopLeft: ['┏', '+'],
  heavyTopRight: ['┓', '+'],
  heavyBottomLeft: ['┗', '+'],
  heavyBottomRight: ['┛', '+'],
  dashed: ['╌', '-'],
  dashedVertical: ['╎', ':'],
  spanStart: ['├', '['],
  spanEnd: ['┤', ']'],
  block: ['█', '#'],
  shade: ['░', '.'],
} as const satisfies Readonly<Record<string, readonly [string, string]>>

export type GlyphName = keyof typeof GLYPH_FORMS
/** The character for each glyph, in either Unicode or ASCII. */
export type Glyphs = Readonly<Record<GlyphName, string>>

const pickGlyphs = (pick: (forms: readonly [unicode: string, ascii: string]) => string): Glyphs =>
  Object.fromEntries(Object.entries(GLYPH_FORMS).map(([name, forms]) => [name, pick(forms)])) as Glyphs

export const UNICODE_GLYPHS: Glyphs = pickGlyphs(([unicode]) => unicode)
export const ASCII_GLYPHS: Glyphs = pickGlyphs(([, ascii]) => ascii)

/** The nine glyphs for a vertical bar. The glyph at index n fills n eighths of a cell, from the bottom. */
export const verticalBarGlyphs = (unicode: boolean): readonly string[] => [...(unicode ? ' ▁▂▃▄▅▆▇█' : ' ..::||##')]

/** The eight glyphs for the tip of a horizontal bar. The glyph at index n fills n eighths of a cell, from the left. */
export const PARTIAL_BLOCKS: readonly string[] = [...' ▏▎▍▌▋▊▉']

/** ASCII fallbacks for characters that may occur in prose and are not in `GLYPH_FORMS`. */
const PROSE_FALLBACKS: Readonly<Record<string, string>> = {
  '‹': '<',
  '›': '>',
  '“': '"',
  '”': '"',
  '‘': "'",
  '’': "'",
  '—': '-',
  '―': '~',
  '−': '-',
  '\u00a0': ' ',
  '≤': '<',
  '≥': '>',
  '≠': '#',
  '≈': '~',
  '⇒': '>',
  '↔': '-',
  '■': '#',
  '┌': '+',
  '┐': '+',
  '└': '+',
  '┘': '+',
  '┷': '+',
  '┠': '+',
  '┯': '+',
  '┨': '+',
  '┄': '-',
  '▁': '_',
  '▅': '|',
  '↕': '|',
  '£': 'L',
  '¼': '4',
  µ: 'u',
  μ: 'u',
}

const asciiFallbacks = new Map<string, string>([
  ...Object.values(GLYPH_FORMS).map(([glyph, ascii]): [string, string] => [glyph, ascii]),
  ...Object.entries(PROSE_FALLBACKS),
])

/**
 * Converts text to ASCII of the same width. Letters lose their accents. A character without a fallback becomes as many
 * question marks as it has columns, according to `widthOf`.
 */
export const toAscii = (text: string, widthOf: (character: string) => number): string => {
  let ascii = ''
  for (const character of text) {
    if (character <= '\x7f') {
      ascii += character
      continue
    }
    const fallback = asciiFallbacks.get(character)
    const unaccented = character.normalize('NFD').charAt(0)
    ascii += fallback ?? (unaccented <= '\x7f' ? unaccented : '?'.repeat(widthOf(character)))
  }
  return ascii
}
