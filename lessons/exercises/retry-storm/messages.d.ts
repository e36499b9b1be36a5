export interface Messages {
  /** From `cron` to each client. Answer once the server has accepted the upload. */
  job: { body: { id: string }; answer: object }
  /** From a client to `server`, which refuses with `busy` during an outage. */
  upload: { body: { id: string }; answer: object }
}
