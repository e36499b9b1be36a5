// What the learner's faults do to the requests of people and of crowds.

import { type Cause, causeOf, evenSampleOf, type FailedRequest } from '#/engine/faults/reasons/causes.ts'
import { endUsOf } from '#/engine/faults/reasons/failure.ts'
import type { Traffic } from '#/engine/faults/reasons/traffic.ts'
import { isMereOrder, isServed } from '#/engine/faults/scene/requests.ts'
import { groupBy } from '#/engine/kernel/group-by.ts'
import { isSameJson } from '#/engine/kernel/json.ts'
import { hasFailed, isAwaitingReply, isRead, type Operation } from '#/engine/kernel/operation.ts'
import { hasWorkload } from '#/engine/lab/definition/has-workload.ts'
import { failureTextOf } from '#/engine/lab/story/default-sentences.ts'
import { endIndexOf } from '../fact.ts'
import { blamesLearner, ownCauseOf } from './blame.ts'
import { type Comparison, isOpenAfterFault, ownLossOf } from './comparison.ts'
import { type EffectFact, effectAt, type FailureKind, type FaultEffect } from './effect.ts'
import { indexAt, staleAnswerOf } from './missed.ts'
import { survivalOf } from './survival.ts'

/** A request, and its twin in the unbroken run. */
export type Pair = Comparison['requests'][number]

const reasonOf = (op: Operation, comparison: Comparison): Cause | undefined =>
  ownCauseOf(causeOf(op, comparison.run), op, comparison)

const isBlamedOnLearner = (op: Operation, comparison: Comparison): boolean =>
  blamesLearner(reasonOf(op, comparison), op, comparison)

const meetsFault = ({ id }: Operation, comparison: Comparison): boolean =>
  comparison.run.flightsOf(id).some(one => ownLossOf(one, comparison))

/** Whether the request runs into a fault, or would if it took the way that it takes in the unbroken run. */
export const isTouched = ([op, twin]: Pair, comparison: Comparison): boolean =>
  meetsFault(op, comparison) || (twin !== undefined && comparison.other.flightsOf(twin.id).some(comparison.obstacleTo))

/** The reason is that of the first request. */
const waitingOf = (ops: readonly [Operation, ...Operation[]], comparison: Comparison, restUs: number): EffectFact => {
  const { run, start } = comparison
  const [op] = ops
  const found = reasonOf(op, comparison)
  // No limit has run out, and the tries that are still to come cannot be counted.
  const cause = found?.kind === 'late' ? undefined : found?.kind === 'lost' ? { ...found, times: 1 } : found
  const lostUs = (cause && 'message' in cause && cause.message.loss?.atUs) || 0
  return effectAt(indexAt(Math.min(restUs, Math.max(op.invokedUs, start.atUs, lostUs)), run), {
    kind: 'waiting',
    impact: blamesLearner(cause, op, comparison) ? 'harm' : 'unexplained',
    ops,
    cause,
  })
}

/** The learner's fault may only have kept a request open until a freeze that it otherwise escapes. */
const delayOf = ([op, twin]: Pair, cause: Cause | undefined, comparison: Comparison): FaultEffect | undefined => {
  const { run, other } = comparison
  if (cause?.kind !== 'late' || cause.holdup?.kind !== 'frozen' || twin?.outcome !== 'ok') return undefined
  const { node } = cause.holdup
  const isUp = (us: number): boolean => [run, other].every(one => one.statusAt(node, us) === 'up')
  const lost = run.flightsOf(op.id).find(one => ownLossOf(one, comparison))
  return lost && [twin.invokedUs, lost.sentUs, twin.returnedUs!].every(isUp)
    ? { kind: 'delayed', impact: 'harm', op, node, obstacle: ownLossOf(lost, comparison)! }
    : undefined
}

const failureOf = (op: Operation): FailureKind => (op.outcome === 'fail' ? failureTextOf(op) : 'no answer')

/** Both the request and its twin have failed. A refusal is an answer, so losing it to a fault is harm. */
const failureAnywayOf = (op: Operation, twin: Operation, isOwn: boolean, comparison: Comparison): FaultEffect => {
  const common = { kind: 'anyway', subject: op.id, breakage: comparison.breakage } as const
  const usualFailure = failureOf(twin)
  if (failureOf(op) === usualFailure)
    return { ...common, impact: isOwn ? 'change' : 'none', isTouched: isOwn || meetsFault(op, comparison) }
  const impact = usualFailure === 'refused' ? 'harm' : 'change'
  return { ...common, impact: isOwn ? impact : 'none', isTouched: true, usualFailure }
}

