import type { NodeId } from '../../../kernel/ids.ts'
import { lookup } from '../../../kernel/lookup.ts'
import { formatCount } from '../../../kernel/plural.ts'
import { parseAt } from '../../definition/lab-error.ts'
import type { PanelDefinitionOf } from '../../definition/panels/panel-schema.ts'
import { parseNodes } from '../../definition/resolve-nodes.ts'
import { parseCondition } from '../../language/condition-text.ts'
import { conditionHolds } from '../../run/condition-holds.ts'
import type { Label } from '../label.ts'
import type { PanelSourceFactory } from '../source.ts'

/** A message from a node that had the news, which is whatever the panel's `knows` condition tests. */
interface Exchange {
  readonly from: NodeId
  readonly to: NodeId
  readonly round: number
  /** Whether the receiver did not have the news yet. */
  readonly isNews: boolean
  /** The nodes that have the news once this message has arrived. */
  readonly informed: readonly NodeId[]
}

interface Spread {
  readonly informed: readonly NodeId[]
  /** The nodes that got the news other than by a message from an informed node, such as from a client. */
  readonly origins: readonly NodeId[]
  readonly exchanges: readonly Exchange[]
}

interface Lane {
  readonly node: NodeId
  readonly name: string
  readonly column: number
}

const INITIAL_SPREAD: Spread = { informed: [], origins: [], exchanges: [] }
/**
 * Once this many messages have been recorded, further ones are drawn only if they bring news, so that the diagram stays
 * short.
 */
const MAX_EXCHANGES = 9
const ROUND_HEADING = 'round '
const LEGEND: readonly Label[] = [
  { text: '┃ knows  ', tint: 'blue' },
  { text: '╎ has not heard  ', tint: 'old' },
  { text: '─▶ tells', tint: 'plain' },
]

/**
 * The round to which a new message from `sender` belongs. Nodes do not gossip in lockstep, so a new round starts when a
 * node sends a second time, or passes on what it learnt in this round.
 */
const roundOf = (sender: NodeId, earlier: readonly Exchange[]): number => {
  const last = earlier.at(-1)?.round ?? 1
  const isBusy = earlier.some(
    ({ from, to, round, isNews }) => round === last && (from === sender || (to === sender && isNews)),
  )
  return isBusy ? last + 1 : last
}

/**
 * Lays out a vertical lane for each node. The names stand side by side in the heading, and each lane runs down from the
 * middle of its name.
 */
const lanesOf = (nodes: readonly NodeId[], displayName: (node: NodeId) => string): readonly Lane[] =>
  nodes.map((node, index) => {
    const left = nodes.slice(0, index).reduce((sum, earlier) => sum + displayName(earlier).length + 1, 0)
    return { node, name: displayName(node), column: left + Math.floor(displayName(node).length / 2) }
  })

const laneCells = (lanes: readonly Lane[], informed: readonly NodeId[]): Label[] =>
  Array.from({ length: (lanes.at(-1)?.column ?? 0) + 1 }, (_, x): Label => {
    const lane = lanes.find(({ column }) => column === x)
    if (lane === undefined) return { text: ' ' }
    return informed.includes(lane.node) ? { text: '┃', tint: 'blue' } : { text: '╎', tint: 'old' }
  })

const arrowLine = (lanes: readonly Lane[], exchange: Exchange, isFirstOfRound: boolean): readonly Label[] => {
  const columnOf = (name: NodeId): number => lanes.find(({ node }) => node === name)?.column ?? 0
  const [tail, end] = [columnOf(exchange.from), columnOf(exchange.to)]
  const tint = exchange.isNews ? 'lit' : 'old'
  const cells = laneCells(lanes, exchange.informed)
  cells.fill({ text: '─', tint }, Math.min(tail, end) + 1, Math.max(tail, end))
  cells[end + Math.sign(tail - end)] = { text: tail < end ? '▶' : '◀', tint }
  return [
    { text: (isFirstOfRound ? `  ${exchange.round}` : '').padEnd(ROUND_HEADING.length) },
    ...cells,
    { text: exchange.isNews ? ` ${exchange.informed.length} know` : ' old news', tint },
  ]
}

/** Shows the messages that spread a piece of news, as arrows between lanes. */
export const gossipSource: PanelSourceFactory<PanelDefinitionOf<'gossip'>, Spread> = (
  { title, nodes, knows },
  lab,
  path,
) => {
  const conditions = new Map(
    parseNodes(nodes, lab.names, [...path, 'nodes']).map(node => [
      node,
      parseAt([...path, 'knows'], () => parseCondition(knows.replaceAll('*', node), lab.names)),
    ]),
  )
  const displayName = (node: NodeId): string => lookup(lab.called, node) ?? node
  const describeExchange = ({ from, to, round, isNews, informed }: Exchange): string =>
    `Round ${round}: ${displayName(from)} tells ${displayName(to)}, ${isNews ? `so ${informed.length} know` : 'who knew already'}.`
  return {
    observe: (before, { cause }, run) => {
      if (cause.type === 'act') return before
      const { node } = cause
      const spread = before ?? INITIAL_SPREAD
      const condition = conditions.get(node)
      if (condition === undefined || !conditionHolds(condition, run)) return before
      const isNews = !spread.informed.includes(node)
      if (!isNews && spread.exchanges.length >= MAX_EXCHANGES) return before
      const informed = isNews ? [...spread.informed, node] : spread.informed
      if (cause.type !== 'deliver' || !spread.informed.includes(cause.message.from))
        return isNews ? { ...spread, informed, origins: [...spread.origins, node] } : before
      const { from } = cause.message
      const exchange = { from, to: node, round: roundOf(from, spread.exchanges), isNews, informed }
      return { ...spread, informed, exchanges: [...spread.exchanges, exchange] }
    },
    picture: (run, { colourOf }, { origins, exchanges } = INITIAL_SPREAD) => {
      const lanes = lanesOf(
        [...conditions.keys()].filter(node => node in run.world.nodes),
        displayName,
      )
      const lines = [
        [
          { text: ROUND_HEADING, tint: 'old' } as const,
          ...lanes.map(({ node, name }) => ({ text: `${name} `, tint: colourOf(node) })),
        ],
        [
          { text: ' '.repeat(ROUND_HEADING.length) },
          ...laneCells(lanes, origins),
          { text: ` ${formatCount(origins.length, 'knows', 'know')}` },
        ],
        ...exchanges.map((exchange, index) =>
          arrowLine(lanes, exchange, exchange.round !== exchanges[index - 1]?.round),
        ),
        [],
        LEGEND,
      ]
      const alt = [
        `Knows at the start: ${origins.map(displayName).join(', ') || 'nobody'}.`,
        ...exchanges.map(describeExchange),
      ].join(' ')
      return { title, shapes: [{ kind: 'text', lines, alt }] }
    },
  }
}
