import { formatName } from '../../../check/format.ts'
import type { QuorumDetails } from '../../../kernel/details.ts'
import type { NodeId } from '../../../kernel/ids.ts'
import { isSameJson, type Json } from '../../../kernel/json.ts'
import { isOpen, isRead } from '../../../kernel/operation.ts'
import { formatCount } from '../../../kernel/plural.ts'
import type { PanelDefinitionOf } from '../../definition/panels/panel-schema.ts'
import type { RunView } from '../../run/run-view.ts'
import { formatQuantity } from '../format-quantity.ts'
import type { Label } from '../label.ts'
import { requireProtocolInLab } from '../require-protocol.ts'
import type { GridCell, GridRow, GridShape } from '../shapes/grid.ts'
import type { PanelSourceFactory, PanelViewpoint } from '../source.ts'
import { formatStoredValue } from '../value-text.ts'
import { observeQuorumRounds, type QuorumRound, unreachableReason } from './quorum-rounds.ts'

/**
 * What the quorum panel draws: the latest write of one key and the reads after it, with their current outcomes. An
 * undefined round stands for a request that has not been made yet.
 */
interface QuorumContext extends PanelViewpoint {
  readonly run: RunView
  readonly key: string
  /** Whether values are shown with a version number, as in `v2`. */
  readonly hasVersions: boolean
  readonly write: QuorumRound | undefined
  readonly reads: readonly (QuorumRound | undefined)[]
}

/** How many of the latest reads after the write get a column. */
const MAX_READS = 2

const createContext = (
  run: RunView,
  viewpoint: PanelViewpoint,
  allRounds: readonly QuorumRound[],
  hasVersions: boolean,
): QuorumContext => {
  const key = allRounds.at(-1)?.request.key ?? 'x'
  const forKey = allRounds
    .filter(({ request }) => request.key === key)
    .map(round => ({ ...round, request: run.history.findLast(({ id }) => id === round.request.id) ?? round.request }))
  // Requests from before the learner joined (`viewpoint.fromUs`) are left out. The rounds shown start with the first
  // request that had not ended by then.
  const first = forKey.findIndex(
    ({ request }) => (request.returnedUs ?? request.gaveUpUs ?? Infinity) > viewpoint.fromUs,
  )
  const rounds = first < 0 ? [] : forKey.slice(first)
  const writeIndex = rounds.findLastIndex(({ request }) => !isRead(request))
  const reads = rounds.slice(writeIndex + 1).slice(-MAX_READS)
  return {
    ...viewpoint,
    run,
    key,
    hasVersions,
    write: rounds[writeIndex],
    reads: reads.length > 0 ? reads : [undefined],
  }
}

/**
 * The label of a stored value. Unless the lab has a colour for it, the value of the write that is shown is cyan and all
 * others are magenta.
 */
const valueLabel = ({ run, write, colourOf }: QuorumContext, value: Json): Label => {
  const text = run.lab.words[formatStoredValue(value)] || formatStoredValue(value)
  if (value === null) return { text }
  return { text, tint: colourOf(text) ?? (write && isSameJson(write.request.input, value) ? 'cyan' : 'magenta') }
}

/**
 * The label of a value with its version, as in `B v2` for the key's second write. The version is left out if the panel
 * has `versions` off, or if a second read needs the space.
 */
const versionedLabel = (context: QuorumContext, value: Json): Label => {
  const { run, key, hasVersions, reads } = context
  const label = valueLabel(context, value)
  if (!hasVersions || reads.length > 1) return label
  const writeIndex = run.history
    .filter(op => op.key === key && !isRead(op))
    .findIndex(({ input }) => isSameJson(input, value))
  return writeIndex < 0 ? label : { ...label, text: `${label.text} v${writeIndex + 1}` }
}

/** Why a node is not in the round's quorum, as the text of its cell, such as `not asked` or `too late`. */
const absenceOf = ({ run }: QuorumContext, round: QuorumRound, node: NodeId): string => {
  const { request, coordinator, counted, asked, faults, needs } = round
  if (!asked.includes(node)) return 'not asked'
  const fault = faults[node]
  if (fault !== undefined) return unreachableReason(run, coordinator, node) === fault ? fault : `was ${fault}`
  const messages = run.messagesInFlight.map(({ message }) => message).filter(({ info }) => info.op === request.id)
  if (messages.some(({ from, to }) => from === node || to === node)) return 'in flight'
  return round.isAnswered || counted.length >= needs ? 'too late' : 'no reply'
}

const cellOf = (context: QuorumContext, round: QuorumRound | undefined, node: NodeId): GridCell | undefined => {
  if (round === undefined || round.request.outcome === 'fail') return undefined
  const { request, counted, replies } = round
  if (!counted.includes(node)) return { text: absenceOf(context, round, node), tint: 'old' }
  return { ...versionedLabel(context, isRead(request) ? (replies[node] ?? null) : request.input), filled: true }
}

/**
 * The nodes in both quorums. Undefined unless the write was acknowledged before the read started, because only then
 * does an overlap guarantee anything.
 */
