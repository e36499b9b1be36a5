import { sum } from '#/engine/kernel/sum.ts'
import type { Point } from '#/tui/stage/map/free-space.ts'
import { type Blueprint, columnWidthsOf, type Routing, tracksWidthOf } from './blueprint.ts'
import type { PlacedBox } from './box.ts'
import type { Detail } from './detail.ts'
import { LEFT_SIDE, type Pin, RIGHT_SIDE } from './wiring.ts'

export interface PlacedWire {
  /** Its ends and corners, from the end that it may share with other wires to the end that is its own. */
  readonly points: readonly Point[]
  readonly startsAtHead: boolean
  /** Wires of one bundle may share cells. Those of different bundles only cross. */
  readonly bundle: object
}

export interface DiagramLayout {
  readonly width: number
  readonly height: number
  readonly detail: Detail
  readonly boxes: readonly PlacedBox[]
  readonly wires: readonly PlacedWire[]
  readonly margin: number
  readonly bandTops: readonly number[]
}

const MAX_STRETCH = 8

/** Gives everything its cells. Spare columns lengthen the wires. */
export const layOut = (blueprint: Blueprint, routing: Routing, columns: number): DiagramLayout => {
  const { wiring, boxes, margin, detail, stubs } = blueprint
  const { heights, rows, channels } = routing
  const widths = columnWidthsOf(blueprint)
  const last = widths.length - 1
  const gaps = channels.map((channel, index) => sum(stubs[index]!) + tracksWidthOf(channel))
  const needed = margin + sum(widths) + sum(gaps)
  const stretch = Math.min(MAX_STRETCH, Math.floor((columns - needed) / Math.max(1, last)))
  const xs = widths.map(
    (_, index) => margin + sum(widths.slice(0, index)) + sum(gaps.slice(0, index)) + index * stretch,
  )
  const pointOf = (pin: Pin): Point => ({
    x: xs[pin.slot.column]! + (pin.side === LEFT_SIDE ? -1 : widths[pin.slot.column]!),
    y: rows.rowOf(pin),
  })
  const pointsBetween = ([from, to]: readonly [Pin, Pin]): readonly Point[] => {
    const { channel } = from.joint
    const [start, end, tracks] = [pointOf(from), pointOf(to), channels[channel]!.tracks.get(from.joint)]
    if (tracks === undefined) return [start, end]
    const firstTrack = xs[channel]! + widths[channel]! + stubs[channel]![0] + (channel < last ? stretch >> 1 : 0)
    const [a, b] = [from, to].map(({ side }) => firstTrack + 2 * (side === RIGHT_SIDE ? tracks.left : tracks.right))
    const y = a === b ? start.y : tracks.detour!
    return [start, { x: a!, y: start.y }, { x: a!, y }, { x: b!, y }, { x: b!, y: end.y }, end]
  }
  const placed: PlacedBox[] = []
  for (const [slot, { head, tail }] of heights) {
    if (slot.part === undefined) continue
    const y = rows.topOf(slot)
    const height = slot.bands[0] === slot.bands[1] ? head : rows.bandTops[slot.bands[1]]! + tail - y
    placed[slot.part] = { ...boxes[slot.part]!, x: xs[slot.column]!, y, width: widths[slot.column]!, height }
  }
  return {
    width: needed + last * stretch,
    height: routing.height,
    detail,
    boxes: placed,
    wires: wiring.routes.map(route => {
      const [hub] = route[0]!
      return { points: route.flatMap(pointsBetween), startsAtHead: hub.headOf !== undefined, bundle: hub }
    }),
    margin,
    bandTops: rows.bandTops,
  }
}
