import type { NodeId } from './ids.ts'
import type { Json } from './json.ts'

/** Made by `Outbox.sign` and checked by `Outbox.verify`. It is JSON too, so it can be encrypted in turn. */
export type Signed<P extends Json> = {
  readonly signer: NodeId
  readonly payload: P
  /** The simulated signature: a MAC of the payload under the signer's key. */
  readonly tag: string
}

/** An encrypted payload. `_P` only records the payload's type, for `Outbox.open` to return. */
export interface Sealed<_P extends Json> {
  readonly readers: readonly NodeId[]
  /** A nonce, the ciphertext and an authentication tag, separated by spaces. */
  readonly box: string
}
