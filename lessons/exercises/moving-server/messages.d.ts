export interface Messages {
  /** From Alice to the app. */
  quote: { body: { item: string }; answer: { price: number } }
  /** From the app to `dns`. The address may be used for `ttlMs`. */
  resolve: { body: object; answer: { host: string; port: number; ttlMs: number } }
  /** From the app to the host. An old address may answer, stay silent, or refuse with `closed`. */
  price: { body: { port: number; item: string }; answer: { price: number } }
}
