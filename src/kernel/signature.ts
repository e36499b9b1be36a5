import type { NodeId } from './ids.ts'
import type { Json } from './json.ts'

/**
 * A payload with a digital signature, made by `Outbox.sign` and checked by `Outbox.verify`. A node can sign only as
 * itself. The result is JSON too, so it can be encrypted in turn.
 */
export type Signed<P extends Json> = {
  readonly signer: NodeId
  readonly payload: P
  /** The simulated signature: a MAC of the payload under the signer's key. */
  readonly tag: string
}

/**
 * An encrypted payload that only the named readers can decrypt, with `Outbox.open`. `_P` only records the payload's
 * type, for `open` to return.
 */
export interface Sealed<_P extends Json> {
  readonly readers: readonly NodeId[]
  /** The encrypted payload: a nonce, the ciphertext and an authentication tag, separated by spaces. */
  readonly box: string
}
