import type { LinkEnds, MapView } from './map-view.ts'
import { connectedGroupsOf, type PartitionWall } from './walls.ts'

/** Two nodes (servers or clients) that need a line between them on the map. */
export interface MapLink extends LinkEnds {
  /**
   * Whether the link is cut, and how.
   *
   * - `cut-one-way`: cut only from `from` to `to`.
   * - `cut`: cut in both directions.
   * - `partitioned`: cut in both directions, by a partition that is drawn as a line across the map.
   */
  readonly state: 'uncut' | 'partitioned' | 'cut' | 'cut-one-way'
  /** The name of the link's bundle: a set of links that may merge into one line, such as those from one gateway. */
  readonly bundle: string
  /** Whether the link's bundle is a bus: one line that joins machines which all have links to each other. */
  readonly isBus?: boolean
  /**
   * Set for a cut link that gets a caption such as `n1 ╳ n4` instead of a line, because there are too many cut links to
   * draw (see `MAX_CUT_LINES`).
   */
  readonly isCaptionOnly?: boolean
}

/** A key for a pair of nodes, which is the same in both directions. */
export const undirectedLinkIdOf = ({ from, to }: LinkEnds): string => (from < to ? `${from} ${to}` : `${to} ${from}`)

/**
 * If at least this many machines are fully connected, they share one line (a bus), because a line for each pair would
 * be a tangle.
 */
const MIN_BUS_MACHINES = 4
/** If a machine has at least this many links, they leave it as one line, which then fans out. */
const MIN_FAN_LINKS = 3
/**
 * The most two-way cuts among fully connected machines that the map draws as dashed lines. More dashed lines would be a
 * tangle, so above this limit the map lists the cuts as text, such as `n1 ╳ n4`.
 */
const MAX_CUT_LINES = 3

/** Greedily finds disjoint cliques (fully connected sets) of at least `MIN_BUS_MACHINES` machines. */
const findCliques = (ids: readonly string[], pairs: readonly LinkEnds[]): readonly (readonly string[])[] => {
  const linked = new Set(pairs.map(undirectedLinkIdOf))
  const cliques: string[][] = []
  for (const first of ids) {
    const free = ids.filter(id => !cliques.some(clique => clique.includes(id)))
    const clique = [first]
    for (const to of free) if (clique.every(from => linked.has(undirectedLinkIdOf({ from, to })))) clique.push(to)
    if (free.includes(first) && clique.length >= MIN_BUS_MACHINES) cliques.push(clique)
  }
  return cliques
}

/**
 * Whether a machine is cut off from all the others in its `clique`, a set of machines that all have links to each
 * other. The cuts must be alike: all two-way, all outgoing, or all incoming.
 */
const isCutOffFromClique = (id: string, clique: readonly string[], links: readonly MapLink[]): boolean => {
  const cliqueLinks = links.filter(
    ({ from, to }) => (from === id && clique.includes(to)) || (to === id && clique.includes(from)),
  )
  return (
    cliqueLinks.every(({ state }) => state === 'cut') ||
    (['from', 'to'] as const).some(end => cliqueLinks.every(link => link.state === 'cut-one-way' && link[end] === id))
  )
}

/**
 * Merges into one line the links between two tiers: two or more callers (`from`), and two or more nodes that are each
 * called by exactly those callers. An example is two gateways that both call the same two servers.
 *
 * Of the remaining links, those that leave or enter the same node merge if there are at least `minFanLinks` of them.
 */
const bundleTiers = (links: readonly MapLink[], minFanLinks: number): readonly MapLink[] => {
  const callersOf = (id: string): readonly string[] =>
    links
      .filter(({ to }) => to === id)
      .map(({ from }) => from)
      .sort()
  const callers = new Map(links.map(({ to }) => [to, callersOf(to)]))
  const bundleOf = (id: string): string => `tier ${callers.get(id)?.join(' ')}`
  const tiered = links.filter(
    ({ to }) =>
      callers.get(to)!.length > 1 && [...callers.keys()].some(id => id !== to && bundleOf(id) === bundleOf(to)),
  )
  return [
    ...bundleFans(
      links.filter(link => !tiered.includes(link)),
      minFanLinks,
    ),
    ...tiered.map(link => ({ ...link, bundle: bundleOf(link.to) })),
  ]
}

/**
 * Merges links that fan out of, or into, one node and have the same `state`. A fan needs at least `minLinks` links. The
 * largest fan is merged first.
 */
