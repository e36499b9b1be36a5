export interface Arrivals {
  readonly accepted: number
  readonly dropped: number
}

/** The requests that reach a server over time. */
export interface LoadShape {
  readonly kind: 'load'
  readonly intervalUs: number
  readonly axisUs: number
  /** By the index of their interval. Empty intervals are left out. */
  readonly arrivals: ReadonlyMap<number, Arrivals>
  readonly lastTry?: ReadonlyMap<number, Arrivals> | undefined
  readonly total: Arrivals
  /** The number of requests that fills the height. */
  readonly max: number
  /** How many requests the server can hold. */
  readonly room?: number | undefined
  readonly outages: readonly { readonly fromUs: number; readonly toUs: number }[]
}
