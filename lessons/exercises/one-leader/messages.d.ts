export interface Messages {
  /** From Alice, in place of an election timeout. Answer whether this server has won the term. */
  campaign: { body: { term: number }; answer: { leader: boolean } }
}
