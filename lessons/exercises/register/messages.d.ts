export interface Messages {
  /** From a client to any machine. */
  write: { body: { value: number }; answer: object }
  /** From a client to any machine. The value is null before the first write. */
  read: { body: object; answer: { value: number | null } }
}
