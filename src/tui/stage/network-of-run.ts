import type { NodeId } from '../../kernel/ids.ts'
import type { Json } from '../../kernel/json.ts'
import { lookup } from '../../kernel/lookup.ts'
import { MIN_RETAINED_EVENTS } from '../../lab/session/rewindable-run.ts'
import type { LabSession } from '../../lab/session/session.ts'
import { isBackgroundTraffic } from '../../lab/story/background-traffic.ts'
import { protocolsByName } from '../../protocols/registry.ts'
import { compileSpec } from '../../sim/compiled-spec.ts'
import { distributionQuantileMs } from '../../sim/distribution.ts'
import type { DurationDistributionMs, NodeSpec } from '../../sim/spec.ts'
import { memoizeLast } from '../memoize-last.ts'
import { undirectedLinkIdOf } from './link-bundles.ts'
import type { DirectedCutLink, MapView, UncutLink } from './map-view.ts'

type NetworkLinks = Pick<MapView, 'uncutLinks' | 'cuts'>

/**
 * Lists the paths that a node's protocol options (`config`) put on the map, following each option's `mapLinks`. A path
 * is a list of node ids in which each node sends to the next.
 */
const pathsIn = ({ id, protocol }: NodeSpec, config: Json | undefined): readonly (readonly string[])[] => {
  const declared = protocolsByName.get(protocol.name)?.options.declared ?? {}
  return Object.entries(config ?? {}).flatMap(([option, value]) => {
    const links = lookup(declared, option)?.mapLinks
    if (links === undefined) return []
    const nodes = [value].flat().filter(node => typeof node === 'string')
    if (links === 'each') return nodes.map(node => [id, node])
    return [nodes.includes(id) ? nodes : [id, ...nodes]]
  })
}

/** Maps each node to the nodes that it can be configured to call directly, under any setting of the knobs. */
const configurableNeighboursOf = memoizeLast((lab: LabSession['lab'], spec: LabSession['spec']) => {
  const changes = lab.knobs.flatMap(knob => knob.values)
  return new Map(
    spec.nodes.map(node => {
      const role = lab.nodes.find(({ id }) => id === node.id)?.role ?? ''
      const configs = changes.flatMap(change => [change.optionsByRole[role], change.optionsByNode[node.id]])
      const paths = [node.config, ...configs].flatMap(config => pathsIn(node, config))
      return [node.id, new Set(paths.map(path => path[path.indexOf(node.id) + 1]))]
    }),
  )
})

/** A link is labelled with its delay if the median one-way delay is at least this long. */
const SLOW_LINK_MS = 30

const latencyOf = ({ spec, world }: LabSession, from: NodeId, to: NodeId): DurationDistributionMs =>
  world.links[from]?.[to]?.overrides?.latencyMs ?? compileSpec(spec).link(from, to).spec.latencyMs

/**
 * Formats the label for a slow link, given the link's latency distribution in each direction. Returns undefined if both
 * medians are below `SLOW_LINK_MS`.
 *
 * A constant or uniform latency is shown as `75 ms` or `2–250 ms`. Any other distribution is shown as `about 75 ms` if
 * it varies little, and otherwise as `delay varies`.
 */
export const formatLinkDelay = (latencies: readonly DurationDistributionMs[]): string | undefined => {
  const quantileInEachDirectionMs = (quantile: number): readonly number[] =>
    latencies.map(latency => distributionQuantileMs(latency, quantile))
  const lowestMs = (quantile: number): number => Math.min(...quantileInEachDirectionMs(quantile))
  const highestMs = (quantile: number): number => Math.max(...quantileInEachDirectionMs(quantile))
  if (highestMs(0.5) < SLOW_LINK_MS) return undefined
  const isBounded = latencies.every(
    latency => typeof latency === 'number' || 'constant' in latency || 'uniform' in latency,
  )
  if (!isBounded) {
    const variesLittle = highestMs(0.99) < 1.5 * lowestMs(0.01)
    return variesLittle ? `about ${Math.round(highestMs(0.5))} ms` : 'delay varies'
  }
  // Use the extreme quantiles as the lowest and highest delay.
  const [min, max] = [Math.max(0, lowestMs(1e-6)), highestMs(1 - 1e-6)]
  const ends = [min, max].map(ms => (min < 1000 ? Math.round(ms) : Number((ms / 1000).toFixed(1))))
  return `${[...new Set(ends)].join('–')} ${min < 1000 ? 'ms' : 's'}`
}

/** How long a link stays drawn as busy after a message is sent over it, so that it does not flicker under load. */
const RECENT_TRAFFIC_US = 1_000_000

/**
 * The `undirectedLinkIdOf` of each pair of nodes that has a message in flight, or has exchanged one in the last
 * `RECENT_TRAFFIC_US`. Messages sent before the latest `configure` action do not count, because it may have changed
 * which nodes talk to each other.
 */
