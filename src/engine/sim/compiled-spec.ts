import type { NodeId } from '../kernel/ids.ts'
import type { AnyProtocol } from '../kernel/protocol.ts'
import { fnv1a64, type Word64 } from './fnv.ts'
import { randomSubstreamIdOf } from './random.ts'
import type { LinkSpec, NodeSpec, SimSpec } from './spec.ts'
import { genericByzantineStrategies } from './strategies.ts'
import type { ByzantineStrategy } from './strategy.ts'

/** What the simulator derives from a node's specification once, rather than at every event. */
export interface CompiledNode {
  readonly spec: NodeSpec
  readonly protocol: AnyProtocol
  readonly randomSubstream: Word64
  timerRandomSubstream(timer: string): Word64
  /** Whether the node has `syncMs: 0`, so that its disk is durable at the end of every event, even without a sync. */
  readonly instantDisk: boolean
}

interface CompiledLink {
  readonly spec: LinkSpec
  readonly randomSubstream: Word64
}

export interface CompiledSpec {
  readonly nodes: ReadonlyMap<string, CompiledNode>
  readonly strategies: ReadonlyMap<string, ByzantineStrategy>
  link(from: NodeId, to: NodeId): CompiledLink
}

const compiledSpecs = new WeakMap<SimSpec, CompiledSpec>()

export const compileSpec = (spec: SimSpec): CompiledSpec => {
  const cached = compiledSpecs.get(spec)
  if (cached !== undefined) return cached
  const compiled = createCompiledSpec(spec)
  compiledSpecs.set(spec, compiled)
  return compiled
}

/** Caches the last result, because a node mostly sets the same timer again and again. */
const createTimerSubstreamLookup = (nodeNameHash: Word64): CompiledNode['timerRandomSubstream'] => {
  let last = { timer: '', substream: nodeNameHash }
  return timer => {
    if (timer !== last.timer) last = { timer, substream: fnv1a64(timer, nodeNameHash) }
    return last.substream
  }
}

const createCompiledSpec = (spec: SimSpec): CompiledSpec => {
  const links = new Map<string, Map<string, CompiledLink>>()
  return {
    nodes: new Map(
      spec.nodes.map(node => [
        node.id,
        {
          spec: node,
          protocol: node.protocol,
          randomSubstream: randomSubstreamIdOf(node.id),
          timerRandomSubstream: createTimerSubstreamLookup(randomSubstreamIdOf(`${node.id}/`)),
          instantDisk: node.syncMs === 0,
        },
      ]),
    ),
    strategies: new Map(
      [...genericByzantineStrategies, ...(spec.strategies ?? [])].map(strategy => [strategy.name, strategy]),
    ),
    link(from, to) {
      let row = links.get(from)
      if (row === undefined) {
        row = new Map()
        links.set(from, row)
      }
      let link = row.get(to)
      if (link === undefined) {
        const name = `${from}>${to}`
        link = { spec: { ...spec.network, ...spec.links[name] }, randomSubstream: randomSubstreamIdOf(name) }
        row.set(to, link)
      }
      return link
    },
  }
}
