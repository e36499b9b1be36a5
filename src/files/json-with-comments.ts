import { getNodeValue, type ParseError, parseTree, printParseErrorCode, visit } from 'jsonc-parser'
import { UnreadableFileError } from './read-file.ts'

export const hasJsonComments = (text: string): boolean => {
  let found = false
  visit(text, {
    onComment: () => {
      found = true
    },
  })
  return found
}

/**
 * Parses hand-edited JSON, which may have comments and trailing commas. Returns undefined if the text has no value.
 * Throws UnreadableFileError.
 */
export const parseJsonWithComments = (text: string): unknown => {
  const errors: ParseError[] = []
  let value: unknown
  try {
    // Trailing blank lines are trimmed, so that a missing brace is reported at the last line that has text.
    const tree = parseTree(text.trimEnd(), errors, { allowTrailingComma: true, allowEmptyContent: true })
    // Unlike jsonc-parser's `parse`, `getNodeValue` treats "__proto__" as an ordinary key.
    value = tree && getNodeValue(tree)
  } catch (error) {
    // The parser is recursive, so deep nesting overflows the stack.
    if (error instanceof RangeError)
      throw new UnreadableFileError('is nested too deeply; correct it or delete the file')
    throw error
  }
  // A comment that is never closed runs to the end of the file. That is harmless if the value before it is complete.
  const first = errors.find(({ error }) => printParseErrorCode(error) !== 'UnexpectedEndOfComment')
  if (first === undefined) return value
  const line = text.slice(0, first.offset).split('\n').length
  throw new UnreadableFileError(`is not valid JSON at line ${line}; correct it or delete the file`)
}
