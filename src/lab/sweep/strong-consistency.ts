import type { FindingName } from '../../check/finding.ts'

const IS_RULED_OUT_BY_STRONG_CONSISTENCY: { readonly [name in FindingName]: boolean } = {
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
  // Even a linearizable database lets another client write between a read and the write that is based on it.
  'lost-update': false,
  // If a client sends a request before its previous one has returned, linearizability allows either order.
  'out-of-order': false,
  // These describe the servers' inner state. Replicas may differ, and two nodes may believe that they lead, as long as
  // no client is affected.
  diverged: false,
  converged: false,
  'two-leaders': false,
  // These concern availability rather than consistency.
  'refused-at-live-node': false,
  'false-suspicion': false,
}

/**
 * Whether this kind of finding would be a bug in a database that claims strong consistency. That covers answers that
 * are not linearizable (`stale-read`), and safety violations that can lead to wrong answers, such as two leaders that
 * both serve requests (`split-brain`).
 */
export const isRuledOutByStrongConsistency = (finding: FindingName): boolean =>
  IS_RULED_OUT_BY_STRONG_CONSISTENCY[finding]