const overlapOf = (write: QuorumRound | undefined, read: QuorumRound | undefined): readonly NodeId[] | undefined => {
  if (write?.request.outcome !== 'ok' || read === undefined || read.request.outcome === 'fail') return undefined
  if ((write.request.returnedUs ?? 0) > read.request.invokedUs) return undefined
  return write.counted.filter(node => read.counted.includes(node))
}

const rowOf = (context: QuorumContext, node: NodeId, isReplica: boolean): GridRow => {
  const { run, key, write, reads, colourOf } = context
  const framed = overlapOf(write, reads.at(-1))?.includes(node) ?? false
  const held = run.details(node).quorum?.held(key)
  const remark = !isReplica ? 'stand-in' : write?.repaired.includes(node) ? 'repaired' : ''
  return {
    head: { text: node, tint: framed ? 'lit' : (colourOf(node) ?? 'strong') },
    cells: [
      ...[write, ...reads].map(round => cellOf(context, round, node)),
      held === undefined ? { text: 'down', tint: 'bad' } : valueLabel(context, held),
    ],
    framed,
    note: { text: framed ? 'in both' : remark, tint: 'lit' },
  }
}

const headOf = (round: QuorumRound | undefined, kind: string, defaultNeeds: number): GridCell => ({
  text: round === undefined ? `next ${kind}` : `${formatName(round.request.client)} ${kind}s`,
  detail: {
    text: round?.request.outcome === 'fail' ? 'refused' : `needs ${round?.needs ?? defaultNeeds}`,
    tint: 'old',
  },
})

const gridOf = (context: QuorumContext, { r, w, replicasOf }: QuorumDetails): GridShape => {
  const { run, key, write, reads } = context
  const replicas = replicasOf(key)
  const standIns = run.servers.filter(
    node =>
      !replicas.includes(node) &&
      [write, ...reads].some(round => round?.request.outcome !== 'fail' && round?.asked.includes(node)),
  )
  return {
    kind: 'grid',
    cellWidth: 'Alice writes'.length - 2,
    noteWidth: 'stand-in'.length,
    columns: [
      headOf(write, 'write', w),
      ...reads.map(read => headOf(read, 'read', r)),
      { text: 'holds', detail: { text: 'now', tint: 'old' } },
    ],
    rows: [...replicas.toSorted(), ...standIns].map(node => rowOf(context, node, replicas.includes(node))),
  }
}

const verdictOf = ({ run, write }: QuorumContext, read: QuorumRound): Label => {
  const { id, output } = read.request
  const overlap = overlapOf(write, read)
  if (run.findingsOf('stale-read').some(({ ops }) => ops[0] === id))
    return { text: overlap?.length === 0 ? ' ✗ stale: no overlap' : ' ✗ stale', tint: 'bad' }
  if (write === undefined || write.request.outcome === 'fail') return { text: '' }
  if (overlap === undefined) return { text: ', asked before any OK', tint: 'old' }
  if (!isSameJson(output, write.request.input)) return { text: '' }
  return { text: overlap.length > 0 ? ' ✓ the quorums overlap' : ' ✓ by luck: no overlap', tint: 'ok' }
}

const resultOf = (context: QuorumContext, round: QuorumRound | undefined): readonly Label[] => {
  if (round === undefined) return [{ text: '' }]
  const { request } = round
  const client = formatName(request.client)
  if (request.outcome === 'fail') return [{ text: `${client} is refused`, tint: 'bad' }]
  if (request.returnedUs === null)
    return [{ text: `${client} ${isOpen(request) ? 'is still waiting' : 'gets no answer'}` }]
  const took: Label = { text: ` (${formatQuantity((request.returnedUs - request.invokedUs) / 1000, 'ms')})` }
  if (!isRead(request)) return [{ text: `${client} gets an OK` }, took]
  return [{ text: `${client} gets ` }, valueLabel(context, request.output), took, verdictOf(context, round)]
}

/** Shows the quorums of the latest write and of the reads after it, and where they overlap. */
export const quorumSource: PanelSourceFactory<PanelDefinitionOf<'quorum'>, readonly QuorumRound[]> = (
  { title = 'who answered', versions = false },
  lab,
  path,
) => {
  requireProtocolInLab('quorum', lab, path)
  return {
    observe: observeQuorumRounds,
    picture: (run, viewpoint, rounds = []) => {
      const [store] = run.servers.flatMap(
        node => (run.status(node) === 'down' ? run.detailsAfterRestart(node) : run.details(node)).quorum ?? [],
      )
      if (store === undefined)
        return { title, shapes: [{ kind: 'text', lines: [[{ text: 'No node uses quorums with these switches.' }]] }] }
      const context = createContext(run, viewpoint, rounds, versions)
      const lines = [context.write, ...context.reads].map(round => resultOf(context, round))
      return {
        title,
        aside: `${formatCount(store.replicasOf(context.key).length, 'replica')}${versions ? ', newest wins' : ''}`,
        shapes: [gridOf(context, store), { kind: 'text', lines }],
      }
    },
  }
}
