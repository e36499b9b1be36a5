/** `names` is present only with `--names`. */
export interface Headcount {
  readonly count: number
  readonly names?: readonly string[]
}

/** Passed to each part of the report, so that the parts need not know about `--names`. */
export type PeopleCounter = (people: readonly { readonly name: string }[]) => Headcount

export const formatHeadcount = ({ count, names }: Headcount): string =>
  names?.length ? `${count} (${names.join(', ')})` : `${count}`

/** Leaves out the groups that have nobody in them. */
export const formatHeadcounts = (groups: { readonly [label: string]: Headcount }): string =>
  Object.entries(groups)
    .flatMap(([label, headcount]) => (headcount.count === 0 ? [] : `${label}: ${formatHeadcount(headcount)}.`))
    .join(' ')
