export interface Messages {
  /** From a worker to the storage, with the token of its lease. */
  read: { body: { token: number }; answer: { text: string } }
  /** From a worker to the storage. It replaces the whole text. */
  write: { body: { token: number; text: string }; answer: object }
  /** To `lock`. The token is `null` if no lease is running. */
  current: { body: object; answer: { token: number | null } }
}
