import { type Canvas, DOTS_ACROSS, DOTS_DOWN } from '../canvas.ts'
import type { Style, Theme } from '../theme.ts'
import { stringWidth } from '../width.ts'
import type { FreeSpace } from './free-space.ts'
import { centre, leaving, levelRow, type Point } from './map-links.ts'
import type { MapMessage, MapView } from './map-view.ts'
import { boxOf, type Placed } from './place-cards.ts'
import type { Wall } from './walls.ts'

interface Trip {
  readonly tail: Point
  readonly head: Point
}

export type DrawnMessage = Trip & { readonly message: MapMessage }

/** Where a message is. One that was lost at a wall lies in it. `lane` tells messages between the same two machines apart. */
const tripOf = (message: MapMessage, placed: Placed, wall: Wall | undefined, lane: number): Trip | null => {
  const [from, to] = [boxOf(placed, message.from), boxOf(placed, message.to)]
  if (!from || !to) return null
  const level = levelRow(from, to)
  const [a, b] = [leaving(from, centre(to)), leaving(to, centre(from))]
  const isFlat = Math.abs(b.x - a.x) > 2 * Math.abs(b.y - a.y)
  const aside = ({ x, y }: Point): Point =>
    level !== null ? { x, y: level + lane } : isFlat ? { x, y: y + lane } : { x: x + 2 * lane, y }
  const [tail, end] = [aside(a), aside(b)]
  const axis = wall?.direction === 'level' ? 'y' : 'x'
  const crossing = wall && end[axis] !== tail[axis] ? (wall.at - tail[axis]) / (end[axis] - tail[axis]) : -1
  const part = message.state === 'lost' && crossing > 0 && crossing < 1 ? crossing : message.part
  return { tail, head: { x: tail.x + (end.x - tail.x) * part, y: tail.y + (end.y - tail.y) * part } }
}

/** So many messages between two machines have a row each. More are a queue: they share rows, as long as none covers another. */
const MOST_ROWS = 4

/** The trips of all messages between the same two machines. What finds no place on the map is left out. */
const tripsOf = (
  pair: readonly MapMessage[],
  placed: Placed,
  wall: Wall | undefined,
  rows: number,
): readonly DrawnMessage[] => {
  const taken = new Set<string>()
  return pair.flatMap((message, index) => {
    for (let lane = pair.length > MOST_ROWS ? 0 : index; lane < rows; lane++) {
      const trip = tripOf(message, placed, wall, lane)
      if (trip === null) return []
      const cell = `${Math.round(trip.head.x)} ${Math.round(trip.head.y)}`
      if (pair.length > MOST_ROWS && taken.has(cell)) continue
      taken.add(cell)
      return [{ message, ...trip }]
    }
    return []
  })
}

/** Among more messages than this, one that passes behind a card is not missed. */
const MOST_DETOURS = 24

const FADED_DOTS = 7

const drawTail = (canvas: Canvas, tail: Point, head: Point, style: Style): void => {
  const dots = ({ x, y }: Point): readonly [number, number] => [(x + 0.5) * DOTS_ACROSS, (y + 0.5) * DOTS_DOWN]
  const [[x0, y0], [x1, y1]] = [dots(tail), dots(head)]
  const length = Math.hypot(x1 - x0, y1 - y0)
  const bright = Math.min(1, (2 * FADED_DOTS) / Math.max(1, length))
  const [xm, ym] = [x1 + (x0 - x1) * bright, y1 + (y0 - y1) * bright]
  canvas.line(x0, y0, xm, ym, 'old', { dash: [1, 2] })
  canvas.line(xm, ym, x1, y1, style, { dash: [1, 1] })
}

/** Puts the words of a message beside its head, rather not on its tail, where they cover neither a card nor other words. */
const placeWord = ({ head, tail }: Trip, width: number, space: FreeSpace): Point | undefined => {
  const [x, y] = [Math.round(head.x), Math.round(head.y)]
  const [right, left] = [
    { x: x + 2, y },
    { x: x - width - 1, y },
  ]
  const places = [
    ...(tail.x > head.x + 1 ? [left, right] : [right, left]),
    { x: x - Math.floor(width / 2), y: y - 1 },
    { x: x - Math.floor(width / 2), y: y + 1 },
  ]
  return space.takeFirst(places.map(place => ({ ...place, width, height: 1 })))
}

/** A message goes around whatever stands in its way. Only a lost one may lie in the wall. */
export const drawMessages = (
  canvas: Canvas,
  view: MapView,
  placed: Placed,
  wall: Wall | undefined,
  space: FreeSpace,
  theme: Theme,
): readonly DrawnMessage[] => {
  const pairs = new Map<string, MapMessage[]>()
  for (const message of view.messages) {
    const pair = [message.from, message.to].sort().join(' ')
    const known = pairs.get(pair)
    if (known === undefined) pairs.set(pair, [message])
    else known.push(message)
  }
  const trips = [...pairs.values()].flatMap(pair => tripsOf(pair, placed, wall, canvas.height))
  const shown = trips.flatMap(({ message, tail, head }) => {
    const cell = { x: Math.round(head.x), y: Math.round(head.y), width: 1, height: 1 }
    const isInWall = message.state === 'lost' && wall?.at === (wall?.direction === 'level' ? cell.y : cell.x)
    const place = isInWall ? cell : trips.length > MOST_DETOURS ? space.takeFirst([cell]) : space.takeNear(cell)
    return place === undefined ? [] : [{ message, tail, head: place }]
  })
  for (const { message, tail, head } of shown) {
    const style: Style = message.state === 'lost' ? 'bad' : message.selected ? 'accent' : 'message'
    const signs = { lost: theme.glyph.lost, held: theme.glyph.paused, travels: theme.glyph.event }
    const sign = message.letter ?? signs[message.state]
    drawTail(canvas, tail, head, style)
    canvas.text(Math.round(head.x), Math.round(head.y), sign, style)
    const width = stringWidth(message.word)
    if (width === 0) continue
    const word = placeWord({ head, tail }, width, space)
    if (word === undefined) continue
    canvas.text(word.x, word.y, message.word, style)
  }
  return shown
}
