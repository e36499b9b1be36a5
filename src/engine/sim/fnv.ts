import { utf8Bytes } from '../kernel/utf8.ts'

/** A 64-bit value as two unsigned 32-bit halves. */
export interface Word64 {
  readonly hi: number
  readonly lo: number
}

/** The hash of the empty string. */
export const FNV_OFFSET_BASIS: Word64 = { hi: 0xcbf29ce4, lo: 0x84222325 }

/**
 * The 64-bit FNV-1a hash of the UTF-8 bytes of `text`. To hash a text in pieces, pass the hash of the earlier pieces as
 * `from`. The hash does not resist deliberate collisions.
 *
 * Never change the output. Random substreams, lab hashes and the checksums of run codes derive from this hash, so seeds
 * would give different runs and saved run codes would stop working.
 *
 * The FNV prime is 2^40 + 0x1b3, so multiplying by it takes only a small product and a shift. Source: Fowler, Noll, Vo
 * and Eastlake, draft-eastlake-fnv.
 */
export const fnv1a64 = (text: string, from: Word64 = FNV_OFFSET_BASIS): Word64 => {
  let hi = from.hi
  let lo = from.lo
  const hashByte = (byte: number): void => {
    const mixed = (lo ^ byte) >>> 0
    const product = mixed * 0x1b3
    hi = (Math.imul(hi, 0x1b3) + (mixed << 8) + Math.floor(product / 0x100000000)) >>> 0
    lo = product >>> 0
  }
  for (let i = 0; i < text.length; i++) {
    const unit = text.charCodeAt(i)
    if (unit < 0x80) {
      hashByte(unit)
      continue
    }
    const codePoint = text.codePointAt(i) ?? unit
    if (codePoint > 0xffff) i++
    for (const byte of utf8Bytes(codePoint)) hashByte(byte)
  }
  return { hi, lo }
}

export const word64ToHex = ({ hi, lo }: Word64): string =>
  hi.toString(16).padStart(8, '0') + lo.toString(16).padStart(8, '0')
