export interface Messages {
  /** From a client. The answer promises that the value will survive a crash. */
  put: { body: { key: string; value: string }; answer: object }
  /** From a client. The value is `null` for a new key. */
  get: { body: { key: string }; answer: { value: string | null } }
}
