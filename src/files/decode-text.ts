import { isUtf8 } from 'node:buffer'

export interface DecodedText {
  /** The text, with `\n` line endings and without byte order marks at the start of any line. */
  readonly text: string
  /**
   * False if the bytes are not well-formed UTF-8 or UTF-16, or contain NUL. `text` may then be garbled. A properly
   * encoded replacement character (U+FFFD) is valid.
   */
  readonly isValidText: boolean
}

/** Decodes UTF-8, UTF-16 or a mix of both. Never throws. */
export const decodeText = (bytes: Buffer): DecodedText => {
  const asUtf8 = fromUtf8(bytes)
  const parts = asUtf8.isValidText ? [asUtf8] : splitByEncoding(bytes).map(decodePart)
  const text = parts.map(part => part.text).join('')
  return {
    // A CRLF becomes CR CR LF if a Windows program writes it in text mode, so that is a single line ending too.
    text: text.replace(/\r\r\n|\r\n?/g, '\n').replace(/(^|\n)\ufeff+/g, '$1'),
    isValidText: parts.every(part => part.isValidText),
  }
}

/**
 * Matches a UTF-8 line of JSON, such as `{"id":"a"}`, in raw bytes that were read as Latin-1. Used to find the lines
 * that netsplit has appended to its progress journal after PowerShell saved the journal as UTF-16.
 *
 * The pattern excludes the bytes 00, FE and FF, because they indicate UTF-16 and never occur in UTF-8 JSON.
 */
const JSON_LINE_IN_UTF8 = /(\{"\w+":[^\0\n\xfe\xff]*\n?)/
/** The position between a line ending and a byte order mark, where one of several concatenated files begins. */
const BEFORE_BOM = /(?=\xff\xfe|\xfe\xff|\xef\xbb\xbf)(?<=\n\0?)/

const splitByEncoding = (bytes: Buffer): readonly Buffer[] =>
  bytes
    .toString('latin1')
    .split(JSON_LINE_IN_UTF8)
    .flatMap(part => (part === '' ? [] : part.split(BEFORE_BOM)))
    .map(part => Buffer.from(part, 'latin1'))

const fromUtf8 = (bytes: Buffer): DecodedText => ({
  text: bytes.toString('utf8'),
  isValidText: !bytes.includes(0) && isUtf8(bytes),
})

/**
 * Detects a line of UTF-8 text inside UTF-16 data, as when two logs have been concatenated. A few ASCII bytes in a row
 * also occur by chance in the UTF-16 of non-Latin scripts. So the pattern asks for something like prose: three letters,
 * a space, and at least 12 more characters up to a line ending. Its numbers are rough choices.
 */
const WORDS_IN_UTF8 = /[a-z]{3} [\t -~]{12,200}\r?\n/

const NEWLINE_BYTE = 0x0a

const decodePart = (bytes: Buffer, index: number, parts: readonly Buffer[]): DecodedText => {
  const order = byteOrderOf(bytes)
  if (order === null) return fromUtf8(bytes)
  const leftoverBytes = bytes.length % 2
  const units = Buffer.from(bytes.subarray(0, bytes.length - leftoverBytes))
  const text = (order === 'big' ? units.swap16() : units).toString('utf16le')
  // Allow one leftover byte if it is a newline. netsplit always appends to its progress file in UTF-8, even if the user
  // has since saved the file as UTF-16.
  const isComplete = leftoverBytes === 0 || bytes.at(-1) === NEWLINE_BYTE
  // UTF-8 words within a UTF-16 part were decoded as nonsense, which makes the part invalid.
  const isMixed = WORDS_IN_UTF8.test(bytes.toString('latin1'))
  return {
    text: index === parts.length - 1 || /[\r\n]$/.test(text) ? text : `${text}\n`,
    isValidText: isComplete && !isMixed && !/[\0\p{Cs}]/u.test(text),
  }
}

const SAMPLE_BYTES = 1 << 16

/**
 * The byte order if the data is UTF-16, and null otherwise. Data without a byte order mark counts as UTF-16 if at least
 * a tenth of its code units are ASCII. Our file formats have enough spaces, line endings and syntax for that, whatever
 * the human language.
 */
const byteOrderOf = (bytes: Buffer): 'little' | 'big' | null => {
  if (bytes[0] === 0xff && bytes[1] === 0xfe) return 'little'
  if (bytes[0] === 0xfe && bytes[1] === 0xff) return 'big'
  if (!bytes.includes(0)) return null
  const units = Math.floor(Math.min(bytes.length, SAMPLE_BYTES) / 2)
  let little = 0
  let big = 0
  for (let unit = 0; unit < units; unit++) {
    if (isAscii(bytes.readUInt16LE(2 * unit))) little += 1
    if (isAscii(bytes.readUInt16BE(2 * unit))) big += 1
  }
  if (Math.max(little, big) < Math.max(2, units / 10)) return null
  return little >= big ? 'little' : 'big'
}

const isAscii = (unit: number): boolean => unit >= 0x09 && unit < 0x7f
