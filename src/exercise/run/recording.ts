import type { NodeStatus } from '../../kernel/trace.ts'

/** A message on the map. One that is lost has no arrival. */
export interface Trip {
  readonly from: string
  readonly to: string
  readonly word: string
  readonly sentUs: number
  readonly arrivesUs: number | null
}

/** A sentence of the story. */
export interface Step {
  readonly atUs: number
  readonly kind: 'machine' | 'fault' | 'finding'
  readonly text: string
  /** The line of the solution that it is about. */
  readonly line: number | null
  readonly trip: Trip | null
}

/** How the machines and links stand from a moment on. */
export interface Scene {
  readonly atUs: number
  /** The number of steps that had been told by then. */
  readonly steps: number
  readonly cards: Readonly<Record<string, readonly string[]>>
  readonly statuses: Readonly<Record<string, NodeStatus>>
  readonly cuts: readonly { readonly from: string; readonly to: string }[]
}

/** A run as plain data. The screen plays it in both directions without running any of the learner's code. */
export interface Recording {
  readonly steps: readonly Step[]
  readonly trips: readonly Trip[]
  readonly scenes: readonly Scene[]
}

export const stepText = ({ text, line }: Pick<Step, 'text' | 'line'>): string =>
  line === null ? text : `${text} (line ${line})`
