// The last sentence of a story, which says what is wrong in the end.
import { assertNever } from '#/engine/kernel/assert-never.ts'
import { groupBy } from '#/engine/kernel/group-by.ts'
import { joinWithAnd } from '#/engine/kernel/join-words.ts'
import { formatCount } from '#/engine/kernel/plural.ts'
import { formatDuration, formatSeconds } from '#/engine/kernel/time.ts'
import { NOTE_TEXTS } from '#/engine/kernel/trace-texts.ts'
import { workerSecondsOf } from '../judging/backlogs.ts'
import type { Harm } from '../judging/harm.ts'
import { isEffect } from '../reading/effects.ts'
import { undosOf } from '../reading/plan.ts'
import type { Step } from '../reading/steps.ts'
import { countHeld, staysUndone } from '../running/holdings.ts'
import { jobsOf } from '../running/jobs.ts'
import { chainTo, noteOf, type Span } from '../running/spans.ts'
import type { SpecialCase } from './diagnosis.ts'
import { NOTABLE_US } from './direct-causes.ts'
import type { Excerpt } from './excerpt.ts'

type HarmOfKind<Kind extends Harm['kind']> = Extract<Harm, { kind: Kind }>

/** Null unless the story is about a job that never ends. */
const tellStall = ({ run, breach, cause, participants: [{ trace }] }: Excerpt): string | null => {
  const job = run.ending === 'stalled' && jobsOf(trace).find(({ done, deadLetter }) => !done && !deadLetter)
  if (!job || (breach && cause?.mechanism !== 'stuck-job')) return null
  return job.deliveries.length > 0
    ? 'The job goes on failing for as long as its queue delivers it.'
    : 'The job never gets its turn, because the jobs before it go on failing.'
}

const hasWaited = (span: Span): boolean =>
  span.kind === 'call'
    ? noteOf(span, NOTE_TEXTS.noFreeWorker) !== undefined
    : span.sent.atUs - (span.parent?.finished?.atUs ?? span.sent.atUs) > NOTABLE_US

/** If the run was too short for the workers to run out, this says why they would. */
const tellForecast = ({ spans, last }: HarmOfKind<'pile-up'>): string | null => {
  if (last.to.part.kind !== 'app' || spans.some(hasWaited)) return null
  const time = formatDuration(Number((1000 * workerSecondsOf(last)).toPrecision(3)))
  const work = last.kind === 'call' ? 'request' : 'job'
  return `Nothing has had to wait here yet, but each ${work} like this keeps a worker busy for ${time}, so the workers run out.`
}

const tellStaleRead = ({ promise, step, staleUs, trace }: HarmOfKind<'stale-read'>, customer: string): string => {
  if ('freshMs' in promise) {
    const roundedUpMs = staleUs < 1e6 ? Math.ceil(staleUs / 1000) : 100 * Math.ceil(staleUs / 1e5)
    return `That answer had been out of date for ${formatDuration(roundedUpMs)}.`
  }
  const { name, record } = step
  if (!record) return `${customer} sees the ${name} as it was before this ${trace.request.name}.`
  return `${customer} finds no ${name}, ${staleUs < 0 ? 'because it is read before it is saved' : 'although it has been confirmed'}.`
}

const tellExcessCalls = ({ trace, step, calls }: HarmOfKind<'too-many-calls'>, customer: string): string => {
  const retriers = new Set(calls.flatMap(chainTo).flatMap(({ retry, from }) => (retry > 0 ? from.part.name : [])))
  const retries = retriers.size === 0 ? '' : `, with retries by ${joinWithAnd([...retriers].reverse())}`
  return `${customer}'s ${trace.request.name} caused ${calls.length} calls to ${step.target.called}${retries}.`
}

