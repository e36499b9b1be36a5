export interface Messages {
  /** From a customer to any office. Each customer asks once. */
  book: { body: { customer: string }; answer: { booked: boolean } }
}
