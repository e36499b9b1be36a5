// Many days show the same flaw. A finding is one cause, with all the harm that it did.

import type { Example } from '#/design/explaining/day-result.ts'
import type { Mechanism } from '#/design/explaining/mechanisms.ts'
import { CALM_DAY_ID, PEAK_DAY_ID } from '#/design/faults/derived-days.ts'
import type { DataPromise } from '#/design/reading/demands.ts'
import { partOf } from '#/design/reading/plan.ts'
import { planOf } from '#/design/reading/resolve-plan.ts'
import { groupBy } from '#/engine/kernel/group-by.ts'
import type { OwnDesign } from './own-design.ts'
import type { ReviewedDay } from './review-design.ts'

export interface DesignFinding {
  /** The same for a cause before and after a change. */
  readonly key: string
  /** A `dependency` covers all the ways in which a whole part can be out of reach. */
  readonly kind: 'breach' | 'shortfall' | 'dependency'
  readonly promises: readonly DataPromise[]
  /** The kinds of request that came to harm. */
  readonly requests: readonly string[]
  readonly days: readonly ReviewedDay[]
  readonly examples: readonly Example[]
  /** The example of the calm day, or else the one with the shortest story. */
  readonly example: Example
  /** The day of that example. */
  readonly replayed: ReviewedDay
}

const OUT_OF_REACH: readonly Mechanism[] = ['errors', 'partitioned', 'replica-cut-off', 'broken-server']

const kindOf = ({ design }: OwnDesign, { promise, mechanism, part, scenario }: Example): DesignFinding['kind'] => {
  if (promise !== null) return 'breach'
  const { machines } = partOf(planOf(design), part)
  if (mechanism === 'failed-health-checks' && scenario.day.faults?.some(fault => 'cut' in fault)) return 'dependency'
  return OUT_OF_REACH.includes(mechanism) || (mechanism === 'machine-down' && machines.length === 1)
    ? 'dependency'
    : 'shortfall'
}

export const keyOfFinding = (own: OwnDesign, example: Example): string => {
  const kind = kindOf(own, example)
  const { mechanism, part } = example
  if (kind === 'dependency') return `${kind} ${part}`
  // A client that retries without a key is one flaw, however many parts repeat their work for it.
  return mechanism === 'retry-without-key' ? `${kind} ${mechanism}` : `${kind} ${mechanism} ${part}`
}

/** Findings that differ only in their part are told as one. */
export const topicOf = ({ kind, example }: DesignFinding): string =>
  kind === 'dependency' ? kind : `${kind} ${example.mechanism}`

/** What fails without any fault comes first, and harm to data before harm to availability. */
const rankOf = ({ kind, days }: DesignFinding): number => {
  const ids = days.map(({ id }) => id)
  if (kind === 'dependency') return 4
  if (ids.includes(CALM_DAY_ID)) return 0
  if (kind === 'breach') return 1
  return ids.includes(PEAK_DAY_ID) ? 2 : 3
}

interface Occurrence {
  readonly example: Example
  readonly day: ReviewedDay
}

/** The kinds of request that missed their share on that day, mainly for the example's cause. */
const requestsLeftShort = ({ example, day }: Occurrence): readonly string[] =>
  day.result.shares
    .filter(
      ({ passes, causes: [main] }) => !passes && main?.mechanism === example.mechanism && main.part === example.part,
    )
    .map(({ request }) => request)

const findingOf = (own: OwnDesign, key: string, occurrences: readonly Occurrence[]): DesignFinding => {
  const lengthOf = ({ example }: Occurrence): number => example.story.moments.length
  const shortest = occurrences.reduce((best, next) => (lengthOf(next) < lengthOf(best) ? next : best))
  const { example, day } = occurrences.find(each => each.day.id === CALM_DAY_ID) ?? shortest
  const examples = occurrences.map(each => each.example)
  const leftShort = example.promise ? [] : occurrences.flatMap(requestsLeftShort)
  return {
    key,
    kind: kindOf(own, example),
    promises: own.promises.filter(promise => examples.some(each => each.promise === promise)),
    requests: [...new Set([...examples.map(({ request }) => request), ...leftShort])],
    days: [...new Set(occurrences.map(each => each.day))],
    examples,
    example,
    replayed: day,
  }
}

/** The worst first. */
export const findingsOf = (own: OwnDesign, days: readonly ReviewedDay[]): readonly DesignFinding[] => {
  const occurrences = days.flatMap(day => day.result.examples.map(example => ({ example, day })))
  return [...groupBy(occurrences, ({ example }) => keyOfFinding(own, example))]
    .map(([key, group]) => findingOf(own, key, group))
    .sort((a, b) => rankOf(a) - rankOf(b) || b.days.length - a.days.length)
}

export const servesTooFew = ({ result }: ReviewedDay): boolean => result.shares.some(({ passes }) => !passes)
