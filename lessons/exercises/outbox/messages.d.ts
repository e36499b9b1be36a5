export interface Row {
  table: string
  id: string
}

export interface Messages {
  /** From Alice to the shop, once for each order. */
  place: { body: { id: string }; answer: object }
  /** From the shop to `db`, which applies all of it in one transaction. */
  commit: { body: { insert?: Row[]; remove?: Row[] }; answer: object }
  /** From the shop to `db`. The oldest row comes first, and an unknown table is empty. */
  scan: { body: { table: string }; answer: { ids: string[] } }
  /** From the shop to `broker`, which ignores repeats. */
  publish: { body: { id: string }; answer: object }
}
