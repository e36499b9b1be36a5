// Chooses a remedy for each finding. A remedy is a patch that has been run on every day, that removes the finding, and
// that leaves the data no worse off.

import type { Bound } from '#/design/explaining/day-result.ts'
import type { DataPromise } from '#/design/reading/demands.ts'
import type { Sliced } from '#/engine/kernel/sliced.ts'
import { type DesignFinding, keyOfFinding, servesTooFew, topicOf } from './findings.ts'
import { KnownLapses } from './known-lapses.ts'
import type { FinishedReview, ProposedPatch, RemedySearch, RemedyTrial } from './remedy-trial.ts'
import { removesSafely, trialsFor } from './remedy-trial.ts'
import { AIMED_DAY_ID, boundsOf, dayIdsOf, type ReviewedDay } from './review-design.ts'

/** Harm that comes only with the change. `promise` is null if requests go unserved. */
export interface SideEffect {
  readonly day: string
  readonly promise: DataPromise | null
  readonly request: string
}

/** A patch that has passed all its runs. */
export interface Cure extends ProposedPatch {
  /** The losses of disks, such as `destroy:db`, that did harm already and can now leave more work half done. */
  readonly lostDisks: ReadonlySet<string>
  readonly sideEffects: readonly SideEffect[]
  /** The bounds of the patched design that the review does not state already. */
  readonly bounds: readonly Bound[]
}

/** What a remedy leaves of its finding's harm. */
export interface RemainingHarm {
  /** The days that still fail, for another reason. */
  readonly failing: readonly string[]
  /** Whether a day passes although the cause is still there. */
  readonly lingers: boolean
  /** The other findings that still break one of its promises. */
  readonly alsoNeeded: readonly DesignFinding[]
  /** The bounds of its promises, which a longer fault still breaks. */
  readonly bounds: readonly Bound[]
}

export type Remedy =
  | { readonly outcome: 'found'; readonly cure: Cure; readonly remaining: RemainingHarm }
  /** The remedy of another finding, counted from 0, removes this one too. */
  | { readonly outcome: 'shared'; readonly finding: number; readonly remaining: RemainingHarm }
  | { readonly outcome: 'none'; readonly tried: readonly Pick<RemedyTrial, 'says' | 'damage'>[] }

/** Accepted days count too, because the design's owner still wants to hear that a change makes one worse. */
const sideEffectsOf = ({ own, days }: FinishedReview, trial: RemedyTrial): readonly SideEffect[] => {
  const harmsOn = ({ id, result: { examples, shares } }: ReviewedDay): readonly SideEffect[] => [
    ...examples.map(({ promise, request }) => ({ day: id, promise, request })),
    ...shares.flatMap(({ passes, percent, request }) =>
      passes && percent >= (own.served[request] ?? 0) ? [] : { day: id, promise: null, request },
    ),
  ]
  const old = new Set(days.flatMap(harmsOn).map(harm => JSON.stringify(harm)))
  return dayIdsOf(trial.own)
    .flatMap(id => harmsOn(trial.days.get(id) as ReviewedDay))
    .filter(harm => !old.has(JSON.stringify(harm)))
}

const boundsAfter = ({ days }: RemedyTrial): readonly Bound[] => days.get(AIMED_DAY_ID)?.result.bounds ?? []

const newBoundsOf = ({ days }: FinishedReview, trial: RemedyTrial): readonly Bound[] =>
  boundsAfter(trial).filter(
    bound => !boundsOf(days).some(({ promise, holdsMs }) => promise === bound.promise && holdsMs <= bound.holdsMs),
  )

const remainingHarmOf = (
  { findings }: FinishedReview,
  trial: RemedyTrial,
  { kind, days, promises, example: { mechanism, part } }: DesignFinding,
): RemainingHarm => {
  const after = kind === 'breach' ? [] : days.flatMap(({ id }) => trial.days.get(id) ?? [])
  const hasCause = ({ result }: ReviewedDay): boolean =>
    result.shares.some(({ causes }) => causes.some(cause => cause.mechanism === mechanism && cause.part === part))
  const stillBreaking = [...trial.days.values()]
    .flatMap(({ result }) => result.examples)
    .flatMap(example => (example.promise && promises.includes(example.promise) ? keyOfFinding(trial.own, example) : []))
  return {
    alsoNeeded: findings.filter(({ key }) => stillBreaking.includes(key)),
    bounds: boundsAfter(trial).filter(({ promise }) => promises.includes(promise)),
    failing: after.filter(servesTooFew).map(({ id }) => id),
    lingers: after.some(day => !servesTooFew(day) && hasCause(day)),
  }
}

