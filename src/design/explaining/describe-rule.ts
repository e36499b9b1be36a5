import { joinWithAnd, joinWithOr } from '#/engine/kernel/join-words.ts'
import { withArticle } from '#/engine/kernel/plural.ts'
import { formatDuration } from '#/engine/kernel/time.ts'
import { CONFIRMED, type DataPromise, isAboutReads } from '../reading/demands.ts'
import { type DesignPlan, requestOf } from '../reading/plan.ts'
import { effectGroupsNamed, namesIn } from '../reading/promised-steps.ts'
import { withAction } from '../reading/steps.ts'

/** What is really checked for a promise, whatever its sentence says. */
export const describeRule = (plan: DesignPlan, promise: DataPromise): string => {
  const { request } = promise
  const effect = (name: string, join = joinWithOr): string => {
    const takes = withAction(requestOf(plan, request).allSteps, 'take').filter(step => step.name === name)
    const [first = [], ...others] = effectGroupsNamed(plan, request, name)
    const places = [[...takes, ...first], ...others].map(
      steps => `at ${joinWithOr([...new Set(steps.map(({ target }) => target.called))])}`,
    )
    return `${name} ${join(places)}`
  }
  if (isAboutReads(promise)) {
    const values = joinWithAnd([...new Set(namesIn(plan, promise))])
    return 'freshMs' in promise
      ? `no ${request} reads ${withArticle(values)} that has been out of date for more than ${formatDuration(promise.freshMs)}`
      : `each ${request} reads the ${values} that was written before it, or a newer one`
  }
  if ('once' in promise) return `no ${request} has more than one ${effect(promise.once)}`
  if ('awaits' in promise) return `no ${request} is confirmed before its ${promise.awaits} has worked`
  if ('tries' in promise) return `no ${request} causes more than ${promise.atMost} calls for its ${promise.tries}`
  if ('keeps' in promise) return `the item of each confirmed ${request} is in the ${promise.keeps} in the end`
  if ('withinStock' in promise) return `no more requests are confirmed than the stock of ${promise.withinStock} allows`
  const subject = promise.every === CONFIRMED ? `confirmed ${request}` : `${request} with its ${effect(promise.every)}`
  return `each ${subject} ends up with its ${effect(promise.has, joinWithAnd)}${promise.unless ? ', unless that is declined' : ''}`
}
