import type { NodeId } from '../../kernel/ids.ts'
import { sum } from '../../kernel/sum.ts'
import { FACT_LABELS } from '../../kernel/trace-texts.ts'
import type { NodeView } from '../../kernel/view.ts'
import type { NodeNames } from '../language/lab-names.ts'
import { parseLinks } from '../language/link-text.ts'
import type { RunCounters } from '../run/counters.ts'
import type { ResourcePrice } from './lab.ts'
import { withLabErrorPath } from './lab-error.ts'
import type { LabDefinition } from './lab-schema.ts'
import { parseStaticNodeSets } from './resolve-nodes.ts'

export const resolvePrices = ({ prices }: LabDefinition, names: NodeNames): readonly ResourcePrice[] =>
  Object.entries(prices ?? {}).map(([id, price]) => {
    const path = ['prices', id]
    const links = 'links' in price ? price.links : []
    const nodes = 'nodes' in price ? price.nodes : []
    return {
      id,
      usdPerUnit: price.usd,
      unit: price.per,
      links: links.flatMap((text, index) => withLabErrorPath([...path, 'links', index], () => parseLinks(text, names))),
      nodes: parseStaticNodeSets(nodes, names, [...path, 'nodes']),
    }
  })

const cpuMs = (node: NodeId, nodes: { view(node: NodeId): NodeView }): number =>
  nodes.view(node).facts.find(({ label }) => label === FACT_LABELS.cpu)?.amount ?? 0

const usageOf = (price: ResourcePrice, counters: RunCounters, nodes: { view(node: NodeId): NodeView }): number => {
  switch (price.unit) {
    case 'GB':
      return (
        sum(
          price.links.map(link => link.split('>')).map(([from = '', to = '']) => counters.linkBytes[from]?.[to] ?? 0),
        ) / 1e9
      )
    case 'hour':
      return sum(price.nodes.map(node => cpuMs(node, nodes))) / 3_600_000
    case 'million':
      return sum(price.nodes.map(node => counters.receivedRequests[node] ?? 0)) / 1e6
  }
}

export const costSoFarUsd = (
  price: ResourcePrice,
  counters: RunCounters,
  nodes: { view(node: NodeId): NodeView },
): number => price.usdPerUnit * usageOf(price, counters, nodes)
