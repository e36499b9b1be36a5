import type { MapView, NodePair } from './map-view.ts'
import { connectedGroupsOf, type PartitionWall } from './walls.ts'

/** Two nodes (machines or clients) that need a line between them on the map. */
export interface MapConnection extends NodePair {
  /**
   * Whether the link is cut.
   *
   * - `cut`: in both directions.
   * - `partitioned`: in both directions, by a partition that is drawn as a wall across the map.
   * - `one-way`: only from `from` to `to`.
   */
  readonly state: 'works' | 'partitioned' | 'cut' | 'one-way'
  /** The name of the link's bundle. The lines of one bundle may merge and share cells. */
  readonly bundle: string
  /** Whether the link is part of a bus: one shared line that stands for all links among fully connected machines. */
  readonly isBus?: boolean
  /** Set for a cut link that gets a caption such as `n1 ╳ n4` instead of a line. */
  readonly isCaptionOnly?: boolean
}

/** A key for a pair of nodes that is the same in both directions. */
export const pairKey = ({ from, to }: NodePair): string => (from < to ? `${from} ${to}` : `${to} ${from}`)

/**
 * If at least this many machines are all linked to one another, they are drawn on one shared line (a bus), because a
 * line for each pair would be a tangle.
 */
const MIN_BUS_MACHINES = 4
/** If a machine has at least this many links, they leave it as one line, which then fans out. */
const MIN_FAN_LINKS = 3
/**
 * The most cut links among fully connected machines that are drawn as separate lines. With more cuts, the machines are
 * too far from fully connected to be shown on one shared line. The map then lists those cuts in captions, and gives
 * every other link its own line.
 */
const MAX_CUT_LINES = 3

/**
 * Greedily finds disjoint cliques (groups in which every machine is linked to every other) of at least
 * `MIN_BUS_MACHINES` machines.
 */
const findCliques = (ids: readonly string[], pairs: readonly NodePair[]): readonly (readonly string[])[] => {
  const linked = new Set(pairs.map(pairKey))
  const cliques: string[][] = []
  for (const first of ids) {
    const free = ids.filter(id => !cliques.some(clique => clique.includes(id)))
    const clique = [first]
    for (const to of free) if (clique.every(from => linked.has(pairKey({ from, to })))) clique.push(to)
    if (free.includes(first) && clique.length >= MIN_BUS_MACHINES) cliques.push(clique)
  }
  return cliques
}

/**
 * Whether a machine is cut off from all others in a fully connected group. A one-way cut counts if it affects all of
 * the machine's outgoing links, or all of its incoming links.
 */
const isCutOffFromClique = (id: string, clique: readonly string[], links: readonly MapConnection[]): boolean => {
  const cliqueLinks = links.filter(
    ({ from, to }) => (from === id && clique.includes(to)) || (to === id && clique.includes(from)),
  )
  return (
    cliqueLinks.every(({ state }) => state === 'cut') ||
    (['from', 'to'] as const).some(end => cliqueLinks.every(link => link.state === 'one-way' && link[end] === id))
  )
}

/**
 * Bundles the links between two tiers, such as several gateways that all call the same servers, so that they share one
 * line. The remaining links go to `bundleFans`.
 */
