// The remedy of a finding in words, or else what the design's owner has to decide.
import { describeBeyond, formatBound, shortestBoundOf } from '#/design/explaining/describe-long-faults.ts'
import { MECHANISMS, mechanismTextsOf } from '#/design/explaining/mechanisms.ts'
import { lowerFirst } from '#/design/explaining/names.ts'
import { CALM_DAY_ID } from '#/design/faults/derived-days.ts'
import { describeFlaw } from '#/design/judging/lapses.ts'
import type { DataPromise } from '#/design/reading/demands.ts'
import { assertNever } from '#/engine/kernel/assert-never.ts'
import { groupBy } from '#/engine/kernel/group-by.ts'
import { joinWithAnd } from '#/engine/kernel/join-words.ts'
import { pluralOf, withArticle } from '#/engine/kernel/plural.ts'
import { describeWhen, listPromises } from './describe-harm.ts'
import type { Cure, RemainingHarm, Remedy } from './find-remedies.ts'
import type { DesignFinding } from './findings.ts'
import type { OwnDesign } from './own-design.ts'
import { PATTERNS } from './patterns.ts'
import type { Damage } from './remedy-trial.ts'
import { numberOf } from './review-design.ts'

/** Shown in this order: the advice, the lines of the difference, and the outcome. */
export interface ToldRemedy {
  readonly advice: string
  readonly difference: readonly string[]
  readonly patch: string | null
  readonly outcome: string
}

/** The findings by topic. The review numbers these groups from 1. */
type FindingGroups = readonly (readonly DesignFinding[])[]

export const tellAlsoNeeded = (
  { alsoNeeded }: RemainingHarm,
  finding: DesignFinding,
  groups: FindingGroups,
): readonly string[] => {
  const names = groups.flatMap((group, index) => {
    if (!group.some(each => alsoNeeded.includes(each))) return []
    return group.includes(finding) ? 'the rest of this finding' : `finding ${index + 1}`
  })
  const promise = finding.promises.length > 1 ? 'a promise' : 'the promise'
  return names.length > 0 ? [`By itself, this leaves ${promise} broken: mend ${joinWithAnd(names)} too.`] : []
}

const tellRemaining = ({ failing, lingers }: RemainingHarm): readonly string[] => [
  ...(lingers ? ['A few requests still fail in this way.'] : []),
  ...(failing.length > 0 ? [`For another reason, too few are still served ${describeWhen(failing)}.`] : []),
]

const tellLength = ({ bounds }: RemainingHarm): string => {
  const bound = shortestBoundOf(bounds)
  return bound ? ` for faults of up to ${formatBound(bound)}` : ''
}

const describeCosts = (own: OwnDesign, cure: Cure, remaining: RemainingHarm): readonly string[] => {
  const { sideEffects, lostDisks, marker, prices, bounds } = cure
  return [
    ...[...groupBy(sideEffects, ({ promise }) => promise)].map(([promise, group]) => {
      const days = describeWhen([...new Set(group.map(({ day }) => day))])
      const requests = joinWithAnd([...new Set(group.map(({ request }) => pluralOf(request)))])
      return `${promise ? `${listPromises(own, [promise])} also breaks` : `${requests} go unserved`} ${days}`
    }),
    ...(lostDisks.size > 0
      ? [`a lost disk (${[...lostDisks].join(', ')}) can leave a request half done in new ways`]
      : []),
    ...(marker ? [`a request that fails can leave its work done without the ${marker}`] : []),
    ...prices,
    ...bounds.map(
      bound =>
        `a fault of more than ${formatBound(bound)} can ${remaining.bounds.includes(bound) ? 'still ' : ''}break promise ${numberOf(own, bound.promise)}`,
    ),
  ]
}

