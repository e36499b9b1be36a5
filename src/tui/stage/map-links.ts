import { type Canvas, DOTS_ACROSS, DOTS_DOWN } from '../canvas.ts'
import type { Style, Theme } from '../theme.ts'
import { stringWidth } from '../width.ts'
import { type FreeSpace, overlap } from './free-space.ts'
import type { MapCut, MapLink, MapWire } from './map-view.ts'
import { type Box, boxOf, type Placed } from './place-cards.ts'

export interface Point {
  readonly x: number
  readonly y: number
}

export const centre = ({ x, y, width, height }: Box): Point => ({ x: x + (width - 1) / 2, y: y + (height - 1) / 2 })

/** Where the straight line from one box to a point leaves the box, one cell outside its border. */
export const leaving = (box: Box, to: Point): Point => {
  const from = centre(box)
  const [dx, dy] = [to.x - from.x, to.y - from.y]
  const part = Math.min(
    dx === 0 ? Number.POSITIVE_INFINITY : (box.width / 2 + 0.5) / Math.abs(dx),
    dy === 0 ? Number.POSITIVE_INFINITY : (box.height / 2 + 0.5) / Math.abs(dy),
  )
  return { x: from.x + dx * Math.min(1, part), y: from.y + dy * Math.min(1, part) }
}

/** The row of the first line of both cards, where they stand side by side: messages travel there, one below the other. */
export const levelRow = (from: Box, to: Box): number | null => {
  const first = Math.max(from.y, to.y) + 1
  return first < Math.min(from.y + from.height, to.y + to.height) - 1 ? first : null
}

type Ends = readonly [Point, Point]

/** Where the straight line between two cards leaves one and reaches the other. */
const endsOf = ({ from, to }: MapCut, placed: Placed): Ends | null => {
  const [a, b] = [boxOf(placed, from), boxOf(placed, to)]
  if (!a || !b) return null
  const [start, end] = [leaving(a, centre(b)), leaving(b, centre(a))]
  const y = a.y === b.y ? a.y + 1 : levelRow(a, b)
  if (y !== null)
    return [
      { x: start.x, y },
      { x: end.x, y },
    ]
  if (a.x === b.x && placed.cards.has(from) && placed.cards.has(to)) {
    // Somebody who stands between two cards would seem to be linked to both, so the link passes on their right.
    const way = { x: start.x, y: Math.min(start.y, end.y), width: 1, height: Math.abs(end.y - start.y) }
    const x = [...placed.people.values()].some(box => overlap(box, way)) ? a.x + a.width - 1 : start.x
    return [
      { x, y: start.y },
      { x, y: end.y },
    ]
  }
  const isCornerToCorner = Math.abs(a.x - b.x) >= a.width - 2 && Math.hypot(end.x - start.x, 2 * (end.y - start.y)) < 3
  if (!isCornerToCorner) return [start, end]
  const [back, forth] = acrossCorner(b, a)
  const isInTheWay = [...placed.people.values()].some(box =>
    overlap(box, { x: back.x, y: back.y - 1, width: 1, height: 3 }),
  )
  return isInTheWay ? acrossCorner(a, b) : [forth, back]
}

/** Between two corners a link would be a single dot, so it runs from the top or bottom of one card to the side of the other. */
const acrossCorner = (from: Box, to: Box): Ends => {
  const isLeft = from.x < to.x
  return [
    { x: isLeft ? from.x + from.width - 4 : from.x + 3, y: from.y < to.y ? from.y + from.height - 0.4 : from.y - 0.7 },
    { x: isLeft ? to.x - 1 : to.x + to.width, y: from.y < to.y ? to.y + 1 : to.y + to.height - 2 },
  ]
}

const drawDashes = (canvas: Canvas, [from, to]: Ends, style: Style, blank: number): void => {
  const dots = ({ x, y }: Point): readonly [number, number] => [(x + 0.5) * DOTS_ACROSS, (y + 0.5) * DOTS_DOWN]
  canvas.line(...dots(from), ...dots(to), style, { dash: [1, blank] })
}

const along = ([from, to]: Ends, part: number): Point => ({
  x: Math.round(from.x + (to.x - from.x) * part),
  y: Math.round(from.y + (to.y - from.y) * part),
})

/** Where on a link its mark can stand, the middle first: links cross, and cards and messages lie on them. */
const PLACES = [0.5, 0.35, 0.65, 0.2, 0.8, 0.05, 0.95]

const placeOn = (ends: Ends, part: number, width: number): Box => {
  const { x, y } = along(ends, part)
  return { x: x - Math.floor((width - 1) / 2), y, width, height: 1 }
}

const placesOn = (ends: Ends, width: number): readonly Box[] => PLACES.map(part => placeOn(ends, part, width))

/** Such a link would seem to end at the card in between. */
const passesBehindCard = ({ from, to }: MapCut, ends: Ends, placed: Placed): boolean => {
  const cells = placesOn(ends, 1)
  for (const [id, box] of placed.cards) {
    if (id === from || id === to) continue
    let hidden = 0
    for (const cell of cells) if (overlap(cell, box)) hidden++
    if (hidden > 1) return true
  }
  return false
}

