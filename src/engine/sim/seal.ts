import type { NodeId } from '../kernel/ids.ts'
import { canonicalJson, type Json } from '../kernel/json.ts'
import type { Sealed, Signed } from '../kernel/signature.ts'
import { type Word64, word64ToHex } from './fnv.ts'
import { RANDOM_STREAM_IDS, randomSubstreamIdOf, sampleRandomBits } from './random.ts'
import { sipHash } from './siphash.ts'

/**
 * A 128-bit key for a purpose such as `sign n1`. Nodes see neither the key nor the seed, even if they are Byzantine.
 */
const secretOf = (seed: number, purpose: string): [Word64, Word64] => {
  const words = new Uint32Array(4)
  sampleRandomBits(seed, RANDOM_STREAM_IDS.secret, randomSubstreamIdOf(purpose), 0, words)
  const [a = 0, b = 0, c = 0, d = 0] = words
  return [
    { hi: a, lo: b },
    { hi: c, lo: d },
  ]
}

const bytesOf = (text: string): number[] => {
  const bytes: number[] = []
  for (let i = 0; i < text.length; i++) bytes.push(text.charCodeAt(i) & 0xff, text.charCodeAt(i) >>> 8)
  return bytes
}

const tagOf = (seed: number, purpose: string, text: string): string =>
  word64ToHex(sipHash(secretOf(seed, purpose), bytesOf(text)))

/** Nodes cannot forge signatures, because they can sign only through their outbox, which always passes their own id. */
export const signPayload = <P extends Json>(seed: number, signer: NodeId, payload: P): Signed<P> => ({
  signer,
  payload,
  tag: tagOf(seed, `sign ${signer}`, canonicalJson(payload)),
})

/** Never throws. */
export const verifySignature = (seed: number, signed: Signed<Json>): boolean =>
  typeof signed === 'object' &&
  signed !== null &&
  typeof signed.signer === 'string' &&
  signed.tag === tagOf(seed, `sign ${signed.signer}`, canonicalJson(signed.payload))

/** Philox in counter mode. This toy cipher only has to hide data from other simulated nodes. Never reuse a nonce. */
const xorKeystream = (seed: number, nonce: string, units: readonly number[]): number[] => {
  const substream = randomSubstreamIdOf(nonce)
  const [encryptionKey] = secretOf(seed, 'box')
  const words = new Uint32Array(4)
  return units.map((unit, at) => {
    if (at % 8 === 0)
      sampleRandomBits(
        encryptionKey.lo,
        RANDOM_STREAM_IDS.keystream,
        { hi: substream.hi ^ encryptionKey.hi, lo: substream.lo },
        at / 8,
        words,
      )
    const word = words[(at % 8) >> 1] as number
    return unit ^ (at % 2 === 0 ? word & 0xffff : word >>> 16)
  })
}

const hexOfUnits = (units: readonly number[]): string => units.map(unit => unit.toString(16).padStart(4, '0')).join('')

const boxTag = (seed: number, readers: readonly NodeId[], nonce: string, cipher: string): string =>
  tagOf(seed, 'box tag', canonicalJson([readers, nonce, cipher]))

/** `nonce` must be unique within the run. */
export const sealPayload = <P extends Json>(
  seed: number,
  readers: readonly NodeId[],
  nonce: string,
  payload: P,
): Sealed<P> => {
  const text = canonicalJson(payload)
  const units = Array.from({ length: text.length }, (_, i) => text.charCodeAt(i))
  const cipher = hexOfUnits(xorKeystream(seed, nonce, units))
  return { readers: [...readers], box: [nonce, cipher, boxTag(seed, readers, nonce, cipher)].join(' ') }
}

/** Undefined if `reader` is not among the readers, or if the readers or the content were tampered with. */
export const openSealed = <P extends Json>(seed: number, reader: NodeId, sealed: Sealed<P>): P | undefined => {
  if (typeof sealed !== 'object' || sealed === null || !Array.isArray(sealed.readers)) return undefined
  if (typeof sealed.box !== 'string' || !sealed.readers.includes(reader)) return undefined
  const [nonce = '', cipher = '', tag] = sealed.box.split(' ')
  if (tag !== boxTag(seed, sealed.readers, nonce, cipher)) return undefined
  const units = (cipher.match(/.{4}/g) ?? []).map(digits => Number.parseInt(digits, 16))
  return JSON.parse(
    xorKeystream(seed, nonce, units)
      .map(unit => String.fromCharCode(unit))
      .join(''),
  )
}
