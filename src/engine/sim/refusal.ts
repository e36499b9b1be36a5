import type { NodeId } from '../kernel/ids.ts'

/** Why an action or a command could not be carried out. */
export type RefusalCause =
  | { readonly kind: 'already'; readonly node: NodeId; readonly state: NodeCondition }
  | { readonly kind: 'node-down' | 'not-paused'; readonly node: NodeId }
  | { readonly kind: 'already-cut' | 'nothing-cut' | 'no-message' | 'already-held' | 'not-held' | 'no-content' }
  /** No node plays the part, such as `leader`, at this moment. */
  | { readonly kind: 'no-node'; readonly part: string }
  /** The command does not fit the lab, so another moment would not help. */
  | { readonly kind: 'invalid' }

type NodeCondition = 'down' | 'paused' | 'running' | 'starting' | 'honest'

/** A refused action changes nothing. */
export interface ActionRefusal {
  /** For the author of a script. Rules read the `cause`. */
  readonly refusalReason: string
  readonly cause: RefusalCause
}

export const refuse = (refusalReason: string, cause: RefusalCause = { kind: 'invalid' }): ActionRefusal => ({
  refusalReason,
  cause,
})
