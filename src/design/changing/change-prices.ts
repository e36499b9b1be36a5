// What a change costs even if it makes no day fail: more machines, slower writes, staler reads.
import { valueAt } from '#/engine/kernel/fields-of.ts'
import { groupBy } from '#/engine/kernel/group-by.ts'
import { joinWithAnd, joinWithOr } from '#/engine/kernel/join-words.ts'
import { formatCount } from '#/engine/kernel/plural.ts'
import { formatDuration } from '#/engine/kernel/time.ts'
import { missRateOf } from '../reading/offered-load.ts'
import { failsOver } from '../reading/parts.ts'
import { type DesignPlan, partOf, partsOfKind } from '../reading/plan.ts'
import { replicationMs } from '../reading/step-times.ts'
import { type ReadStep, type Step, withAction } from '../reading/steps.ts'
import { isSamePath } from '../reading/written-steps.ts'
import { callsIn, formerStepOf, readsReplica } from './compare-plans.ts'

const pricesOfMachines = (before: DesignPlan, after: DesignPlan): readonly string[] => {
  const added = [...after.parts.values()].flatMap(({ name, called, machines }) => {
    const count = machines.length - (before.parts.get(name)?.machines.length ?? 0)
    return count > 0 ? `${formatCount(count, 'more machine')} for ${called}` : []
  })
  return added.length > 0 ? [`you run ${joinWithAnd(added)}`] : []
}

const ttlMsOf = ({ at }: Step): number => (at.kind === 'cache' ? at.ttlMs : 0)

/** These prices give no figures, because the model caches one value where a real system has many. */
const pricesOfRead = (before: DesignPlan, after: DesignPlan, read: ReadStep): readonly (string | false)[] => {
  const was = withAction(callsIn(before), 'read').find(
    ({ name, path }) => name === read.name && isSamePath(path, read.path),
  )
  if (was === undefined) return []
  const { target } = read
  const missesMore = ttlMsOf(read) < ttlMsOf(was) || missRateOf(after, {}, read) > missRateOf(before, {}, was)
  return [
    missesMore && `more reads reach ${target.called}, which adds to its load`,
    readsReplica(was) &&
      !readsReplica(read) &&
      (failsOver(target)
        ? `reads move from the replicas of ${target.called} to its primary, which adds to its load`
        : `each read asks several machines of ${target.called}, which adds to its load`),
    !readsReplica(was) && readsReplica(read) && `reads from ${target.called} can be stale`,
  ]
}

const pricesOfWaiting = (before: DesignPlan, after: DesignPlan): readonly string[] =>
  [...after.parts.values()].flatMap(part => {
    const was = before.parts.get(part.name)
    const grows = (fromMs: number, toMs: number, what: string): readonly string[] =>
      toMs > fromMs ? [`${what} ${formatDuration(toMs)} instead of ${formatDuration(fromMs)}`] : []
    if (part.kind === 'queue' && was?.kind === 'queue')
      return grows(was.redeliverMs, part.redeliverMs, `${part.called} delivers a failed job again after`)
    if (part.kind === 'clients' && was?.kind === 'clients')
      return grows(was.timeoutMs, part.timeoutMs, `a request from ${part.called} times out after`)
    return []
  })

/** Each price is a clause, such as "you run 1 more machine for api". */
export const pricesOfChange = (before: DesignPlan, after: DesignPlan): readonly string[] => {
  const shortened = callsIn(after).filter(
    step => Number(valueAt(after.design, [...step.path, 'timeoutMs'])) < formerStepOf(before, step).timeoutMs,
  )
  const timeouts = [...groupBy(shortened, ({ at }) => at)].map(([{ called }, steps]) => {
    const limits = new Set(steps.map(({ timeoutMs }) => formatDuration(timeoutMs)))
    return `slow calls to ${called} now time out after ${joinWithOr([...limits])}`
  })
  const writes = partsOfKind(after, 'database').flatMap(part => {
    const was = partOf(before, part.name)
    const usualMs = replicationMs(after, part)
    const longestMs = replicationMs(after, { ...part, replication: 'synchronous' })
    const farthest = longestMs > usualMs ? `, or ${formatDuration(longestMs)} to the farthest replica` : ''
    return [
      usualMs > replicationMs(before, was) &&
        `writes take another round trip (${formatDuration(usualMs)} here${farthest})`,
      failsOver(part) && !failsOver(was) && 'writes go to one machine, and fail while there is no primary',
    ]
  })
  const reads = withAction(callsIn(after), 'read').flatMap(read => pricesOfRead(before, after, read))
  const prices = [pricesOfMachines(before, after), timeouts, pricesOfWaiting(before, after), reads, writes].flat()
  return [...new Set(prices)].filter(price => price !== false)
}