const pairsWithRecentTraffic = (
  { trace, nowUs, messagesInFlight }: LabSession,
  includesBackgroundTraffic: boolean,
): ReadonlySet<string> => {
  const messages = messagesInFlight.map(({ message }) => message)
  // `trace` holds only the latest events, and after a rewind as few as `MIN_RETAINED_EVENTS`. Never look further back,
  // so that the map is the same however the learner reached this moment.
  for (const { atUs, effects, cause } of trace.slice(-MIN_RETAINED_EVENTS).reverse()) {
    const mayHaveChangedNeighbours = cause.type === 'act' && cause.kind === 'configure'
    if (atUs < nowUs - RECENT_TRAFFIC_US || mayHaveChangedNeighbours) break
    for (const effect of effects) if (effect.type === 'sent') messages.push(effect.message)
  }
  return new Set(
    messages.filter(({ info }) => includesBackgroundTraffic || !isBackgroundTraffic(info)).map(undirectedLinkIdOf),
  )
}

/**
 * Returns the pairs of nodes that are currently configured to talk directly to each other, as `undirectedLinkIdOf`
 * keys.
 */
const declaredPairsOf = ({ spec, world }: LabSession): ReadonlySet<string> =>
  new Set(
    spec.nodes.flatMap(node => {
      const isMeshed = node.kind === 'server' && protocolsByName.get(node.protocol.name)?.isFullMesh
      const paths = pathsIn(node, world.nodes[node.id]?.config ?? node.config)
      return [...paths, ...(isMeshed ? node.peers.map(peer => [node.id, peer]) : [])].flatMap(path =>
        path.slice(1).map((to, at) => undirectedLinkIdOf({ from: path[at]!, to })),
      )
    }),
  )

/**
 * Lists the links that the map draws at the run's current moment, split into uncut and cut links. Two nodes can get a
 * link if they are configured to talk to each other or have exchanged a message.
 */
export const networkLinksOfRun = (session: LabSession, includesBackgroundTraffic: boolean): NetworkLinks => {
  const { lab, spec, servers, clients, world } = session
  const nodes = new Map(lab.nodes.map(node => [node.id, node]))
  const declaredPairs = declaredPairsOf(session)
  const configurableNeighbours = configurableNeighboursOf(lab, spec)
  const canBeConfiguredToCall = (a: NodeId, b: NodeId): boolean => configurableNeighbours.get(a)?.has(b) ?? false
  const activePairs = pairsWithRecentTraffic(session, includesBackgroundTraffic)
  const hasSent = (from: NodeId, to: NodeId): boolean => (world.links[from]?.[to]?.sent ?? 0) > 0
  const staysVisibleWhenIdle = (a: NodeId, b: NodeId): boolean => {
    const isConfiguredNow = declaredPairs.has(undirectedLinkIdOf({ from: a, to: b }))
    if (isConfiguredNow) return true
    // Hide the link if the nodes call each other only under some other knob setting, even if they have exchanged
    // messages. Otherwise, after a knob switches a client from server A to server B, the link to A would stay on the
    // map.
    if (canBeConfiguredToCall(a, b) || canBeConfiguredToCall(b, a)) return false
    return hasSent(a, b) || hasSent(b, a)
  }
  const uncutLinks: UncutLink[] = []
  const cuts: DirectedCutLink[] = []
  const add = (from: NodeId, to: NodeId, isVisibleWhenIdle: boolean): void => {
    const [isForwardCut, isBackwardCut] = [session.isCut(from, to), session.isCut(to, from)]
    const hasRecentTraffic = activePairs.has(undirectedLinkIdOf({ from, to }))
    const isLinkUnused = !isVisibleWhenIdle && !hasRecentTraffic
    if (isForwardCut) cuts.push({ from, to, isLinkUnused })
    if (isBackwardCut) cuts.push({ from: to, to: from, isLinkUnused })
    if (!isLinkUnused && !isForwardCut && !isBackwardCut)
      uncutLinks.push({
        from,
        to,
        hasRecentTraffic,
        delay: formatLinkDelay([latencyOf(session, from, to), latencyOf(session, to, from)]),
      })
  }
  for (const [index, a] of servers.entries())
    for (const b of servers.slice(index + 1)) {
      // Point the link from the caller to the callee, if only one server can call the other. The direction lets the map
      // merge a server's incoming links into one line, and its outgoing links into another.
      const [from, to] = canBeConfiguredToCall(b, a) && !canBeConfiguredToCall(a, b) ? [b, a] : [a, b]
      add(from, to, staysVisibleWhenIdle(a, b))
    }
  for (const client of clients) {
    const homeServer = nodes.get(client)?.homeServer ?? null
    for (const server of servers) {
      // If the lab assigns the client to one server, always draw that link. Draw the client's links to other servers
      // only while they carry traffic.
      const isVisibleWhenIdle = homeServer === null ? staysVisibleWhenIdle(client, server) : homeServer === server
      if (isVisibleWhenIdle || hasSent(client, server)) add(client, server, isVisibleWhenIdle)
    }
  }
  for (const [index, a] of clients.entries())
    for (const b of clients.slice(index + 1)) if (hasSent(a, b) || hasSent(b, a)) add(a, b, true)
  return { uncutLinks, cuts }
}
