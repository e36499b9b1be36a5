// The verdict of a review, and the caveats that say what a pass does not prove.

import { unusedPartsOf } from '#/design/explaining/assumptions.ts'
import { isUndecided } from '#/design/explaining/day-result.ts'
import { describeBound } from '#/design/explaining/describe-long-faults.ts'
import { CALM_DAY_ID, FAULT_MS } from '#/design/faults/derived-days.ts'
import type { Share } from '#/design/judging/shares.ts'
import { planOf } from '#/design/reading/resolve-plan.ts'
import { MIN_PER_S } from '#/design/reading/scale-load.ts'
import { joinWithAnd } from '#/engine/kernel/join-words.ts'
import { formatCount } from '#/engine/kernel/plural.ts'
import { sum } from '#/engine/kernel/sum.ts'
import { formatSeconds } from '#/engine/kernel/time.ts'
import { describeWhen } from './describe-harm.ts'
import { findingsOf, servesTooFew, topicOf } from './findings.ts'
import type { OwnDesign } from './own-design.ts'
import { boundsOf, numberOf, type ReviewedDay, untestedPromisesOf } from './review-design.ts'

/** Each completes the sentence "The design ...". */
const flawsOf = (own: OwnDesign, days: readonly ReviewedDay[]): readonly string[] => {
  const broken = own.promises.filter(promise => days.some(day => day.broken.includes(promise)))
  const causes = new Set(findingsOf(own, days).flatMap(finding => (finding.kind === 'breach' ? topicOf(finding) : [])))
  const shortDays = days.filter(servesTooFew)
  const stuckDays = days.filter(({ result }) => result.recovery?.hasRecovered === false)
  const piling = days.find(({ result }) => result.backlogs.length > 0)
  return [
    broken.length > 0 &&
      `breaks ${broken.length} of ${formatCount(own.promises.length, 'promise')}, for ${formatCount(causes.size, 'reason')}`,
    shortDays.length > 0 && `serves too few requests on ${shortDays.length} of ${days.length} days`,
    piling !== undefined && `cannot keep up with its ${piling.id === CALM_DAY_ID ? 'ordinary' : 'peak'} load`,
    stuckDays.length > 0 && `does not recover ${describeWhen(stuckDays.map(({ id }) => id))}`,
  ].filter(flaw => flaw !== false)
}

export const describeVerdict = (own: OwnDesign, days: readonly ReviewedDay[]): string => {
  const flaws = flawsOf(own, days)
  const undecided = days.filter(({ result }) => isUndecided(result)).map(({ id }) => id)
  if (flaws.length + undecided.length + untestedPromisesOf(own, days).length === 0)
    return `The design passes all ${days.length} days.`
  const verdict = flaws.length > 0 ? `The design ${flaws.join('. It also ')}.` : 'The design is undecided.'
  if (undecided.length === 0) return verdict
  const [day, its] = undecided.length === 1 ? ['day', 'its'] : ['days', 'their']
  return `${verdict} The ${day} ${joinWithAnd(undecided)} could not be decided, because ${its} work did not end.`
}

const LONG_WAIT_MS = FAULT_MS / 2
/** The review points it out if a file asks for a lower share than this to be served. */
const LOW_PERCENT = 80

/** Empty unless a client waited for long. */
export const describeWait = ({ longestWaitMs }: Share): string =>
  longestWaitMs < LONG_WAIT_MS ? '' : formatSeconds(longestWaitMs)

export const refusalsIn = ({ soldOut, declined }: Share): readonly string[] => [
  ...(soldOut > 0 ? [`${soldOut} sold out`] : []),
  ...(declined > 0 ? [`${declined} declined`] : []),
]

/** What a design was not asked to do. */
export const omissionsOf = ({ design, served, promises, accepted }: OwnDesign): readonly string[] => {
  const unused = unusedPartsOf(planOf(design)).map(({ name }) => name)
  const low = Object.entries(served).flatMap(([request, percent]) =>
    percent < LOW_PERCENT ? `${percent} % for ${request}` : [],
  )
  return [
    promises.length === 0 && 'It makes no promises, so nothing was checked about its data.',
    unused.length > 0 &&
      `No request reaches ${joinWithAnd(unused)}, so ${unused.length === 1 ? 'its' : 'their'} days test nothing.`,
    ...promises.map(
      ({ accepted: risks = [] }, index) =>
        risks.length > 0 && `You accept that promise ${index + 1} is broken on ${joinWithAnd(risks)}.`,
    ),
    low.length > 0 && `The share that has to be served is only ${joinWithAnd(low)}.`,
    accepted.length > 0 && `On ${formatCount(new Set(accepted).size, 'accepted day')}, no request has to be served.`,
  ].filter(omission => omission !== false)
}

