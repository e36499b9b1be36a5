import { fnv1a64, type Word64 } from './fnv.ts'
import { philox4x32 } from './philox.ts'

/**
 * One independent stream for each kind of random decision. Workloads and generated questions define further ids. Never
 * change or reuse an id, or saved run codes would replay differently.
 */
export const RANDOM_STREAM_IDS = {
  latency: 1,
  loss: 2,
  duplicate: 3,
  reorder: 4,
  reorderDelay: 5,
  sendOmission: 6,
  receiveOmission: 7,
  timer: 8,
  sync: 9,
  strategy: 10,
  secret: 11,
  keystream: 12,
  /** The latencies that are sampled to estimate how stale a quorum store's reads are. */
  staleness: 13,
} as const

const words = new Uint32Array(4)

/** Each link, node or message has its own independent sequence of random numbers, selected by its name. */
export const randomSubstreamIdOf = (name: string): Word64 => fnv1a64(name)

/** Writes 128 random bits to `out`. The other parameters are those of `sampleUniform`. */
export const sampleRandomBits = (
  seed: number,
  stream: number,
  substream: Word64,
  ordinal: number,
  out: Uint32Array,
): void => philox4x32(ordinal, substream.lo, substream.hi, stream, seed, Math.floor(seed / 0x100000000), out)

/**
 * A uniform random number strictly between 0 and 1, with 52 random bits. It depends only on the seed, its purpose
 * (`stream`, such as one of `RANDOM_STREAM_IDS`), the link, node or message that it is for (`substream`, from
 * `randomSubstreamIdOf`), and a counter (`ordinal`).
 *
 * There is no shared generator state, so injecting a fault does not shift unrelated random numbers. For example, the
 * latency of the k-th message from n1 to n2 always comes from the same random number.
 */
export const sampleUniform = (seed: number, stream: number, substream: Word64, ordinal: number): number => {
  sampleRandomBits(seed, stream, substream, ordinal, words)
  const high = (words[0] as number) >>> 6
  const low = (words[1] as number) >>> 6
  return (high * 0x4000000 + low + 0.5) / 0x10000000000000
}
