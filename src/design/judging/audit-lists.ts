// The promises about what `add` and `take` change: nothing is lost from a list, and a stock is not oversold.

import type { Json } from '#/engine/kernel/json.ts'
import { lookup } from '#/engine/kernel/lookup.ts'
import { NOTE_TEXTS } from '#/engine/kernel/trace-texts.ts'
import { stockAt } from '#/engine/protocols/services/app-lists.ts'
import { type DataPromise, stockOn } from '../reading/demands.ts'
import { idsOf, type Machine } from '../reading/parts.ts'
import { stepsThat } from '../reading/plan.ts'
import type { ListStep, Step } from '../reading/steps.ts'
import { wasUndone } from '../running/holdings.ts'
import { authoritativeMachines, tracesOf } from '../running/observations.ts'
import { copiesOf } from '../running/records.ts'
import { refusalsOf } from '../running/refusals.ts'
import type { DesignRun } from '../running/run-scenario.ts'
import { isConfirmed, notesOf, type RequestTrace, wasDue } from '../running/spans.ts'
import type { Breach } from './harm.ts'

/** A confirmed `take`. */
interface Sale {
  readonly trace: RequestTrace
  /** How many items its app server saw, and at which machine. Null if it was confirmed without having seen any. */
  readonly seen: { readonly left: number; readonly from: Json | undefined } | null
}

/** If one try got an item and a later one found the stock empty, the first counts. */
const saleOf = (trace: RequestTrace, { name }: Step): Sale => {
  const note = notesOf(trace, NOTE_TEXTS.seesList).findLast(({ data }) => data.name === name && data.left !== 0)
  return { trace, seen: note ? { left: Number(note.data.left), from: note.data.from } : null }
}

export const wasDeclined = (trace: RequestTrace): boolean => refusalsOf(trace).some(({ kind }) => kind === 'declined')

const listAt = (run: DesignRun, { id }: Machine, { name }: Step): readonly Json[] => {
  const value = lookup(run.view(id).values, name)?.value
  return Array.isArray(value) ? value : []
}

/** The requests that a list has at the end of a run. In a stock's list, those beyond the stock do not count. */
export const holdersOf = (run: DesignRun, step: ListStep): readonly Json[] =>
  authoritativeMachines(run, step.at).flatMap(machine => {
    const list = listAt(run, machine, step)
    if (step.action === 'add') return list
    const share = { split: step.at.replication === 'split', stock: stockOn(run.scenario.day, step) }
    return list.slice(0, stockAt(share, machine.id, idsOf(step.at)))
  })

export const lostItems = (run: DesignRun, promise: DataPromise, name: string): readonly Breach[] => {
  const steps = stepsThat(run.plan, 'add', name).filter(({ request }) => request === promise.request)
  const first = steps[0]!
  const lists = authoritativeMachines(run, first.at).map(machine => ({
    machine,
    items: new Set(listAt(run, machine, first)),
  }))
  return tracesOf(run, promise.request).flatMap((trace): Breach | [] => {
    const lacking = isConfirmed(trace.op) && lists.find(({ items }) => !items.has(trace.op.id))
    const step = lacking && steps.find(each => wasDue(trace, each))
    if (!lacking || !step) return []
    const isAbsent = copiesOf(trace, step).length === 0 || steps.some(each => wasUndone(run, trace, each))
    if (isAbsent && wasDeclined(trace)) return []
    return { kind: 'lost-item', promise, trace, step, machine: lacking.machine }
  })
}

/**
 * A sale is suspect if its server saw no item, or the same count as an earlier sale did. Only as many are reported as
 * were oversold, beginning with those that saw the fewest items.
 */
export const oversoldItems = (run: DesignRun, promise: DataPromise, name: string): readonly Breach[] => {
  const steps = stepsThat(run.plan, 'take', name)
  const step = steps.find(({ request }) => request === promise.request)!
  const stock = stockOn(run.scenario.day, step)
  const wasPromised = (trace: RequestTrace): boolean =>
    isConfirmed(trace.op) &&
    steps.some(each => each.request === trace.request.name && wasDue(trace, each)) &&
    !(wasDeclined(trace) && !holdersOf(run, step).includes(trace.op.id))
  const sales = [...run.traces.values()].filter(wasPromised).map(trace => saleOf(trace, step))
  const sold = sales.length
  if (sold <= stock) return []
  const isSplit = step.at.replication === 'split'
  const lastBuyer = sales.findLast(({ seen }) => seen?.left === 1)?.trace
  const isSameItem = ({ seen: a }: Sale, { seen: b }: Sale): boolean =>
    a !== null && a.left === b?.left && (!isSplit || a.from === b.from)
  return sales
    .map((sale, index) => ({ ...sale, rival: sales.slice(0, index).findLast(other => isSameItem(sale, other))?.trace }))
    .filter(({ seen, rival }) => seen === null || rival)
    .sort((a, b) => (a.seen?.left ?? 0) - (b.seen?.left ?? 0))
    .slice(0, sold - stock)
    .map(({ trace, rival }) => ({ kind: 'oversale', promise, trace, step, rival, lastBuyer, sold, stock }))
}
