export interface Result {
  readonly text: string
  /** A goal's verdict without its reason. */
  readonly briefText?: string
  /** For a wait, so that a difference of a few percent can be passed over. */
  readonly us?: number
}

/** One thing that is compared across runs, such as what Alice gets. */
export interface Outcome {
  /** A `detail` is worth showing only where it differs. */
  readonly kind: 'question' | 'person' | 'detail'
  readonly label: string
  /** One for each run. Null where the run does not decide it. */
  readonly results: readonly (Result | null)[]
}

const MIN_WAIT_DIFFERENCE = { share: 0.1, us: 2000 }

export const areDifferent = (a: Result | null | undefined, b: Result | null | undefined): boolean => {
  if (!a || !b || a.text === b.text) return false
  if (a.us === undefined || b.us === undefined) return true
  return Math.abs(a.us - b.us) >= Math.max(MIN_WAIT_DIFFERENCE.us, MIN_WAIT_DIFFERENCE.share * Math.max(a.us, b.us))
}
