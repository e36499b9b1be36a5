import { randomSubstreamIdOf, sampleUniform } from './random.ts'

/** Not among the simulator's `RANDOM_STREAM_IDS`, so that the numbers are independent of the simulator's. */
const RANDOM_STREAM = 1000

/**
 * The k-th number is a pure function of (seed, name, k), so different names give independent sequences for one seed.
 */
export class SeededRandom {
  readonly #seed: number
  readonly #substream: ReturnType<typeof randomSubstreamIdOf>
  #ordinal = 0

  constructor(seed: number, name: string) {
    this.#seed = seed
    this.#substream = randomSubstreamIdOf(name)
  }

  /** A number strictly between 0 and 1. */
  next(): number {
    const value = sampleUniform(this.#seed, RANDOM_STREAM, this.#substream, this.#ordinal)
    this.#ordinal += 1
    return value
  }

  /** An integer from `min` to `max`, inclusive. */
  between(min: number, max: number): number {
    return min + Math.floor(this.next() * (max - min + 1))
  }

  /** Throws if the list is empty. */
  choose<T>(list: readonly T[]): T {
    const chosen = list[this.between(0, list.length - 1)]
    if (chosen === undefined) throw new Error('there is nothing to draw from')
    return chosen
  }

  shuffle<T>(list: readonly T[]): T[] {
    return list
      .map(item => ({ item, sortKey: this.next() }))
      .sort((a, b) => a.sortKey - b.sortKey)
      .map(({ item }) => item)
  }
}
