export interface Messages {
  /** From Alice to `paris`. */
  put: { body: { key: string; value: string }; answer: object }
  /** From Bob to `boston`, which has no time to ask `paris`. */
  read: { body: object; answer: { table: Record<string, string> } }
}
