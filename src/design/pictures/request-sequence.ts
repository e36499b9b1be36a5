// An excerpt as a sequence diagram.
import type { SequenceRow, SequenceShape } from '#/engine/pictures/shapes/sequence.ts'
import type { Excerpt } from '../explaining/excerpt.ts'
import { faultEventsOf } from '../explaining/fault-events.ts'
import { isOverwrite } from '../explaining/list-causes.ts'
import { clockOf, type RequestStory } from '../explaining/story.ts'
import type { Machine } from '../reading/parts.ts'
import { effectsNamed } from '../reading/promised-steps.ts'
import { authoritativeMachines } from '../running/observations.ts'
import { copiesOf } from '../running/records.ts'
import { chainTo, type RequestTrace } from '../running/spans.ts'
import { hasNewKey } from './call-labels.ts'
import { rowsOfCall } from './call-rows.ts'
import { rowsOfFault } from './fault-rows.ts'
import { lanesOf } from './lanes.ts'
import { storeRowsOf } from './store-rows.ts'
import { type Actor, actorsOf, type CallRow, type StoreRow, type UnplacedRow } from './unplaced-row.ts'

/** `atUs` is the row's time in the run. */
type TimedRow = SequenceRow & { readonly atUs: number }

export interface RequestSequence extends SequenceShape {
  readonly rows: readonly TimedRow[]
}

const isShown = ({ harm, breach, lastUs }: Excerpt, row: CallRow | StoreRow): boolean => {
  const isInTime = row.stamp.atUs <= lastUs
  if (harm?.kind !== 'stale-read') return isInTime || breach !== null
  const { read, missed, trace } = harm
  // A copy that reaches a replica only after the read shows by how much it lagged.
  if (row.about !== 'call') return isInTime || (row.about === 'stored' && 'to' in row && row.to === read.to)
  if (!isInTime || row.span.trace === trace) return isInTime
  // Of the other requests, only the write and the query that fetched the old value matter.
  const fetches = read.source ? chainTo(read.source) : []
  if (row.span.step?.action === 'read' && !fetches.includes(row.span)) return false
  return row.kind !== 'reply' || row.span.trace === missed || row.span === read.source
}

const isArrival = (row: UnplacedRow): boolean => 'isArrival' in row && row.isArrival

/** A message that is drawn when it arrives may have a sender that has stopped in the meantime. */
const withStoppedSender = ({ run }: Excerpt, row: UnplacedRow): UnplacedRow => {
  if ('at' in row || !isArrival(row)) return row
  const { status = 'up' } =
    run.statusChanges.findLast(({ machine, index }) => machine === row.from && index < row.stamp.index) ?? {}
  if (status === 'up') return row
  return { ...row, label: `${row.label} (sent before the ${status === 'down' ? 'crash' : 'freeze'})`.trim() }
}

/** Within one event, a message arrives or a timer fires, and then the machine stores, answers and calls. */
const rankOf = (row: UnplacedRow): number => {
  if (isArrival(row) || row.kind === 'timeout') return 0
  if ('at' in row) return 1
  return row.kind === 'call' ? 3 : 2
}

/** In the order in which they happened, and up to where the story ends. */
const unplacedRowsOf = (excerpt: Excerpt): readonly UnplacedRow[] => {
  const { participants, harm, lastUs } = excerpt
  const rows = participants
    .flatMap(participant => [
      ...participant.spans.flatMap(span => rowsOfCall(excerpt, participant, span)),
      ...storeRowsOf(excerpt, participant),
    ])
    .filter(row => isShown(excerpt, row))
  const untilUs = harm?.kind === 'stale-read' ? lastUs : Math.max(lastUs, ...rows.map(({ stamp }) => stamp.atUs))
  const lanes = new Set(rows.flatMap(actorsOf))
  const faults = faultEventsOf(excerpt, untilUs).flatMap(event => rowsOfFault(excerpt, lanes, event))
  return [...rows.map(row => withStoppedSender(excerpt, row)), ...faults].sort(
    (a, b) => a.stamp.atUs - b.stamp.atUs || a.stamp.index - b.stamp.index || rankOf(a) - rankOf(b),
  )
}

const isStored = (row: UnplacedRow): row is StoreRow => row.about === 'stored'