/** A cut that no wall shows, with its direction if it has one. Where its place leaves doubt, it names both ends. */
export const drawCut = (
  canvas: Canvas,
  cut: MapCut & { readonly oneWay: boolean },
  placed: Placed,
  space: FreeSpace,
  { glyph }: Theme,
): void => {
  const ends = endsOf(cut, placed)
  if (ends === null) return
  const [from, to] = ends
  const arrow = to.x > from.x + 1 ? glyph.right : to.x < from.x - 1 ? glyph.left : to.y > from.y ? glyph.down : glyph.up
  const mark = cut.oneWay ? `${glyph.cut}${arrow}` : glyph.cut
  const isHidden = passesBehindCard(cut, ends, placed)
  if (!isHidden) drawDashes(canvas, ends, 'bad', 3)
  const onLink = isHidden ? undefined : space.takeFirst(placesOn(ends, mark.length))
  const text = onLink ? mark : ` ${cut.from} ${glyph.cut}${cut.oneWay ? glyph.right : ''} ${cut.to} `
  const place = onLink ?? space.takeNear(placeOn(ends, 0.5, stringWidth(text)))
  if (place) canvas.text(place.x, place.y, text, 'bad')
}

/** From this one-way delay on, a link is drawn as a slow one. */
const SLOW_MS = 30
/** Beyond this many links, those that cross shorter ones are left out. */
const MOST_CROSSING = 6

interface Route {
  readonly latencyMs: number
  readonly ends: Ends
}

const lengthOf = ({ ends: [a, b] }: Route): number => Math.hypot(b.x - a.x, 2 * (b.y - a.y))
const sideOf = ([a, b]: Ends, { x, y }: Point): number => (b.x - a.x) * (y - a.y) - (b.y - a.y) * (x - a.x)
const cross = (a: Ends, b: Ends): boolean =>
  sideOf(a, b[0]) * sideOf(a, b[1]) < 0 && sideOf(b, a[0]) * sideOf(b, a[1]) < 0

/** The working links to draw. A dense mesh is thinned out, unless single cuts make every link matter. */
export const routesOf = (wires: readonly MapWire[], placed: Placed, hasCuts: boolean): readonly Route[] => {
  const routes = wires.flatMap(wire => {
    const ends = endsOf(wire, placed)
    return ends === null || passesBehindCard(wire, ends, placed) ? [] : [{ latencyMs: wire.latencyMs, ends }]
  })
  if (hasCuts || routes.length <= MOST_CROSSING) return routes
  const usualMs = Math.max(SLOW_MS, Math.min(...routes.map(({ latencyMs }) => latencyMs)))
  const kept: Route[] = []
  for (const route of routes.sort((a, b) => lengthOf(a) - lengthOf(b)))
    if (route.latencyMs > usualMs || !kept.some(({ ends }) => cross(ends, route.ends))) kept.push(route)
  return kept
}

export const isSlow = ({ latencyMs }: Pick<MapWire, 'latencyMs'>): boolean => latencyMs >= SLOW_MS

/** A working link is a faint dotted line. On a slow one the dots are far apart. */
export const drawRoute = (canvas: Canvas, route: Route): void =>
  drawDashes(canvas, route.ends, 'old', isSlow(route) ? 3 : 1)

const MOST_LABELS = 3

/** Writes the delay on slow links where there is room. Among many links, each delay is written once. */
export const labelRoutes = (canvas: Canvas, routes: readonly Route[], space: FreeSpace): void => {
  const slow = routes.filter(isSlow)
  const written = new Set<string>()
  for (const { ends, latencyMs } of slow) {
    const text = latencyMs < 1000 ? `${Math.round(latencyMs)} ms` : `${Number((latencyMs / 1000).toFixed(1))} s`
    if (slow.length > MOST_LABELS && written.has(text)) continue
    const middle = placeOn(ends, 0.5, text.length + 2)
    const place = space.takeFirst(ends[0].y === ends[1].y ? [{ ...middle, y: middle.y - 1 }, middle] : [middle])
    if (place === undefined) continue
    canvas.text(place.x + 1, place.y, text, 'old')
    written.add(text)
  }
}

/** A link that is chosen, or that can be. */
export const drawLink = (canvas: Canvas, link: MapLink, placed: Placed): void => {
  const ends = endsOf(link, placed)
  if (ends !== null) drawDashes(canvas, ends, link.letter === null ? 'accent' : 'old', 2)
}

/** Marks the links that are chosen, and gives each that can be chosen its letter, where nothing else covers it. */
export const markLinks = (
  canvas: Canvas,
  links: readonly MapLink[],
  placed: Placed,
  space: FreeSpace,
  { glyph }: Theme,
): void => {
  for (const link of links) {
    const ends = endsOf(link, placed)
    if (ends === null) continue
    const { x, y } = space.takeFirst(placesOn(ends, 1)) ?? space.takeNear(placeOn(ends, 0.5, 1)) ?? along(ends, 0.5)
    // Two letters side by side would read as a word.
    space.take({ x: x - 1, y, width: 3, height: 1 })
    canvas.text(x, y, link.letter ?? glyph.pointer, 'key')
  }
}