/** Empty if the file is run as it is written. */
export const describeScaling = ({ factor, rare, design }: OwnDesign): readonly string[] =>
  [
    factor > 1 &&
      `The loads are scaled down to 1/${factor}, and the capacities with them, so that each part is as busy as in the file.`,
    rare.length > 0 &&
      `A fault could miss a rare request (${joinWithAnd(rare)}), so one is sent each second, with each part about as busy as in the file.`,
    Object.values(design.requests).some(({ perS }) => perS < MIN_PER_S) &&
      'Rare requests keep their rate, so a day has few of them. One of each kind is timed to meet the fault.',
  ].filter(sentence => sentence !== false)

/** For each promise, the first day on which a decline exempted requests from it. */
const exemptionsOf = ({ promises }: OwnDesign, days: readonly ReviewedDay[]): readonly string[] => {
  const exemptions = days.flatMap(({ id, result }) => result.exempted.map(each => ({ ...each, id })))
  return promises.flatMap((promise, index) => {
    const first = exemptions.find(each => each.promise === promise)
    return first
      ? `On the day ${first.id}, promise ${index + 1} exempts ${formatCount(first.count, `declined ${promise.request}`)} that would break it.`
      : []
  })
}

const describeDeadLetters = (days: readonly ReviewedDay[]): string | false => {
  const countOn = ({ result }: ReviewedDay): number =>
    sum(result.shares.flatMap(({ remarks }) => remarks.map(({ kind, count }) => (kind === 'dead-letter' ? count : 0))))
  const ids = days.filter(day => countOn(day) > 0).map(({ id }) => id)
  return (
    ids.length > 0 &&
    `Jobs end as dead letters ${describeWhen(ids)}, for up to ${formatCount(Math.max(...days.map(countOn)), 'request')} a day.`
  )
}

export const describeBounds = (own: OwnDesign, days: readonly ReviewedDay[]): readonly string[] =>
  boundsOf(days).map(bound => describeBound(own.design, bound, `Promise ${numberOf(own, bound.promise)}`))

/** What a pass hides: what was never demanded, and the slow, degraded or refused requests that count as served. */
export const caveatsOf = (own: OwnDesign, days: readonly ReviewedDay[]): readonly string[] => {
  const queued = days.flatMap(({ result }) => result.queued)
  const waitsMs = days
    .filter(({ result }) => result.scenario.day.faults)
    .map(({ result }) => Math.max(0, ...result.shares.map(share => (share.passes ? share.longestWaitMs : 0))))
    .filter(ms => ms >= LONG_WAIT_MS)
  const calm = days.find(({ id }) => id === CALM_DAY_ID)?.result.shares ?? []
  const refused = calm.flatMap(share =>
    refusalsIn(share).length > 0
      ? `${formatCount(share.sent, share.request)} include ${joinWithAnd(refusalsIn(share))}`
      : [],
  )
  const degraded = days.filter(({ result }) => result.shares.some(share => share.degraded > 0)).map(({ id }) => id)
  return [
    ...describeBounds(own, days),
    ...untestedPromisesOf(own, days).map(
      promise =>
        `Promise ${numberOf(own, promise)} was never tested, because no run came to the case that it is about; check that its steps can succeed, and come in that order.`,
    ),
    ...exemptionsOf(own, days),
    describeDeadLetters(days),
    ...omissionsOf(own),
    queued.length > 0 && 'At the peak, jobs pile up for as long as it lasts.',
    degraded.length > 0 && `Requests that skip a step or use a fallback count as served, ${describeWhen(degraded)}.`,
    waitsMs.length > 0 &&
      `On ${formatCount(waitsMs.length, 'day')}, requests count as served after waits of up to ${formatSeconds(Math.max(...waitsMs))}, and could fail in a longer fault.`,
    refused.length > 0 &&
      `On the calm day, ${joinWithAnd(refused)}; these count as served, and skip their later steps.`,
    ...describeScaling(own),
  ].filter(caveat => typeof caveat === 'string')
}