/** The price is in the first sentence, because a reader may stop there. */
export const tellCure = (
  own: OwnDesign,
  cure: Cure,
  remaining: RemainingHarm,
  alsoNeeded: readonly string[],
): ToldRemedy => {
  const { says, marker, lostDisks, difference, patch } = cure
  const costs = describeCosts(own, cure, remaining)
  const atPrice = costs.length > 0 ? `, at a price: ${costs.join('; ')}` : ''
  const advice = [
    `Remedy: ${lowerFirst(says)}${atPrice}.`,
    ...new Set(cure.bounds.map(bound => describeBeyond(cure.own.design, bound))),
    ...alsoNeeded,
    ...cure.requirements,
    ...tellRemaining(remaining),
    ...(cure.isApplicable ? [] : ['To apply the patch, first save the file as UTF-8 with LF line endings.']),
  ]
  return {
    advice: advice.join(' '),
    difference,
    patch,
    outcome: `All days were run again with this change. It removes the finding${tellLength(remaining)}, and ${lostDisks.size > 0 || marker ? 'otherwise ' : ''}leaves no work newly repeated or half done.`,
  }
}

export const withoutPatch = (advice: string, outcome = ''): ToldRemedy => ({
  advice,
  difference: [],
  patch: null,
  outcome,
})

const describeDamage = (own: OwnDesign, damage: Damage): string => {
  switch (damage.kind) {
    case 'stacked-retries':
      return `retries in several layers would multiply the calls to ${damage.step.target.called}`
    case 'defeated-fallback':
      return `the fallback for the ${damage.step.name} would then ask where the read has just failed, so ${pluralOf(damage.step.request)} would go unserved`
    case 'breach':
      return `${listPromises(own, [damage.example.promise as DataPromise])} would break in further cases (${lowerFirst(MECHANISMS[damage.example.mechanism].name)})`
    case 'lapse':
      return `${withArticle(damage.lapse.request)} could then ${describeFlaw(damage.lapse)}`
    default:
      return assertNever(damage)
  }
}

/** For a finding without a remedy: what was tried, and what the design's owner has to decide. */
export const tellDecision = (
  own: OwnDesign,
  finding: DesignFinding,
  { tried }: Extract<Remedy, { outcome: 'none' }>,
  groups: FindingGroups,
): ToldRemedy => {
  const { kind, days, example } = finding
  const ids = days.map(({ id }) => id)
  const texts = mechanismTextsOf(own.design, example)
  const pattern = PATTERNS.find(({ causes }) => causes.includes(example.mechanism))
  const worsened = tried.flatMap(({ damage }) => (damage && 'worsened' in damage && damage.worsened) || [])
  const blocking = groups.find(group => !group.includes(finding) && group.some(each => worsened.includes(each)))
  const obstacle = blocking && `finding ${groups.indexOf(blocking) + 1}`
  const sentences = [
    !obstacle && (pattern?.decision ?? texts.question),
    ...tried.map(({ says, damage }) =>
      damage ? `"${says}" was turned down, because ${describeDamage(own, damage)}.` : `"${says}" was not enough.`,
    ),
    obstacle && `Mend ${obstacle} first, because such a change lets it do more harm. Then review the design again.`,
    kind !== 'breach' && !ids.includes(CALM_DAY_ID) && `To accept the risk, add ${ids.join(', ')} to "accepted".`,
    `To learn more, run "netsplit learn ${pattern?.lesson ?? texts.lesson}".`,
  ]
  const undecided = pattern ? 'This needs your decision, so there is no patch.' : 'No safe remedy was found.'
  const verdict = obstacle ? `No safe remedy was found yet, because of ${obstacle}.` : undecided
  return withoutPatch(
    pattern ? `${verdict} The usual pattern is ${pattern.name}.` : verdict,
    sentences.filter(Boolean).join(' '),
  )
}

/** `sharedBy` is the group whose remedy removes the finding too. */
export const tellShared = (
  finding: DesignFinding,
  remaining: RemainingHarm,
  groups: FindingGroups,
  sharedBy: number,
): ToldRemedy => {
  const which = groups[sharedBy]?.includes(finding) ? 'same remedy' : `remedy for finding ${sharedBy + 1}`
  const effect = `The ${which} ${remaining.lingers ? 'eases' : 'removes'} this one too${tellLength(remaining)}.`
  return withoutPatch([effect, ...tellRemaining(remaining)].join(' '))
}
