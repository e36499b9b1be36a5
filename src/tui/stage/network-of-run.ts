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
 * The paths that a node's options describe, each as the nodes that a message passes after it leaves this one. An option
 * that simply names nodes gives a path of one hop to each.
 */
const pathsIn = ({ protocol }: NodeSpec, config: Json | undefined): readonly (readonly string[])[] => {
  const declared = protocolsByName.get(protocol.name)?.options.declared ?? {}
  return Object.entries(config ?? {}).flatMap(([option, value]) => {
    const links = lookup(declared, option)?.links
    if (links === undefined) return []
    const nodes = [value].flat().filter(node => typeof node === 'string')
    return links === 'path' ? [nodes] : nodes.map(node => [node])
  })
}

/** For each node, the first hops that its options can name under any setting of the knobs. */
const configurableNeighboursOf = memoizeLast((lab: LabSession['lab'], spec: LabSession['spec']) => {
  const changes = lab.knobs.flatMap(knob => knob.values)
  return new Map(
    spec.nodes.map(node => {
      const role = lab.nodes.find(({ id }) => id === node.id)?.role ?? ''
      const configs = changes.flatMap(change => [change.optionsByRole[role], change.optionsByNode[node.id]])
      const paths = [node.config, ...configs].flatMap(config => pathsIn(node, config))
      return [node.id, new Set(paths.map(([firstHop]) => firstHop))]
    }),
  )
})

/** A link is labelled with its delay if the median one-way delay is at least this long. */
const SLOW_LINK_MS = 30

const latencyOf = ({ spec, world }: LabSession, from: NodeId, to: NodeId): DurationDistributionMs =>
  world.links[from]?.[to]?.overrides?.latencyMs ?? compileSpec(spec).link(from, to).spec.latencyMs

/**
 * The label for a link's delay, given its latency in each direction. Undefined if the median is below `SLOW_LINK_MS` in
 * both directions.
 *
 * A constant or uniform latency is shown with its full range: `75 ms` or `2–250 ms`. Any other distribution is shown as
 * `about 75 ms` if it varies little (p99 < 1.5 × p1), and otherwise as `delay varies`.
 */
export const formatLinkDelay = (latencies: readonly DurationDistributionMs[]): string | undefined => {
  const percentilesMs = (share: number): readonly number[] =>
    latencies.map(latency => distributionQuantileMs(latency, share))
  if (Math.max(...percentilesMs(0.5)) < SLOW_LINK_MS) return undefined
  const [min, max] = [Math.max(0, Math.min(...percentilesMs(1e-6))), Math.max(...percentilesMs(1 - 1e-6))]
  const isBounded = latencies.every(
    latency => typeof latency === 'number' || 'constant' in latency || 'uniform' in latency,
  )
  if (!isBounded)
    return Math.max(...percentilesMs(0.99)) < 1.5 * Math.min(...percentilesMs(0.01))
      ? `about ${Math.round(Math.max(...percentilesMs(0.5)))} ms`
      : 'delay varies'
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
 * The `undirectedLinkIdOf` of each pair of nodes that the lab connects, whether or not they have talked yet: peers in a
 * full mesh, and consecutive hops on a path in a node's current options.
 */
const declaredPairsOf = ({ spec, world }: LabSession): ReadonlySet<string> =>
  new Set(
    spec.nodes.flatMap(node => {
      const isMeshed = node.kind === 'server' && protocolsByName.get(node.protocol.name)?.isFullMesh
      const paths = pathsIn(node, world.nodes[node.id]?.config ?? node.config)
      return [...paths, ...(isMeshed ? node.peers.map(peer => [peer]) : [])].flatMap(hops =>
        hops.map((to, at) => undirectedLinkIdOf({ from: hops[at - 1] ?? node.id, to })),
      )
    }),
  )

/**
 * The uncut and the cut links that the map draws now. A link is either lasting, and drawn even while it is idle, or is
 * drawn only while it has recent traffic.
 *
 * A link is lasting if the lab connects its two nodes, or once they have exchanged a message. There are two exceptions.
 * A link that depends on a knob lasts only while the knob selects it. A client with a home server (`at`) has a lasting
 * link to that server, and to no other.
 */
export const networkLinksOfRun = (session: LabSession, includesBackgroundTraffic: boolean): NetworkLinks => {
  const { lab, spec, servers, clients, world } = session
  const nodes = new Map(lab.nodes.map(node => [node.id, node]))
  const declaredPairs = declaredPairsOf(session)
  const configurableNeighbours = configurableNeighboursOf(lab, spec)
  const canBeConfiguredToCall = (a: NodeId, b: NodeId): boolean => configurableNeighbours.get(a)?.has(b) ?? false
  const activePairs = pairsWithRecentTraffic(session, includesBackgroundTraffic)
  const hasSent = (from: NodeId, to: NodeId): boolean => (world.links[from]?.[to]?.sent ?? 0) > 0
  const haveLastingLink = (a: NodeId, b: NodeId): boolean => {
    if (declaredPairs.has(undirectedLinkIdOf({ from: a, to: b }))) return true
    // Past messages do not count if a knob chooses the neighbours, because the link must vanish when the knob changes.
    if (canBeConfiguredToCall(a, b) || canBeConfiguredToCall(b, a)) return false
    return hasSent(a, b) || hasSent(b, a)
  }
  const uncutLinks: UncutLink[] = []
  const cuts: DirectedCutLink[] = []
  const add = (from: NodeId, to: NodeId, isLasting: boolean): void => {
    const [isForwardCut, isBackwardCut] = [session.isCut(from, to), session.isCut(to, from)]
    const hasRecentTraffic = activePairs.has(undirectedLinkIdOf({ from, to }))
    const isLinkUnused = !isLasting && !hasRecentTraffic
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
      // If only one of the two servers can call the other, it becomes `from`. The map merges links with the same `from`
      // or the same `to`, so calls into a machine then share one line, and calls out of it share another.
      const [from, to] = canBeConfiguredToCall(b, a) && !canBeConfiguredToCall(a, b) ? [b, a] : [a, b]
      add(from, to, haveLastingLink(a, b))
    }
  for (const client of clients) {
    const at = nodes.get(client)?.homeServer ?? null
    for (const server of servers) {
      if (at === null ? haveLastingLink(client, server) : at === server) add(client, server, true)
      else if (hasSent(client, server)) add(client, server, false)
    }
  }
  for (const [index, a] of clients.entries())
    for (const b of clients.slice(index + 1)) if (hasSent(a, b) || hasSent(b, a)) add(a, b, true)
  return { uncutLinks, cuts }
}
