// What follows from the learner's faults, and why. `tell-effect.ts` has the words.

import type { FindingName } from '#/engine/check/finding.ts'
import type { Cause } from '#/engine/faults/reasons/causes.ts'
import type { Absorbed, Twice } from '#/engine/faults/reasons/facts.ts'
import type { Flight } from '#/engine/faults/reasons/traffic.ts'
import type { NodeId, RequestId } from '#/engine/kernel/ids.ts'
import type { Operation } from '#/engine/kernel/operation.ts'
import type { StoryLine } from '#/engine/lab/story/story.ts'

/**
 * What an account can show of a fault, beginning with what teaches most.
 *
 * - `harm`: a request fails, waits or gets another answer, or a detector finds something new.
 * - `takeover`: a machine takes over, or takes another for dead.
 * - `survival`: a request is served, although it would have used what is broken.
 * - `change`: a machine misses something, or a request that fails anyway fails for another reason.
 * - `unneeded`: the requests never come near what is broken.
 * - `unexplained`: there is harm, but no rule finds its reason.
 * - `none`: everything ends as it does without the fault.
 */
export const IMPACTS = ['harm', 'takeover', 'survival', 'change', 'unneeded', 'unexplained', 'none'] as const
export type Impact = (typeof IMPACTS)[number]

/** How one of the learner's faults stops a message. */
export type OwnObstacle =
  { readonly kind: 'dead'; readonly node: NodeId } | { readonly kind: 'cut' | 'dropped'; readonly message: Flight }

/** All that the learner has broken. */
export type Breakage = { readonly kind: 'kill'; readonly node: NodeId } | { readonly kind: 'cut' | 'drop' | 'several' }

export type Survival =
  | Extract<Absorbed, { kind: 'enough' }>
  /** `next` is the try that was answered. */
  | { readonly kind: 'retried'; readonly lost: Flight; readonly next: Flight }
  /** A later message like the lost one has arrived. */
  | { readonly kind: 'superseded'; readonly next: Flight }
  /** `node` has won an election without the vote of `spare`, in the event `index`. */
  | { readonly kind: 'elected'; readonly node: NodeId; readonly spare: NodeId; readonly index: number }
  /** The sender of `next` never tried the machine that it asks in the unbroken run. */
  | { readonly kind: 'rerouted'; readonly next: Flight; readonly avoided: NodeId; readonly isSuspected: boolean }
  /** `node` answered without a word from `spare`. It either `gave up` waiting for one, or never waited. */
  | {
      readonly kind: 'gave up' | 'not awaited' | 'cached' | 'own copy'
      readonly node: NodeId
      readonly spare: NodeId
    }

/** How a request that has failed looks to its client. */
export type FailureKind = 'refused' | 'an error' | 'no answer'

export type FaultEffect = {
  readonly impact: Impact
} /** It has no words, because the reason for a failure stands under the narrator's line. */ & (
  | { readonly kind: 'failure' }
  | { readonly kind: 'waiting'; readonly ops: readonly [Operation, ...Operation[]]; readonly cause: Cause | undefined }
  /** The unbroken run has the same failure or finding. A request `isTouched` if it has met the fault. */
  | {
      readonly kind: 'anyway'
      readonly subject: RequestId | FindingName
      readonly isTouched: boolean
      /** How the request fails in the unbroken run, if it fails in another way there. */
      readonly usualFailure?: FailureKind
      readonly breakage: Breakage
    }
  /** How many of a crowd's requests have failed since the first fault, and how many do in the unbroken run. */
  | { readonly kind: 'tally'; readonly count: number; readonly anyway: number; readonly breakage: Breakage }
  /** `node` has not applied a write that it has applied by then in the unbroken run. */
  | {
      readonly kind: 'lacks'
      readonly node: NodeId
      readonly write: Operation
      readonly hasHeardOfIt: boolean
      readonly obstacle: OwnObstacle
    }
  /** In spite of the fault, `message` brings its receiver the write that it has missed. */
  | { readonly kind: 'made up'; readonly message: Flight }
  /** `step` is a line of the unbroken story. */
  | {
      readonly kind: 'missed step'
      readonly step: StoryLine
      readonly obstacle: OwnObstacle
      readonly breakage: Breakage
    }
  /** A machine decides otherwise than in the unbroken run, where it has got `message`. */
  | { readonly kind: 'uninformed'; readonly message: Flight; readonly obstacle: OwnObstacle }
  /** `node` has not heard from `peer`, and reacts. `obstacle` is what has kept `peer` from being heard. */
  | {
      readonly kind: 'silence'
      readonly node: NodeId
      readonly peer: NodeId
      readonly lengthUs: number
      readonly reaction: 'election' | 'suspicion' | 'other'
      /** A `later takeover` comes only after further elections. */
      readonly result: 'takeover' | 'later takeover' | 'no majority' | 'open'
      /** It may have crashed in the story, beside the learner's cut or drop. */
      readonly isPeerDown: boolean
      readonly obstacle: OwnObstacle
    }
  /** `message` restarts the TTL of its receiver's entry for `node`, which the learner has killed. */
  | { readonly kind: 'hearsay'; readonly node: NodeId; readonly message: Flight }
  /** A leader carries on, because it cannot hear its successor. */
  | { readonly kind: 'unaware'; readonly node: NodeId; readonly successor: NodeId }
  /** Only because of the fault is `op` still open when `node` freezes. */
  | { readonly kind: 'delayed'; readonly op: Operation; readonly node: NodeId; readonly obstacle: OwnObstacle }
  /** The unbroken run has `count` elections in the same time. */
  | { readonly kind: 'restless'; readonly count: number; readonly breakage: Breakage }
  /** `message` is lost at a link that the learner has cut, but that is cut in the unbroken run too. */
  | { readonly kind: 'cut anyway'; readonly message: Flight }
  | { readonly kind: 'twice'; readonly facts: Twice }
  /** Without `op`, it is the machines' own work that has gone on. */
  | { readonly kind: 'survived'; readonly op: Operation | undefined; readonly how: Survival }
  | { readonly kind: 'unneeded'; readonly ops: readonly Operation[]; readonly breakage: Breakage }
)

/** `index` is that of the event after which it is told. */
export interface EffectFact {
  readonly kind: 'effect'
  readonly index: number
  readonly effect: FaultEffect
}

export const effectAt = (index: number, effect: FaultEffect): EffectFact => ({ kind: 'effect', index, effect })
