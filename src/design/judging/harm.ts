// The harm that the judge can find. `explaining/` finds its cause.
import type { DataPromise } from '../reading/demands.ts'
import type { Machine } from '../reading/parts.ts'
import type { ListStep, ReadStep, Step } from '../reading/steps.ts'
import type { EnqueuedJob } from '../running/jobs.ts'
import type { RequestTrace, Span } from '../running/spans.ts'

/** A request was not served in time, or would not be if the load went on. */
export type Shortfall = { readonly trace: RequestTrace } & (
  | { readonly kind: 'unserved' }
  /** `step` is the one that the day's time limit is for, if it names one. `tookUs` is Infinity for never. */
  | { readonly kind: 'late'; readonly deadlineUs: number; readonly step: Step | undefined; readonly tookUs: number }
  /** `spans` are the calls to the overloaded part, and `last` is the last one that belongs to a counted request. */
  | { readonly kind: 'pile-up'; readonly spans: readonly Span[]; readonly last: Span }
  | { readonly kind: 'stuck-job'; readonly job: EnqueuedJob }
)

export interface StaleRead {
  readonly step: ReadStep
  /** The app server's call for that step. */
  readonly read: Span
  /** The first write that the answer lacks, which has been confirmed for `staleUs`. */
  readonly missed: RequestTrace
  readonly staleUs: number
  /** The write whose value the answer has. */
  readonly older: RequestTrace | undefined
}

/** A request for which a promise is broken. */
export type Breach = { readonly trace: RequestTrace; readonly promise: DataPromise } & (
  | { readonly kind: 'repeat'; readonly steps: readonly Step[] }
  /** A request that has done the `triggers` has to do one of the `wanted` steps too. */
  | { readonly kind: 'gap'; readonly wanted: readonly Step[]; readonly triggers: readonly Step[] }
  | { readonly kind: 'lost-item'; readonly step: ListStep; readonly machine: Machine }
  | {
      readonly kind: 'oversale'
      readonly step: ListStep
      /** The customer who was sold the same item. */
      readonly rival: RequestTrace | undefined
      readonly lastBuyer: RequestTrace | undefined
      readonly sold: number
      readonly stock: number
    }
  | ({ readonly kind: 'stale-read' } & StaleRead)
  | { readonly kind: 'early-answer'; readonly step: Step }
  | { readonly kind: 'too-many-deliveries'; readonly job: EnqueuedJob; readonly atMost: number }
  | { readonly kind: 'too-many-calls'; readonly step: Step; readonly calls: readonly Span[] }
)

export type Harm = Shortfall | Breach
