/** Work that is quick while tokens are left, and otherwise takes as long as it takes to earn one. */
export interface Burst {
  /** How many tokens can be saved up. */
  readonly tokens: number
  /** How long a piece of work takes if a token is there. */
  readonly quickUs: number
}

/** Spends a token, of which one is earned every `costUs`, and returns how long the work takes from `nowUs`. */
export const spendToken = (bucket: { emptyAtUs?: number }, nowUs: number, costUs: number, burst: Burst): number => {
  bucket.emptyAtUs = Math.max(bucket.emptyAtUs ?? -Infinity, nowUs - burst.tokens * costUs) + costUs
  return Math.max(burst.quickUs, bucket.emptyAtUs - nowUs)
}
