import type { NodeId } from '../../kernel/ids.ts'
import { mean } from '../../kernel/sum.ts'
import { clientOptions } from '../../protocols/clients/client.ts'
import { quorumOptions } from '../../protocols/quorum/config.ts'
import { quorum } from '../../protocols/quorum/quorum.ts'
import { preferenceList } from '../../protocols/quorum/state.ts'
import { quantileMs } from '../../sim/distribution.ts'
import type { SimSpec } from '../../sim/spec.ts'
import type { KnobSettings, Lab, LabTradeoff } from '../definition/lab.ts'
import { buildSimSpec, linkSpecOf } from '../definition/lab-spec.ts'
import { fractionAtMost, histogramPercentileMs } from './histogram.ts'
import { quorumStoreOfLab } from './store-in-lab.ts'
import { runStalenessTrials } from './wars.ts'

/** One point of the chart of latency against staleness: the result for one value of a knob. */
export interface TradeoffPoint {
  /** The name of the knob's value. */
  readonly value: string
  readonly label: string
  /** The median latency of a write plus that of a read. */
  readonly waitMs: number
  /**
   * The fraction of reads that return the old value, if they start the trade-off's `afterMs` after the write has
   * returned.
   */
  readonly stale: number
}

const TRIALS_PER_READER = 2000
const SEED = 1

const medianMs = (spec: SimSpec, from: NodeId, to: NodeId): number =>
  quantileMs(linkSpecOf(spec, from, to).latencyMs, 0.5)

/**
 * Estimates the latency and staleness for the trade-off's writer and one reader, each using the server that it is
 * attached to. Returns null if those servers do not run the quorum protocol, or if R or W exceeds the number of
 * replicas.
 */
const simulatePair = (
  { lab, spec }: { readonly lab: Lab; readonly spec: SimSpec },
  { writer, afterMs, key }: LabTradeoff,
  reader: NodeId,
): Pick<TradeoffPoint, 'waitMs' | 'stale'> | null => {
  const nodeOf = (id: NodeId | null | undefined) => spec.nodes.find(node => node.id === id)
  const [write, read] = [writer, reader].map(client => nodeOf(lab.nodes.find(({ id }) => id === client)?.at))
  if (write?.protocol.name !== quorum.name || read?.protocol.name !== quorum.name) return null
  const config = quorumOptions.withDefaults(write.config as object)
  // A client's own R or W takes precedence over its coordinator's, unless it is 0.
  const clientConfig = (client: NodeId) => clientOptions.withDefaults((nodeOf(client)?.config ?? {}) as object)
  const w = clientConfig(writer).w || config.w
  const r = clientConfig(reader).r || quorumOptions.withDefaults(read.config as object).r
  const replicas = preferenceList({ nodes: [write.id, ...write.peers].sort(), config }, key)
  if (Math.max(w, r) > replicas.length) return null
  const store = quorumStoreOfLab(spec, replicas, { write: write.id, read: read.id }, { r, w })
  const { writeMs, readMs, freshAfterMs } = runStalenessTrials(store, SEED, 0, TRIALS_PER_READER)
  // The trials cover only the time at the coordinators, so the hops between the clients and their coordinators are
  // added.
  const [toWriter, fromWriter] = [medianMs(spec, writer, write.id), medianMs(spec, write.id, writer)]
  const [toReader, fromReader] = [medianMs(spec, reader, read.id), medianMs(spec, read.id, reader)]
  return {
    waitMs:
      histogramPercentileMs(writeMs, 0.5) +
      histogramPercentileMs(readMs, 0.5) +
      toWriter +
      fromWriter +
      toReader +
      fromReader,
    stale: 1 - fractionAtMost(freshAfterMs, fromWriter + afterMs + toReader),
  }
}

const pointsOf = (lab: Lab, tradeoff: LabTradeoff, settings: KnobSettings): readonly TradeoffPoint[] =>
  tradeoff.knob.values.flatMap(({ name, label }) => {
    const spec = buildSimSpec(lab, { ...settings, [tradeoff.knob.name]: name }, SEED)
    const results = tradeoff.readers.flatMap(reader => simulatePair({ lab, spec }, tradeoff, reader) ?? [])
    if (results.length === 0) return []
    return {
      value: name,
      label,
      waitMs: mean(results.map(({ waitMs }) => waitMs)),
      stale: mean(results.map(({ stale }) => stale)),
    }
  })

/**
 * Caches each lab's points by the values of all knobs except the one that the chart varies. Nothing else changes the
 * points, and the chart is drawn many times a second.
 */
const pointsCache = new WeakMap<Lab, Map<string, readonly TradeoffPoint[]>>()

/**
 * The latency and the fraction of stale reads for each value of the knob that the lab's `tradeoff` names, on the lab's
 * network without faults and with the other knobs at `settings`. They are estimated by Monte Carlo trials (wars.ts),
 * not by running the lab. Empty if the lab has no `tradeoff`.
 */
export const tradeoffPoints = (lab: Lab, settings: KnobSettings): readonly TradeoffPoint[] => {
  const { tradeoff } = lab
  if (tradeoff === null) return []
  const cacheKey = JSON.stringify(Object.entries(settings).filter(([name]) => name !== tradeoff.knob.name))
  const labCache = pointsCache.get(lab) ?? new Map<string, readonly TradeoffPoint[]>()
  pointsCache.set(lab, labCache)
  const points = labCache.get(cacheKey) ?? pointsOf(lab, tradeoff, settings)
  labCache.set(cacheKey, points)
  return points
}
