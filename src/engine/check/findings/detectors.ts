import type { Detector, FindingName } from '../finding.ts'
import { ackedWriteLostDetector } from './acked-write-lost.ts'
import { dirtyReadDetector } from './dirty-read.ts'
import { disagreementDetector } from './disagreement.ts'
import { convergedDetector, divergedDetector } from './diverged.ts'
import { duplicateAppliedDetector } from './duplicate-applied.ts'
import { withEventSkipping } from './event-skipping.ts'
import { falseSuspicionDetector } from './false-suspicion.ts'
import { invariantBrokenDetector } from './invariant-broken.ts'
import { lostUpdateDetector } from './lost-update.ts'
import { newThenOldDetector } from './new-then-old.ts'
import { outOfOrderDetector } from './out-of-order.ts'
import { refusedAtLiveNodeDetector } from './refused-at-live-node.ts'
import { splitBrainDetector } from './split-brain.ts'
import { staleReadDetector } from './stale-read.ts'
import { twoLeadersDetector } from './two-leaders.ts'
import { unackedButKeptDetector } from './unacked-but-kept.ts'

const detectorsByName: { readonly [name in FindingName]: Detector } = {
  'stale-read': withEventSkipping(staleReadDetector),
  'new-then-old': withEventSkipping(newThenOldDetector),
  'acked-write-lost': ackedWriteLostDetector,
  'unacked-but-kept': unackedButKeptDetector,
  'dirty-read': dirtyReadDetector,
  'lost-update': withEventSkipping(lostUpdateDetector),
  'invariant-broken': withEventSkipping(invariantBrokenDetector),
  'split-brain': splitBrainDetector,
  'two-leaders': twoLeadersDetector,
  diverged: divergedDetector,
  converged: convergedDetector,
  'refused-at-live-node': refusedAtLiveNodeDetector,
  'duplicate-applied': withEventSkipping(duplicateAppliedDetector),
  'out-of-order': withEventSkipping(outOfOrderDetector),
  'false-suspicion': withEventSkipping(falseSuspicionDetector),
  disagreement: withEventSkipping(disagreementDetector),
}

/** In the order in which findings are listed. The types cannot ensure that each detector gets only its own state. */
export const allDetectors: readonly Detector[] = Object.values(detectorsByName)
