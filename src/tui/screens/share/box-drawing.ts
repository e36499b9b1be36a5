/** Measured from the upper left corner of a character's cell. */
export type PixelRect = readonly [left: number, top: number, width: number, height: number]

/** The size of one terminal cell in an exported SVG. */
export const CELL_WIDTH_PX = 9
export const CELL_HEIGHT_PX = 18

const CENTRE_X_PX = Math.floor(CELL_WIDTH_PX / 2)
const CENTRE_Y_PX = Math.floor(CELL_HEIGHT_PX / 2)

const LIGHT_STROKE_PX = 1
const HEAVY_STROKE_PX = 2

/**
 * The arms of each character in `LIGHT` and `HEAVY`. An arm is a stroke from the cell's centre to one edge: `u` (up),
 * `d` (down), `l` (left) or `r` (right).
 */
const ARMS = ['lr', 'ud', 'dr', 'dl', 'ur', 'ul', 'udr', 'udl', 'dlr', 'ulr', 'udlr'] as const
const LIGHT = '─│┌┐└┘├┤┬┴┼'
const HEAVY = '━┃┏┓┗┛┣┫┳┻╋'
const ARMS_BY_ROUND_CORNER = new Map([
  ['╭', 'dr'],
  ['╮', 'dl'],
  ['╰', 'ur'],
  ['╯', 'ul'],
])

/**
 * The arms meet in a square in the middle of the cell. `centreOverlapPx` is how far each extends into it: the default
 * fills the square, and 0 leaves it empty.
 */
const armRects = (arms: string | undefined, thickness: number, centreOverlapPx = thickness): readonly PixelRect[] =>
  [...(arms ?? '')].map((arm): PixelRect => {
    if (arm === 'u') return [CENTRE_X_PX, 0, thickness, CENTRE_Y_PX + centreOverlapPx]
    if (arm === 'd')
      return [
        CENTRE_X_PX,
        CENTRE_Y_PX + thickness - centreOverlapPx,
        thickness,
        CELL_HEIGHT_PX - CENTRE_Y_PX - thickness + centreOverlapPx,
      ]
    if (arm === 'l') return [0, CENTRE_Y_PX, CENTRE_X_PX + centreOverlapPx, thickness]
    return [
      CENTRE_X_PX + thickness - centreOverlapPx,
      CENTRE_Y_PX,
      CELL_WIDTH_PX - CENTRE_X_PX - thickness + centreOverlapPx,
      thickness,
    ]
  })

const roundCornerRects = (arms: string | undefined): readonly PixelRect[] =>
  armRects(arms, LIGHT_STROKE_PX, /* centreOverlapPx */ 0)

/** The characters in which a light line joins a heavy border, each with its heavy arms and its light arm. */
const ARMS_BY_JUNCTION = new Map([
  ['┷', ['lr', 'u']],
  ['┯', ['lr', 'd']],
  ['┠', ['ud', 'r']],
  ['┨', ['ud', 'l']],
])

/** Empty unless the character is a box-drawing or block character. */
export const rectsOfCharacter = (character: string): readonly PixelRect[] => {
  if (LIGHT.includes(character)) return armRects(ARMS[LIGHT.indexOf(character)], LIGHT_STROKE_PX)
  if (HEAVY.includes(character)) return armRects(ARMS[HEAVY.indexOf(character)], HEAVY_STROKE_PX)
  if (ARMS_BY_ROUND_CORNER.has(character)) return roundCornerRects(ARMS_BY_ROUND_CORNER.get(character))
  if (character === '║') return [CENTRE_X_PX - 1, CENTRE_X_PX + 2].map((x): PixelRect => [x, 0, 1, CELL_HEIGHT_PX])
  if (character === '═') return [CENTRE_Y_PX - 1, CENTRE_Y_PX + 2].map((y): PixelRect => [0, y, CELL_WIDTH_PX, 1])
  const [heavyArms, lightArm] = ARMS_BY_JUNCTION.get(character) ?? []
  if (heavyArms) return [...armRects(heavyArms, HEAVY_STROKE_PX), ...armRects(lightArm, LIGHT_STROKE_PX)]
  // U+2581 to U+2588 grow upwards in eighths to the full block, and U+2589 to U+258F then shrink towards the left edge.
  const eighths = character.charCodeAt(0) - 0x2580
  if (eighths >= 1 && eighths <= 8) {
    const height = (CELL_HEIGHT_PX * eighths) / 8
    return [[0, CELL_HEIGHT_PX - height, CELL_WIDTH_PX, height]]
  }
  return eighths >= 9 && eighths <= 15 ? [[0, 0, (CELL_WIDTH_PX * (16 - eighths)) / 8, CELL_HEIGHT_PX]] : []
}
