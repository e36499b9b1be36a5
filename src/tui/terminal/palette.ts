export const BACKGROUNDS = ['light', 'dark'] as const
export type Background = (typeof BACKGROUNDS)[number]

export type Hue = 'green' | 'red' | 'magenta' | 'cyan' | 'blue' | 'amber'

/** The parameters of SGR (ANSI style) sequences, such as `32` or `38;5;28`. */
export interface Palette {
  /** A hue is missing if no colour of that hue can be read on the background. */
  readonly text: Readonly<Partial<Record<Hue, string>>>
  readonly dim: string
  /** The foreground and the background of a chip. */
  readonly chips: Readonly<Record<Hue, readonly string[]>>
}

const mapHues = <T>(colours: Readonly<Record<Hue, number>>, map: (colour: number) => T): Record<Hue, T> =>
  Object.fromEntries(Object.entries(colours).map(([hue, colour]) => [hue, map(colour)])) as Record<Hue, T>

/** Colours 16 to 255 are the same in every terminal, so their contrast is known. That of the first sixteen is not. */
const fixedPalette = (colours: Readonly<Record<Hue, number>>, grey: number, chipText: number): Palette => ({
  text: mapHues(colours, colour => `38;5;${colour}`),
  dim: `38;5;${grey}`,
  chips: mapHues(colours, colour => [`38;5;${chipText}`, `48;5;${colour}`]),
})

const LIGHT = fixedPalette({ green: 28, red: 160, magenta: 127, cyan: 24, blue: 21, amber: 130 }, 241, 231)
const DARK = fixedPalette({ green: 78, red: 203, magenta: 176, cyan: 44, blue: 111, amber: 179 }, 246, 16)

/** No bright backgrounds, because the Linux console has none. */
const BASIC_CHIPS: Palette['chips'] = {
  green: ['30', '42'],
  red: ['97', '41'],
  magenta: ['97', '45'],
  cyan: ['30', '46'],
  blue: ['97', '44'],
  amber: ['30', '43'],
}

const BASIC_LIGHT: Palette = { text: { red: '31', magenta: '35', blue: '34' }, dim: '90', chips: BASIC_CHIPS }
const BASIC_DARK: Palette = {
  text: { green: '32', red: '91', magenta: '95', cyan: '36', blue: '94', amber: '33' },
  dim: '2',
  chips: BASIC_CHIPS,
}

/**
 * For an unknown background we rely on the terminal's own colours, which its theme chose for that background. Yellow is
 * the exception, because few light themes make it readable.
 */
const TERMINALS_OWN: Palette = {
  text: { green: '32', red: '31', magenta: '35', cyan: '36', blue: '94', amber: '38;5;136' },
  dim: '2',
  chips: DARK.chips,
}

export const paletteOf = (background: Background | undefined, has256Colours: boolean): Palette => {
  if (!has256Colours) return background === 'light' ? BASIC_LIGHT : BASIC_DARK
  if (background === undefined) return TERMINALS_OWN
  return background === 'light' ? LIGHT : DARK
}
