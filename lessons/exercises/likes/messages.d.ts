export interface Messages {
  /** From a user to a server. Each call is one more like. */
  like: { body: object; answer: object }
  /** From a user to a server. */
  count: { body: object; answer: { likes: number } }
}
