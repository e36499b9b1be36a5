export interface Messages {
  /** From a user to their server. No two texts are the same. */
  post: { body: { text: string }; answer: object }
  /** From a user to their server. The oldest post comes first. */
  read: { body: object; answer: { texts: string[] } }
}
