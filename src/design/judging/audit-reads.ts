// The promises about reads. Writes carry increasing numbers, so an answer shows which write it has.

import { msToUs } from '#/engine/kernel/time.ts'
import type { ReadPromise } from '../reading/demands.ts'
import { readsOf, writesOf } from '../reading/promised-steps.ts'
import { comesBefore, type ReadStep, type Step } from '../reading/steps.ts'
import { wasUndone } from '../running/holdings.ts'
import { isInJob } from '../running/jobs.ts'
import { tracesOf } from '../running/observations.ts'
import { idsInCall } from '../running/records.ts'
import { refusalsOf } from '../running/refusals.ts'
import type { DesignRun } from '../running/run-scenario.ts'
import type { RequestTrace, Span } from '../running/spans.ts'
import { callsFor, chainTo, hasWorked, isConfirmed, outcomeOf, outputOf, wasDue } from '../running/spans.ts'
import type { Breach, StaleRead } from './harm.ts'

interface Write {
  readonly trace: RequestTrace
  readonly value: number
  /** When its client got an OK or its database sent one, whichever came first. Infinity if neither happened. */
  readonly confirmedUs: number
  /** When it had surely taken effect: at its client's OK, or without one, at `answeredUs`. */
  readonly endUs: number
  /** When its first call was sent; -Infinity if it made none. */
  readonly calledUs: number
  /** When its last call was answered; Infinity if none was. */
  readonly answeredUs: number
}

const writeOf = (trace: RequestTrace, steps: readonly Step[]): Write => {
  const calls = steps.flatMap(step => callsFor(trace, step))
  const answered = calls.filter(hasWorked)
  const { op } = trace
  // A request that is confirmed at a queue and then refused has changed nothing.
  const isDue = (step: Step): boolean => step.request === trace.request.name && wasDue(trace, step)
  const wasPromised = isConfirmed(op) && (answered.length > 0 || (refusalsOf(trace).length === 0 && steps.some(isDue)))
  const answeredUs = answered.length === 0 ? Infinity : Math.max(...answered.map(({ finished }) => finished?.atUs ?? 0))
  const toldUs = wasPromised ? (op.returnedUs as number) : Infinity
  return {
    trace,
    value: Number(op.input),
    confirmedUs: Math.min(toldUs, ...answered.map(({ finished }) => finished?.atUs ?? Infinity)),
    endUs: wasPromised ? toldUs : answeredUs,
    calledUs: calls[0]?.sent.atUs ?? -Infinity,
    answeredUs,
  }
}

/** Two writes that overlap may take effect in either order, so neither is later than the other. */
const isLater = (write: Write, source: Write | undefined): boolean =>
  source === undefined ||
  (write.value > source.value && write.trace.sent.atUs >= source.endUs) ||
  (write !== source && write.calledUs >= source.answeredUs)

/**
 * Whether a request's read has to see its own write. It does if the file has the write first, even if that was only
 * handed to a queue. And a job has to find the record that its request saves before the OK.
 */
const mustSee = (read: ReadStep, write: Step): boolean =>
  write.request === read.request && (comesBefore(write, read) || (read.record && !read.isAwaited && write.isAwaited))

/** A stale value does harm only if a job used it, or it reached the client. */
const wasUsed = (read: Span): boolean => {
  const endIndex = read.trace.ended?.index ?? 0
  const cameBack = (span: Span): boolean => outcomeOf(span) === 'ok' && (span.returned?.index ?? 0) <= endIndex
  return outcomeOf(read) === 'ok' && (isInJob(read) || chainTo(read).every(cameBack))
}

/** Whether some read came after a write that it had to see. */
export const hasReadAfterWrite = (run: DesignRun, promise: ReadPromise): boolean =>
  readsOf(run.plan, promise).some(step => {
    const last = tracesOf(run, promise.request)
      .flatMap(trace => callsFor(trace, step))
      .findLast(wasUsed)
    if (last === undefined) return false
    return writesOf(run.plan, step).some(write => {
      const readsOwn = step.record ? write.request === step.request : 'seesOwn' in promise
      const isEarlier = (trace: RequestTrace): boolean => writeOf(trace, [write]).confirmedUs <= last.sent.atUs
      return (!readsOwn || mustSee(step, write)) && tracesOf(run, write.request).some(isEarlier)
    })
  })

/** The writes that a read could return, in the order in which they were confirmed. */
const writesIn = (run: DesignRun, steps: readonly Step[]): readonly Write[] =>
  [...new Set(steps.map(({ request }) => request))]
    .flatMap(request => tracesOf(run, request))
    .map(trace => writeOf(trace, steps))
    .sort((a, b) => (a.confirmedUs === b.confirmedUs ? 0 : a.confirmedUs - b.confirmedUs))

/** The operation that saved the record which a read asks for. A record's id begins with that operation's. */
const saverOf = (read: Span): string | undefined => idsInCall(read)[0]?.split('.')[0]

const staleReadsAt = (run: DesignRun, promise: ReadPromise, step: ReadStep): readonly Breach[] => {
  const steps = writesOf(run.plan, step)
  const writes = writesIn(run, steps)
  const byValue = new Map(writes.map(write => [write.value, write]))
  const byOperation = new Map<string | undefined, Write>(writes.map(write => [write.trace.op.id, write]))
  const writesOwedTo = (read: Span): readonly Write[] => {
    if (!step.record && 'freshMs' in promise) return writes
    const write = byOperation.get(step.record ? saverOf(read) : read.trace.op.id)
    if (write === undefined) return []
    const isOwnAndLater = write.trace === read.trace && write.answeredUs > read.sent.atUs
    if (isOwnAndLater && !steps.some(each => mustSee(step, each))) return []
    const isFoundOrUndone =
      step.record && (outputOf(read) !== null || steps.some(save => wasUndone(run, write.trace, save)))
    return isFoundOrUndone ? [] : [write]
  }
  const reads = tracesOf(run, promise.request).flatMap(trace => callsFor(trace, step).filter(wasUsed))
  return reads.flatMap((read): Breach | [] => {
    const source = step.record ? undefined : byValue.get(Number(outputOf(read)))
    const missed = writesOwedTo(read).find(write => write.confirmedUs < Infinity && isLater(write, source))
    if (missed === undefined) return []
    const staleUs = read.sent.atUs - missed.confirmedUs
    if ('freshMs' in promise && staleUs <= msToUs(promise.freshMs)) return []
    const stale: StaleRead = { step, read, missed: missed.trace, staleUs, older: source?.trace }
    return { kind: 'stale-read', promise, trace: read.trace, ...stale }
  })
}

/** An answer is out of date from the moment a later write has been confirmed, to its client or by its database. */
export const staleReadsOf = (run: DesignRun, promise: ReadPromise): readonly Breach[] =>
  readsOf(run.plan, promise).flatMap(step => staleReadsAt(run, promise, step))
