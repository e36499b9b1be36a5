import type { NodeId } from '../../kernel/ids.ts'

/** The names by which a command or a condition can refer to a lab's nodes. */
export interface NodeNames {
  readonly servers: readonly NodeId[]
  readonly clients: readonly NodeId[]
  /** The lab file's `groups`, which name sets of nodes, as in `left: [n1, n2]`. */
  readonly groups: { readonly [name: string]: readonly NodeId[] }
}

/**
 * The names that one lab defines, such as its nodes and knobs. The parsers check commands and conditions against them.
 */
export interface LabNames extends NodeNames {
  /** The keyboard keys that the lab binds to commands or to a knob. */
  readonly keys: readonly string[]
  /** The allowed values of each knob. */
  readonly knobs: { readonly [knob: string]: readonly string[] }
  /** The ids of the lab file's `prices` entries, such as `traffic` in `cost of traffic`. */
  readonly prices: readonly string[]
}
