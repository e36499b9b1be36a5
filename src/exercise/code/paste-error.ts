import { tokenizer } from 'acorn'
import type { CodeErrorInfo } from './code-error.ts'

type PasteError = Omit<CodeErrorInfo, 'file'>

const INVISIBLE = /[\p{Cf}\p{Cc}\p{Z}\p{Default_Ignorable_Code_Point}\u2800\ufffc]/u
const CURLY_QUOTE = /[\u2018-\u201f\u00ab\u00bb\u00b4\u2032\u2033]/
const FENCE = /^\s*(```|~~~)/

const CURLY_QUOTE_REASON = 'this line has curly quotes; replace them with straight ones'
const FENCE_MESSAGE = 'A Markdown code fence is not code; remove it, and any prose around the code.'

/** The ASCII originals of characters that word processors and web pages substitute. */
const ASCII_ORIGINALS: Readonly<Record<string, string>> = {
  '\u2013': '-',
  '\u2014': '--',
  '\u2212': '-',
  '\u2026': '...',
  '\u00d7': '*',
  '\u21d2': '=>',
  '\u2260': '!==',
  '\u2264': '<=',
  '\u2265': '>=',
}

export const formatCodePoint = (character: string): string =>
  `U+${character.codePointAt(0)!.toString(16).toUpperCase().padStart(4, '0')}`

/**
 * The offset at which tokenising fails, or the offset of an invisible character inside a name. Null if there is
 * neither.
 */
const findInvalidCharacterOffset = (text: string): number | null => {
  try {
    for (const { type, start, end } of tokenizer(text, { ecmaVersion: 'latest' })) {
      // The tokenizer accepts a zero-width joiner in a name. Pasted into a keyword such as `const`, it causes a syntax
      // error with no visible reason.
      const joiner = type.label === 'name' ? text.slice(start, end).search(INVISIBLE) : -1
      if (joiner >= 0) return start + joiner
    }
    return null
  } catch (error) {
    return (error as { pos?: number }).pos ?? null
  }
}

const explainInvalidCharacter = (text: string): PasteError | null => {
  // The tokenizer does not support decorators.
  const offset = findInvalidCharacterOffset(text.replaceAll('@', ' '))
  if (offset === null) return null
  const before = text.slice(0, offset).split('\n')
  const [rest = ''] = text.slice(offset).split('\n', 1)
  const [character = ''] = rest
  const syntaxError = (reason: string): PasteError => ({ line: before.length, text: `Syntax error: ${reason}.` })
  // If a string begins with a straight quote and ends with a curly one, the tokenizer points at the straight one.
  if (CURLY_QUOTE.test(/['"]/.test(character) ? rest : character)) return syntaxError(CURLY_QUOTE_REASON)
  const where = `(${formatCodePoint(character || ' ')}) in column ${before.at(-1)!.length + 1}`
  if (/^[ -~]?$/.test(character)) return null
  if (INVISIBLE.test(character))
    return syntaxError(`there is an invisible character ${where}; delete it, or type the line again`)
  const original = ASCII_ORIGINALS[character] ?? character.normalize('NFKC')
  return syntaxError(
    `"${character}" ${where} is not code; ${original === character ? 'delete it' : `type "${original}" instead`}`,
  )
}

/** Explains a syntax error that comes from pasting, such as a curly quote or a Markdown fence. */
export const findPasteError = (text: string): PasteError | null => {
  const withoutComments = text.replace(/\/\*[\s\S]*?\*\//g, comment => comment.replace(/./g, ''))
  const fence = withoutComments.split('\n').findIndex(line => FENCE.test(line))
  if (fence >= 0) return { line: fence + 1, text: FENCE_MESSAGE }
  if (/^(async )?def main\(/m.test(text)) return { line: null, text: 'This looks like Python; end its name with .py.' }
  return explainInvalidCharacter(text)
}

/** Like `findPasteError`, given the line and the message of Python's own error. */
export const findPythonPasteError = (text: string, line: number | null, message: string): PasteError | null => {
  if (!message.startsWith('Syntax error')) return null
  const fence = text.split('\n').findIndex(row => FENCE.test(row))
  if (fence >= 0) return { line: fence + 1, text: FENCE_MESSAGE }
  if (/^export default /m.test(text)) return { line: null, text: 'This looks like TypeScript; end its name with .ts.' }
  if (CURLY_QUOTE.test(message)) return { line, text: `Syntax error: ${CURLY_QUOTE_REASON}.` }
  const [, invisible] = /non-printable character (U\+\w+)/.exec(message) ?? []
  if (invisible === undefined) return null
  return { line, text: `Syntax error: there is an invisible character (${invisible}); type the line again.` }
}
