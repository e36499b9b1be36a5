export interface Order {
  amount: number
  /** Random, and new for each order. */
  nonce: string
  /** Alice's `Date.now()`, which is up to 2 s off. */
  signedAt: number
}

export interface Messages {
  /** From the router to the gate. Nobody waits for an answer. */
  order: { body: Order; answer: unknown }
  /** From the gate to `bank`, which pays every time. */
  pay: { body: Order; answer: unknown }
}
