import type { Fact } from './view.ts'

/** `now` is the node's own clock, in microseconds. `argument` is empty unless the choice takes one. */
export interface ChoiceContext {
  readonly now: number
  readonly argument: string
}

/**
 * A step that a learner can take in the protocol's place. `take` calls the function that the protocol's own rule calls,
 * and that rule holds back wherever `Outbox.isByHand` says so.
 */
export interface Choice<State, Out> {
  /** An order in lower case, such as `ack the message` or `ask {argument}`. */
  readonly label: string
  /** What follows the choice's name in a lab, as in `ask n2`. A `time` is in whole milliseconds. */
  readonly argument?: 'node' | 'key' | 'time'
  isPossible(state: State, context: ChoiceContext): boolean
  take(state: State, out: Out, context: ChoiceContext): void
}

/** What a learner needs in order to operate a node. */
export interface Manual<State, Out> {
  readonly choices: { readonly [name: string]: Choice<State, Out> }
  /**
   * Facts that join those of `Protocol.view` while a learner operates the node. `now` is the node's own clock.
   * If several requests can await a decision at once, `FACT_LABELS.subject` names the one that the choices are for.
   */
  knows?(state: State, now: number): readonly Fact[]
  /** For the manual: what each of those facts says, by its label. `NODE` or `KEY` stands for a name. */
  readonly facts?: { readonly [label: string]: string }
}
