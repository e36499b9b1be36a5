import { createKeyedCache, type KeyedCache } from '#/engine/kernel/keyed-cache.ts'
import { stringWidth } from '#/tui/terminal/width.ts'
import { DOWN, LEFT, RIGHT, UP } from '../directions.ts'
import { boxesOverlap, type CellBox, expandBox, oneRowBox, type Point } from './free-space.ts'
import { LINE_ROUTING_COSTS, type LineAnchor, LineRouter } from './line-router.ts'
import {
  bundleCuts,
  bundleWires,
  canShareCross,
  hasCutMarker,
  linksOnMap,
  type MapLink,
  undirectedLinkIdOf,
} from './link-bundles.ts'
import type { MapView } from './map-view.ts'
import type { MapPlacement } from './place-cards.ts'
import { crossesWall, type PartitionWall, plannedWallsOf } from './walls.ts'

export interface PlacedLink extends MapLink {
  /** From the edge of `from` to the edge of `to`, inclusive. Empty if `isCaptionOnly`, or if no path exists. */
  readonly path: readonly Point[]
}

/** Keyed by `undirectedLinkIdOf`. */
export type PlacedLinks = ReadonlyMap<string, PlacedLink>

const cardAnchors = ({ x, y, width, height }: CellBox, name: string): readonly LineAnchor[] => {
  const anchors: LineAnchor[] = []
  for (let row = 1; row < height - 1; row++)
    anchors.push(
      { x, y: y + row, outward: LEFT, cost: 4 * row },
      { x: x + width - 1, y: y + row, outward: RIGHT, cost: 4 * row },
    )
  for (let column = 1; column < width - 1; column++) {
    const cost = 4 + 2 * Math.abs(column - Math.floor(width / 2))
    anchors.push(
      { x: x + column, y, outward: UP, cost: cost + (column < stringWidth(name) + 5 ? 18 : 0) },
      { x: x + column, y: y + height - 1, outward: DOWN, cost },
    )
  }
  return anchors
}

const clientAnchors = ({ x, y, width }: CellBox): readonly LineAnchor[] => [
  { x: x - 1, y, outward: LEFT, cost: 0 },
  { x: x + width, y, outward: RIGHT, cost: 0 },
  { x: x + 1, y, outward: UP, cost: 8 },
  { x: x + width - 1, y, outward: UP, cost: 10 },
  { x: x + 1, y: y + 1, outward: DOWN, cost: 0 },
]

const createRouter = (
  placement: MapPlacement,
  walls: readonly PartitionWall[],
  textBoxes: readonly CellBox[],
): LineRouter => {
  const names = [...placement.clients.values()].map(box => expandBox(box, 1, 0))
  const router = new LineRouter(placement.size, [...placement.cards.values(), ...names, ...textBoxes])
  for (const box of placement.cards.values()) {
    router.addPenalty(expandBox(box, 1, 0), 6, 0)
    router.addPenalty(expandBox(box, 0, 1), 0, 1)
  }
  for (const { box } of placement.frames) {
    for (const y of [box.y, box.y + box.height - 1]) router.addPenalty({ ...box, y, height: 1 }, 8, 30)
    for (const x of [box.x, box.x + box.width - 1]) router.addPenalty({ ...box, x, width: 1 }, 30, 8)
  }
  for (const { box } of walls) router.addPenalty(box, 100, 100)
  return router
}

/** A bundle that meets a node at two cells looks like a loop. Roughly chosen as a little more than two crossings. */
const SECOND_ANCHOR_COST = 90

/** Routes one link after another, each around the earlier ones. */
interface Wirer {
  readonly router: LineRouter
  route(link: MapLink): PlacedLink
}

const createWirer = (view: MapView, placement: MapPlacement, router: LineRouter): Wirer => {
  const anchors = new Map([
    ...view.cards.map(({ id, name }) => [id, cardAnchors(placement.cards.get(id)!, name)] as const),
    ...[...placement.clients].map(([id, box]) => [id, clientAnchors(box)] as const),
  ])
  const joined = new Map<string, Point | undefined>()
  const anchorsOf = (id: string, bundle: string): readonly LineAnchor[] => {
    const used = joined.get(`${id} ${bundle}`)
    return (anchors.get(id) ?? []).map(anchor =>
      used
        ? { ...anchor, cost: anchor.x === used.x && anchor.y === used.y ? 0 : anchor.cost + SECOND_ANCHOR_COST }
        : anchor,
    )
  }
  const route = (link: MapLink): PlacedLink => {
    const { from, to, bundle } = link
    const path = link.isCaptionOnly ? [] : router.connect(anchorsOf(from, bundle), anchorsOf(to, bundle), bundle)
    joined.set(`${from} ${bundle}`, path[0]).set(`${to} ${bundle}`, path.at(-1))
    return { ...link, path }
  }
  return { router, route }
}

/**
 * Sorts the links of each bundle for routing. Later links join the lines of earlier ones, so a bus starts with its
 * longest link, the trunk. Links that cross a wall come last, so that each side has a trunk of its own.
 */
const inRoutingOrder = (
  links: readonly MapLink[],
  { cards, clients }: MapPlacement,
  walls: readonly PartitionWall[],
): readonly MapLink[] => {
  const lengthOf = ({ from, to }: MapLink): number => {
    const [a, b] = [from, to].map(id => cards.get(id) ?? clients.get(id))
    return a && b ? Math.abs(a.x - b.x) + 4 * Math.abs(a.y - b.y) : 0
  }
  const wallCount = (link: MapLink): number => walls.filter(wall => crossesWall(link, wall)).length
  const rank = (link: MapLink): number => (link.isBus ? -lengthOf(link) : lengthOf(link))
  return [...new Set(links.map(({ bundle }) => bundle))].flatMap(bundle =>
    links.filter(link => link.bundle === bundle).sort((a, b) => wallCount(a) - wallCount(b) || rank(a) - rank(b)),
  )
}