export const effectOnPerson = (
  [op, twin]: Pair,
  comparison: Comparison,
  restUs: number,
  failures: readonly FailedRequest[],
): EffectFact | [] => {
  const { run } = comparison
  if (isAwaitingReply(op))
    return twin && isAwaitingReply(twin) && !meetsFault(op, comparison) ? [] : waitingOf([op], comparison, restUs)
  const index = endIndexOf(op, run.view.trace)
  if (hasFailed(op)) {
    const cause = failures.find(({ requestId }) => requestId === op.id)?.cause ?? reasonOf(op, comparison)
    const isOwn = blamesLearner(cause, op, comparison)
    return twin && hasFailed(twin)
      ? effectAt(index, failureAnywayOf(op, twin, isOwn, comparison))
      : effectAt(
          index,
          delayOf([op, twin], cause, comparison) ?? { kind: 'failure', impact: isOwn ? 'harm' : 'unexplained' },
        )
  }
  if (twin?.outcome === 'ok' && (isRead(op) ? !isSameJson(op.output, twin.output) : isServed(op) !== isServed(twin))) {
    // A page that lacks a part is another answer too.
    const how = meetsFault(op, comparison) ? survivalOf(op, twin, comparison) : undefined
    const effect =
      staleAnswerOf(op, twin, comparison) ?? (how && ({ kind: 'survived', impact: 'survival', op, how } as const))
    return effectAt(index, effect ?? { kind: 'failure', impact: 'unexplained' })
  }
  const how = survivalOf(op, twin, comparison)
  return how ? effectAt(index, { kind: 'survived', impact: 'survival', op, how }) : []
}

const failuresOfCrowd = (comparison: Comparison, restUs: number): readonly EffectFact[] => {
  const { run, other, breakage } = comparison
  const failedIn = ({ view }: Traffic): readonly Operation[] =>
    view.history.filter(
      op =>
        hasFailed(op) && !isMereOrder(run.lab, op) && isOpenAfterFault(op, comparison) && endUsOf(op, run) <= restUs,
    )
  const isOfCrowd = ({ client }: Operation): boolean => hasWorkload(run.lab, client)
  const [ours, theirs] = [failedIn(run), failedIn(other)]
  const [failed, old] = [ours.filter(isOfCrowd), theirs.filter(isOfCrowd)]
  const suspects = [failed.filter(op => meetsFault(op, comparison)), failed].flatMap(evenSampleOf)
  const isOwn = suspects.some(op => isBlamedOnLearner(op, comparison))
  const impact = failed.length > old.length ? (isOwn ? 'harm' : 'unexplained') : isOwn ? 'change' : 'none'
  const tally = { kind: 'tally', impact, count: ours.length, anyway: theirs.length, breakage } as const
  return failed.length > 0 ? [effectAt(indexAt(restUs, run), old.length > 0 ? tally : { kind: 'failure', impact })] : []
}

export const effectsOnCrowd = (
  pairs: readonly Pair[],
  comparison: Comparison,
  restUs: number,
): readonly EffectFact[] => {
  const { run } = comparison
  const failures = failuresOfCrowd(comparison, restUs)
  const isBlamed = failures.some(({ effect }) => effect.impact === 'harm' || effect.impact === 'change')
  const [waiter, ...waiters] = pairs.flatMap(([op, twin]) =>
    !isBlamed && isAwaitingReply(op) && twin?.outcome === 'ok' && meetsFault(op, comparison) ? op : [],
  )
  const served = pairs.filter(([op]) => op.outcome === 'ok' && op.returnedUs! <= restUs)
  const touched = served.filter(pair => isTouched(pair, comparison))
  const isHarmed = failures.some(({ effect }) => effect.impact === 'harm')
  const survivals = evenSampleOf(touched.length > 0 ? touched : served).flatMap(([op, twin]) => {
    const how = survivalOf(op, twin, comparison)
    // Beside many failures, it is no news that some requests have no use for the broken machine.
    const isPlain = how?.kind === 'enough' || how?.kind === 'own copy' || how?.kind === 'not awaited'
    const isChance =
      how?.kind === 'rerouted' && !how.isSuspected && touched.some(([one]) => meetsFault(one, comparison))
    return how && !isChance && !(isHarmed && isPlain) ? { op, how } : []
  })
  return [
    ...[...groupBy(survivals, ({ how }) => how.kind).values()].map(([{ op, how }]) =>
      effectAt(endIndexOf(op, run.view.trace), { kind: 'survived', impact: 'survival', op, how }),
    ),
    ...(waiter ? [{ ...waitingOf([waiter, ...waiters], comparison, restUs), index: indexAt(restUs, run) }] : []),
    ...failures,
  ]
}
