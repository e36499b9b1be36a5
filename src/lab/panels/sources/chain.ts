import type { BlockDetails, ChainDetails } from '../../../kernel/details.ts'
import type { NodeId } from '../../../kernel/ids.ts'
import { lookup } from '../../../kernel/lookup.ts'
import { formatCount } from '../../../kernel/plural.ts'
import { LabError } from '../../definition/lab-error.ts'
import type { PanelDefinitionOf } from '../../definition/panels/panel-schema.ts'
import { requireNode } from '../../definition/resolve-nodes.ts'
import type { RunView } from '../../run/run-view.ts'
import { displayNamesOf } from '../../story/narrate-run.ts'
import type { Label } from '../label.ts'
import type { BranchNode, TreeBranch } from '../shapes/tree.ts'
import type { PanelSourceFactory, PanelViewpoint } from '../source.ts'
import { formatStoredValue } from '../value-text.ts'

/** An abandoned branch without a payment is shown until the longest public chain is this many blocks longer than it. */
const STALE_BLOCKS = 3

/** A server of the blockchain, with its view of the chain. */
type Peer = ChainDetails & { readonly id: NodeId }
/** Consecutive blocks of one chain, oldest first. */
type Path = readonly BlockDetails[]

/**
 * For each merchant, the id of its chain's tip when it last delivered goods. A merchant is a server that does not mine,
 * and delivers once a payment to it has enough confirmations.
 */
type Deliveries = Readonly<Record<string, string>>

interface Network {
  readonly deliveries: Deliveries
  readonly peers: readonly Peer[]
  /** The height of the longest public chain. */
  readonly height: number
  pathTo(id: string): Path
  name(id: string): string
}

/** How many blocks two paths have in common at their start. */
const sharedLength = (a: Path, b: Path): number => a.findLastIndex((block, index) => block.id === b[index]?.id) + 1

/**
 * The path to each leaf of the block tree, except for abandoned branches that hold no payment and are `STALE_BLOCKS` or
 * more behind. They are sorted by the miner of their first block after the fork, with attackers last, so that they keep
 * their rows as they grow.
 */
const pathsOf = (blocks: readonly BlockDetails[], { peers, height, pathTo }: Network): readonly Path[] => {
  const parents = new Set(blocks.map(({ parent }) => parent))
  const live = peers.flatMap(({ tip, secretTip }) => [tip, secretTip ?? tip]).map(pathTo)
  const miners = peers.toSorted((a, b) => Number(a.isAttacker) - Number(b.isAttacker)).map(({ id }): string => id)
  const rank = (path: Path, otherPath: Path): number => miners.indexOf(path[sharedLength(path, otherPath)]?.miner ?? '')
  return blocks
    .filter(({ id }) => !parents.has(id))
    .map(({ id }) => pathTo(id))
    .filter(path => {
      const dropped = path.slice(Math.max(...live.map(livePath => sharedLength(path, livePath))))
      return (
        dropped.length === 0 || dropped.some(block => block.payments.length > 0 || block.height + STALE_BLOCKS > height)
      )
    })
    .sort((a, b) => rank(a, b) - rank(b, a))
}

const formatBlockCount = ({ height }: BlockDetails): string => formatCount(height, 'block')

/**
 * The caption of a branch, or undefined if it is abandoned because no peer's tip is on it. `ownBlocks` are the blocks
 * that it shares with no other branch, and `isForked` says whether other branches are shown.
 */
const captionOf = (ownBlocks: Path, isForked: boolean, { peers, height, name }: Network): Label | undefined => {
  const leaf = ownBlocks.at(-1)!
  const lead = leaf.height - height
  const owner = peers.find(({ secretTip }) => secretTip === leaf.id)
  if (owner)
    return {
      text: `${name(owner.id)}'s secret: ${lead === 0 ? 'level' : `${Math.abs(lead)} ${lead < 0 ? 'behind' : 'ahead'}`}`,
      tint: 'strong',
    }
  const followers = peers.filter(({ tip }) => ownBlocks.some(({ id }) => id === tip))
  if (followers.length === 0) return undefined
  if (peers.some(({ secretTip }) => secretTip)) return { text: 'the public chain' }
  if (followers.length < peers.length) return { text: `followed by ${followers.map(({ id }) => name(id)).join(', ')}` }
  if (isForked) return { text: `★ ${formatBlockCount(leaf)}: longest, so all follow it`, tint: 'strong' }
  return { text: leaf.height === 0 ? 'no blocks yet' : formatBlockCount(leaf), tint: 'old' }
}

const nodeOf = (
  block: BlockDetails,
  isFollowed: boolean,
  network: Network,
  { colourOf }: PanelViewpoint,
): BranchNode => {
  const { peers, deliveries, name } = network
  const payees = block.payments.map(({ value }) => formatStoredValue(value))
  const isTheft = payees.includes(block.miner) && peers.some(({ id, isAttacker }) => isAttacker && id === block.miner)
  const pays = isTheft ? `the same coin, back to ${name(block.miner)}` : `pays ${payees.map(name).join(', ')}`
  const note: Label = isFollowed ? { text: pays, tint: 'lit' } : { text: `${pays}: undone`, tint: 'bad' }
  const merchant = peers.find(({ id }) => lookup(deliveries, id) === block.id)
  const mark = merchant ? `${name(merchant.id)} delivers` : isTheft ? 'mined in secret from here on' : undefined
  return {
    label: block.height === 0 ? { text: 'start' } : { text: String(block.height), tint: colourOf(block.miner) },
    isDropped: !isFollowed,
    note: payees.length === 0 ? undefined : note,
    mark: mark === undefined ? undefined : { text: mark },
  }
}

