import type { Style } from '../theme.ts'
import { stringWidth } from '../width.ts'
import { directionOf } from './directions.ts'
import { boxesOverlap, type CellBox, expandBox, oneRowBox, type Point } from './free-space.ts'
import { undirectedLinkIdOf } from './link-bundles.ts'
import type { PlacedLink } from './link-paths.ts'
import { drawMapText, type MapDrawContext } from './map-draw-context.ts'
import { interiorIndexesByDistanceFrom, isClearOfLinks, placesForLabel } from './map-links.ts'
import type { MessageOnMap } from './map-view.ts'

/** A message that was drawn on the map, with the cell of its arrowhead. */
export interface DrawnMessage {
  readonly message: MessageOnMap
  readonly placedLink: PlacedLink
  readonly head: Point
}

const MAX_LABELLED_MESSAGES = 24
/**
 * The map counts as crowded when it has more messages than this limit. Each message is drawn as an arrowhead. If an
 * arrowhead's cell is taken, the arrowhead normally moves to the nearest free cell on its link, but a crowded map
 * leaves the arrowhead out.
 */
const MAX_MESSAGES_BEFORE_CROWDED = 24

/**
 * The distance within which identical messages share one label. A message gets no label of its own if the same text is
 * already drawn this close to the message's arrowhead.
 */
const SHARED_LABEL_REACH = { columns: 12, rows: 2 }

const styleOf = ({ state, selected, letter }: MessageOnMap): Style =>
  state === 'lost' ? 'bad' : selected || letter !== null ? 'accent' : 'strong'

/**
 * Draws a message's arrowhead on its link, in the free cell that best matches how far it has travelled. A message lost
 * to a partition is drawn on the line that marks the partition. Returns the cell, or undefined if nothing was drawn.
 */
const drawArrowhead = (context: MapDrawContext, message: MessageOnMap, placedLink: PlacedLink): Point | undefined => {
  const { canvas, space, wall, theme, view } = context
  const path = placedLink.from === message.from ? placedLink.path : placedLink.path.toReversed()
  if (path.length === 0) return undefined
  const wallIndex =
    wall && message.state === 'lost' ? path.findIndex(point => boxesOverlap(oneRowBox(point), wall.box)) : -1
  const wanted = 1 + Math.round(message.progress * (path.length - 3))
  const indexes =
    view.messages.length > MAX_MESSAGES_BEFORE_CROWDED ? [wanted] : interiorIndexesByDistanceFrom(path, wanted)
  const index = wallIndex > 0 ? wallIndex : indexes.find(at => space.isFree(oneRowBox(path[at]!)))
  // The learner must see a message that is selected, or that shows a `letter` to type for selecting it. Such a message
  // is drawn even if its link has no free cell.
  if (index === undefined && message.letter === null && !message.selected) return undefined
  const at = index ?? wanted
  const arrowheadCell = index === undefined ? space.takeNear(oneRowBox(path[at]!)) : space.take(oneRowBox(path[at]!))
  const { lost, paused, above, arrowRight, below, arrowLeft } = theme.glyph
  const arrowheadGlyph = [above, arrowRight, below, arrowLeft][directionOf(path[at]!, path[at + 1] ?? path[at]!)]!
  if (arrowheadCell)
    canvas.text(
      arrowheadCell.x,
      arrowheadCell.y,
      message.letter ?? { lost, held: paused, 'in-flight': arrowheadGlyph }[message.state],
      styleOf(message),
    )
  return arrowheadCell
}

/**
 * Finds a place for a message's label. The first choice is beside the arrowhead, the second is on top of the link's
 * line, and the last is two or three rows away. The label stays at least one column away from the `labels` that are
 * already placed.
 */
const placeLabel = (
  context: MapDrawContext,
  { message, head, placedLink }: DrawnMessage,
  labels: readonly CellBox[],
): CellBox | undefined => {
  const { space } = context
  const width = stringWidth(message.label)
  const isApart = (box: CellBox): boolean => !labels.some(label => boxesOverlap(expandBox(label, 1, 0), box))
  const isClear = (box: CellBox): boolean => isApart(box) && isClearOfLinks(context, box)
  const inline = [head.x - width, head.x + 1].map(x => oneRowBox({ x, y: head.y }, width))
  const around = placesForLabel(head, width)
  return (
    space.takeFirst(around, box => isClear(box) && space.isFree(expandBox(box, 1, 0))) ??
    space.takeFirst(around, isClear) ??
    space.takeFirst([...inline, ...around], box => isApart(box) && isClearOfLinks(context, box, placedLink)) ??
    space.takeFirst([...placesForLabel(head, width, 2), ...placesForLabel(head, width, 3)], isClear)
  )
}

/**
 * Draws each message as an arrowhead, and returns the messages that were drawn. A message may be left out if there is
 * no free cell for it. Only the first `MAX_LABELLED_MESSAGES` can get a label. Nearby messages on the same line share a
 * label if they have the same `label` and `state`.
 */
export const drawMapMessages = (context: MapDrawContext): readonly DrawnMessage[] => {
  const drawn = context.view.messages.flatMap(message => {
    const placedLink = context.placedLinks.get(undirectedLinkIdOf(message))
    const head = placedLink && drawArrowhead(context, message, placedLink)
    return placedLink && head ? [{ message, placedLink, head }] : []
  })
  const written = new Map<string, CellBox>()
  const labels: CellBox[] = []
  for (const drawnMessage of drawn.slice(0, MAX_LABELLED_MESSAGES)) {
    const { label, state } = drawnMessage.message
    const key = `${drawnMessage.placedLink.bundle} ${state} ${label}`
    const sameLabel = written.get(key)
    const isNearSameLabel =
      sameLabel !== undefined &&
      boxesOverlap(
        expandBox(sameLabel, SHARED_LABEL_REACH.columns, SHARED_LABEL_REACH.rows),
        oneRowBox(drawnMessage.head),
      )
    const place = label === '' || isNearSameLabel ? undefined : placeLabel(context, drawnMessage, labels)
    if (place === undefined) continue
    drawMapText(context, place, label, styleOf(drawnMessage.message))
    written.set(key, place)
    labels.push(place)
  }
  return drawn
}
