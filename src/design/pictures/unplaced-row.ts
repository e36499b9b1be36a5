import type { SequenceArrow, SequenceLink, SequenceMark } from '#/engine/pictures/shapes/sequence.ts'
import type { Participant } from '../explaining/excerpt.ts'
import type { Machine } from '../reading/parts.ts'
import type { Step } from '../reading/steps.ts'
import type { Span, Stamp } from '../running/spans.ts'

/** Whoever has a lane. Each customer has their own, even if two share a device. */
export type Actor = Machine | Participant

interface Arrow {
  readonly kind: SequenceArrow['kind']
  readonly from: Actor
  readonly to: Actor
  readonly isLost: boolean
  /** Whether the row stands at the time at which the message arrives, and not that at which it leaves. */
  readonly isArrival: boolean
}

interface Mark {
  readonly kind: SequenceMark['kind']
  readonly at: Actor
}

interface LinkChange {
  readonly kind: SequenceLink['kind']
  readonly from: Actor
  readonly to: Actor
}

interface Labelled {
  readonly stamp: Stamp
  readonly label: string
}

/** A call, its answer, or something that happened to it. */
export type CallRow = Labelled &
  (Arrow | Mark) & { readonly about: 'call'; readonly participant: Participant; readonly span: Span }

/** The data of a step is stored on a machine. If it is `dropped`, it never gets there, or is discarded. */
export type StoreRow = Labelled &
  (Arrow | Mark) & { readonly about: 'stored' | 'dropped'; readonly participant: Participant; readonly step: Step }

export type FaultRow = Labelled & (Mark | LinkChange) & { readonly about: 'fault' }

/** A row of a sequence diagram, before its lanes and its clock are known. */
export type UnplacedRow = CallRow | StoreRow | FaultRow

export const actorsOf = (row: UnplacedRow): readonly Actor[] => ('at' in row ? [row.at] : [row.from, row.to])