const branchesOf = (paths: readonly Path[], network: Network, viewpoint: PanelViewpoint): readonly TreeBranch[] => {
  const { peers, pathTo } = network
  const followed = new Set(peers.flatMap(({ tip, secretTip }) => [tip, secretTip ?? tip]).flatMap(pathTo))
  return paths.map((path, index) => {
    const shared = paths.map(otherPath => (otherPath === path ? 0 : sharedLength(path, otherPath)))
    const alreadyDrawn = Math.max(0, ...shared.slice(0, index))
    return {
      parent: alreadyDrawn === 0 ? undefined : shared.indexOf(alreadyDrawn),
      start: path[alreadyDrawn]!.height,
      caption: captionOf(path.slice(Math.max(...shared)), paths.length > 1, network) ?? {
        text: `✗ only ${formatBlockCount(path.at(-1)!)}: abandoned`,
        tint: 'bad',
      },
      nodes: path.slice(alreadyDrawn).map(block => nodeOf(block, followed.has(block), network, viewpoint)),
    }
  })
}

/** The status of the payments to a merchant, as the merchant sees it. */
const saleOf = ({ id, delivered, confirmations, depths }: Peer, blocks: readonly BlockDetails[]): Label => {
  const payments = blocks.flatMap(block => block.payments).filter(({ value }) => value === id)
  const sales = payments.filter(({ op }) => delivered.includes(op))
  if (sales.some(({ op }) => depths[op] === undefined)) return { text: 'delivered, but the coin is gone', tint: 'bad' }
  const pending = payments.find(({ op }) => !delivered.includes(op) && depths[op] !== undefined)
  if (pending) return { text: `has ${depths[pending.op]} of ${formatCount(confirmations, 'confirmation')}` }
  if (sales.length > 0) return { text: 'saw it confirmed, and delivered' }
  return { text: `wants ${formatCount(confirmations, 'confirmation')}` }
}

/** A line of text that lists the nodes, with a partition marked between groups that are cut off from each other. */
const networkLine = (ids: readonly NodeId[], run: RunView, { colourOf }: PanelViewpoint): readonly Label[] => {
  const sides = ids.map(id => ids.find(peer => peer === id || !run.isCut(id, peer)))
  const groups = [...new Set(sides)].map(side => ids.filter((_, index) => sides[index] === side))
  return [
    { text: 'network: ' },
    ...groups.flatMap((group, index): readonly Label[] => [
      ...(index === 0 ? [] : [{ text: ' ✗ partition ✗ ', tint: 'bad' } as const]),
      ...group.flatMap((id, position) => [
        ...(position === 0 ? [] : [{ text: '──' }]),
        { text: id, tint: colourOf(id) },
      ]),
    ]),
  ]
}

/**
 * The source of a blockchain panel. Shows the blocks that any node knows, including secret ones, but leaves out old
 * abandoned branches without a payment.
 */
export const chainSource: PanelSourceFactory<PanelDefinitionOf<'chain'>, Deliveries> = (definition, lab, path) => {
  const { names = {} } = definition
  if (!Object.values(lab.roles).some(({ protocol }) => protocol.name === 'chain'))
    throw new LabError(path, 'no role runs the protocol "chain"; add one, or choose another kind of panel')
  for (const node of Object.keys(names)) requireNode(node, lab.nodes, [...path, 'names', node])
  return {
    observe: (deliveries, { effects }, run) => {
      const note = effects.find(effect => effect.type === 'note' && effect.text === 'delivers')
      if (note?.type !== 'note') return deliveries
      const peer = run.details(note.node).chain
      // A merchant also notes `delivers` when a payment to somebody else is confirmed. That is no sale of its own, so
      // it is not recorded.
      const isPaidToMerchant = peer?.blocks.some(({ payments }) =>
        payments.some(({ op, value }) => op === peer.delivered.at(-1) && value === note.node),
      )
      return peer && isPaidToMerchant ? { ...deliveries, [note.node]: peer.tip } : deliveries
    },
    picture: (run, viewpoint, deliveries = {}) => {
      const peers = run.servers.flatMap(id => {
        const details = run.details(id).chain
        return details ? { ...details, id } : []
      })
      const byId = new Map(peers.flatMap(peer => peer.blocks.map(block => [block.id, block] as const)))
      const blocks = [...byId.values()]
      const pathTo = (id: string): Path => {
        const found: BlockDetails[] = []
        for (let block = byId.get(id); block; block = byId.get(block.parent)) found.push(block)
        return found.reverse()
      }
      const name = (id: string): string => lookup(names, id) ?? displayNamesOf(run.lab)(id as NodeId)
      const network = {
        peers,
        deliveries,
        pathTo,
        name,
        height: Math.max(...peers.map(({ tip }) => byId.get(tip)?.height ?? 0)),
      }
      const shares = peers
        .filter(({ power }) => power > 0)
        .map(({ id, power }) => ({ text: ` ■ ${name(id)} ${power}%`, tint: viewpoint.colourOf(id) }))
      const sales = peers
        .filter(({ power }) => power === 0)
        .map(peer => [{ text: `${name(peer.id)} ` }, saleOf(peer, blocks)])
      const ids = peers.map(({ id }) => id)
      const links = definition.network ? [networkLine(ids, run, viewpoint)] : []
      return {
        title: 'the chain of blocks',
        aside: !definition.network && ids.some(a => ids.some(b => run.isCut(a, b))) ? 'network partitioned' : undefined,
        shapes: [
          { kind: 'branches', branches: branchesOf(pathsOf(blocks, network), network, viewpoint) },
          { kind: 'text', lines: [...links, [{ text: 'mining power:' }, ...shares], ...sales] },
        ],
      }
    },
  }
}
