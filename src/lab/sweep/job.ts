import { protocolsByName } from '../../protocols/registry.ts'
import type { LabDefinition } from '../definition/lab-schema.ts'
import { resolveLab } from '../definition/resolve-lab.ts'
import type { RunInputs } from '../run/run-state.ts'
import type { StalenessTrialResults } from '../staleness/trials.ts'
import { runStalenessTrials, type WarsModel } from '../staleness/wars.ts'
import { type LabSweepResults, runSeedBatch } from './lab-runs.ts'

/**
 * The work that a sweep's worker thread repeats, as plain data: either runs of a lab, or Monte Carlo trials that
 * measure stale reads. For the trials, `model` gives a store's quorum sizes and message latencies.
 */
export type SweepWorkerJob =
  | { readonly kind: 'staleness-trials'; readonly model: WarsModel; readonly seed: number }
  | { readonly kind: 'lab-runs'; readonly lab: LabDefinition; readonly inputs: RunInputs & { readonly seed: number } }

/**
 * Runs one batch of a sweep: `count` repetitions, starting at number `first`. The sweep's merged result does not depend
 * on how it is split into batches.
 *
 * A repetition is usually a full run of a lab. `netsplit sweep staleness` has no lab, and repeats a Monte Carlo trial
 * that samples the latencies of one write and one read.
 */
export type SweepBatchRunner = (first: number, count: number) => StalenessTrialResults | LabSweepResults

/** Returns a function that runs batches of this sweep. A lab is resolved only once, for all batches. */
export const createBatchRunner = (job: SweepWorkerJob): SweepBatchRunner => {
  if (job.kind === 'staleness-trials') return (first, count) => runStalenessTrials(job.model, job.seed, first, count)
  const lab = resolveLab(job.lab, protocolsByName)
  return (first, count) => runSeedBatch(lab, job.inputs, first, count)
}