/** Null if the harm has no ending of its own. */
const tellHarm = (harm: Harm, customer: string): string | null => {
  switch (harm.kind) {
    case 'unserved':
    case 'stuck-job':
    case 'repeat':
      return null
    case 'late': {
      const { step, tookUs } = harm
      const fate = Number.isFinite(tookUs) ? `was done after ${formatSeconds(tookUs / 1000)}` : 'was never done'
      return step ? `${customer}'s ${step.name} ${fate}.` : null
    }
    case 'pile-up':
      return tellForecast(harm)
    case 'gap': {
      const [done] = harm.triggers
      const [missing] = harm.wanted
      if (done?.action !== 'take' || missing === undefined) return null
      return `In the end one ${done.name} is taken for ${customer}, but ${missing.target.called} has no ${missing.name}.`
    }
    case 'lost-item':
      return `In the end the ${harm.step.name} in ${harm.machine.id} lacks ${customer}'s item.`
    case 'oversale': {
      const buyers = formatCount(harm.sold, 'customer has', 'customers have')
      return `In the end ${buyers} a confirmation, for ${formatCount(harm.stock, harm.step.name)}.`
    }
    case 'stale-read':
      return tellStaleRead(harm, customer)
    case 'early-answer': {
      const { name, action, target, isAwaited } = harm.step
      const work = `the ${name} ${action === 'read' ? 'from' : 'at'} ${target.called}`
      return `The answer to ${customer} ${isAwaited ? 'went out without' : 'did not wait for'} ${work}.`
    }
    case 'too-many-deliveries':
      return `The job for ${customer}'s ${harm.trace.request.name} was delivered more than ${harm.atMost} times.`
    case 'too-many-calls':
      return tellExcessCalls(harm, customer)
    default:
      return assertNever(harm)
  }
}

const tellSpecialCase = (special: SpecialCase): string => {
  if (special.kind === 'circular-wait')
    return `The workers of ${special.server.id} wait for calls that themselves need one of its workers.`
  const { guard, savedBy, skipped } = special
  return `The ${guard.name} was saved by ${savedBy.called}, but ${guard.runner.called} took it for its own, and skipped the ${skipped.name}.`
}

/** How many records or executions the request's steps of one name have left at one part. */
interface Tally {
  readonly steps: readonly [Step, ...Step[]]
  readonly count: number
}

/** Of a request with more effects than this, only those that are promised or repeated are told. */
const MAX_TALLIES_TOLD = 3

const talliesToTell = ({ run, breach, promisedNames, participants: [{ trace }] }: Excerpt): readonly Tally[] => {
  const effects = trace.request.allSteps.filter(
    step => isEffect(step) && (step.action !== 'invoke' || promisedNames.includes(step.name)),
  )
  const wantedName = breach && 'has' in breach.promise ? breach.promise.has : null
  const tallies = [...groupBy(effects, ({ name, target }) => `${name} ${target.name}`).values()]
    .map(steps => ({ steps, count: countHeld(run, trace, steps) }))
    .filter(({ steps, count }) => count > 0 || steps.some(step => !step.isFallback || step.name === wantedName))
  if (breach === null && tallies.length <= MAX_TALLIES_TOLD) return tallies
  return tallies.filter(({ steps, count }) => count > 1 || promisedNames.includes(steps[0].name))
}

const tellTally = ({ run, participants: [{ trace }] }: Excerpt, { steps, count }: Tally): string => {
  const [{ name }] = steps
  if (count > 0) return formatCount(count, name)
  const undone = steps.find(step => staysUndone(run, trace, step))
  return undone ? `no ${name} left after the ${undosOf(run.plan, undone)[0]?.undoes?.called}` : `no ${name}`
}

const tellHoldings = (excerpt: Excerpt): string => {
  const clauses = [...groupBy(talliesToTell(excerpt), ({ steps }) => steps[0].target)].map(
    ([{ called }, tallies]) => `${called} has ${joinWithAnd(tallies.map(tally => tellTally(excerpt, tally)))}`,
  )
  const last = clauses.pop()
  if (last === undefined) return ''
  return clauses.length === 0 ? `In the end ${last}.` : `In the end ${clauses.join(', ')}, and ${last}.`
}

/** Unless the harm has an ending of its own, it lists what the stores and providers hold. Empty if that is nothing. */
export const tellEnding = (excerpt: Excerpt): string => {
  const { harm, cause, participants } = excerpt
  return (
    tellStall(excerpt) ??
    (harm && tellHarm(harm, participants[0].customer)) ??
    (cause?.specialCase ? tellSpecialCase(cause.specialCase) : tellHoldings(excerpt))
  )
}
