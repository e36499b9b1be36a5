import { isProbe, type MessageId } from '#/engine/kernel/ids.ts'
import { isAwaitingReply } from '#/engine/kernel/operation.ts'
import { sum } from '#/engine/kernel/sum.ts'
import type { MessageRecord, TraceEvent } from '#/engine/kernel/trace.ts'
import { hasWorkload } from '#/engine/lab/definition/has-workload.ts'
import type { RunView } from '#/engine/lab/run/run-view.ts'
import type { PanelPageContext } from '../data-source.ts'
import { isCopy, isOverhead, originalOf, sentMessageOf } from '../message-content.ts'
import type { PathLink, PathRow } from '../shapes/path.ts'
import { arrowOf, linkOf, type MessageBox, overlap, textOf } from './path-messages.ts'

const MAX_BUNDLES = 60
const MAX_TIMES = 500
/** With this many messages for each bundle, the latest few say little about the run. */
const REPETITIVE = 5

/** The messages that have the same link, text and fate. */
interface Bundle extends PathLink {
  readonly text: string
  readonly fate?: 'arrived' | 'lost'
  readonly isOverhead: boolean
  /** The answers to a monitor's probes are counted apart from those to people. */
  readonly isProbe: boolean
  readonly count: number
  /** When the first of them were sent, so that a page's set-up can be left out. */
  readonly sentUs: readonly number[]
  /** All that are on their way, or else the latest, of which a copy may still arrive. */
  readonly ids: readonly MessageId[]
}

export type Summary = readonly Bundle[]

const areAlike = (a: Bundle, b: Pick<Bundle, 'text' | 'isProbe'>): boolean =>
  a.text === b.text && a.isProbe === b.isProbe

const withMessage = (
  summary: Summary,
  { id, sentUs }: MessageRecord,
  kind: Omit<Bundle, 'count' | 'sentUs' | 'ids'>,
): Summary => {
  const old = summary.find(
    other => other.from === kind.from && other.to === kind.to && other.fate === kind.fate && areAlike(other, kind),
  )
  if (old === undefined) return [...summary, { ...kind, count: 1, sentUs: [sentUs], ids: [id] }].slice(-MAX_BUNDLES)
  return summary.with(summary.indexOf(old), {
    ...old,
    count: old.count + 1,
    sentUs: old.count < MAX_TIMES ? [...old.sentUs, sentUs] : old.sentUs,
    ids: [...(old.fate ? old.ids.slice(-MAX_TIMES) : old.ids), id],
  })
}

const withFate = (summary: Summary, message: MessageRecord, fate: 'arrived' | 'lost'): Summary => {
  const original = originalOf(message).id
  // The bundles that have a fate are long, and only a copy or a second fate is found in them.
  const underWay = summary.findIndex(({ fate, ids }) => !fate && ids.includes(original))
  const index = underWay < 0 ? summary.findIndex(({ ids }) => ids.includes(original)) : underWay
  const old = summary[index]
  if (old === undefined) return summary
  const ids = old.ids.filter(id => id !== message.id)
  const sentUs = old.sentUs.toSpliced(old.ids.indexOf(message.id), 1)
  const rest = ids.length > 0 ? [{ ...old, ids, count: ids.length, sentUs }] : []
  return withMessage(isCopy(message) ? summary : summary.toSpliced(index, 1, ...rest), message, { ...old, fate })
}

/** Totals suit a workload or several people. When the only person repeats a request, the old arrows would mislead. */
const startsAfresh = ({ cause }: TraceEvent, { lab, history, clients }: RunView): boolean => {
  if (!lab.isOpenEnded || cause.type !== 'invoke' || clients.some(id => hasWorkload(lab, id))) return false
  const earlier = history.filter(({ id }) => id !== cause.request.id)
  return (
    earlier.some(({ kind }) => kind === cause.request.kind) &&
    earlier.every(one => one.client === cause.node && !isAwaitingReply(one))
  )
}