const bundleTiers = (links: readonly MapConnection[], minFanLinks: number): readonly MapConnection[] => {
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
 * Bundles the links that fan out of, or into, the same node, so that they share one line there. A fan needs at least
 * `minLinks` links in the same state. The largest fans are bundled first.
 */
const bundleFans = (links: readonly MapConnection[], minLinks: number): readonly MapConnection[] => {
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
 * Every pair of nodes that needs a line on the map, each still in a bundle of its own (see `bundleConnections`).
 *
 * A cut between nodes that never talk to each other is normally left out. It is included if the map would otherwise
 * show no cut or partition at all.
 */
export const mapConnectionsOf = (view: MapView, wall: PartitionWall | null): readonly MapConnection[] => {
  const cuts = new Set(view.cuts.map(({ from, to }) => `${from} ${to}`))
  const used = view.cuts.filter(({ isLinkUnused }) => !isLinkUnused)
  const sideOf = (id: string): boolean | undefined => wall?.sideByNode.get(id)
  const found = new Map<string, MapConnection>()
  for (const pair of [
    ...view.workingLinks,
    ...(used.length > 0 || wall ? used : view.cuts),
    ...view.selectableLinks,
    ...view.messages,
  ]) {
    const bundle = pairKey(pair)
    if (found.has(bundle) || pair.from === pair.to) continue
    const [isForwardCut, isBackwardCut] = [cuts.has(`${pair.from} ${pair.to}`), cuts.has(`${pair.to} ${pair.from}`)]
    const [from, to] = isBackwardCut && !isForwardCut ? [pair.to, pair.from] : [pair.from, pair.to]
    const crossesPartition = sideOf(from) !== undefined && sideOf(to) === !sideOf(from)
    const state =
      isForwardCut !== isBackwardCut ? 'one-way' : !isForwardCut ? 'works' : crossesPartition ? 'partitioned' : 'cut'
    found.set(bundle, { from, to, state, bundle })
  }
  return [...found.values()]
}

const isCut = ({ state }: MapConnection): boolean => state === 'cut' || state === 'one-way'

interface LinksByCategory {
  /** From a client to the server at which it is located. */
  readonly toHomeServer: MapConnection[]
  /** From a client that is located at a server to any other node. */
  readonly awayFromHome: MapConnection[]
  /** From a client that is located at no server. */
  readonly ofStandaloneClients: MapConnection[]
  /** Among fully connected machines, drawn as one shared line. */
  readonly buses: MapConnection[]
  readonly cuts: MapConnection[]
  readonly others: MapConnection[]
}

/**
 * Decides which links share a line, by giving them the same `bundle`. Returns them in the order in which to route them.
 * Permanent links go first, starting with those between a client and its home server. Cut links and such a client's
 * other links go at the end.
 */
export const bundleConnections = (links: readonly MapConnection[], view: MapView): readonly MapConnection[] => {
  const { cards, clients } = view
  const ids = cards.map(({ id }) => id)
  const homeServerByClient = new Map(
    clients.flatMap(({ id, homeServer }) => (homeServer === null ? [] : [[id, homeServer]])),
  )
  const cliques = findCliques(ids, links)
  const uncut = new Set(links.filter(link => !isCut(link)).map(pairKey))
  // The groups of machines that can still reach one another, ignoring a partition that is drawn as a wall. Each group
  // gets a shared line (a bus) of its own.
  const islands = connectedGroupsOf(ids, (from, to) => uncut.has(pairKey({ from, to })))
  const isolated = cliques.flatMap(clique => clique.filter(id => isCutOffFromClique(id, clique, links)))
  const busOf = (id: string): string | undefined => {
    const [clique, island] = [cliques, islands].map(groups =>
      groups.findIndex(group => group.includes(homeServerByClient.get(id) ?? id)),
    )
    return clique === -1 ? undefined : `bus ${clique} ${island}`
  }
  const groups: LinksByCategory = {
    toHomeServer: [],
    buses: [],
    others: [],
    ofStandaloneClients: [],
    cuts: [],
    awayFromHome: [],
  }
  for (const link of links) {
    const { from, to } = link
    const bus = busOf(from) === busOf(to) ? busOf(from) : undefined
    // A machine that is cut off from all others on a shared line stays joined to that line, and the cut is marked on
    // the joining segment.
    const clique =
      isolated.includes(from) || isolated.includes(to)
        ? cliques.find(candidate => candidate.includes(from) && candidate.includes(to))
        : undefined
    const busOfIsolated = clique && busOf([from, to, ...clique].find(id => !isolated.includes(id)) ?? clique[0]!)
    const clientWithHome = [from, to].find(id => homeServerByClient.has(id))
    if (homeServerByClient.get(from) === to || homeServerByClient.get(to) === from) groups.toHomeServer.push(link)
    else if (isCut(link) && busOfIsolated !== undefined)
      groups.buses.push({ ...link, bundle: busOfIsolated, isBus: true })
    else if (isCut(link)) groups.cuts.push(link)
    else if (clientWithHome !== undefined)
      groups.awayFromHome.push({
        ...link,
        bundle: bus ?? pairKey({ from: clientWithHome, to: homeServerByClient.get(clientWithHome)! }),
      })
    else if (bus !== undefined) groups.buses.push({ ...link, bundle: bus, isBus: true })
    else if (!ids.includes(from) || !ids.includes(to)) groups.ofStandaloneClients.push(link)
    else groups.others.push(link)
  }
  const { toHomeServer, buses, others, ofStandaloneClients, cuts, awayFromHome } = groups
  const cutsInCliques = cuts.filter(
    ({ from, to, state }) => state === 'cut' && cliques.some(clique => clique.includes(from) && clique.includes(to)),
  )
  const drawn = links.filter(link => !cutsInCliques.includes(link))
  if (cutsInCliques.length > MAX_CUT_LINES)
    return [...drawn, ...cutsInCliques.map(link => ({ ...link, isCaptionOnly: true }))]
  return [
    ...toHomeServer,
    ...buses,
    ...bundleTiers(others, MIN_FAN_LINKS),
    ...bundleTiers(ofStandaloneClients, MIN_FAN_LINKS),
    ...bundleTiers(cuts, cuts.length > 2 || cliques.length > 0 ? 2 : MIN_FAN_LINKS),
    ...awayFromHome,
  ]
}
