// Writes a candidate into the file, and runs the patched design to see whether it removes a finding without damage.
import { revise } from '#/design/changing/apply-changes.ts'
import { candidatesFor } from '#/design/changing/candidates.ts'
import { pricesOfChange } from '#/design/changing/change-prices.ts'
import { requirementsOfChange } from '#/design/changing/change-requirements.ts'
import { dropsRetries, findDefeatedFallback, findStackedRetries } from '#/design/changing/compare-plans.ts'
import type { Candidate } from '#/design/changing/tactic.ts'
import { type Example, isUndecided, resultOf } from '#/design/explaining/day-result.ts'
import { struckRequestsOf } from '#/design/faults/aimed-faults.ts'
import { deriveDays } from '#/design/faults/derived-days.ts'
import { judgeRun } from '#/design/judging/judge-run.ts'
import { type Lapse, type Lapses, noteLapses, promiseAgainst } from '#/design/judging/lapses.ts'
import type { DataPromise } from '#/design/reading/demands.ts'
import { type DesignPlan, findStep, partOf } from '#/design/reading/plan.ts'
import { planOf } from '#/design/reading/resolve-plan.ts'
import type { Step } from '#/design/reading/steps.ts'
import { designErrorsOf } from '#/design/reading/validate-design.ts'
import { runScenario } from '#/design/running/run-scenario.ts'
import { isSameJson, type Json } from '#/engine/kernel/json.ts'
import type { Sliced } from '#/engine/kernel/sliced.ts'
import { LabError } from '#/engine/lab/definition/lab-error.ts'
import { ContentError } from '#/files/content-error.ts'
import { type DesignFinding, keyOfFinding } from './findings.ts'
import { type KnownLapses, noteAimedLapses } from './known-lapses.ts'
import type { OwnDesign, Patched } from './own-design.ts'
import { AIMED_DAY_ID, dayIdsOf, type ReviewedDay, reviewFurther } from './review-design.ts'

const MAX_CANDIDATES = 3

/** A candidate that has been written into the file. */
export interface ProposedPatch extends Patched, Candidate {
  /** What it costs even if no day fails, in clauses. */
  readonly prices: readonly string[]
  /** What real products have to offer for it, in sentences. */
  readonly requirements: readonly string[]
}

/** Why a change was turned down. `worsened` is the finding, if any, whose cause does more harm with the change. */
export type Damage =
  | { readonly kind: 'stacked-retries' | 'defeated-fallback'; readonly step: Step }
  | { readonly kind: 'lapse'; readonly lapse: Lapse; readonly worsened: DesignFinding | undefined }
  | { readonly kind: 'breach'; readonly example: Example; readonly worsened: DesignFinding | undefined }

/** A patch, with as much of its review as has been needed so far. */
export interface RemedyTrial extends ProposedPatch {
  readonly days: Map<string, ReviewedDay>
  readonly lostDisks: Set<string>
  /** The kinds of request that the change touches, and at which faults still have to be aimed. */
  readonly requestsToStrike: string[]
  damage: Damage | null
}

export interface FinishedReview {
  readonly own: OwnDesign
  readonly days: readonly ReviewedDay[]
  readonly findings: readonly DesignFinding[]
}

export interface RemedySearch extends FinishedReview {
  readonly knownLapses: KnownLapses
  /** By their patch, so that no patch is run twice. */
  readonly trials: Map<string, RemedyTrial>
}

const touchedRequestsOf = (before: DesignPlan, after: DesignPlan): readonly string[] => {
  const differs = (section: 'parts' | 'requests', name: string): boolean =>
    !isSameJson(before.design[section][name] as Json, after.design[section][name] as Json)
  return [...after.requests.values()].flatMap(({ name, clients, allSteps }) => {
    const parts = [
      clients.name,
      clients.to,
      ...allSteps.flatMap(({ at, target, runner }) => [at.name, target.name, runner.name]),
    ]
    return differs('requests', name) || parts.some(part => differs('parts', part)) ? name : []
  })
}

/** The damage that shows without a run. */
const staticDamageOf = (before: DesignPlan, after: DesignPlan): Damage | null => {
  const stacked = findStackedRetries(before, after)
  const defeated = findDefeatedFallback(before, after)
  if (stacked) return { kind: 'stacked-retries', step: stacked }
  return defeated ? { kind: 'defeated-fallback', step: defeated } : null
}

