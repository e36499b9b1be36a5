// Why a request was not served, or why a promise about it was broken.

import type { Harm } from '../judging/harm.ts'
import type { Machine, Part } from '../reading/parts.ts'
import type { Step } from '../reading/steps.ts'
import type { Span, Stamp } from '../running/spans.ts'
import type { Mechanism } from './mechanisms.ts'

/** The kind of query that fills a database's queue, if one kind does. */
export type DominantQuery =
  { readonly kind: 'misses'; readonly cache: Part } | { readonly kind: 'retries'; readonly count: number }

/** What other requests did to bring about a harm. The calls of the harmed request do not show it. */
export type BackgroundFact = Stamp &
  (
    | {
        readonly kind: 'long-queue'
        readonly machine: Machine
        readonly length: number
        /** For how long the machine had worked without a break. */
        readonly busyUs: number
        readonly dominant: DominantQuery | null
      }
    | { readonly kind: 'slow-reads'; readonly server: Machine; readonly database: Part; readonly perReadUs: number }
    | { readonly kind: 'error' | 'lost-message'; readonly call: Span }
    | { readonly kind: 'poison-crashes'; readonly count: number }
  )

/** A form of a mechanism that its general explanation does not cover. */
export type SpecialCase =
  /** The server's workers wait for calls that need one of those workers. */
  | { readonly kind: 'circular-wait'; readonly server: Machine }
  /** The `guard` found a record that another app had saved, and took it for its own. */
  | { readonly kind: 'shared-record'; readonly guard: Step; readonly savedBy: Part; readonly skipped: Step }

export interface Diagnosis {
  readonly mechanism: Mechanism
  /** The part that failed, or whose data is duplicated, missing or out of date. */
  readonly part: Part
  /** The call at which it went wrong. */
  readonly span?: Span | undefined
  /** The step to look at, if it is not that of `span`. It can be another request's. */
  readonly step?: Step | null | undefined
  readonly background?: readonly BackgroundFact[]
  readonly specialCase?: SpecialCase | undefined
}

export interface DiagnosedHarm {
  readonly harm: Harm
  readonly cause: Diagnosis
}

export const atStep = (mechanism: Mechanism, step: Step): Diagnosis => ({ mechanism, part: step.target, step })
