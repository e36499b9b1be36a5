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
 * Whether the links between machine `id` and the rest of `clique` are all cut in the same way: all in both directions,
 * all outgoing, or all incoming.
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
 * Gives links the same `bundle` name, so that they are drawn as one line, in two cases:
 *
 * - Several nodes all call the same several nodes, as when two gateways both call the same two servers.
 * - At least `minFanLinks` of the remaining links leave or enter the same node.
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
  // Hide the cuts between nodes that are not talking to each other anyway, because those cuts are clutter. Show them
  // only if the map would otherwise have no sign of the fault.
  const shownCuts = cutsOfUsedLinks.length === 0 && wall === null ? view.cuts : cutsOfUsedLinks
  const areOnOppositeSides = (a: string, b: string): boolean => {
    const [sideOfA, sideOfB] = [wall?.sideByNode.get(a), wall?.sideByNode.get(b)]
    return sideOfA !== undefined && sideOfB !== undefined && sideOfA !== sideOfB
  }
  const found = new Map<string, MapLink>()
  for (const pair of [...view.uncutLinks, ...shownCuts, ...view.selectableLinks, ...view.messages]) {
    const linkId = undirectedLinkIdOf(pair)
    if (found.has(linkId) || pair.from === pair.to) continue
    const [isForwardCut, isBackwardCut] = [cuts.has(`${pair.from} ${pair.to}`), cuts.has(`${pair.to} ${pair.from}`)]
    const [from, to] = isBackwardCut && !isForwardCut ? [pair.to, pair.from] : [pair.from, pair.to]
    let state: MapLink['state'] = 'uncut'
    if (isForwardCut && isBackwardCut) state = areOnOppositeSides(from, to) ? 'partitioned' : 'cut'
    else if (isForwardCut || isBackwardCut) state = 'cut-one-way'
    // Give each link a unique `bundle`, so that the link gets its own line. `bundleAndOrderLinks` later assigns a
    // shared `bundle` to links whose lines should merge.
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
 * Flattens `categories` into one list, in drawing order. Links that should be drawn as one line get the same `bundle`
 * name. `links` holds the same links as `categories`, ungrouped.
 */
const flattenAndBundleLinks = (
  categories: LinksByCategory,
  links: readonly MapLink[],
  cliques: readonly (readonly string[])[],
): readonly MapLink[] => {
  const { clientsToHomeServer, buses, others, clientsWithoutHomeServer, cuts, clientsBypassingHomeServer } = categories
  const cutsInCliques = cuts.filter(
    ({ from, to, state }) => state === 'cut' && cliques.some(clique => clique.includes(from) && clique.includes(to)),
  )
  const otherLinks = links.filter(link => !cutsInCliques.includes(link))
  // If fully connected machines have too many cuts to draw, list those cuts as text, such as `n1 ╳ n4`. Draw the other
  // links separately, because a shared line would suggest that no link is cut.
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
 * Returns a function that maps a machine to the id of its bus, or to undefined if the machine is in none of the
 * `cliques`. A bus is a single line on the map that joins the machines of a clique (a fully connected set).
 */
const createBusFinder = (
  ids: readonly string[],
  links: readonly MapLink[],
  cliques: readonly (readonly string[])[],
): ((id: string) => string | undefined) => {
  // Split the machines into groups that are joined by links without a cross (╳). Each group gets its own shared line
  // (bus).
  const unmarkedLinkIds = new Set(links.filter(link => !hasCutMarker(link)).map(undirectedLinkIdOf))
  const parts = connectedGroupsOf(ids, (from, to) => unmarkedLinkIds.has(undirectedLinkIdOf({ from, to })))
  return id => {
    const [clique, part] = [cliques, parts].map(groups => groups.findIndex(group => group.includes(id)))
    return clique === -1 ? undefined : `bus ${clique} ${part}`
  }
}

/**
 * Decides which of the map's links are drawn as one line, and gives those links the same `bundle` name. For example,
 * machines that all have links to each other share one line, called a bus.
 *
 * The result is in drawing order. Earlier lines get the better paths, so cut links follow most working links. This
 * keeps unrelated lines from moving when the learner cuts a link.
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
  // Treat a client like its `homeServer`, so that the client's links to the other servers reuse the line that the
  // servers share (their bus).
  const busOf = (id: string): string | undefined => busOfMachine(homeServerByClient.get(id) ?? id)
  // Draw the cut links of an isolated machine along the line that its peers share. If n1 is cut off from n2, n3 and n4,
  // the map then shows one cross on the branch to n1, instead of three cut lines.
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
  return flattenAndBundleLinks(categories, links, cliques)
}
