export interface Messages {
  /** From Alice to the app. Answer once the email has been sent. */
  invite: { body: { guest: string }; answer: object }
  /** From the app to `mailer`, which may refuse with `slow-down` and the details `{ retryAfterMs }`. */
  email: { body: { guest: string }; answer: object }
}
