// What the stores and providers hold for each request when a run has ended.
import { groupBy } from '#/engine/kernel/group-by.ts'
import type { RequestId } from '#/engine/kernel/ids.ts'
import { memoizeWeakly } from '#/engine/kernel/memoize-last.ts'
import { sum } from '#/engine/kernel/sum.ts'
import { idInKey, nameInKey, recordKeyOf, undoNameOf } from '#/engine/protocols/services/record-key.ts'
import { type Part, replicationOf } from '../reading/parts.ts'
import { undosOf } from '../reading/plan.ts'
import { type Step, savesDuplicates } from '../reading/steps.ts'
import { authoritativeMachines } from './observations.ts'
import { idsInCall } from './records.ts'
import type { DesignRun } from './run-scenario.ts'
import { answerOf, callsFor, hasStep, hasWorked, type RequestTrace } from './spans.ts'

/** What a part stores under one key: a record, or a provider's count of executions. */
interface Holding {
  readonly key: string
  readonly value: number
}

type HoldingsByRequest = ReadonlyMap<RequestId | null, readonly Holding[]>

const readHoldings = (run: DesignRun, part: Part): HoldingsByRequest => {
  const values = authoritativeMachines(run, part)
    .flatMap(({ id }) => Object.entries(run.view(id).values))
    .filter(([key, { value }]) => idInKey(key) !== undefined && value !== null)
  // The machines of a split database are not copies of each other, so what they hold adds up.
  const holdings = [...groupBy(values, ([key]) => key)].map(([key, copies]) => {
    const counted = replicationOf(part) === 'split' ? copies : [copies[0]]
    return { op: copies[0][1].op, key, value: sum(counted.map(([, { value }]) => Number(value))) }
  })
  return groupBy(holdings, ({ op }) => op)
}

const holdingsIn = memoizeWeakly((run: DesignRun) => memoizeWeakly((part: Part) => readHoldings(run, part)))

/** How many records or executions there are under each id. */
type Counts = readonly (readonly [id: string, count: number])[]

/**
 * A call to an app counts once that app has finished it, and until it is undone. A repeat with the same key counts as
 * the same call. It restores an undone call only if that call has steps, because the app runs those again.
 */
const executionsOf = ({ plan }: DesignRun, { spans }: RequestTrace, step: Step): Counts => {
  const stepAndUndos = [step, ...undosOf(plan, step)]
  const finished = spans
    .filter(hasStep)
    .filter(span => stepAndUndos.includes(span.step) && span.to.part === step.target && answerOf(span) === 'ok')
    .sort((a, b) => (a.finished?.index ?? 0) - (b.finished?.index ?? 0))
  return [...groupBy(finished, span => idsInCall(span)[0] ?? '')].map(([id, calls]) => {
    const deciding = step.steps.length > 0 ? calls.slice(-1) : calls
    return [id, Number(deciding.every(call => call.step === step))]
  })
}

/** The undo of a call is stored beside it, and cancels one execution. The undo of a save simply deletes the record. */
const storedOf = (run: DesignRun, trace: RequestTrace, steps: readonly [Step, ...Step[]]): Counts => {
  const [{ target, name, action }] = steps
  const holdings = holdingsIn(run)(target).get(trace.op.id) ?? []
  const undos = action === 'call' && holdings.length > 1 ? steps.flatMap(step => undosOf(run.plan, step)) : []
  const isCounted = action === 'call' || steps.some(savesDuplicates)
  // Another step of this name may have left something under another id.
  const ids = holdings.length > 1 ? steps.flatMap(step => callsFor(trace, step)).flatMap(idsInCall) : null
  return holdings
    .filter(({ key }) => nameInKey(key) === name && (!ids || ids.includes(idInKey(key)!)))
    .map(({ key, value }) => {
      const id = idInKey(key)!
      const undoKeys = undos.map(({ undoes }) => recordKeyOf(undoNameOf(undoes?.called ?? '', name), id))
      return [id, (isCounted ? value : 1) - Number(holdings.some(other => undoKeys.includes(other.key)))]
    })
}

/**
 * How many records or executions a request has left of steps with one name. A record in two databases is one record.
 */
export const countHeld = (run: DesignRun, trace: RequestTrace, steps: readonly Step[]): number => {
  const counts = [...groupBy(steps, step => (step.action === 'invoke' ? step : step.target)).values()].flatMap(group =>
    group[0].action === 'invoke' ? executionsOf(run, trace, group[0]) : storedOf(run, trace, group),
  )
  if (steps[0]?.action !== 'save') return sum(counts.map(([, count]) => count))
  return sum([...groupBy(counts, ([id]) => id).values()].map(copies => Math.max(...copies.map(([, count]) => count))))
}

/** Whether a step is still undone in the end. A repeat restores a write, but a callee ignores a key that it knows. */
export const staysUndone = (run: DesignRun, trace: RequestTrace, step: Step): boolean => {
  if (!wasUndone(run, trace, step)) return false
  const finishedIndexesOf = (each: Step): readonly number[] =>
    callsFor(trace, each).flatMap(call => (hasWorked(call) && call.finished ? call.finished.index : []))
  const done = finishedIndexesOf(step)
  const undone = undosOf(run.plan, step).flatMap(finishedIndexesOf)
  return done.length > 0 && (step.target.kind !== 'database' || Math.max(...undone) > Math.max(...done))
}

/** Whether something that a step had done was taken back. */
export const wasUndone = ({ plan }: DesignRun, trace: RequestTrace, step: Step): boolean =>
  trace.spans.some(span => span.step?.undoes) &&
  undosOf(plan, step).some(undo => callsFor(trace, undo).some(call => answerOf(call) === 'ok'))