/** Null if the changes do nothing, leave an invalid design, or do not read back from the patched file. */
const trialOf = (own: OwnDesign, candidate: Candidate): RemedyTrial | null => {
  const { file, peak, written } = own
  try {
    const { design, origins } = revise(written, candidate.changes)
    if (isSameJson(written as Json, design as Json) || designErrorsOf(design).length > 0) return null
    const [before, after] = [planOf(written), planOf(design)]
    // The change can remove days, and a file that still accepted one of those would be invalid.
    const titles = [...after.parts.keys(), ...deriveDays(after, peak).map(day => day.title)]
    const withoutRemovedDays = <Owner extends { readonly accepted?: readonly string[] }>(owner: Owner): Owner =>
      owner.accepted ? { ...owner, accepted: owner.accepted.filter(day => titles.includes(day)) } : owner
    const patched = own.patchedTo(
      withoutRemovedDays({ ...file, ...design, promises: own.promises.map(withoutRemovedDays) }),
      origins,
    )
    if (!isSameJson(patched.own.written as Json, design as Json)) return null
    const struck = struckRequestsOf(after, own.promises)
    return {
      ...candidate,
      ...patched,
      own: { ...patched.own, promises: own.promises },
      prices: pricesOfChange(before, after),
      requirements: requirementsOfChange(before, after, candidate.repeats ?? []),
      lostDisks: new Set(),
      days: new Map(),
      requestsToStrike: touchedRequestsOf(before, after).filter(request => !struck.includes(request)),
      damage: staticDamageOf(before, after),
    }
  } catch (error) {
    if (error instanceof LabError || error instanceof ContentError) return null
    throw error
  }
}

/** `findings` must have the same mechanism. */
export const trialsFor = (
  search: RemedySearch,
  findings: readonly [DesignFinding, ...DesignFinding[]],
): readonly RemedyTrial[] => {
  const { own } = search
  const plan = planOf(own.written)
  const problems = findings.map(({ examples, example, requests, promises }) => {
    const blamed = [...new Set([example, ...examples].flatMap(({ step }) => findStep(plan, step) ?? []))]
    return { plan, part: partOf(plan, example.part), requests, blamed, promises }
  })
  const trials = new Map<string, RemedyTrial>()
  for (const candidate of candidatesFor(findings[0].example.mechanism, ...problems)) {
    const viable = [...trials.values()].filter(({ damage }) => damage === null)
    const trial = viable.length < MAX_CANDIDATES || candidate.isLastResort ? trialOf(own, candidate) : null
    if (trial) trials.getOrInsert(trial.patch, trial)
  }
  return [...trials].map(([patch, trial]) => search.trials.getOrInsert(patch, trial))
}

/** A promise that is broken already may also break on the days of a new part, as long as the cause is a known one. */
const noteNewBreaches = ({ days, findings }: FinishedReview, trial: RemedyTrial, { id, result }: ReviewedDay): void => {
  const before = days.find(day => day.id === id)
  for (const example of result.examples) {
    const { promise } = example
    if (promise === null) continue
    const known = findings.find(
      ({ key, promises }) => key === keyOfFinding(trial.own, example) && promises.includes(promise),
    )
    if (known && (before?.broken.includes(promise) ?? true)) continue
    trial.damage ??= { kind: 'breach', example, worsened: known }
  }
}

function* findingBehind(
  { findings }: FinishedReview,
  { own }: RemedyTrial,
  lapse: Lapse,
): Sliced<DesignFinding | undefined> {
  const promise = promiseAgainst(lapse)
  if (promise === null) return undefined
  const run = yield* runScenario(planOf(own.design), lapse.scenario)
  const { examples } = resultOf(run, judgeRun(run, { served: {}, promises: [promise] }))
  return findings.find(({ key }) => examples.some(example => keyOfFinding(own, example) === key))
}

/**
 * A new lapse rules a change out, unless it is a gap after the loss of a disk that did harm before the change too. An
 * outbox, for example, is lost with its disk, and the review states that as a price.
 */
