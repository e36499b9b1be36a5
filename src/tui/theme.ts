import type { CategoricalColour } from '../lab/panels/label.ts'
import { ASCII_GLYPHS, type Glyphs, toAscii, UNICODE_GLYPHS } from './glyphs.ts'
import { stringWidth } from './width.ts'

/**
 * The name of one text attribute, which the theme turns into a colour or a weight. Most tones are named after their
 * purpose, so several tones can look alike. A `Style` combines tones.
 *
 * - `ok`, `unknown`, `bad`: outcomes and verdicts
 * - `fresh`: a value that has just changed (bold)
 * - `dim`: past or secondary, such as a caption
 * - `accent`: draws the eye, as for code or the marker of the story's current line (cyan)
 * - `title`, `key`: headings, and names of keys
 * - `selected`: the item under the cursor (reverse video)
 * - `strong`: emphasis in prose (bold)
 * - `message`: a message between nodes
 * - `highlight`: a name on the stage that the page's text mentions (bold yellow)
 * - `filled`: uses another tone's colour as the background, so `['ok', 'filled']` is black text on green
 * - a `CategoricalColour`: a colour that tells one value, term or version from another
 */
export type Tone =
  | 'plain'
  | 'ok'
  | 'unknown'
  | 'bad'
  | 'fresh'
  | 'dim'
  | 'accent'
  | 'title'
  | 'key'
  | 'selected'
  | 'strong'
  | 'message'
  | 'highlight'
  | 'filled'
  | 'struck'
  | CategoricalColour

/** The appearance of a piece of text: one tone, or several combined, such as `['message', 'dim']`. */
export type Style = Tone | readonly Tone[]

const BLACK = 30
const YELLOW = 33
/** The terminal's own yellow is hard to read on white, so yellow text is drawn in a dark amber. */
const AMBER = '38;5;136'

/**
 * The SGR (ANSI style) codes of each tone. Apart from yellow (see `AMBER`), the colours come from the terminal's own
 * palette of sixteen, so that they work on both light and dark backgrounds.
 */
const COLOUR_CODES: Readonly<Record<Tone, readonly number[]>> = {
  plain: [],
  ok: [32],
  unknown: [35],
  bad: [31],
  fresh: [1],
  dim: [2],
  accent: [36],
  title: [1],
  key: [36],
  selected: [7],
  strong: [1],
  message: [94],
  highlight: [1, YELLOW],
  filled: [7],
  struck: [9, 31],
  cyan: [36],
  magenta: [35],
  blue: [94],
}

const MONOCHROME_CODES: Readonly<Record<Tone, readonly number[]>> = {
  plain: [],
  ok: [],
  unknown: [4],
  bad: [1],
  fresh: [1],
  dim: [2],
  accent: [1],
  title: [1],
  key: [1],
  selected: [1, 4],
  strong: [1],
  message: [],
  highlight: [1, 4],
  filled: [],
  struck: [9],
  cyan: [],
  magenta: [],
  blue: [],
}

/** How text is drawn on this terminal: with or without colour, in Unicode or ASCII, or for a screen reader. */
export interface Theme {
  readonly colour: boolean
  /** If false, `text` and `paint` convert everything to ASCII. */
  readonly unicode: boolean
  /** Whether the output is for a screen reader, which gets descriptions instead of pictures. */
  readonly screenReader: boolean
  readonly glyph: Glyphs
  /** Converts the text to ASCII if the terminal does not support Unicode. */
  text(text: string): string
  /** Applies the style with SGR sequences, and resets it at the end. Converts to ASCII if necessary. */
  paint(style: Style, text: string): string
}

/** A style is one tone, such as `'dim'`, or a list of tones. This returns it as a list in either case. */
export const tonesOfStyle = (style: Style): readonly Tone[] => (typeof style === 'string' ? [style] : style)

/**
 * How much a style stands out, from 0 (dimmed) to 4 (selected). Where connecting lines on the stage overlap, the more
 * prominent line is drawn on top.
 */
export const prominenceOf = (style: Style): number => {
  const tones = tonesOfStyle(style)
  if (tones.includes('selected')) return 4
  if (tones.includes('fresh') || tones.includes('strong')) return 3
  if (tones.includes('dim')) return 0
  return tones.includes('plain') ? 1 : 2
}

const isIntensity = (code: number): boolean => code === 1 || code === 2
const isColour = (code: number): boolean => code >= 30
/** Converts the SGR code of a text colour (30 to 37, or 90 to 97) to that of its bright background (100 to 107). */
const brightBackgroundOf = (colour: number): number => 100 + (colour % 10)

/**
 * The SGR sequences that turn a style on. Each code gets its own sequence, because Ink handles those faster than
 * combined ones such as `1;36`. Only the last intensity (bold or dim) and the last colour are kept.
 */
const sgrPrefixOf = (style: Style, codes: Readonly<Record<Tone, readonly number[]>>): string => {
  const all = [...new Set(tonesOfStyle(style).flatMap(tone => codes[tone]))]
  const intensity = all.findLast(isIntensity)
  const colour = all.findLast(isColour)
  // Black on a bright background is legible whatever the terminal's own background.
  if (colour !== undefined && tonesOfStyle(style).includes('filled'))
    return `\x1b[${BLACK}m\x1b[${brightBackgroundOf(colour)}m`
  const kept = all.filter(code => code === intensity || code === colour || !(isIntensity(code) || isColour(code)))
  return kept.map(code => `\x1b[${code === YELLOW ? AMBER : code}m`).join('')
}

export const createTheme = ({
  colour,
  unicode,
  screenReader = false,
}: Pick<Theme, 'colour' | 'unicode'> & Partial<Pick<Theme, 'screenReader'>>): Theme => {
  const codes = colour ? COLOUR_CODES : MONOCHROME_CODES
  const prefixes = new Map<string, string>()
  return {
    colour,
    unicode,
    screenReader,
    glyph: unicode ? UNICODE_GLYPHS : ASCII_GLYPHS,
    text: text => (unicode ? text : toAscii(text, stringWidth)),
    paint: (style, text) => {
      const key = typeof style === 'string' ? style : style.join(' ')
      let prefix = prefixes.get(key)
      if (prefix === undefined) {
        prefix = sgrPrefixOf(style, codes)
        prefixes.set(key, prefix)
      }
      const converted = unicode ? text : toAscii(text, stringWidth)
      return prefix === '' || converted === '' ? converted : `${prefix}${converted}\x1b[0m`
    },
  }
}
