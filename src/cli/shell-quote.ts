import { sanitizeLine } from '../tui/sanitize.ts'

/** Text that sh, cmd.exe and PowerShell all leave alone. */
const NEEDS_NO_QUOTES = /^(?!~)[\p{L}\p{M}\p{N}_./:~+-]+$/u

/**
 * The characters that PowerShell interprets within double quotes. They include typographic quotation marks, which it
 * treats like plain ones.
 */
const SPECIAL_IN_POWERSHELL = /["\u201c-\u201e$`]/
/** Matches text that sh interprets within double quotes, including a double backslash and a final backslash. */
const SPECIAL_IN_SH = /["$`!]|\\(?:\\|$)/

/**
 * Quotes a path as one argument of a command for the user to paste.
 *
 * Uses double quotes where possible, because they work in sh, PowerShell and cmd.exe alike. A path with a character
 * such as `$` needs single quotes instead, and is then escaped for PowerShell on Windows and for sh elsewhere.
 */
export const shellQuote = (path: string, platform: NodeJS.Platform = process.platform): string => {
  const safe = sanitizeLine(path)
  if (NEEDS_NO_QUOTES.test(safe)) return safe
  if (platform !== 'win32') {
    const needsSingleQuotes = SPECIAL_IN_SH.test(safe) || SPECIAL_IN_POWERSHELL.test(safe)
    return needsSingleQuotes ? `'${safe.replaceAll("'", `'\\''`)}'` : `"${safe}"`
  }
  // When Windows splits a command line, a final backslash would escape the closing quote. Use a slash instead, which
  // Windows also accepts as a path separator.
  const word = safe.replace(/\\+$/, '/')
  return SPECIAL_IN_POWERSHELL.test(word) ? `'${word.replace(/['\u2018-\u201b]/g, '$&$&')}'` : `"${word}"`
}
