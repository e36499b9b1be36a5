import type { Style } from '../theme.ts'
import { stringWidth } from '../width.ts'
import { type Box, boxesOverlap, cellBox, expandBox, type Point } from './free-space.ts'
import { directionOf } from './line-router.ts'
import { hidesNoLine, labelPlacesAround, pathIndexesNear } from './map-links.ts'
import { pairKey } from './map-nets.ts'
import type { LinkRoute } from './map-routes.ts'
import { type MapSheet, writeColoured } from './map-sheet.ts'
import type { MapMessage } from './map-view.ts'

/** A message that was drawn on the map, with the cell of its arrowhead. */
export interface DrawnMessage {
  readonly message: MapMessage
  readonly route: LinkRoute
  readonly head: Point
}

/**
 * With more messages than this, an arrowhead whose cell is taken is dropped instead of moved, because nobody would miss
 * it. At most this many messages get a label.
 */
const MAX_LABELLED_MESSAGES = 24

const styleOf = ({ state, selected, letter }: MapMessage): Style =>
  state === 'lost' ? 'bad' : selected || letter !== null ? 'accent' : 'strong'

/**
 * Draws the message's arrowhead on the free cell of its line that is nearest to its current position, or on the
 * partition wall if it was lost there. Returns that cell, or undefined if nothing was drawn.
 */
const drawHead = (sheet: MapSheet, message: MapMessage, route: LinkRoute): Point | undefined => {
  const { canvas, space, wall, theme, view } = sheet
  const path = route.from === message.from ? route.path : route.path.toReversed()
  if (path.length === 0) return undefined
  const wallIndex =
    wall && message.state === 'lost' ? path.findIndex(point => boxesOverlap(cellBox(point), wall.box)) : -1
  const wanted = 1 + Math.round(message.part * (path.length - 3))
  const indexes = view.messages.length > MAX_LABELLED_MESSAGES ? [wanted] : pathIndexesNear(path, wanted)
  const index = wallIndex > 0 ? wallIndex : indexes.find(at => space.isFree(cellBox(path[at]!)))
  // A message that the learner can select has to show even if its line is full.
  if (index === undefined && message.letter === null && !message.selected) return undefined
  const at = index ?? wanted
  const head = index === undefined ? space.takeNear(cellBox(path[at]!)) : space.take(cellBox(path[at]!))
  const { lost, paused, above, arrowRight, below, arrowLeft } = theme.glyph
  const arrowhead = [above, arrowRight, below, arrowLeft][directionOf(path[at]!, path[at + 1] ?? path[at]!)]!
  if (head)
    canvas.text(
      head.x,
      head.y,
      message.letter ?? { lost, held: paused, 'in-flight': arrowhead }[message.state],
      styleOf(message),
    )
  return head
}

/**
 * Finds a place for a message's label: beside its arrowhead, or else on top of the link's line, or else two or three
 * rows away. It keeps a column clear of the `labels` that are already placed.
 */
const placeLabel = (
  sheet: MapSheet,
  { message, head, route }: DrawnMessage,
  labels: readonly Box[],
): Box | undefined => {
  const { space } = sheet
  const width = stringWidth(message.word)
  const isApart = (box: Box): boolean => !labels.some(label => boxesOverlap(expandBox(label, 1, 0), box))
  const isClear = (box: Box): boolean => isApart(box) && hidesNoLine(sheet, box)
  const inline = [head.x - width, head.x + 1].map(x => cellBox({ x, y: head.y }, width))
  const around = labelPlacesAround(head, width)
  return (
    space.takeFirst(around, box => isClear(box) && space.isFree(expandBox(box, 1, 0))) ??
    space.takeFirst(around, isClear) ??
    space.takeFirst([...inline, ...around], box => isApart(box) && hidesNoLine(sheet, box, route)) ??
    space.takeFirst([...labelPlacesAround(head, width, 2), ...labelPlacesAround(head, width, 3)], isClear)
  )
}

/**
 * Draws each message as an arrowhead with a label, as far as there is room, and returns those that got an arrowhead.
 * Nearby messages on the same line share a label if their text and state are the same.
 */
export const drawMapMessages = (sheet: MapSheet): readonly DrawnMessage[] => {
  const drawn = sheet.view.messages.flatMap(message => {
    const route = sheet.routes.get(pairKey(message))
    const head = route && drawHead(sheet, message, route)
    return route && head ? [{ message, route, head }] : []
  })
  const written = new Map<string, Box>()
  const labels: Box[] = []
  for (const drawnMessage of drawn.slice(0, MAX_LABELLED_MESSAGES)) {
    const { word, state } = drawnMessage.message
    const key = `${drawnMessage.route.net} ${state} ${word}`
    const sameLabel = written.get(key)
    const isNearSameLabel =
      sameLabel !== undefined && boxesOverlap(expandBox(sameLabel, 12, 2), cellBox(drawnMessage.head))
    const place = word === '' || isNearSameLabel ? undefined : placeLabel(sheet, drawnMessage, labels)
    if (place === undefined) continue
    writeColoured(sheet, place, word, styleOf(drawnMessage.message))
    written.set(key, place)
    labels.push(place)
  }
  return drawn
}
