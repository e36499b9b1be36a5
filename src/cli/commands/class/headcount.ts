/** `names` is present only with `--names`. */
export interface Headcount {
  readonly count: number
  readonly names?: readonly string[]
}

/** Passed to each part of the report, so that the parts need not know about `--names`. */
export type PeopleCounter = (people: readonly { readonly name: string }[]) => Headcount
