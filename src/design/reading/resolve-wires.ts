import { groupBy } from '#/engine/kernel/group-by.ts'
import type { Part } from './parts.ts'
import { type DesignPlan, partOf, type Wire } from './plan.ts'
import { carrierOf, isGroup, makesCalls, type Step } from './steps.ts'

/** The step, and the groups and fallbacks around it on its own server. */
const surroundingsOf = (step: Step): readonly Step[] => {
  const { parent } = step
  return parent && (isGroup(parent) || !parent.steps.includes(step)) ? [step, ...surroundingsOf(parent)] : [step]
}

const wireKindOf = (step: Step): Wire['kind'] => {
  const around = surroundingsOf(step)
  if (around.some(each => each.parent?.otherwise.includes(each))) return 'fallback'
  return around.some(({ optional }) => optional) ? 'optional' : 'call'
}

/** A wire to each part that `from` calls. */
export const wiresFrom = (plan: Pick<DesignPlan, 'parts'>, steps: readonly Step[], from: Part): readonly Wire[] => {
  if (from.kind === 'queue') return from.consumers.map(name => ({ from, to: partOf(plan, name), kind: 'job' }))
  if (from.kind === 'cache') return [{ from, to: partOf(plan, from.of), kind: 'call' }]
  if ('to' in from) return [{ from, to: partOf(plan, from.to), kind: 'call' }]
  if (from.kind === 'relay') {
    const sent = steps.filter(step => step.action === 'enqueue' && carrierOf(step).at.name === from.database)
    return [partOf(plan, from.database), ...new Set(sent.map(({ at }) => at))].map(to => ({ from, to, kind: 'outbox' }))
  }
  const own = steps.filter(step => step.runner === from && makesCalls(step))
  return [...groupBy(own, ({ at }) => at)].map(([to, users]) => {
    const kinds = users.map(wireKindOf)
    return { from, to, kind: (['call', 'optional'] as const).find(kind => kinds.includes(kind)) ?? 'fallback' }
  })
}
