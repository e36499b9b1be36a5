export interface Messages {
  /** From a visitor to the shop. `null` is a page without a rating. */
  page: { body: { product: string }; answer: { stars: number | null } }
  /** From the shop to `ratings`. */
  rating: { body: { product: string }; answer: { stars: number } }
}
