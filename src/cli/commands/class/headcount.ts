/** A number of people. With `--names`, it also lists who they are. */
export interface Headcount {
  readonly count: number
  readonly names?: readonly string[]
}

/**
 * Turns a list of people into a `Headcount`. The class report passes this function to each of its parts, so that the
 * parts need not know whether the user asked for names with `--names`.
 */
export type PeopleCounter = (people: readonly { readonly name: string }[]) => Headcount
