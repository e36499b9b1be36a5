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

/** A confirmed `take`. `left` is how many items its app server saw at the machine `from`, or 0 if it saw none. */
interface Sale {
  readonly trace: RequestTrace
  readonly from: Json | undefined
  readonly left: number
}

/** If one try got an item and a later one found the stock empty, the first counts. */
const saleOf = (trace: RequestTrace, { name }: Step): Sale => {
  const seen = notesOf(trace, NOTE_TEXTS.seesList).findLast(({ data }) => data.name === name && data.left !== 0)
  return { trace, from: seen?.data.from, left: Number(seen?.data.left ?? 0) }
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

/** A sale is a breach if its server saw no item, or the same count as an earlier one. The lowest counts come first. */
export const oversoldItems = (run: DesignRun, promise: DataPromise, name: string): readonly Breach[] => {
  const steps = stepsThat(run.plan, 'take', name)
  const step = steps.find(({ request }) => request === promise.request)!
  const stock = stockOn(run.scenario.day, step)
  const wasPromised = (trace: RequestTrace): boolean =>
    isConfirmed(trace.op) &&
    steps.some(each => each.request === trace.request.name && wasDue(trace, each)) &&
    !(wasDeclined(trace) && !holdersOf(run, step).includes(trace.op.id))
  const sales = [...run.traces.values()].filter(wasPromised).map(trace => saleOf(trace, step))
  if (sales.length <= stock) return []
  const isSplit = step.at.replication === 'split'
  const lastBuyer = sales.findLast(({ left }) => left === 1)?.trace
  const rivalOf = ({ from, left }: Sale, index: number): RequestTrace | undefined =>
    sales.slice(0, index).findLast(other => left !== 0 && other.left === left && (!isSplit || other.from === from))
      ?.trace
  return sales
    .map((sale, index) => ({ ...sale, rival: rivalOf(sale, index) }))
    .filter(({ left, rival }) => left === 0 || rival)
    .sort((a, b) => a.left - b.left)
    .slice(0, sales.length - stock)
    .map(({ trace, rival }) => ({
      kind: 'oversale',
      promise,
      trace,
      step,
      rival,
      lastBuyer,
      sold: sales.length,
      stock,
    }))
}
