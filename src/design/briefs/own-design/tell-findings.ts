// The findings in words, for the review, the command line and the screen alike.

import { type ExampleExplanation, explainExample } from '#/design/explaining/explain-day.ts'
import { mechanismTextsOf } from '#/design/explaining/mechanisms.ts'
import { lowerFirst } from '#/design/explaining/names.ts'
import { leavesSomething } from '#/design/reading/effects.ts'
import { type DesignPlan, partOf, requestOf } from '#/design/reading/plan.ts'
import { planOf } from '#/design/reading/resolve-plan.ts'
import { flatten, isGroup } from '#/design/reading/steps.ts'
import { groupBy } from '#/engine/kernel/group-by.ts'
import { joinWithAnd } from '#/engine/kernel/join-words.ts'
import { pluralOf } from '#/engine/kernel/plural.ts'
import { describeHarm, titleOf } from './describe-harm.ts'
import type { Remedy } from './find-remedies.ts'
import { type DesignFinding, topicOf } from './findings.ts'
import type { OwnDesign } from './own-design.ts'
import { type ToldRemedy, tellAlsoNeeded, tellCure, tellDecision, tellShared, withoutPatch } from './tell-remedies.ts'

/** A finding at one part. */
export interface ToldPart {
  readonly finding: DesignFinding
  /** Null until it has been looked for. */
  readonly remedy: ToldRemedy | null
}

/** A part whose only flaw is that requests fail without it. */
export interface ToldOutage {
  readonly part: string
  /** The kinds of request that it takes with it. */
  readonly requests: string
  readonly help: string
}

/** One cause, at all the parts that have it. */
export interface ToldFinding {
  /** With its number. */
  readonly title: string
  readonly harm: string
  readonly explanation: string
  readonly story: ExampleExplanation
  /** The finding that the story is from. */
  readonly finding: DesignFinding
  readonly parts: readonly ToldPart[]
  /** The remedies of its parts, without repeats. Empty until they have been looked for, and for `outages`. */
  readonly remedies: readonly ToldRemedy[]
  /** Whether the remedies of other findings leave nothing of it. */
  readonly isMendedElsewhere: boolean
  /** Empty, except in the last finding, which gathers them. */
  readonly outages: readonly ToldOutage[]
}

/** Untested hints for a part that requests depend on. */
const helpFor = (plan: DesignPlan, { examples, example, requests }: DesignFinding): string => {
  const part = partOf(plan, example.part)
  const callers = [...plan.steps.values()].filter(
    step => (step.at === part || step.target === part) && !isGroup(step) && requests.includes(step.request),
  )
  const hasWrite = callers.some(({ request }) =>
    requestOf(plan, request).allSteps.some(
      step => step.isAwaited && step.target.kind === 'database' && leavesSomething(step),
    ),
  )
  const crashes = examples.some(({ mechanism }) => mechanism === 'machine-down')
  const onlyReads =
    !flatten(callers).some(leavesSomething) && callers.every(step => step.action === 'read' || step.steps.length > 0)
  const inFront = onlyReads
    ? 'a cache, if the answer may be old'
    : 'a queue, if neither the OK nor a later step depends on the result'
  const helps = [
    crashes && part.kind === 'app' && 'a second machine, against crashes',
    crashes && part.kind === 'database' && 'replicas with a failover, against crashes',
    crashes && part.kind === 'balancer' && 'a standby balancer',
    part.kind === 'cache' && 'a fallback to its database',
    part.kind === 'queue' && (hasWrite ? 'an outbox' : 'a replicated queue'),
    part.kind !== 'cache' && part.kind !== 'queue' && callers.length > 0 && inFront,
  ]
  return helps.filter(Boolean).join('; ') || 'nothing within this system'
}

export const describeOutage = ({ part, requests, help }: ToldOutage): string =>
  `Without ${part}, ${requests} fail. What would help: ${help}.`

export const OUTAGE_ADVICE =
  'The hints have not been tested. To live with the outages of a part, add its name to "accepted".'

const explanationOf = ({ design }: OwnDesign, { kind, example }: DesignFinding): string =>
  kind === 'dependency'
    ? 'They fail while a part that they need is down, answers with errors, or cannot be reached.'
    : mechanismTextsOf(design, example).explanation

/** If the parts have different advice without a patch, each says which parts it is for. */
const distinctRemediesOf = (plan: DesignPlan, parts: readonly ToldPart[]): readonly ToldRemedy[] => {
  const told = parts.flatMap(({ finding, remedy }) =>
    remedy ? { part: partOf(plan, finding.example.part), remedy } : [],
  )
  const distinct = [...groupBy(told, ({ remedy }) => JSON.stringify(remedy)).values()]
  return distinct.map(alike => {
    const [{ remedy }] = alike
    const names = joinWithAnd(alike.map(({ part }) => part.called))
    return distinct.length === 1 || remedy.patch
      ? remedy
      : { ...remedy, advice: `For ${names}, ${lowerFirst(remedy.advice)}` }
  })
}

const outageOf = (plan: DesignPlan, finding: DesignFinding): ToldOutage => ({
  part: partOf(plan, finding.example.part).called,
  requests: joinWithAnd(finding.requests.map(pluralOf)),
  help: helpFor(plan, finding),
})

/** `remedies` is null if none are being looked for. */
export const tellFindings = (
  own: OwnDesign,
  findings: readonly DesignFinding[],
  remedies: readonly Remedy[] | null,
): readonly ToldFinding[] => {
  const plan = planOf(own.design)
  const groups = [...groupBy(findings, topicOf).values()]
  const remedyOf = (finding: DesignFinding): Remedy | undefined => remedies?.[findings.indexOf(finding)]
  const groupWithRemedy = (finding: DesignFinding): number => {
    const remedy = remedyOf(finding)
    const owner = remedy?.outcome === 'shared' ? findings[remedy.finding]! : finding
    return groups.findIndex(group => group.includes(owner))
  }
  const tellRemedy = (finding: DesignFinding): ToldRemedy | null => {
    const remedy = remedyOf(finding)
    if (finding.kind === 'dependency')
      return remedies && withoutPatch(`What would help: ${helpFor(plan, finding)}.`, OUTAGE_ADVICE)
    if (remedy === undefined) return null
    if (remedy.outcome === 'none') return tellDecision(own, finding, remedy, groups)
    if (remedy.outcome === 'shared') return tellShared(finding, remedy.remaining, groups, groupWithRemedy(finding))
    return tellCure(own, remedy.cure, remedy.remaining, tellAlsoNeeded(remedy.remaining, finding, groups))
  }
  return groups.map((group, index) => {
    const [first] = group
    const isDependency = first.kind === 'dependency'
    const parts = group.map(finding => ({ finding, remedy: tellRemedy(finding) }))
    const needsOwnRemedy = ({ finding }: ToldPart): boolean =>
      remedyOf(finding)?.outcome !== 'shared' || groupWithRemedy(finding) !== index
    return {
      title: `Finding ${index + 1}: ${titleOf(own, group)}`,
      harm: describeHarm(own, ...group),
      explanation: explanationOf(own, first),
      story: explainExample(own.design, first.example),
      finding: first,
      parts,
      remedies: isDependency ? [] : distinctRemediesOf(plan, parts.filter(needsOwnRemedy)),
      isMendedElsewhere: group.every(each => groupWithRemedy(each) !== index),
      outages: isDependency ? group.map(finding => outageOf(plan, finding)) : [],
    }
  })
}
