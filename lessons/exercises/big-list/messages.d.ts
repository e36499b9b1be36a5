export interface Messages {
  /** From Alice to the app. */
  export: { body: object; answer: { ids: number[] } }
  /** From the app to `db`. Like SQL's `WHERE id > after ORDER BY id LIMIT limit OFFSET offset`. */
  list: { body: { after?: number; offset?: number; limit?: number }; answer: { rows: { id: number }[] } }
}
