// Why a request was not served, or why a promise about it was broken.

import type { DataPromise } from '../reading/demands.ts'
import type { Part, Step } from '../reading/plan.ts'
import type { RequestTrace, Span, Stamp } from '../running/spans.ts'
import type { Mechanism } from './mechanisms.ts'

/** A sentence of a story. */
export interface StampedSentence extends Stamp {
  readonly text: string
}

export interface Diagnosis {
  readonly mechanism: Mechanism
  /** The part that failed, or that holds too much, too little or something old. */
  readonly part: Part
  /** The call at which it went wrong. */
  readonly span?: Span | undefined
  /** The step to look at, if it is not that of `span`. It can be another request's. */
  readonly step?: Step | null | undefined
  /** What the mass of other requests did to bring this about. */
  readonly background?: readonly StampedSentence[]
  /** What is wrong in the end, in a sentence. By default, a story lists what the stores and providers hold. */
  readonly ending?: (customer: string) => string
}

export interface DiagnosedHarm extends Diagnosis {
  readonly trace: RequestTrace
  /** Undefined if the request was not served. */
  readonly promise?: DataPromise
  /** The other requests without which it would not have happened. Finding them can take a pass over all requests. */
  readonly others?: () => readonly RequestTrace[]
  /** For a read that was out of date: the first write that it lacked. */
  readonly stale?: { readonly missed: RequestTrace }
}

/** By name, in the order in which they are tried. A rule that does not apply gives no diagnosis. */
export type Rules<Evidence> = {
  readonly [name: string]: (evidence: Evidence) => Diagnosis | false | null | undefined
}

export const firstCause = <Evidence>(rules: Rules<Evidence>, evidence: Evidence): Diagnosis | undefined => {
  for (const rule of Object.values(rules)) {
    const cause = rule(evidence)
    if (cause) return cause
  }
  return undefined
}

export const atStep = (mechanism: Mechanism, step: Step): Diagnosis => ({ mechanism, part: step.target, step })
