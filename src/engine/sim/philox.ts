/**
 * Philox4x32-10, a counter-based generator: writes 128 random bits to `out`, as a pure function of a 128-bit counter
 * (`c0` to `c3`) and a 64-bit key (`k0`, `k1`). Source: Salmon, Moraes, Dror and Shaw, "Parallel Random Numbers: As
 * Easy as 1, 2, 3", SC 2011, section 4.3. The products of 32-bit words are built from 16-bit halves, so that every step
 * is exact.
 */
export const philox4x32 = (
  c0: number,
  c1: number,
  c2: number,
  c3: number,
  k0: number,
  k1: number,
  out: Uint32Array,
): void => {
  // Everything stays in signed 32-bit integers, which V8 keeps in registers.
  let x0 = c0 | 0
  let x1 = c1 | 0
  let x2 = c2 | 0
  let x3 = c3 | 0
  let key0 = k0 | 0
  let key1 = k1 | 0
  for (let round = 0; round < 10; round++) {
    const high0 = highWord(x0, 0xd251, 0x1f53)
    const low0 = Math.imul(x0, 0xd2511f53)
    const high1 = highWord(x2, 0xcd9e, 0x8d57)
    const low1 = Math.imul(x2, 0xcd9e8d57)
    x0 = high1 ^ x1 ^ key0
    x1 = low1
    x2 = high0 ^ x3 ^ key1
    x3 = low0
    key0 = (key0 + 0x9e3779b9) | 0
    key1 = (key1 + 0xbb67ae85) | 0
  }
  out[0] = x0
  out[1] = x1
  out[2] = x2
  out[3] = x3
}

/** The upper 32 bits of the product. The constant comes in 16-bit halves, so that no sum needs more than 32 bits. */
const highWord = (word: number, constantHigh: number, constantLow: number): number => {
  const high = word >>> 16
  const low = word & 0xffff
  const middle = (Math.imul(high, constantLow) + (Math.imul(low, constantLow) >>> 16)) | 0
  const carried = (Math.imul(low, constantHigh) + (middle & 0xffff)) | 0
  return (Math.imul(high, constantHigh) + (middle >>> 16) + (carried >>> 16)) | 0
}
