import { formatDuration, HOUR_MS, MINUTE_MS, SECOND_MS } from '#/engine/kernel/time.ts'
import type { LongFault } from '../faults/scenario.ts'
import { partOf } from '../reading/plan.ts'
import { planOf } from '../reading/resolve-plan.ts'
import type { Design } from '../reading/schema.ts'
import type { Bound, Example } from './day-result.ts'
import { mechanismTextsOf } from './mechanisms.ts'
import { lowerFirst } from './names.ts'

/** `90 s`, `9 min 30 s`, `2 h 5 min`. It rounds down, so that it promises no more than was run. */
export const formatBound = ({ holdsMs }: Bound): string => {
  if (holdsMs < 2 * MINUTE_MS) return formatDuration(holdsMs)
  const counts = [
    [holdsMs / HOUR_MS, 'h'],
    [(holdsMs % HOUR_MS) / MINUTE_MS, 'min'],
    [holdsMs < HOUR_MS ? (holdsMs % MINUTE_MS) / SECOND_MS : 0, 's'],
  ] as const
  return counts.flatMap(([count, unit]) => (count >= 1 ? `${Math.floor(count)} ${unit}` : [])).join(' ')
}

/** What happens beyond the bound, in a sentence. */
export const describeBeyond = (design: Design, { fault, cause }: Bound): string => {
  if (cause === null)
    return `If ${fault.about} for longer, a limit in the file may run out and break it, which takes too long to simulate.`
  const name = lowerFirst(mechanismTextsOf(design, cause).name)
  return `If ${fault.about} for longer, ${name} (${partOf(planOf(design), cause.part).called}) breaks it.`
}

/** `subject` names the promise. */
export const describeLength = (bound: Bound, subject: string): string =>
  `${subject} holds ${bound.cause ? 'only ' : ''}through faults of up to ${formatBound(bound)}.`

export const describeBound = (design: Design, bound: Bound, subject: string): string =>
  `${describeLength(bound, subject)} ${describeBeyond(design, bound)}`

export const shortestBoundOf = (bounds: readonly Bound[]): Bound | undefined =>
  bounds.toSorted((a, b) => a.holdsMs - b.holdsMs)[0]

/** Undefined unless one of the examples took a long fault. */
export const shortestFaultOf = (examples: readonly Pick<Example, 'scenario'>[]): LongFault | undefined =>
  examples.flatMap(({ scenario }) => scenario.longFault ?? []).sort((a, b) => a.forMs - b.forMs)[0]

export const describeLongFault = ({ about, forMs, day }: LongFault): string =>
  `A fault of ${formatDuration(forMs)} is long enough: ${about}, as on ${day}.`
