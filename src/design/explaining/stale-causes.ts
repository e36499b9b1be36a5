// Follows a read that was out of date back to the database machine whose value it had.
import { maxBy } from '#/engine/kernel/sum.ts'
import { msToUs } from '#/engine/kernel/time.ts'
import { NOTE_TEXTS } from '#/engine/kernel/trace-texts.ts'
import type { StaleRead } from '../judging/harm.ts'
import { servesStaleReads } from '../reading/parts.ts'
import { ancestorsOf, carrierOf, type Step } from '../reading/steps.ts'
import { jobsOf } from '../running/jobs.ts'
import { copiesOf } from '../running/records.ts'
import type { DesignRun } from '../running/run-scenario.ts'
import { callsFor, hasWorked, noteOf, notesOf, type RequestTrace, type SpanNote, wasDue } from '../running/spans.ts'
import type { Diagnosis } from './diagnosis.ts'
import { causeOfGap, causeOfLostWrite } from './missing-effects.ts'

/** The step with which a request wrote the value that `read` reads. Of several, it is the one that worked first. */
const writeStepOf = (writer: RequestTrace, read: Step): Step | undefined => {
  const writes = writer.request.allSteps
    .filter(({ name, action }) => name === read.name && (action === 'write' || action === 'save'))
    .filter(step => step.target === read.target && wasDue(writer, step))
  const workedIndexOf = (step: Step): number => callsFor(writer, step).find(hasWorked)?.sent.index ?? Infinity
  return maxBy(writes, step => -workedIndexOf(step))
}

/** Null unless the read came too soon, because the write had not been made yet, or never was. */
const causeAtWriter = (
  run: DesignRun,
  { step, read, missed }: StaleRead,
  copies: readonly SpanNote[],
): Diagnosis | null => {
  const write = writeStepOf(missed, step)
  if (write === undefined) return null
  // A database may hide a write that it has stored until it answers the writer.
  const written = callsFor(missed, write).find(hasWorked)?.finished
  if (written && written.index <= read.sent.index) return null
  const isPending = jobsOf(missed).some(
    job => ancestorsOf(write).includes(job.step) && ((job.done ?? job.deadLetter)?.index ?? 0) > read.sent.index,
  )
  const neverWorked = !written && !isPending && (copies.length === 0 || write.isAwaited)
  if (neverWorked) return causeOfGap(run, { trace: missed, step: write })
  if (!write.isAwaited) return { mechanism: 'write-in-queue', part: step.target }
  const isInSameTransaction =
    carrierOf(write) !== write && ancestorsOf(step).some(each => each === carrierOf(write).parent)
  const overtakesOwnCommit = missed === read.trace && (!step.isAwaited || isInSameTransaction)
  return overtakesOwnCommit ? { mechanism: 'job-before-commit', part: step.target } : null
}

/** A database's answer was `current` if no machine had the write yet, and `lagging` if that replica got it later. */
type Freshness = 'current' | 'lagging' | 'wrong'

/** Null unless the read got its value from a cache, and the cache is to blame. */
const causeAtCache = ({ step, read, missed, staleUs }: StaleRead, source: Freshness): Diagnosis | null => {
  const { at: part, name } = step
  const isHit = noteOf(read, NOTE_TEXTS.cacheHit) !== undefined
  if (part.kind !== 'cache' || !(isHit || noteOf(read, NOTE_TEXTS.coalesced))) return null
  const wasDeleted = notesOf(missed, NOTE_TEXTS.cacheInvalidation).some(
    ({ machine, index }) => machine.part === part && index < (read.finished?.index ?? Infinity),
  )
  if (source === 'current') {
    if (!isHit) return { mechanism: 'shared-old-read', part }
    if (wasDeleted) return { mechanism: 'stale-set', part }
    const deletes = ({ action, at, name: deleted }: Step) => action === 'invalidate' && at === part && deleted === name
    return { mechanism: missed.request.allSteps.some(deletes) ? 'missed-invalidation' : 'stale-cache', part }
  }
  if (wasDeleted) return source === 'lagging' ? { mechanism: 'stale-refill', part } : null
  // An entry cannot be staler than its TTL allows unless the database gave the cache an old value.
  return staleUs <= msToUs(part.ttlMs) ? { mechanism: 'stale-cache', part } : null
}

export const causeOfStaleRead = (run: DesignRun, stale: StaleRead): Diagnosis => {
  const { step, read, missed, older } = stale
  const part = step.target
  // The call that the database answered. For a read from a cache, it may be another request's.
  const query = read.source ?? read
  const answeredIndex = query.answer?.sent.index ?? Infinity
  const copies = copiesOf(missed, step).filter(({ data }) => data.key === read.call.key)
  const copyHere = copies.find(({ machine }) => machine === query.to)
  const overwrites = ({ machine, index }: SpanNote): boolean =>
    machine === copyHere?.machine && copyHere.index < index && index < answeredIndex
  if (older && copiesOf(older, step).some(overwrites)) return { mechanism: 'late-write', part }
  const cameLater = copyHere !== undefined && copyHere.index > answeredIndex
  let freshness: Freshness = servesStaleReads(part) && cameLater ? 'lagging' : 'wrong'
  if (copies[0] && answeredIndex < copies[0].index) freshness = 'current'
  const cause = causeAtWriter(run, stale, copies) ?? causeAtCache(stale, freshness)
  if (cause) return cause
  if (freshness === 'lagging') return { mechanism: 'replica-lag', part }
  const isKeptApart = part.replication === 'split' && (copyHere === undefined || cameLater)
  const loss = causeOfLostWrite(run, missed, step, query.finished?.atUs)
  return loss ?? { mechanism: isKeptApart ? 'never-copied' : 'stale-copy', part }
}
