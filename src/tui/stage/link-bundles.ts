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
  /** Links with the same `bundle` name may merge into one line, as those that fan out of one machine do. */
  readonly bundle: string
  /** Whether the link is part of a bus: one shared line that stands for all links among fully connected machines. */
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
 * The most links of a bus that may be cut in both directions and still get lines beside it. With more, the bus would
 * wrongly suggest that its machines reach each other, so the map bundles no links at all. Those cuts are then too many
 * to draw, and get captions (`n1 ╳ n4`).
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

/** Whether all links between a machine and the rest of its clique are cut: both ways, all outgoing, or all incoming. */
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
 * Merges the links between two tiers into one line. For example, two gateways that both call the same two servers share
 * a line. All other links go to `bundleFans`.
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
 * Every pair of nodes that needs a line on the map. No lines are merged yet: `bundleLinks` does that. `wall` is
 * the line that marks a partition on the map, if one is drawn.
 *
 * Cuts between nodes that never talk to each other are left out, unless nothing else on the map would show the fault.
 */
export const linksOnMap = (view: MapView, wall: PartitionWall | null): readonly MapLink[] => {
  const cuts = new Set(view.cuts.map(({ from, to }) => `${from} ${to}`))
  const relevantCuts = view.cuts.filter(({ isLinkUnused }) => !isLinkUnused)
  const sideOf = (id: string): boolean | undefined => wall?.sideByNode.get(id)
  const found = new Map<string, MapLink>()
  for (const pair of [
    ...view.uncutLinks,
    ...(relevantCuts.length > 0 || wall ? relevantCuts : view.cuts),
    ...view.selectableLinks,
    ...view.messages,
  ]) {
    const bundle = undirectedLinkIdOf(pair)
    if (found.has(bundle) || pair.from === pair.to) continue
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
    found.set(bundle, { from, to, state, bundle })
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
  /** The links among fully connected machines. The links of each such set share one line (a bus). */
  readonly buses: MapLink[]
  readonly cuts: MapLink[]
  readonly others: MapLink[]
}

/**
 * Bundles each category of links, in the order in which their lines are laid out. If the buses have more than
 * `MAX_CUT_LINES` cuts, nothing is bundled, and those cuts become captions.
 */
const inRoutingOrder = (
  groups: LinksByCategory,
  links: readonly MapLink[],
  cliques: readonly (readonly string[])[],
): readonly MapLink[] => {
  const { clientsToHomeServer, buses, others, clientsWithoutHomeServer, cuts, clientsBypassingHomeServer } = groups
  const cutsInCliques = cuts.filter(
    ({ from, to, state }) => state === 'cut' && cliques.some(clique => clique.includes(from) && clique.includes(to)),
  )
  const drawn = links.filter(link => !cutsInCliques.includes(link))
  if (cutsInCliques.length > MAX_CUT_LINES)
    return [...drawn, ...cutsInCliques.map(link => ({ ...link, isCaptionOnly: true }))]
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
 * Decides which links merge into one line, by giving them the same `bundle`. Returns them in routing order: those
 * that are always on the map come before those that come and go, such as cuts.
 */
export const bundleLinks = (links: readonly MapLink[], view: MapView): readonly MapLink[] => {
  const { cards, clients } = view
  const ids = cards.map(({ id }) => id)
  const homeServerByClient = new Map(
    clients.flatMap(({ id, homeServer }) => (homeServer === null ? [] : [[id, homeServer]])),
  )
  const cliques = findCliques(ids, links)
  const unmarked = new Set(links.filter(link => !hasCutMarker(link)).map(undirectedLinkIdOf))
  const visuallyConnectedGroups = connectedGroupsOf(ids, (from, to) => unmarked.has(undirectedLinkIdOf({ from, to })))
  const isolated = cliques.flatMap(clique => clique.filter(id => isCutOffFromClique(id, clique, links)))
  const busOf = (id: string): string | undefined => {
    const [clique, connectedGroup] = [cliques, visuallyConnectedGroups].map(groups =>
      groups.findIndex(group => group.includes(homeServerByClient.get(id) ?? id)),
    )
    return clique === -1 ? undefined : `bus ${clique} ${connectedGroup}`
  }
  const groups: LinksByCategory = {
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
    // A machine that is cut off from the rest of its clique is still drawn attached to the clique's shared line (its
    // bus). The cuts are marked between the machine's card and that line.
    const clique =
      isolated.includes(from) || isolated.includes(to)
        ? cliques.find(candidate => candidate.includes(from) && candidate.includes(to))
        : undefined
    const busOfIsolated = clique && busOf([from, to, ...clique].find(id => !isolated.includes(id)) ?? clique[0]!)
    const clientWithHome = [from, to].find(id => homeServerByClient.has(id))
    if (homeServerByClient.get(from) === to || homeServerByClient.get(to) === from)
      groups.clientsToHomeServer.push(link)
    else if (hasCutMarker(link) && busOfIsolated !== undefined)
      groups.buses.push({ ...link, bundle: busOfIsolated, isBus: true })
    else if (hasCutMarker(link)) groups.cuts.push(link)
    else if (clientWithHome !== undefined)
      groups.clientsBypassingHomeServer.push({
        ...link,
        bundle: bus ?? undirectedLinkIdOf({ from: clientWithHome, to: homeServerByClient.get(clientWithHome)! }),
      })
    else if (bus !== undefined) groups.buses.push({ ...link, bundle: bus, isBus: true })
    else if (!ids.includes(from) || !ids.includes(to)) groups.clientsWithoutHomeServer.push(link)
    else groups.others.push(link)
  }
  return inRoutingOrder(groups, links, cliques)
}