/** The last time that the step took effect, or the call whose new key made the repeat possible. */
const rowOfRepeat = (trace: RequestTrace, name: string, rows: readonly UnplacedRow[]): UnplacedRow | undefined => {
  const repeat = rows.filter(isStored).findLast(({ kind, step }) => kind === 'store' && step.name === name)
  if (repeat === undefined) return undefined
  const keys = new Set(copiesOf(trace, repeat.step).map(({ data }) => data.key))
  const rekeyed = rows.findLast(
    row => row.about === 'call' && row.kind === 'call' && row.span.step === repeat.step && hasNewKey(row.span),
  )
  return keys.size > 1 && rekeyed ? rekeyed : repeat
}

/** The row that looks harmless, but breaks the promise. Crashes and lost messages stand out by themselves. */
const decisiveRowOf = (
  { breach, cause, participants }: Excerpt,
  rows: readonly UnplacedRow[],
): UnplacedRow | undefined => {
  if (breach === null || cause === null) return undefined
  const replies = rows.filter(row => row.about === 'call').filter(({ kind }) => kind === 'reply')
  if (breach.kind === 'stale-read') return replies.find(({ span }) => span === breach.read)
  if ('once' in breach.promise) return rowOfRepeat(breach.trace, cause.step?.name ?? breach.promise.once, rows)
  if (breach.kind === 'oversale')
    return replies.findLast(({ participant, span }) => participant === participants[0] && span.step?.action === 'take')
  if (isOverwrite(cause)) return rows.filter(isStored).findLast(({ participant }) => participant === participants[1])
  return undefined
}

/** A write of a whole list says whose item it erases, if the machine had been seen to store that item. */
const labelOfDecisive = (
  { participants: [harmed] }: Excerpt,
  rows: readonly UnplacedRow[],
  decisive: UnplacedRow,
): string => {
  if (!isStored(decisive)) return decisive.label
  const { kind, label, step, participant } = decisive
  const before = rows
    .slice(0, rows.indexOf(decisive))
    .filter(isStored)
    .findLast(row => row.step.name === step.name && actorsOf(row).at(-1) === actorsOf(decisive).at(-1))
  const erases = step.action === 'add' && !step.atomic && participant !== harmed && before?.participant === harmed
  return `${label}${kind === 'call' ? ' wins' : ''}${erases ? `, erasing ${harmed.customer}'s` : ''}`
}

/** The machine at which something is missing in the end, which the request may never have called. */
const gapOf = ({ run, breach }: Excerpt): { readonly machine: Machine; readonly name: string } | undefined => {
  if (breach === null || !('has' in breach.promise)) return undefined
  const [step] = effectsNamed(run.plan, breach.trace.request.name, breach.promise.has)
  const [machine] = step ? authoritativeMachines(run, step.target) : []
  return step && machine && { machine, name: step.name }
}

const verdictOf = ({ harm, breach }: Excerpt, { customer, request, ending }: RequestStory): string | undefined => {
  if (harm === null) return undefined
  if (breach) return ending || `Broken promise: ${breach.promise.says}`
  return `${customer}'s ${request} ${harm.trace.op.outcome === 'ok' ? 'is not finished in time' : 'is not served'}.`
}

/** `story` must be that of the excerpt. The diagram has its clock and its ending. */
export const sequenceOf = (excerpt: Excerpt, story: RequestStory): RequestSequence => {
  const unplaced = unplacedRowsOf(excerpt)
  const timeOf = clockOf(story)
  const decisive = decisiveRowOf(excerpt, unplaced)
  const gap = gapOf(excerpt)
  const lanes = lanesOf(excerpt, unplaced, gap ? [gap.machine] : [])
  const idOf = (actor: Actor): string => lanes.get(actor)?.id as string
  const rows = unplaced.map((row): TimedRow => {
    const common = {
      atUs: row.stamp.atUs,
      time: timeOf(row.stamp.atUs),
      request: row.about === 'fault' ? undefined : row.participant.customer,
      label: row === decisive ? labelOfDecisive(excerpt, unplaced, row) : row.label,
      isDecisive: row === decisive,
    }
    if ('at' in row) return { ...common, kind: row.kind, lane: idOf(row.at) }
    const between = { ...common, from: idOf(row.from), to: idOf(row.to) }
    return 'isLost' in row ? { ...between, kind: row.kind, isLost: row.isLost } : { ...between, kind: row.kind }
  })
  if (gap) {
    const atUs = rows.at(-1)?.atUs ?? 0
    const label = `has no ${gap.name}`
    rows.push({ atUs, time: 'end', kind: 'note', lane: idOf(gap.machine), label, isDecisive: true })
  }
  return { lanes: [...lanes.values()], rows, breach: verdictOf(excerpt, story) }
}
