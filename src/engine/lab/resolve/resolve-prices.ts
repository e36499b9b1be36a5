import type { ResourcePrice } from '../definition/lab.ts'
import { withLabErrorPath } from '../definition/lab-error.ts'
import type { LabDefinition } from '../definition/lab-schema.ts'
import { parseStaticNodeSets } from '../definition/resolve-nodes.ts'
import type { NodeNames } from '../language/lab-names.ts'
import { parseLinks } from '../language/link-text.ts'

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
