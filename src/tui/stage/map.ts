import { Canvas } from '../canvas.ts'
import { type Line, plainText } from '../line.ts'
import { rememberLast } from '../remember-last.ts'
import { createTheme, type Style, type Theme } from '../theme.ts'
import { stringWidth } from '../width.ts'
import { wrap } from '../wrap.ts'
import { FreeSpace } from './free-space.ts'
import { drawCut, drawLink, drawRoute, isSlow, labelRoutes, markLinks, type Point, routesOf } from './map-links.ts'
import { type DrawnMessage, drawMessages } from './map-messages.ts'
import type { MapCard, MapPerson, MapView, MapWire } from './map-view.ts'
import { type Box, type Placed, placeCards, roomIn } from './place-cards.ts'
import { cutsOf, type Wall } from './walls.ts'

/** The lines that a card has room for. One that is too wide gives way to the next, but a card never goes blank. */
const fitted = (lines: readonly string[], { width, height }: Box, { glyph }: Theme): readonly string[] => {
  const room = width - 2
  const fitting = lines.filter(line => stringWidth(line) <= room).slice(0, height - 2)
  if (fitting.length > 0) return fitting
  const [first = ''] = lines
  // A count that has grown long does without its label, because half a number would be a wrong one.
  const count = /^[a-z ]*?(\S*\d\S*)[a-z ]*$/i.exec(first)?.[1]
  if (count !== undefined && stringWidth(count) <= room) return [count]
  return [`${plainText(wrap([{ text: first }], room - 1)[0] ?? [])}${glyph.ellipsis}`]
}

const drawCard = (canvas: Canvas, card: MapCard, box: Box, theme: Theme): void => {
  const { glyph } = theme
  const marked = card.leads || card.trouble !== null || card.selected
  const style: Style = card.selected ? 'accent' : card.trouble !== null ? 'bad' : card.leads ? 'ok' : 'old'
  const sign = card.selected
    ? glyph.pointer
    : card.trouble === 'down'
      ? glyph.crashed
      : card.trouble === 'paused'
        ? glyph.paused
        : card.trouble === 'wrong'
          ? glyph.bad
          : card.leads
            ? glyph.star
            : ''
  const [topLeft, topRight, bottomLeft, bottomRight, level, upright] = marked
    ? [
        glyph.heavyTopLeft,
        glyph.heavyTopRight,
        glyph.heavyBottomLeft,
        glyph.heavyBottomRight,
        glyph.heavy,
        glyph.heavyVertical,
      ]
    : [glyph.topLeft, glyph.topRight, glyph.bottomLeft, glyph.bottomRight, glyph.horizontal, glyph.vertical]
  const { x, y, width, height } = box
  for (let row = 1; row < height - 1; row++) canvas.text(x + 1, y + row, ' '.repeat(width - 2))
  canvas.text(x, y, `${topLeft}${level.repeat(width - 2)}${topRight}`, style)
  canvas.text(x, y + height - 1, `${bottomLeft}${level.repeat(width - 2)}${bottomRight}`, style)
  for (let row = 1; row < height - 1; row++) {
    canvas.text(x, y + row, upright, style)
    canvas.text(x + width - 1, y + row, upright, style)
  }
  const mark = card.letter ?? sign
  const name = mark === '' ? card.name : `${mark} ${card.name}`
  canvas.text(x + 1, y, ` ${name} `, 'title')
  if (mark !== '') canvas.text(x + 2, y, mark, card.letter === null ? style : 'key')
  const text: Style = card.trouble === 'down' ? 'old' : card.fresh ? 'fresh' : 'plain'
  for (const [row, line] of fitted(card.lines, box, theme).entries())
    canvas.text(x + (stringWidth(line) > roomIn(box) ? 1 : 2), y + 1 + row, line, text)
}

const labelOf = ({ letter, selected, name }: MapPerson, { glyph }: Theme): string =>
  letter !== null || selected ? `${letter ?? glyph.pointer} ${name}` : name

/** People step aside where their name or status would cover something. Returns where the name stands. */
const drawPerson = (canvas: Canvas, person: MapPerson, { x, y }: Box, space: FreeSpace, theme: Theme): Box => {
  const write = (text: string, at: Point, style: Style): Box => {
    const width = stringWidth(text)
    const wanted = { x: Math.max(0, Math.min(at.x, canvas.width - width)), y: at.y, width, height: 1 }
    const place = space.takeNear(wanted) ?? wanted
    canvas.text(place.x, place.y, text, style)
    return place
  }
  const name = write(labelOf(person, theme), { x, y }, person.selected ? ['title', 'accent'] : 'title')
  if (person.says !== '') write(person.says, { x: name.x, y: name.y + 1 }, person.style)
  return name
}

