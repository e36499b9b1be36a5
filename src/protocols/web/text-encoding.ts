/** A character encoding: UTF-8 (RFC 3629), or Latin-1 (ISO 8859-1), which has 256 characters of one byte each. */
export type TextEncoding = 'utf-8' | 'latin-1'

export const TEXT_ENCODINGS: readonly TextEncoding[] = ['utf-8', 'latin-1']

const utf8Bytes = (code: number): readonly number[] => {
  if (code < 0x80) return [code]
  if (code < 0x800) return [0xc0 | (code >> 6), 0x80 | (code & 63)]
  if (code < 0x10000) return [0xe0 | (code >> 12), 0x80 | ((code >> 6) & 63), 0x80 | (code & 63)]
  return [0xf0 | (code >> 18), 0x80 | ((code >> 12) & 63), 0x80 | ((code >> 6) & 63), 0x80 | (code & 63)]
}

const codePoints = (text: string): readonly number[] => Array.from(text, char => char.codePointAt(0) ?? 0)

/** Whether the encoding can represent every character of the text. */
export const canEncode = (text: string, encoding: TextEncoding): boolean =>
  encoding === 'utf-8' || codePoints(text).every(code => code < 256)

/** Encodes a text as bytes. A character that the encoding lacks becomes a question mark. */
export const encodeText = (text: string, encoding: TextEncoding): number[] =>
  codePoints(text).flatMap(code => (encoding === 'utf-8' ? utf8Bytes(code) : [code < 256 ? code : 63]))

/**
 * Parses a UTF-8 lead byte. Returns the number of continuation bytes that follow it, and the bits that it contributes
 * to the code point. Returns null if the byte cannot start a character.
 */
const parseLeadByte = (byte: number): readonly [more: number, bits: number] | null => {
  if (byte < 0x80) return [0, byte]
  if (byte >= 0xc2 && byte < 0xe0) return [1, byte & 31]
  if (byte >= 0xe0 && byte < 0xf0) return [2, byte & 15]
  return byte >= 0xf0 && byte < 0xf5 ? [3, byte & 7] : null
}

/** Decodes bytes as text. In UTF-8, an invalid byte, a surrogate or a code point beyond Unicode becomes U+FFFD. */
export const decodeBytes = (bytes: readonly number[], encoding: TextEncoding): string => {
  if (encoding === 'latin-1') return bytes.map(byte => String.fromCodePoint(byte)).join('')
  let text = ''
  for (let offset = 0; offset < bytes.length; ) {
    const lead = parseLeadByte(bytes[offset] as number)
    const continuation = lead === null ? [] : bytes.slice(offset + 1, offset + 1 + lead[0])
    const isComplete = lead !== null && continuation.length === lead[0] && continuation.every(byte => byte >> 6 === 2)
    const code = isComplete ? continuation.reduce((bits, byte) => (bits << 6) | (byte & 63), lead[1]) : 0xfffd
    const valid = code <= 0x10ffff && !(code >= 0xd800 && code < 0xe000)
    text += String.fromCodePoint(valid ? code : 0xfffd)
    offset += isComplete ? 1 + continuation.length : 1
  }
  return text
}
