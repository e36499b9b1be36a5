export interface Messages {
  /** From a shopper. The item may already be in the cart. */
  add: { body: { item: string }; answer: object }
  /** From a shopper. It cancels the adds of this item that the server has heard of. */
  remove: { body: { item: string }; answer: object }
  /** From a shopper. List each item once, in any order. */
  list: { body: object; answer: { items: string[] } }
}
