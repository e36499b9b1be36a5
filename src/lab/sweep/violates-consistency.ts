import type { FindingName } from '../../check/finding.ts'

/**
 * For each kind of finding, whether it violates the guarantees of a strongly consistent database. Those marked false
 * can occur even in a correct one.
 */
export const VIOLATES_CONSISTENCY: { readonly [name in FindingName]: boolean } = {
  'stale-read': true,
  'new-then-old': true,
  'acked-write-lost': true,
  'dirty-read': true,
  'invariant-broken': true,
  'split-brain': true,
  'duplicate-applied': true,
  disagreement: true,
  // Allowed, because a write that timed out may still take effect.
  'unacked-but-kept': false,
  // Allowed, because linearizability covers single operations. Another client may write between a read and the write
  // based on it.
  'lost-update': false,
  // A server applied a client's requests in a different order than they were invoked. That is allowed for requests that
  // overlap.
  'out-of-order': false,
  // Replicas may differ, and a deposed leader may not know it yet, as long as no client can tell.
  diverged: false,
  converged: false,
  'two-leaders': false,
  'refused-at-live-node': false,
  'false-suspicion': false,
}