function* noteNewLapses(search: RemedySearch, trial: RemedyTrial, lapses: Lapses, dayId?: string): Sliced<void> {
  const { own, days, knownLapses } = search
  const didHarm = (loss: string): boolean =>
    own.promises.some(({ accepted }) => accepted?.includes(loss)) ||
    days.some(({ id, broken }) => id === loss && broken.length > 0)
  for (const [key, lapse] of lapses) {
    if (lapse.kind === 'gap' && lapse.beside && lapse.effect.step.name === trial.marker) continue
    if (trial.damage || (yield* knownLapses.has(key, lapse, dayId))) continue
    if (lapse.kind === 'repeat' || lapse.lostDisks.length === 0 || !lapse.lostDisks.every(didHarm))
      trial.damage = { kind: 'lapse', lapse, worsened: yield* findingBehind(search, trial, lapse) }
    for (const loss of lapse.lostDisks) trial.lostDisks.add(loss)
  }
}

function* runOnceMore(search: RemedySearch, trial: RemedyTrial, id: string): Sliced<ReviewedDay> {
  const lapses: Lapses = new Map()
  const day = yield* reviewFurther({ ...trial.own, onRun: run => noteLapses(run, lapses) }, id, trial.days.get(id))
  trial.days.set(id, day)
  noteNewBreaches(search, trial, day)
  yield* noteNewLapses(search, trial, lapses, id)
  return day
}

/** The finding also persists if the same harm comes back with a cause that the review has not seen. */
const persistsIn = (
  { findings }: FinishedReview,
  { own }: RemedyTrial,
  finding: DesignFinding,
  { result }: ReviewedDay,
): boolean =>
  isUndecided(result) ||
  result.examples.some((example: Example) => {
    const key = keyOfFinding(own, example)
    const isSameHarm =
      finding.kind === 'breach'
        ? finding.promises.includes(example.promise as DataPromise)
        : example.promise === null && finding.requests.includes(example.request)
    const isKnown = findings.some(
      other => other.key === key && (finding.kind === 'breach' || other.days.some(({ id }) => id === result.title)),
    )
    return key === finding.key || (isSameHarm && !isKnown)
  })

/** The finding's own days are run with every seed, beginning with the one that tells its story. */
function* isGoneFromItsDays(search: RemedySearch, trial: RemedyTrial, finding: DesignFinding): Sliced<boolean> {
  const ids = [...new Set([finding.replayed, ...finding.days].map(({ id }) => id))].filter(id =>
    dayIdsOf(trial.own).includes(id),
  )
  const fails = (day: ReviewedDay | undefined): boolean =>
    trial.damage !== null || (day !== undefined && persistsIn(search, trial, finding, day))
  for (let open = ids; open.length > 0; open = open.filter(id => !trial.days.get(id)?.isComplete))
    for (const id of open) {
      const known = trial.days.get(id)
      if (fails(known) || (!known?.isComplete && fails(yield* runOnceMore(search, trial, id)))) return false
    }
  return true
}

/** Dropping retries only hides a repeat, because a real customer would click again where a simulated one does not. */
const hidesRepeat = ({ own }: FinishedReview, trial: RemedyTrial, { promises, requests }: DesignFinding): boolean =>
  promises.some(promise => 'once' in promise) && dropsRetries(planOf(own.written), planOf(trial.own.written), requests)

/** The aimed faults come early, because they are the likeliest to show harm. */
export function* removesSafely(search: RemedySearch, trial: RemedyTrial, finding: DesignFinding): Sliced<boolean> {
  if (hidesRepeat(search, trial, finding) || !(yield* isGoneFromItsDays(search, trial, finding))) return false
  for (const request of trial.requestsToStrike.splice(0)) {
    const lapses: Lapses = new Map()
    if (!trial.damage) yield* noteAimedLapses(trial.own, request, lapses)
    yield* noteNewLapses(search, trial, lapses)
  }
  for (const id of dayIdsOf(trial.own).toSorted((a, b) => Number(b === AIMED_DAY_ID) - Number(a === AIMED_DAY_ID))) {
    if (trial.damage) return false
    const day = trial.days.get(id) ?? (yield* runOnceMore(search, trial, id))
    const isBack =
      finding.kind === 'breach'
        ? persistsIn(search, trial, finding, day)
        : isUndecided(day.result) ||
          day.result.examples.some(example => keyOfFinding(trial.own, example) === finding.key)
    if (isBack) return false
  }
  return !trial.damage
}
