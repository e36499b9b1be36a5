// The work that a request leaves in queues, read from its spans.

import { groupBy } from '#/engine/kernel/group-by.ts'
import { NOTE_TEXTS } from '#/engine/kernel/trace-texts.ts'
import type { EnqueueStep } from '../reading/steps.ts'
import { answerOf, noteOf, type RequestTrace, type Span, type SpanNote, type Stamp } from './spans.ts'

/** The work that one `enqueue` left for one app. If the request was repeated, several messages stand for it. */
export interface EnqueuedJob {
  readonly step: EnqueueStep
  readonly consumer: string
  readonly queued: Stamp
  readonly deliveries: readonly Span[]
  /** When a worker first finished it; null if none did. */
  readonly done: Stamp | null
  readonly deadLetter: SpanNote | undefined
}

/** Whether a delivery went to a crashed consumer, so that the queue does not count it towards its limit. */
export const isUncountedDelivery = ({ from: { part }, loss, arrived, timedOut }: Span): boolean =>
  part.kind === 'queue' && part.maxDeliveries !== null && loss?.reason === 'receiver-down' && !arrived && !timedOut

export const jobsOf = ({ spans }: RequestTrace): readonly EnqueuedJob[] => {
  const accepted = spans.filter(span => span.to.part.kind === 'queue' && answerOf(span) === 'ok')
  return [...groupBy(accepted, ({ step }) => step as EnqueueStep)].flatMap(([step, [first]]) =>
    step.at.consumers.map(consumer => {
      const deliveries = spans.filter(
        span =>
          span.kind === 'delivery' &&
          span.step === step &&
          span.to.part.name === consumer &&
          !isUncountedDelivery(span),
      )
      const [done = null] = deliveries.flatMap(({ answer }) => answer?.sent ?? []).sort((a, b) => a.index - b.index)
      const deadLetter = deliveries.map(span => noteOf(span, NOTE_TEXTS.deadLetter)).find(note => note !== undefined)
      return { step, consumer, queued: first.finished as Stamp, deliveries, done, deadLetter }
    }),
  )
}

export const isInJob = (span: Span): boolean =>
  span.kind === 'delivery' || span.from.part.kind === 'relay' || (span.parent !== null && isInJob(span.parent))
