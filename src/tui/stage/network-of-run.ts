import type { NodeId } from '../../kernel/ids.ts'
import type { Session } from '../../lab/session/session.ts'
import { quantileMs } from '../../sim/distribution.ts'
import { planOf } from '../../sim/plan.ts'
import { rememberLast } from '../remember-last.ts'
import type { MapCut, MapView, MapWire } from './map-view.ts'

type Network = Pick<MapView, 'wires' | 'cuts'>

/** The values in each node's configuration. A gateway's include the names of the machines behind it. */
const configuredOf = rememberLast(
  (spec: Session['spec']) => new Map(spec.nodes.map(({ id, config }) => [id, Object.values(config ?? {}).flat()])),
)

const latencyMs = ({ spec, world }: Session, from: NodeId, to: NodeId): number =>
  quantileMs(world.links[from]?.[to]?.set?.latencyMs ?? planOf(spec).link(from, to).spec.latencyMs, 0.5)

const findNetwork = (session: Session): Network => {
  const { lab, servers, clients, world } = session
  const nodes = new Map(lab.nodes.map(node => [node.id, node]))
  const configured = configuredOf(session.spec)
  const hasSent = (from: NodeId, to: NodeId): boolean => (world.links[from]?.[to]?.sent ?? 0) > 0
  const calls = (from: NodeId, to: NodeId): boolean => hasSent(from, to) || configured.get(from)?.includes(to) === true
  // Machines that elect a leader all talk to one another, even if two followers have had no reason to yet.
  const arePeers = (a: NodeId, b: NodeId): boolean =>
    nodes.get(a)?.role === nodes.get(b)?.role && session.view(a).term !== undefined
  const wires: MapWire[] = []
  const cuts: MapCut[] = []
  const add = (from: NodeId, to: NodeId, isUsed: boolean): void => {
    const [there, back] = [session.isCut(from, to), session.isCut(to, from)]
    if (there) cuts.push({ from, to })
    if (back) cuts.push({ from: to, to: from })
    if (isUsed && !there && !back)
      wires.push({ from, to, latencyMs: Math.max(latencyMs(session, from, to), latencyMs(session, to, from)) })
  }
  for (const [index, a] of servers.entries())
    for (const b of servers.slice(index + 1)) add(a, b, calls(a, b) || calls(b, a) || arePeers(a, b))
  for (const client of clients) {
    const at = nodes.get(client)?.at ?? null
    for (const server of servers) {
      if (at === null ? calls(client, server) : at === server) add(client, server, true)
      // A client is cut off together with its machine, which needs no second mark.
      else if (at !== null && hasSent(client, server) && !session.isCut(at, server) && !session.isCut(server, at))
        add(client, server, false)
    }
  }
  return { wires, cuts }
}

const isSameWire = (a: MapWire, b: MapWire | undefined): boolean =>
  a.from === b?.from && a.to === b.to && a.latencyMs === b.latencyMs

let last: { readonly links: Session['world']['links']; readonly network: Network } | undefined

/** The working links that are in use, and the cut ones. Wires that have not changed keep their identity, which spares routing them again. */
export const networkOfRun = (session: Session): Network => {
  const { links } = session.world
  if (last?.links === links) return last.network
  const { wires, cuts } = findNetwork(session)
  const before = last?.network.wires ?? []
  const isSame = wires.length === before.length && wires.every((wire, at) => isSameWire(wire, before[at]))
  last = { links, network: { wires: isSame ? before : wires, cuts } }
  return last.network
}