/** The days of a new part do not count, because any new part can fail. */
const countSideEffects = (review: FinishedReview, trial: RemedyTrial): number =>
  sideEffectsOf(review, trial).filter(({ day }) => review.days.some(({ id }) => id === day)).length

/** Of the trials that remove the finding safely, the first with the fewest side effects. */
function* bestOf(
  search: RemedySearch,
  trials: readonly RemedyTrial[],
  finding: DesignFinding,
): Sliced<RemedyTrial | undefined> {
  let best: RemedyTrial | undefined
  for (const trial of trials.toSorted((a, b) => Number(a.isLastResort ?? false) - Number(b.isLastResort ?? false))) {
    if ((best && trial.isLastResort) || !(yield* removesSafely(search, trial, finding))) continue
    if (best === undefined || countSideEffects(search, trial) < countSideEffects(search, best)) best = trial
    if (countSideEffects(search, best) === 0) break
  }
  return best
}

const isRelated = (a: DesignFinding, b: DesignFinding): boolean =>
  a.example.part === b.example.part ||
  topicOf(a) === topicOf(b) ||
  a.promises.some(promise => b.promises.includes(promise))

/** The trials that have become remedies, each with the index of the finding that it was first found for. */
type Adopted = Map<RemedyTrial, number>

/** The trials to consider for a finding, the most desirable first. `suited` are those for its own cause. */
function* shortlistFor(
  search: RemedySearch,
  adopted: Adopted,
  finding: DesignFinding,
  suited: readonly RemedyTrial[],
): Sliced<readonly RemedyTrial[]> {
  const sameTopicAs = (one: DesignFinding) => search.findings.filter(other => topicOf(other) === topicOf(one))
  // One patch for the same flaw at several parts is less to read, and less to run.
  const [first, ...others] = sameTopicAs(finding)
  const unsolved: DesignFinding[] = []
  for (const other of first === finding ? others : [])
    if (!(yield* bestOf(search, [...adopted.keys()], other))) unsolved.push(other)
  const joint = unsolved.length > 0 ? trialsFor(search, [finding, ...unsolved]) : []
  const related = [...adopted].flatMap(([trial, index]) =>
    sameTopicAs(search.findings[index]!).some(other => isRelated(finding, other)) ? trial : [],
  )
  // An early redelivery gets its own remedy. Another's idempotency key would hide it, and leave the timeout too short.
  const preferred = finding.example.mechanism === 'early-redelivery' ? [] : related
  return [...new Set([...preferred, ...joint, ...suited, ...adopted.keys()])]
}

const adopt = (review: FinishedReview, adopted: Adopted, trial: RemedyTrial, finding: DesignFinding): Remedy => {
  const owner = adopted.get(trial)
  const remaining = remainingHarmOf(review, trial, finding)
  if (owner !== undefined) return { outcome: 'shared', finding: owner, remaining }
  adopted.set(trial, review.findings.indexOf(finding))
  const { days, requestsToStrike, damage, ...patch } = trial
  const cure = { ...patch, sideEffects: sideEffectsOf(review, trial), bounds: newBoundsOf(review, trial) }
  return { outcome: 'found', remaining, cure }
}

/**
 * A remedy for each finding, except for dependencies, which come last. The review's days must be complete. `onProgress`
 * gets the remedies so far.
 */
export function* findRemedies(
  review: FinishedReview,
  onProgress: (remedies: readonly Remedy[]) => void = () => {},
): Sliced<readonly Remedy[]> {
  const findings = review.findings.filter(({ kind }) => kind !== 'dependency')
  const search: RemedySearch = { ...review, knownLapses: new KnownLapses(review.own), trials: new Map() }
  const adopted: Adopted = new Map()
  const remedies: Remedy[] = []
  for (const finding of findings) {
    const suited = trialsFor(search, [finding])
    const best = yield* bestOf(search, yield* shortlistFor(search, adopted, finding, suited), finding)
    const tried = suited.map(({ says, damage }) => ({ says, damage }))
    remedies.push(best ? adopt(review, adopted, best, finding) : { outcome: 'none', tried })
    onProgress([...remedies])
  }
  // A finding without a remedy may be removed by that of a later one.
  for (const [index, finding] of findings.entries()) {
    const later = [...adopted].flatMap(([trial, owner]) => (owner > index ? trial : []))
    const best = remedies[index]?.outcome === 'none' ? yield* bestOf(search, later, finding) : undefined
    if (best) remedies[index] = adopt(review, adopted, best, finding)
  }
  return remedies
}
