import { assertNever } from '#/engine/kernel/assert-never.ts'
import { groupBy } from '#/engine/kernel/group-by.ts'
import { formatCount } from '#/engine/kernel/plural.ts'
import { formatMilliseconds, formatSeconds } from '#/engine/kernel/time.ts'
import { capitalise } from '#/engine/lab/story/sentence.ts'
import type { DesignPlan } from '../reading/plan.ts'
import { isAboutEffects } from './calls-to-tell.ts'
import type { BackgroundFact, DominantQuery } from './diagnosis.ts'
import { type Excerpt, firstUsOf } from './excerpt.ts'
import { faultEventsOf } from './fault-events.ts'
import { momentAt, type StoryMoment } from './perspective.ts'
import { tellCalls } from './tell-calls.ts'
import { tellEnding } from './tell-ending.ts'
import { tellFault } from './tell-faults.ts'

/** An excerpt in words. */
export interface RequestStory {
  readonly customer: string
  readonly request: string
  /** When the first of its requests was sent. A fault that still matters can come before that. */
  readonly sentUs: number
  readonly moments: readonly StoryMoment[]
  /** What is wrong in the end, or what the stores and providers hold; empty if the request leaves nothing behind. */
  readonly ending: string
}

const tellDominant = (dominant: DominantQuery): string =>
  dominant.kind === 'misses' ? `mostly misses from ${dominant.cache.called}` : `of which ${dominant.count} are retries`

const tellBackground = (fact: BackgroundFact): string => {
  switch (fact.kind) {
    case 'long-queue': {
      const { machine, busyUs, length, dominant } = fact
      const strain = busyUs < 1_000_000 ? '' : `has had no break for ${(busyUs / 1_000_000).toFixed(1)} s, and `
      const text = `${machine.id} ${strain}has a queue of ${formatCount(length, 'query', 'queries')}`
      return dominant ? `${text}, ${tellDominant(dominant)}` : text
    }
    case 'slow-reads':
      return `lately, each read from ${fact.database.called} has kept a worker of ${fact.server.id} waiting for ${Math.round(fact.perReadUs / 1000)} ms`
    case 'error':
      return `${fact.call.to.part.called} answers another request with an error`
    case 'lost-message':
      return `a message between ${fact.call.from.id} and ${fact.call.to.part.called} is lost, and another request keeps its worker`
    case 'poison-crashes':
      return `the poison job has caused ${formatCount(fact.count, 'crash', 'crashes')} since the day began, and this job is still in the queue`
    default:
      return assertNever(fact)
  }
}

/** One event can give the same sentence twice, as when a replica applies its log again. */
const withoutRepeats = (moments: readonly StoryMoment[]): readonly StoryMoment[] =>
  [...groupBy(moments, ({ index, text }) => `${index} ${text}`).values()].map(([moment]) => moment)

/** Capitalises the text, unless it begins with a part's name, which keeps the spelling of the file. */
const asSentence = ({ parts }: DesignPlan, text: string): string => {
  const [first = ''] = text.split(' ')
  return parts.get(first)?.called === first ? text : capitalise(text)
}

export const storyOf = (excerpt: Excerpt): RequestStory => {
  const { run, breach, cause, participants, lastUs } = excerpt
  const calls = participants
    .flatMap(participant => tellCalls({ ...participant, excerpt }))
    .filter(({ atUs }) => isAboutEffects(breach) || atUs <= lastUs)
  const faults = faultEventsOf(excerpt, Math.max(lastUs, ...calls.map(({ atUs }) => atUs)))
  const moments = [
    ...(cause?.background ?? []).flatMap(fact => momentAt(fact, tellBackground(fact))),
    ...calls,
    ...faults.flatMap(event => momentAt(event, tellFault(event))),
  ].sort((a, b) => a.atUs - b.atUs || a.index - b.index)
  const [{ customer, trace }] = participants
  return {
    customer,
    request: trace.request.name,
    sentUs: firstUsOf(excerpt),
    moments: withoutRepeats(moments).map(moment => ({ ...moment, text: asSentence(run.plan, moment.text) })),
    ending: tellEnding(excerpt),
  }
}

/** Formats a time of the run for a story: from its first request, and in milliseconds if it lasts under a second. */
export const clockOf = ({ moments, sentUs }: RequestStory): ((atUs: number) => string) => {
  const isBrief = moments.every(({ atUs }) => atUs >= sentUs && atUs - sentUs < 999_000)
  return atUs => {
    const us = atUs - sentUs
    // Rounding first avoids `-0.0`.
    return isBrief ? formatMilliseconds(us / 1000) : formatSeconds(100 * Math.round(us / 100_000))
  }
}
