/** A number of people. With `--names`, it also lists who they are. */
export interface Headcount {
  readonly count: number
  readonly names?: readonly string[]
}

/** A function that counts people for the class report, and with `--names` also lists them. */
export type PeopleCounter = (people: readonly { readonly name: string }[]) => Headcount
