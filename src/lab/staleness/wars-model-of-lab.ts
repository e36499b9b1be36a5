import type { NodeId } from '../../kernel/ids.ts'
import type { DurationDistributionMs, SimSpec } from '../../sim/spec.ts'
import { linkSpecOf } from '../definition/lab-spec.ts'
import type { WarsLatencies, WarsModel } from './wars.ts'

/** Either coordinator may also be a replica. */
export interface StalenessTrialCoordinators {
  readonly writeCoordinator: NodeId
  readonly readCoordinator: NodeId
}

export const warsModelOfLab = (
  spec: SimSpec,
  replicas: readonly NodeId[],
  { writeCoordinator, readCoordinator }: StalenessTrialCoordinators,
  { r, w }: Pick<WarsModel, 'r' | 'w'>,
): WarsModel => {
  const latencyOf = (from: NodeId, to: NodeId): DurationDistributionMs =>
    from === to ? 0 : linkSpecOf(spec, from, to).latencyMs
  const latencies = replicas.map(
    (replica): WarsLatencies => ({
      write: latencyOf(writeCoordinator, replica),
      acknowledgement: latencyOf(replica, writeCoordinator),
      read: latencyOf(readCoordinator, replica),
      response: latencyOf(replica, readCoordinator),
    }),
  )
  // The links' latencies already include any distance between data centres, so none is added.
  return { replicas: latencies, r, w, interDataCentreMs: 0 }
}
