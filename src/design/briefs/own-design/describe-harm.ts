// A finding's title, and the sentence that says what harm it does on which days.
import { describeLongFault, shortestFaultOf } from '#/design/explaining/describe-long-faults.ts'
import { mechanismTextsOf } from '#/design/explaining/mechanisms.ts'
import type { DataPromise } from '#/design/reading/demands.ts'
import { findStep, partOf } from '#/design/reading/plan.ts'
import { planOf } from '#/design/reading/resolve-plan.ts'
import { joinWithAnd } from '#/engine/kernel/join-words.ts'
import { formatCount, pluralOf } from '#/engine/kernel/plural.ts'
import { type DesignFinding, servesTooFew } from './findings.ts'
import type { OwnDesign } from './own-design.ts'
import { AIMED_DAY_ID, numberOf } from './review-design.ts'

const MAX_PARTS_NAMED = 3

/** `findings` must have the same topic. */
export const titleOf = ({ design }: OwnDesign, findings: readonly [DesignFinding, ...DesignFinding[]]): string => {
  const [{ kind, example }] = findings
  const plan = planOf(design)
  // The part that a request never reached is not to blame for the gap.
  const parts = findings.map(({ example: { mechanism, part, step } }) =>
    mechanism === 'gap-between-steps' ? `no ${findStep(plan, step)?.name}` : partOf(plan, part).called,
  )
  const named = parts.length <= MAX_PARTS_NAMED ? joinWithAnd(parts) : `${parts.length} parts`
  return kind === 'dependency' ? `Requests depend on ${named}` : `${mechanismTextsOf(design, example).name} (${named})`
}

const MAX_DAYS_NAMED = 4

const listDays = (ids: readonly string[]): string =>
  joinWithAnd(
    ids.length <= MAX_DAYS_NAMED
      ? ids
      : [...ids.slice(0, MAX_DAYS_NAMED - 1), formatCount(ids.length - MAX_DAYS_NAMED + 1, 'more day')],
  )

export const describeWhen = (ids: readonly string[]): string => {
  const days = ids.filter(id => id !== AIMED_DAY_ID)
  const aimed = days.length < ids.length ? ['under an aimed fault'] : []
  return [...aimed, ...(days.length > 0 ? [`on ${listDays(days)}`] : [])].join(', and ')
}

export const listPromises = (own: OwnDesign, promises: readonly DataPromise[]): string =>
  joinWithAnd(promises.map(promise => `promise ${numberOf(own, promise)} ("${promise.says.replace(/\.$/, '')}")`))

export const describeHarm = (own: OwnDesign, ...findings: readonly DesignFinding[]): string => {
  const promises = [...new Set(findings.flatMap(each => each.promises))]
  const requests = [...new Set(findings.flatMap(each => each.requests))]
  const days = [...new Set(findings.flatMap(each => each.days))]
  const when = describeWhen(days.map(({ id }) => id))
  const kinds = joinWithAnd(requests.map(pluralOf))
  const fault = shortestFaultOf(findings.flatMap(({ examples }) => examples))
  if (promises.length > 0)
    return `Breaks ${listPromises(own, promises)} ${when}.${fault ? ` ${describeLongFault(fault)}` : ''}`
  if (days.some(servesTooFew)) return `Leaves ${kinds} unserved ${when}.`
  return days.some(({ result }) => result.backlogs.length > 0)
    ? `The work for ${kinds} piles up ${when}.`
    : `The system does not recover ${when}.`
}
