import type { PhenomenonName } from '../phenomenon.ts'
import { ackedWriteLost } from './acked-write-lost.ts'
import { dirtyRead } from './dirty-read.ts'
import { disagreement } from './disagreement.ts'
import { converged, diverged } from './diverged.ts'
import { duplicateApplied } from './duplicate-applied.ts'
import { falseSuspicion } from './false-suspicion.ts'
import { invariantBroken } from './invariant-broken.ts'
import { lostUpdate } from './lost-update.ts'
import { newThenOld } from './new-then-old.ts'
import { outOfOrder } from './out-of-order.ts'
import { refusedAtLiveNode } from './refused-at-live-node.ts'
import { ignoringRoutine, type RestingDetector } from './routine.ts'
import { splitBrain } from './split-brain.ts'
import { staleRead } from './stale-read.ts'
import { twoLeaders } from './two-leaders.ts'
import { unackedButKept } from './unacked-but-kept.ts'

/** The table of phenomena, and the glossary of them: every name has its one detector here. */
const table: { readonly [name in PhenomenonName]: RestingDetector } = {
  'stale-read': ignoringRoutine(staleRead),
  'new-then-old': ignoringRoutine(newThenOld),
  'acked-write-lost': ackedWriteLost,
  'unacked-but-kept': unackedButKept,
  'dirty-read': dirtyRead,
  'lost-update': ignoringRoutine(lostUpdate),
  'invariant-broken': ignoringRoutine(invariantBroken),
  'split-brain': splitBrain,
  'two-leaders': twoLeaders,
  diverged,
  converged,
  'refused-at-live-node': refusedAtLiveNode,
  'duplicate-applied': ignoringRoutine(duplicateApplied),
  'out-of-order': ignoringRoutine(outOfOrder),
  'false-suspicion': ignoringRoutine(falseSuspicion),
  disagreement: ignoringRoutine(disagreement),
}

/** All detectors, in the order in which the glossary lists them. Each is handed back only states of its own making. */
export const detectors: readonly RestingDetector[] = Object.values(table)
