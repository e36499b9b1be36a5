import type { NodeId } from '../../kernel/ids.ts'
import { sum } from '../../kernel/sum.ts'
import { FACT_LABELS } from '../../kernel/trace-texts.ts'
import type { NodeView } from '../../kernel/view.ts'
import type { ResourcePrice } from '../definition/lab.ts'
import type { RunCounters } from './counters.ts'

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
