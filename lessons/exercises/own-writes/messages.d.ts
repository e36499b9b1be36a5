import type { Data } from './netsplit'

export interface Messages {
  /** From a user to either server. `cookie` is the last one that this user was given. */
  save: { body: { text: string; cookie?: Data }; answer: { cookie?: Data } }
  /** From a user to either server. */
  load: { body: { cookie?: Data }; answer: { text: string; cookie?: Data } }
  /** To `primary`. */
  put: { body: { text: string }; answer: { version: number } }
  /** To `primary` or `replica`. */
  get: { body: object; answer: { text: string; version: number } }
}