/** The solid line from a name to the machine beside it. False where no straight line is free. */
const drawTie = (canvas: Canvas, name: Box, card: Box, space: FreeSpace, { glyph }: Theme): boolean => {
  const isLevel = name.y > card.y && name.y < card.y + card.height - 1
  if (!isLevel && (name.x + 1 < card.x || name.x + 1 >= card.x + card.width)) return false
  const [left, right] = card.x > name.x ? [name.x + name.width + 1, card.x] : [card.x + card.width, name.x - 1]
  const [top, bottom] = name.y > card.y ? [card.y + card.height, name.y] : [name.y + 2, card.y]
  const tie = isLevel
    ? { x: left, y: name.y, width: Math.max(0, right - left), height: 1 }
    : { x: name.x + 1, y: top, width: 1, height: bottom - top }
  if (!space.isFree(tie)) return false
  const text = isLevel ? glyph.horizontal.repeat(tie.width) : glyph.vertical
  for (let row = 0; row < tie.height; row++) canvas.text(tie.x, tie.y + row, text, 'old')
  return true
}

const wallBox = ({ direction, at }: Wall, { width, height }: Canvas): Box =>
  direction === 'level' ? { x: 0, y: at, width, height: 1 } : { x: at, y: 0, width: 1, height }

const drawWall = (canvas: Canvas, { direction, at }: Wall, { glyph }: Theme): void => {
  if (direction === 'level') canvas.text(0, at, glyph.double.repeat(canvas.width), 'bad')
  else for (let y = 0; y < canvas.height; y++) canvas.text(at, y, glyph.doubleVertical, 'bad')
}

const drawTitles = (canvas: Canvas, titles: readonly string[], space: FreeSpace): void => {
  for (const [index, title] of titles.entries()) {
    const room = canvas.width - stringWidth(title)
    const x = titles.length < 2 ? 0 : Math.round((index / (titles.length - 1)) * room)
    canvas.text(x, 0, title, 'old')
    space.take({ x, y: 0, width: stringWidth(title), height: 1 })
  }
}

const knownRoutes = rememberLast((placed: Placed, hasCuts: boolean, ...wires: readonly MapWire[]) =>
  routesOf(wires, placed, hasCuts),
)

/** Draws everything, and returns where the messages found room. */
const paint = (canvas: Canvas, view: MapView, placed: Placed, theme: Theme): readonly DrawnMessage[] => {
  const { walls, links } = cutsOf(view.cuts, placed)
  const space = new FreeSpace(canvas, [...placed.cards.values(), ...walls.map(wall => wallBox(wall, canvas))])
  for (const wall of walls) drawWall(canvas, wall, theme)
  drawTitles(canvas, view.titles, space)
  for (const link of view.links) drawLink(canvas, link, placed)
  for (const card of view.cards) {
    const box = placed.cards.get(card.id)
    if (box) drawCard(canvas, card, box, theme)
  }
  const names = new Map<string, Box>()
  for (const person of view.people) {
    const box = placed.people.get(person.id)
    if (box) names.set(person.id, drawPerson(canvas, person, box, space, theme))
  }
  const dotted = view.wires.filter(wire => {
    const [name, card] = [names.get(wire.from), placed.cards.get(wire.to)]
    return !(name && card && !isSlow(wire) && drawTie(canvas, name, card, space, theme))
  })
  const routes = knownRoutes(placed, links.length > 0, ...dotted)
  for (const route of routes) drawRoute(canvas, route)
  for (const link of links) drawCut(canvas, link, placed, space, theme)
  const messages = drawMessages(canvas, view, placed, walls[0], space, theme)
  markLinks(canvas, view.links, placed, space, theme)
  labelRoutes(canvas, routes, space)
  return messages
}

/** The cluster: machines as cards with a fixed place, people beside them, and the messages on their way. */
export const drawMap = (view: MapView, width: number, height: number, theme: Theme): Line[] => {
  const canvas = new Canvas(width, height, theme)
  paint(canvas, view, placeCards(view, canvas), theme)
  return canvas.lines()
}

/** The id of what lies at this cell of the map: a message before a card, because it lies on top. */
export const hitOnMap = (view: MapView, width: number, height: number, x: number, y: number): string | null => {
  const placed = placeCards(view, { width, height })
  const theme = createTheme({ colour: false, unicode: true })
  const near = paint(new Canvas(width, height, theme), view, placed, theme).find(
    ({ message, head }) => message.state !== 'lost' && Math.abs(head.x - x) <= 1 && head.y === y,
  )
  if (near !== undefined) return near.message.id
  const boxes = [...placed.cards, ...placed.people]
  const hit = boxes.find(([, box]) => x >= box.x && x < box.x + box.width && y >= box.y && y < box.y + box.height)
  return hit?.[0] ?? null
}
