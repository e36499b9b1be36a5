/**
 * Matches inline code. Backticks count only if there is no space just inside them and no word character just outside,
 * so that plain text is left alone.
 */
const INLINE_CODE = /(?<![`\w])`([^`\s](?:[^`]*[^`\s])?)`(?![`\w])/g

/** A private-use character that stands in for a space at which the line must not break. */
const SPACE_PLACEHOLDER = '\ue000'
/** Inline code that is longer than this may be wrapped. Moving it whole to the next line would leave a large gap. */
const MAX_UNWRAPPED_CODE_LENGTH = 40

/** Splits a line into alternating prose and inline code. The code is at the odd indices, without its backticks. */
export const splitInlineCode = (text: string): readonly string[] => text.split(INLINE_CODE)

/** Replaces the spaces in short inline code with a placeholder, so that wrapping keeps the code on one line. */
export const makeInlineCodeUnbreakable = (text: string): string =>
  text.replace(INLINE_CODE, code =>
    code.length > MAX_UNWRAPPED_CODE_LENGTH ? code : code.replaceAll(' ', SPACE_PLACEHOLDER),
  )

/** Undoes `makeInlineCodeUnbreakable`, once the text has been wrapped. */
export const restoreInlineCodeSpaces = (text: string): string => text.replaceAll(SPACE_PLACEHOLDER, ' ')
