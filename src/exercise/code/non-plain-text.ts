/** The magic bytes of document formats, matched against the file decoded as Latin-1. */
const SIGNATURES: readonly (readonly [RegExp, string])[] = [
  [/^(\xef\xbb\xbf)?\s*\{\\rtf/, 'rich text (RTF)'],
  [/^(PK\cC\cD|\xd0\xcf\cQ\xe0)/, 'a document or an archive, such as .docx'],
  [/^%PDF-/, 'a PDF'],
  [/^(\xef\xbb\xbf)?\s*<(!doctype html|html)\b/i, 'a web page (HTML)'],
]

export const detectNonPlainTextFormat = (bytes: Buffer): string | undefined =>
  SIGNATURES.find(([signature]) => signature.test(bytes.toString('latin1', 0, 100)))?.[1]
