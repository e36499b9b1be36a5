import type { Word64 } from './fnv.ts'

/** SipHash's state of four 64-bit words, as 32-bit halves: v0 high, v0 low, v1 high, ... */
type SipState = Uint32Array

const add = (v: SipState, to: number, from: number): void => {
  const low = (v[to + 1] as number) + (v[from + 1] as number)
  v[to] = (v[to] as number) + (v[from] as number) + (low > 0xffffffff ? 1 : 0)
  v[to + 1] = low
}

/** An `xorIndex` of -1 skips the XOR. */
const rotateThenXor = (v: SipState, index: number, bits: number, xorIndex: number): void => {
  const high = v[index] as number
  const low = v[index + 1] as number
  const left = bits % 32
  const a = bits < 32 ? high : low
  const b = bits < 32 ? low : high
  const rotatedHigh = left === 0 ? a : (a << left) | (b >>> (32 - left))
  const rotatedLow = left === 0 ? b : (b << left) | (a >>> (32 - left))
  v[index] = rotatedHigh ^ (xorIndex < 0 ? 0 : (v[xorIndex] as number))
  v[index + 1] = rotatedLow ^ (xorIndex < 0 ? 0 : (v[xorIndex + 1] as number))
}

const rounds = (v: SipState, count: number): void => {
  for (let i = 0; i < count; i++) {
    add(v, 0, 2)
    rotateThenXor(v, 2, 13, 0)
    rotateThenXor(v, 0, 32, -1)
    add(v, 4, 6)
    rotateThenXor(v, 6, 16, 4)
    add(v, 0, 6)
    rotateThenXor(v, 6, 21, 0)
    add(v, 4, 2)
    rotateThenXor(v, 2, 17, 4)
    rotateThenXor(v, 4, 32, -1)
  }
}

const littleEndian = (bytes: readonly number[], at: number): number =>
  (bytes[at] ?? 0) | ((bytes[at + 1] ?? 0) << 8) | ((bytes[at + 2] ?? 0) << 16) | ((bytes[at + 3] ?? 0) << 24)

/**
 * SipHash-2-4, a keyed 64-bit MAC of a byte string: without the key, nobody can forge the tag of a new message.
 * Source: Aumasson and Bernstein, "SipHash: a fast short-input PRF", INDOCRYPT 2012.
 */
export const sipHash = (key: readonly [Word64, Word64], bytes: readonly number[]): Word64 => {
  const [k0, k1] = key
  const v = new Uint32Array([
    k0.hi ^ 0x736f6d65,
    k0.lo ^ 0x70736575,
    k1.hi ^ 0x646f7261,
    k1.lo ^ 0x6e646f6d,
    k0.hi ^ 0x6c796765,
    k0.lo ^ 0x6e657261,
    k1.hi ^ 0x74656462,
    k1.lo ^ 0x79746573,
  ])
  const absorb = (hi: number, lo: number): void => {
    v[6] = (v[6] as number) ^ hi
    v[7] = (v[7] as number) ^ lo
    rounds(v, 2)
    v[0] = (v[0] as number) ^ hi
    v[1] = (v[1] as number) ^ lo
  }
  const fullBlockBytes = bytes.length - (bytes.length % 8)
  for (let at = 0; at < fullBlockBytes; at += 8) absorb(littleEndian(bytes, at + 4), littleEndian(bytes, at))
  const rest = bytes.slice(fullBlockBytes)
  absorb(littleEndian(rest, 4) | ((bytes.length & 0xff) << 24), littleEndian(rest, 0))
  v[5] = (v[5] as number) ^ 0xff
  rounds(v, 4)
  const word = (index: number): number => (v[index] as number) ^ (v[index + 2] as number)
  return {
    hi: (word(0) ^ word(4)) >>> 0,
    lo: (word(1) ^ word(5)) >>> 0,
  }
}
