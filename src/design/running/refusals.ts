// The calls that were declined or found a stock sold out. Neither counts as a failure.

import { NOTE_TEXTS } from '#/engine/kernel/trace-texts.ts'
import type { Part } from '../reading/parts.ts'
import { carrierOf, type Step, withAction } from '../reading/steps.ts'
import { answerOf, notesOf, type RequestTrace, type Span, type Stamp } from './spans.ts'

export interface RefusedCall extends Stamp {
  readonly kind: 'declined' | 'sold-out'
  readonly part: Part
  readonly step: Step
}

/** What ended a request or one of its jobs early, by declining a call or having no item left. */
export const refusalsOf = (trace: RequestTrace): readonly RefusedCall[] => {
  const declines = trace.spans.flatMap((span): RefusedCall | [] =>
    span.step?.action === 'call' && span.answer !== null && answerOf(span) === 'declined'
      ? { ...span.answer.sent, kind: 'declined', part: span.to.part, step: span.step }
      : [],
  )
  const sellOuts = withAction(trace.request.allSteps, 'take').flatMap((step): RefusedCall | [] => {
    const seen = notesOf(trace, NOTE_TEXTS.seesList).findLast(({ data }) => data.name === step.name)
    const readers = carrierOf(step) === step ? [step] : (carrierOf(step).parent?.steps ?? [])
    const isOwn = (span: Span): boolean =>
      span.returned?.index === seen?.index && readers.some(each => each === span.step)
    return seen?.data.left === 0 && trace.spans.some(isOwn)
      ? { atUs: seen.atUs, index: seen.index, kind: 'sold-out', part: step.at, step }
      : []
  })
  return [...declines, ...sellOuts]
}