const bundleFans = (links: readonly MapLink[], minLinks: number): readonly MapLink[] => {
  const fans = links.flatMap(link =>
    (['from', 'to'] as const).map(end => ({
      bundle: `fan ${link.state} ${end} ${link[end]}`,
      members: links.filter(other => other[end] === link[end] && other.state === link.state),
    })),
  )
  const [fan] = fans.sort((a, b) => b.members.length - a.members.length)
  if (fan === undefined || fan.members.length < minLinks) return links
  const rest = links.filter(link => !fan.members.includes(link))
  return [...fan.members.map(link => ({ ...link, bundle: fan.bundle })), ...bundleFans(rest, minLinks)]
}

/**
 * Lists every pair of nodes that needs a line on the map, once each. `wall` is the barrier that is drawn across the map
 * for a partition, if any.
 */
export const linksOnMap = (view: MapView, wall: PartitionWall | null): readonly MapLink[] => {
  const cuts = new Set(view.cuts.map(({ from, to }) => `${from} ${to}`))
  const cutsOfUsedLinks = view.cuts.filter(({ isLinkUnused }) => !isLinkUnused)
  // Cuts of unused links are clutter. They are drawn only if they would be the sole sign of the fault.
  const shownCuts = cutsOfUsedLinks.length === 0 && wall === null ? view.cuts : cutsOfUsedLinks
  const sideOf = (id: string): boolean | undefined => wall?.sideByNode.get(id)
  const found = new Map<string, MapLink>()
  for (const pair of [...view.uncutLinks, ...shownCuts, ...view.selectableLinks, ...view.messages]) {
    const linkId = undirectedLinkIdOf(pair)
    if (found.has(linkId) || pair.from === pair.to) continue
    const [isForwardCut, isBackwardCut] = [cuts.has(`${pair.from} ${pair.to}`), cuts.has(`${pair.to} ${pair.from}`)]
    const [from, to] = isBackwardCut && !isForwardCut ? [pair.to, pair.from] : [pair.from, pair.to]
    const crossesPartition = sideOf(from) !== undefined && sideOf(to) === !sideOf(from)
    const state =
      isForwardCut !== isBackwardCut
        ? 'cut-one-way'
        : !isForwardCut
          ? 'uncut'
          : crossesPartition
            ? 'partitioned'
            : 'cut'
    // Each link starts in a bundle of its own, so that its line merges with no other.
    found.set(linkId, { from, to, state, bundle: linkId })
  }
  return [...found.values()]
}

/** A `partitioned` link has no marker of its own, because the partition's line runs across it. */
const hasCutMarker = ({ state }: MapLink): boolean => state === 'cut' || state === 'cut-one-way'

/**
 * The map's links, grouped by how they are drawn. A client's home server is the server that the lab file attaches it to
 * (`at`).
 */
interface LinksByCategory {
  readonly clientsToHomeServer: MapLink[]
  readonly clientsBypassingHomeServer: MapLink[]
  readonly clientsWithoutHomeServer: MapLink[]
  /** Links among machines that all have links to each other. Such machines share one line, called a bus. */
  readonly buses: MapLink[]
  readonly cuts: MapLink[]
  readonly others: MapLink[]
}

/**
 * Decides which links merge into one line within each category, and lists all links in the order in which their lines
 * are laid out. Each of the `cliques` is a set of machines that all have links to each other.
 */
const bundleCategories = (
  categories: LinksByCategory,
  links: readonly MapLink[],
  cliques: readonly (readonly string[])[],
): readonly MapLink[] => {
  const { clientsToHomeServer, buses, others, clientsWithoutHomeServer, cuts, clientsBypassingHomeServer } = categories
  const cutsInCliques = cuts.filter(
    ({ from, to, state }) => state === 'cut' && cliques.some(clique => clique.includes(from) && clique.includes(to)),
  )
  const otherLinks = links.filter(link => !cutsInCliques.includes(link))
  // If `cutsInCliques` are too many to draw, list them as text, and give every other link a separate line. If we still
  // joined a clique's machines with one shared line, the machines would all seem to reach each other.
  if (cutsInCliques.length > MAX_CUT_LINES)
    return [...otherLinks, ...cutsInCliques.map(link => ({ ...link, isCaptionOnly: true }))]
  return [
    ...clientsToHomeServer,
    ...buses,
    ...bundleTiers(others, MIN_FAN_LINKS),
    ...bundleTiers(clientsWithoutHomeServer, MIN_FAN_LINKS),
    ...bundleTiers(cuts, cuts.length > 2 || cliques.length > 0 ? 2 : MIN_FAN_LINKS),
    ...clientsBypassingHomeServer,
  ]
}

