import type { FindingName } from '../../check/finding.ts'

const IS_RULED_OUT: { readonly [name in FindingName]: boolean } = {
  'stale-read': true,
  'new-then-old': true,
  'acked-write-lost': true,
  'dirty-read': true,
  'invariant-broken': true,
  'split-brain': true,
  'duplicate-applied': true,
  disagreement: true,
  // Linearizability allows a write that timed out to take effect.
  'unacked-but-kept': false,
  // Linearizability covers single operations, so another client may write between a read and the write based on it.
  'lost-update': false,
  // A server may reorder a client's requests if they overlap.
  'out-of-order': false,
  // The rest are invisible to clients, or concern availability rather than consistency.
  diverged: false,
  converged: false,
  'two-leaders': false,
  'refused-at-live-node': false,
  'false-suspicion': false,
}

/**
 * Whether a correct, strongly consistent database never shows this kind of finding. A run that shows one, such as
 * `split-brain`, may still have a linearizable history.
 */
export const isRuledOutByStrongConsistency = (finding: FindingName): boolean => IS_RULED_OUT[finding]
