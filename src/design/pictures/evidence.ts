// The figures that show a mechanism at work at one moment.
import { formatCount } from '#/engine/kernel/plural.ts'
import type { SystemShape } from '#/engine/pictures/shapes/system.ts'
import { isRetry } from '../explaining/direct-causes.ts'
import type { Excerpt } from '../explaining/excerpt.ts'
import type { Part } from '../reading/parts.ts'
import { partOf } from '../reading/plan.ts'
import { spansToPart } from '../running/observations.ts'
import { outcomeOf, type Span } from '../running/spans.ts'
import { recentSpansTo, solePlaceOf } from './running-system.ts'

interface Evidence {
  readonly count: number
  /** For the wire. Its width is the same for any count below 1,000. */
  readonly label: string
  readonly sentence: string
}

/** Whether the worker that serves a call is waiting for this part, or pausing before it asks that part again. */
const isBlockedBy = (part: Part, { started, finished, children }: Span, atUs: number): boolean => {
  const latest = children.findLast(({ sent }) => sent.atUs <= atUs)
  const isAnswered = latest !== undefined && outcomeOf(latest) === 'ok' && (latest.returned?.atUs ?? 0) <= atUs
  return started !== null && (finished?.atUs ?? 0) > atUs && latest?.to.part === part && !isAnswered
}

const evidence = (name: string, count: number, sentence: string): Evidence => ({
  count,
  label: `${name}:${`${count}`.padStart(3)}`,
  sentence,
})

/** On a wire into the blamed part. Undefined if the load of that part is evidence enough. */
export const evidenceOf = ({ run, cause }: Excerpt, from: Part, part: Part, atUs: number): Evidence | undefined => {
  const recent = (): readonly Span[] => recentSpansTo(run, part, atUs).filter(span => span.from.part === from)
  switch (cause?.mechanism) {
    case 'stampede': {
      if (from.kind !== 'cache') return undefined
      const misses = recent().filter(({ call }) => call.kind === 'read').length
      const reads = `${formatCount(misses, 'read misses', 'reads miss')} ${from.called}`
      const go = misses === 1 ? 'goes' : 'go'
      return evidence('misses', misses, `In one second, ${reads} and ${go} to ${part.called}.`)
    }
    case 'retry-storm': {
      const count = recent().filter(isRetry).length
      const retries = formatCount(count, 'retry', 'retries')
      return evidence('retries', count, `In one second, ${part.called} is sent ${retries}.`)
    }
    case 'workers-blocked':
    case 'outage-spreads':
    case 'long-timeout':
    case 'slow-optional': {
      if (from.kind !== 'app') return undefined
      const servers = spansToPart(run, from).flatMap(span => (isBlockedBy(part, span, atUs) ? span.to : []))
      const count = servers.length
      const place = solePlaceOf(servers)
      const total = from.workers * from.machines.filter(each => !place || each.place === servers[0]?.place).length
      const share = count === total && total > 1 ? 'All' : `${count} of the`
      const workers = `${share} ${formatCount(total, 'worker')} of ${from.name}${place ? ` in ${place}` : ''}`
      return evidence('blocked', count, `${workers} ${count === 1 ? 'is' : 'are'} waiting for ${part.called}.`)
    }
    default:
      return undefined
  }
}

/** Below this, "1.0 times its capacity" would not sound like too much. */
const NOTABLE_OVERLOAD = 1.05

/** What the diagram of that moment shows of the cause, in a sentence. Undefined if it has no figure for it. */
export const findingOf = (excerpt: Excerpt, { parts, wires }: SystemShape, atUs: number): string | undefined => {
  const { run, cause } = excerpt
  if (cause === null) return undefined
  const wire = wires.find(({ isEvidence }) => isEvidence)
  if (wire) return evidenceOf(excerpt, partOf(run.plan, wire.from), cause.part, atUs)?.sentence
  const { load = 0, loadIn } = parts.find(({ mark }) => mark === 'fault') ?? {}
  if (load < NOTABLE_OVERLOAD) return undefined
  return `The load on ${cause.part.called}${loadIn ? ` in ${loadIn}` : ''} is ${Number(load.toFixed(1))} times what it can handle.`
}
