import { areSame } from '../remember-last.ts'
import type { MapView, Spot } from './map-view.ts'

/** A rectangle of cells. */
export interface Box {
  readonly x: number
  readonly y: number
  readonly width: number
  readonly height: number
}

/** The columns that a card has for its words, between its borders. */
export const roomIn = ({ width }: Box): number => width - 4

export interface Placed {
  readonly cards: ReadonlyMap<string, Box>
  readonly people: ReadonlyMap<string, Box>
}

export const boxOf = (placed: Placed, id: string): Box | undefined => placed.cards.get(id) ?? placed.people.get(id)

type Extent = Pick<Box, 'width' | 'height'>

const at = (spot: Spot, own: Extent, space: Extent, top: number): Box => ({
  x: Math.round(spot.x * Math.max(0, space.width - own.width)),
  y: top + Math.round(spot.y * Math.max(0, space.height - top - own.height)),
  ...own,
})

/** Columns that stay free between two cards side by side: room for a wall and a message that dies in it. */
const GAP = 3
const WIDE_GAP = 8

const collide = (a: Box, b: Box, gap: number): boolean =>
  a.x < b.x + b.width + gap && b.x < a.x + a.width + gap && a.y < b.y + b.height && b.y < a.y + a.height

const fits = (boxes: readonly Box[], gap: number): boolean =>
  boxes.every((box, index) => boxes.slice(index + 1).every(other => !collide(box, other, gap)))

const NARROWEST = 10
const WIDEST = 14
/** A card of this width may stand close to others; a wider one must leave room for the messages between them. */
const USUAL = 12

/** A name, and below it what the person does: `booked ✓`. */
const PERSON: Extent = { width: 9, height: 2 }

/**
 * Gives every card and every person a fixed place: the same at all times of a run, because it depends only on the size of the stage and
 * on where the lab puts its machines. Cards are as wide as they can be without touching.
 */
const place = (view: MapView, space: Extent): Placed => {
  const top = view.titles.length > 0 ? 1 : 0
  const lines = Math.max(1, ...view.cards.map(card => card.lines.length))
  const rows = new Set(view.cards.map(card => card.spot.y)).size
  // One line a card on a small stage, more where there is room for them.
  const free = space.height - top - (rows - 1)
  const shown = Math.min(lines, Math.max(1, Math.floor(free / Math.max(1, rows)) - 2))
  const boxesOf = (width: number): Map<string, Box> =>
    new Map(view.cards.map(card => [card.id, at(card.spot, { width, height: shown + 2 }, space, top)]))
  let width = WIDEST
  while (width > NARROWEST && !fits([...boxesOf(width).values()], width > USUAL ? WIDE_GAP : GAP)) width--
  const cards = boxesOf(width)
  const people = new Map(
    view.people.map(person => {
      const box = at(person.spot, PERSON, space, top)
      // The name stands in the row of the card's first line, so that the line between them is level.
      const beside = person.beside === null ? undefined : cards.get(person.beside)
      if (beside === undefined) return [person.id, box] as const
      const isAside = box.x + box.width <= beside.x || box.x >= beside.x + beside.width
      const isAlone = view.people.filter(other => other.beside === person.beside).length === 1
      return [person.id, (isAside && isAlone) || beside.y === box.y ? { ...box, y: beside.y + 1 } : box] as const
    }),
  )
  return { cards, people }
}

let last: { readonly given: readonly unknown[]; readonly placed: Placed } | undefined

/** The places of cards and people: the same object from frame to frame, so that what is derived from it can be reused. */
export const placeCards = (view: MapView, space: Extent): Placed => {
  const given: unknown[] = [space.width, space.height, view.titles.length]
  for (const { id, spot, lines } of view.cards) given.push(id, spot, lines.length)
  for (const { id, spot, beside } of view.people) given.push(id, spot, beside)
  if (last === undefined || !areSame(last.given, given)) last = { given, placed: place(view, space) }
  return last.placed
}
