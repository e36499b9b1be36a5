import { createKeyedCache, type KeyedCache } from '../keyed-cache.ts'
import { stringWidth } from '../width.ts'
import { DOWN, LEFT, RIGHT, UP } from './directions.ts'
import { type CellBox, expandBox, type Point } from './free-space.ts'
import { LINE_ROUTING_COSTS, type LineAnchor, LineRouter } from './line-router.ts'
import { bundleAndOrderLinks, linksOnMap, type MapLink, undirectedLinkIdOf } from './link-bundles.ts'
import type { MapView } from './map-view.ts'
import type { MapPlacement } from './place-cards.ts'
import type { PartitionWall } from './walls.ts'

export interface PlacedLink extends MapLink {
  /**
   * The cells from the edge of `from` to the edge of `to`, inclusive. Empty if a caption replaces the line
   * (`isCaptionOnly`), or if no path exists.
   */
  readonly path: readonly Point[]
}

/** All links of a map, each with the cells that its line runs through. Keyed by `undirectedLinkIdOf`. */
export type PlacedLinks = ReadonlyMap<string, PlacedLink>

/**
 * The cells on a card's border where a link may end, each with a cost that `LineRouter` minimises. The cheapest cells
 * are beside the first line of text, and in the middle of the top and bottom borders. The part of the top border that
 * shows the name costs extra.
 */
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
  wall: PartitionWall | null,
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
  if (wall) router.addPenalty(wall.box, 100, 100)
  return router
}

/**
 * Links that merge into one line should all meet a node at the same cell (anchor). Otherwise the line would fork and
 * reach the node twice, which looks like a loop. This is the penalty for using a second cell. It is a rough choice, a
 * little more than two crossings in `LINE_ROUTING_COSTS`.
 */
const SECOND_ANCHOR_COST = 90

const routeInOrder = (
  links: readonly MapLink[],
  view: MapView,
  placement: MapPlacement,
  router: LineRouter,
): PlacedLinks => {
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
  const roughLengthOf = ({ from, to }: MapLink): number => {
    const [a, b] = [anchors.get(from)?.[0], anchors.get(to)?.[0]]
    // Estimate the length from the distance between the two ends. The weight of 4 for rows is a heuristic, which only
    // affects the order in which the links are routed.
    return a && b ? Math.abs(a.x - b.x) + 4 * Math.abs(a.y - b.y) : 0
  }
  // The order in which to draw the links of one `bundle`, lowest rank first.
  const rank = (link: MapLink): number => {
    // Draw the working links of a shared line (a bus) first, longest first, because later links join the lines already
    // drawn. The longest link then forms the trunk, and a working link never joins a cut line.
    if (link.isBus && link.state === 'uncut') return -roughLengthOf(link)
    return roughLengthOf(link)
  }
  const placedLinks = new Map<string, PlacedLink>()
  for (const bundle of new Set(links.map(link => link.bundle)))
    for (const link of links.filter(candidate => candidate.bundle === bundle).sort((a, b) => rank(a) - rank(b))) {
      const path = link.isCaptionOnly
        ? []
        : router.connect(anchorsOf(link.from, bundle), anchorsOf(link.to, bundle), bundle)
      joined.set(`${link.from} ${bundle}`, path[0]).set(`${link.to} ${bundle}`, path.at(-1))
      placedLinks.set(undirectedLinkIdOf(link), { ...link, path })
    }
  return placedLinks
}

const MAX_ATTEMPTS = 4

/**
 * Routes the links up to `MAX_ATTEMPTS` times, and keeps the least tangled result. An early line can block a later one,
 * so each retry starts with the links that crossed or overlapped others the most.
 */
const routeWithRetries = (
  links: readonly MapLink[],
  view: MapView,
  placement: MapPlacement,
  newRouter: () => LineRouter,
): PlacedLinks => {
  const attempts: { readonly placedLinks: PlacedLinks; readonly cost: number }[] = []
  const promoted = new Set<string>()
  for (let order = links; attempts.length < MAX_ATTEMPTS; ) {
    const router = newRouter()
    const placedLinks = routeInOrder(order, view, placement, router)
    const conflicts = [...router.conflictCostByBundle].sort((a, b) => b[1] - a[1])
    const cost = conflicts.reduce((sum, [, conflictCost]) => sum + conflictCost, 0)
    attempts.push({ placedLinks, cost })
    const [worst] = conflicts.find(([bundle]) => !promoted.has(bundle)) ?? []
    // A single crossing is still easy to read, so it is not worth another attempt.
    if (worst === undefined || cost <= LINE_ROUTING_COSTS.crossing) break
    promoted.add(worst)
    order = order.toSorted((a, b) => Number(b.bundle === worst) - Number(a.bundle === worst))
  }
  return attempts.sort((a, b) => a.cost - b.cost)[0]!.placedLinks
}

const caches = new WeakMap<MapPlacement, KeyedCache<PlacedLinks>>()

/**
 * Finds the cells of every link's line on the map, avoiding the cards, the clients' names and `textBoxes`. `wall` is
 * the barrier that is drawn for a partition, if any. The result is reused while the `placement` object, the links, the
 * wall and the text boxes stay the same.
 */
export const layOutLinks = (
  view: MapView,
  placement: MapPlacement,
  wall: PartitionWall | null,
  textBoxes: readonly CellBox[],
): PlacedLinks => {
  const links = linksOnMap(view, wall)
  const key = JSON.stringify([links, wall?.box, textBoxes])
  const cache = caches.get(placement) ?? createKeyedCache<PlacedLinks>()
  caches.set(placement, cache)
  return cache(key, () =>
    routeWithRetries(bundleAndOrderLinks(links, view), view, placement, () => createRouter(placement, wall, textBoxes)),
  )
}
