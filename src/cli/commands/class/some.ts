/** How many people, and with `--names` who they are. */
export interface Some {
  readonly count: number
  readonly names?: readonly string[]
}

export type Counter = (people: readonly { readonly name: string }[]) => Some