/**
 * Returns a function that gives the name of a machine's bus, or undefined for a machine outside all `cliques`. A bus is
 * a single line on the map that joins the machines of a clique (a fully connected set). If cuts split a clique into
 * groups that cannot reach each other, each group gets a separate bus.
 */
const createBusFinder = (
  ids: readonly string[],
  links: readonly MapLink[],
  cliques: readonly (readonly string[])[],
): ((id: string) => string | undefined) => {
  // Count `partitioned` links as unbroken. The map shows their cuts as one barrier that runs across the bus, so the bus
  // can stay in one piece.
  const unbrokenLinkIds = new Set(links.filter(link => !hasCutMarker(link)).map(undirectedLinkIdOf))
  const parts = connectedGroupsOf(ids, (from, to) => unbrokenLinkIds.has(undirectedLinkIdOf({ from, to })))
  return id => {
    const [clique, part] = [cliques, parts].map(groups => groups.findIndex(group => group.includes(id)))
    return clique === -1 ? undefined : `bus ${clique} ${part}`
  }
}

/**
 * Groups the map's links into bundles, and sorts the links into the order in which their lines are routed. Links with
 * the same `bundle` name merge into one line. There are three kinds of bundle:
 *
 * - A bus joins a clique, which is a set of machines that all have links to each other.
 * - A pair of tiers is several callers that all call the same several nodes, such as two gateways and two servers.
 * - A fan is several links that leave or enter one node.
 *
 * A line has to avoid the lines that were routed earlier. Permanent links therefore come before temporary links, such
 * as cuts, so that the permanent lines tend to stay in place.
 */
export const bundleAndOrderLinks = (links: readonly MapLink[], view: MapView): readonly MapLink[] => {
  const { cards, clients } = view
  const ids = cards.map(({ id }) => id)
  const homeServerByClient = new Map(
    clients.flatMap(({ id, homeServer }) => (homeServer === null ? [] : [[id, homeServer]])),
  )
  const cliques = findCliques(ids, links)
  const isolated = cliques.flatMap(clique => clique.filter(id => isCutOffFromClique(id, clique, links)))
  const busOfMachine = createBusFinder(ids, links, cliques)
  const busOf = (id: string): string | undefined => busOfMachine(homeServerByClient.get(id) ?? id)
  // Keep a machine attached to its clique's bus even if the machine is cut off from the whole clique. If n1 is cut off
  // from n2, n3 and n4, the map then shows one cross on the line from n1 to the bus, instead of three cut lines.
  const busForLinkOfIsolatedMachine = ({ from, to }: MapLink): string | undefined => {
    if (!isolated.includes(from) && !isolated.includes(to)) return undefined
    const clique = cliques.find(candidate => candidate.includes(from) && candidate.includes(to))
    if (clique === undefined) return undefined
    const connectedMember = [from, to, ...clique].find(id => !isolated.includes(id))
    return busOf(connectedMember ?? clique[0]!)
  }
  const categories: LinksByCategory = {
    clientsToHomeServer: [],
    buses: [],
    others: [],
    clientsWithoutHomeServer: [],
    cuts: [],
    clientsBypassingHomeServer: [],
  }
  for (const link of links) {
    const { from, to } = link
    const bus = busOf(from) === busOf(to) ? busOf(from) : undefined
    const busOfIsolated = busForLinkOfIsolatedMachine(link)
    const clientWithHome = [from, to].find(id => homeServerByClient.has(id))
    if (homeServerByClient.get(from) === to || homeServerByClient.get(to) === from)
      categories.clientsToHomeServer.push(link)
    else if (hasCutMarker(link) && busOfIsolated !== undefined)
      categories.buses.push({ ...link, bundle: busOfIsolated, isBus: true })
    else if (hasCutMarker(link)) categories.cuts.push(link)
    else if (clientWithHome !== undefined)
      categories.clientsBypassingHomeServer.push({
        ...link,
        bundle: bus ?? undirectedLinkIdOf({ from: clientWithHome, to: homeServerByClient.get(clientWithHome)! }),
      })
    else if (bus !== undefined) categories.buses.push({ ...link, bundle: bus, isBus: true })
    else if (!ids.includes(from) || !ids.includes(to)) categories.clientsWithoutHomeServer.push(link)
    else categories.others.push(link)
  }
  return bundleCategories(categories, links, cliques)
}
