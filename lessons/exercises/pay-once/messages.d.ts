export interface Messages {
  /** From a customer to the shop. The same order can arrive more than once. */
  buy: { body: { order: string; customer: string; amount: number }; answer: { paid: boolean } }
  /** From the shop to `bank`, which charges only once for each `key`. */
  charge: { body: { customer: string; amount: number; key?: string }; answer: object }
}