const MAX_ATTEMPTS = 4

/** An early line can block a later one, so each retry starts with the bundle that had the most conflicts. */
const routeWithRetries = (links: readonly MapLink[], newWirer: () => Wirer) => {
  const attempts: { readonly placed: readonly PlacedLink[]; readonly wirer: Wirer; readonly cost: number }[] = []
  const promoted = new Set<string>()
  for (let order = links; attempts.length < MAX_ATTEMPTS;) {
    const wirer = newWirer()
    const placed = order.map(wirer.route)
    const conflicts = [...wirer.router.conflictCostByBundle].sort((a, b) => b[1] - a[1])
    const cost = conflicts.reduce((sum, [, conflictCost]) => sum + conflictCost, 0)
    attempts.push({ placed, wirer, cost })
    const [worst] = conflicts.find(([bundle]) => !promoted.has(bundle)) ?? []
    // A single crossing is still easy to read, so it is not worth another attempt.
    if (worst === undefined || cost <= LINE_ROUTING_COSTS.crossing) break
    promoted.add(worst)
    order = order.toSorted((a, b) => Number(b.bundle === worst) - Number(a.bundle === worst))
  }
  return attempts.sort((a, b) => a.cost - b.cost)[0]!
}

/** Whether a cut link has cells of its own for its cross, and for the arrow of a one-way cut. */
const hasRoomForCross = (link: PlacedLink, all: readonly PlacedLink[]): boolean => {
  const foreign = new Set(
    all.filter(other => !canShareCross(link, other)).flatMap(({ path }) => path.map(({ x, y }) => `${x} ${y}`)),
  )
  const isOwn = link.path.slice(1, -1).map(({ x, y }) => !foreign.has(`${x} ${y}`))
  return isOwn.some((own, index) => own && (link.state === 'cut' || isOwn[index + 1]))
}

/** Puts each of `links` on its wire. A link without a wire, or a cut that its wire cannot show, gets a new line. */
const placeOnWires = (
  links: readonly MapLink[],
  wires: readonly PlacedLink[],
  { route }: Wirer,
): readonly PlacedLink[] => {
  const wireById = new Map(wires.map(wire => [undirectedLinkIdOf(wire), wire]))
  const placed = links.map((link): PlacedLink => {
    const wire = wireById.get(undirectedLinkIdOf(link))
    if (wire === undefined) return route(link)
    const { from, to, state } = link
    return { ...wire, from, to, state, path: wire.from === from ? wire.path : wire.path.toReversed() }
  })
  const crowded = placed.filter(link => hasCutMarker(link) && !hasRoomForCross(link, placed))
  return [...placed.filter(link => !crowded.includes(link)), ...bundleCuts(crowded).map(route)]
}

const runsThroughWall = ({ from, to, state, path }: PlacedLink, { box, sideByNode }: PartitionWall): boolean =>
  state === 'uncut' &&
  sideByNode.has(from) &&
  sideByNode.has(to) &&
  path.some(point => boxesOverlap(box, oneRowBox(point)))

/** As many as five machines have between them. More lines of their own would be a tangle, so the bus then stays. */
const MAX_UNBUNDLED_LINKS = 10

const caches = new WeakMap<MapPlacement, KeyedCache<PlacedLinks>>()

/** The lines follow the view's `wiring`, and move only if they could not show the faults otherwise. */
export const layOutLinks = (
  view: MapView,
  placement: MapPlacement,
  wall: PartitionWall | null,
  textBoxes: readonly CellBox[],
): PlacedLinks => {
  const links = linksOnMap(view, wall)
  const { fixed, added } = bundleWires(view)
  const newWirer = (walls: readonly PartitionWall[]): Wirer =>
    createWirer(view, placement, createRouter(placement, walls, textBoxes))
  const routeAround = (walls: readonly PartitionWall[]): readonly PlacedLink[] => {
    const { placed, wirer } = routeWithRetries(inRoutingOrder(fixed, placement, walls), () => newWirer(walls))
    return placeOnWires(links, [...placed, ...added.map(wirer.route)], wirer)
  }
  const cache = caches.getOrInsertComputed(placement, () => createKeyedCache<PlacedLinks>())
  return cache(JSON.stringify([links, fixed, added, view.wiring.partitions, wall?.box, textBoxes]), () => {
    let placed = routeAround(plannedWallsOf(view, placement))
    if (wall !== null && placed.some(link => runsThroughWall(link, wall))) placed = routeAround([wall])
    // A bus would suggest that nothing is cut, so beside the captions each remaining link gets a line of its own.
    const captioned = placed.filter(({ isCaptionOnly }) => isCaptionOnly)
    const onBuses = placed.filter(({ isBus, isCaptionOnly }) => isBus && !isCaptionOnly)
    if (captioned.length > 0 && onBuses.length <= MAX_UNBUNDLED_LINKS) {
      const lines = links.filter(
        link => !captioned.some(other => undirectedLinkIdOf(other) === undirectedLinkIdOf(link)),
      )
      placed = [...routeWithRetries(lines, () => newWirer([])).placed, ...captioned]
    }
    return new Map(placed.map(link => [undirectedLinkIdOf(link), link]))
  })
}
