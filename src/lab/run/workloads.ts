import type { NodeId } from '../../kernel/ids.ts'
import type { OperationKind } from '../../kernel/operation.ts'
import { msToUs } from '../../kernel/time.ts'
import type { TraceEvent } from '../../kernel/trace.ts'
import { quantileMs } from '../../sim/distribution.ts'
import { randomSubjectOf, sampleUniform } from '../../sim/random.ts'
import type { Workload } from '../definition/lab.ts'

/**
 * A number for each kind of random choice that a workload makes, which goes into the hash that yields the sample. They
 * differ from the simulator's numbers, so that the choices are independent. Changing them would change every run with a
 * workload.
 */
const WORKLOAD_STREAMS = { interval: 101, kind: 102, key: 103, think: 104 } as const

/**
 * One client's progress through one workload. Its random samples depend only on the seed, the workload, the client and
 * the request number, so that a fault elsewhere does not change the arrivals of an open-loop workload.
 */
export interface ClientWorkload {
  readonly workload: Workload
  readonly client: NodeId
  /** How many requests the client has sent. */
  readonly requests: number
  /** When the next request is due; null while the client waits for a reply, or once it has finished. */
  readonly nextUs: number | null
  /** In a closed loop, the id of the operation that the client is waiting for. */
  readonly waitsFor: string | null
}

const sample = (seed: number, stream: number, { workload, client, requests }: ClientWorkload): number =>
  sampleUniform(seed, stream, randomSubjectOf(`${workload.name}/${client}`), requests)

const dueIfWithinLimits = (load: ClientWorkload, us: number): number | null =>
  us > load.workload.endUs || load.requests >= load.workload.count ? null : us

const sampleDelayUs = (seed: number, state: ClientWorkload): number => {
  const { load } = state.workload
  if (load.type === 'closed') return msToUs(quantileMs(load.thinkMs, sample(seed, WORKLOAD_STREAMS.think, state)))
  const meanMs = 1000 / load.ratePerS
  if (!load.even)
    return msToUs(quantileMs({ exponential: { mean: meanMs } }, sample(seed, WORKLOAD_STREAMS.interval, state)))
  // Evenly spaced requests start at a random point of the first interval.
  return msToUs(state.requests === 0 ? meanMs * sample(seed, WORKLOAD_STREAMS.interval, state) : meanMs)
}

/**
 * The initial state of each workload for each of its clients, with the first request scheduled. Clients that are not in
 * `present`, the nodes of this run, are left out.
 */
export const startWorkloads = (
  workloads: readonly Workload[],
  present: readonly NodeId[],
  seed: number,
): readonly ClientWorkload[] =>
  workloads.flatMap(workload =>
    workload.clients
      .filter(client => present.includes(client))
      .map(client => {
        const state: ClientWorkload = { workload, client, requests: 0, nextUs: null, waitsFor: null }
        return { ...state, nextUs: dueIfWithinLimits(state, workload.startUs + sampleDelayUs(seed, state)) }
      }),
  )

const chooseWeighted = (mix: Workload['mix'], u: number): OperationKind => {
  let rest = u * mix.reduce((sum, { weight }) => sum + weight, 0)
  for (const { kind, weight } of mix) {
    if (rest < weight) return kind
    rest -= weight
  }
  return mix.findLast(({ weight }) => weight > 0)?.kind ?? 'read'
}

/** The kind and key of the client's next request. */
export const nextWorkloadRequest = (
  load: ClientWorkload,
  seed: number,
): { readonly kind: OperationKind; readonly key: string } => {
  const { mix, keys } = load.workload
  const kind = chooseWeighted(mix, sample(seed, WORKLOAD_STREAMS.kind, load))
  return { kind, key: keys[Math.floor(sample(seed, WORKLOAD_STREAMS.key, load) * keys.length)] ?? '' }
}

/**
 * Returns a client's progress after it has sent a request. `op` is the id of the resulting operation, or null if the
 * simulator refused the request. A closed loop then waits for `op`; an open loop, or a closed one that was refused,
 * schedules its next request.
 */
export const workloadAfterRequest = (load: ClientWorkload, op: string | null, seed: number): ClientWorkload => {
  const next = { ...load, requests: load.requests + 1 }
  const sentUs = load.nextUs ?? 0
  if (load.workload.load.type === 'closed' && op !== null) return { ...next, nextUs: null, waitsFor: op }
  return { ...next, nextUs: dueIfWithinLimits(next, sentUs + Math.max(1, sampleDelayUs(seed, next))) }
}

/**
 * Updates the workloads after an event: a closed loop continues once its operation has completed or its client has
 * given up.
 */
export const workloadsAfterEvent = (
  loads: readonly ClientWorkload[],
  event: TraceEvent,
  seed: number,
): readonly ClientWorkload[] => {
  if (!event.effects.some(({ type }) => type === 'completed')) return loads
  return loads.map(load =>
    event.effects.some(effect => effect.type === 'completed' && effect.op === load.waitsFor)
      ? {
          ...load,
          waitsFor: null,
          nextUs: dueIfWithinLimits(load, event.atUs + Math.max(1, sampleDelayUs(seed, load))),
        }
      : load,
  )
}