export const observeSummary = (
  before: Summary,
  event: TraceEvent,
  run: RunView,
  boxes: readonly MessageBox[],
): Summary => {
  const { cause } = event
  let summary =
    cause.type === 'deliver' && linkOf(cause.message, boxes) ? withFate(before, cause.message, 'arrived') : before
  if (startsAfresh(event, run)) summary = summary.filter(({ fate }) => fate === undefined)
  for (const effect of event.effects) {
    const message = sentMessageOf(effect, event)
    const link = message && linkOf(message, boxes)
    if (message && link) {
      const kind = {
        ...link,
        text: textOf(message, event, run),
        isOverhead: isOverhead(message, run),
        isProbe: isProbe(message.info.op ?? ''),
      }
      summary = withMessage(summary, message, kind)
    }
    if (effect.type === 'lost' && linkOf(effect.message, boxes)) summary = withFate(summary, effect.message, 'lost')
  }
  return summary
}

export const isRepetitive = (summary: Summary): boolean =>
  sum(summary.map(({ count }) => count)) > REPETITIVE * summary.length

const continues = (bundle: Bundle, { to, fate }: Bundle): boolean => to === bundle.from && fate === 'arrived'

/**
 * A message that is passed on unchanged stays in its row, unless that is above one which it may answer. Others may
 * continue or mirror one in the last row.
 */
const rowsOf = (summary: Summary): readonly Summary[] => {
  const rows: Bundle[][] = []
  for (const bundle of summary) {
    const asked = rows.findLastIndex(row => row.some(other => continues(bundle, other) && other.from === bundle.to))
    const free = rows.slice(asked + 1).filter(row => !row.some(other => overlap(other, bundle)))
    const isAlike = (other: Bundle): boolean => areAlike(other, bundle)
    const isRelay = (other: Bundle): boolean => isAlike(other) && (continues(bundle, other) || continues(other, bundle))
    const row =
      free.find(one => !bundle.isOverhead && one.some(isRelay)) ??
      free.find(one => one === rows.at(-1) && one.some(other => isAlike(other) || continues(bundle, other)))
    if (row) row.push(bundle)
    else rows.push([bundle])
  }
  return rows
}

const latestUsOf = (row: Summary): number => Math.max(...row.flatMap(({ sentUs }) => sentUs))

/** In the order of each bundle's first message. Handshakes, acks and probes that have arrived give way first. */
export const summaryRowsOf = (
  summary: Summary,
  count: number,
  { lab }: RunView,
  pageContext: PanelPageContext,
): readonly PathRow[] => {
  const shown = summary
    .map(one => {
      const sentUs = one.sentUs.filter(us => us >= pageContext.setupEndUs)
      return { ...one, sentUs, count: one.count - one.sentUs.length + sentUs.length }
    })
    .filter(one => one.count > 0)
    .sort((a, b) => Math.min(...a.sentUs) - Math.min(...b.sentUs))
  const main = shown.filter(one => !(one.isOverhead || one.isProbe) || one.fate !== 'arrived')
  // A call that never got past its handshake would otherwise have no arrow at all.
  const isAlone = ({ from, to }: Bundle): boolean => !main.some(one => one.from === from && one.to === to)
  const answersDrawnCall = ({ from, to, isOverhead }: Bundle): boolean => {
    const first = shown.find(one => [from, to].every(end => end === one.from || end === one.to))
    return isOverhead && first?.from === to && !isAlone(first)
  }
  const rows =
    [shown, shown.filter(one => main.includes(one) || (isAlone(one) && !answersDrawnCall(one)))]
      .map(rowsOf)
      .find(({ length }) => length <= count) ?? rowsOf(main)
  // A request that the learner has just repeated joins an early row, which must not scroll away.
  const byAge =
    lab.isOpenEnded && !isRepetitive(summary) ? rows.toSorted((a, b) => latestUsOf(a) - latestUsOf(b)) : rows
  const kept = rows.filter(row => byAge.slice(-count).includes(row))
  return Array.from({ length: count }, (_, index) => ({
    isTall: false,
    arrows: (kept[index] ?? []).map(one => ({ ...arrowOf(one, pageContext), times: one.count })),
  }))
}
