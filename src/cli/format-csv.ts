import { sanitizeLine } from '../tui/sanitize.ts'

/**
 * Matches the letters that can be part of a number, date or time, as in 1e5, Mar-1 and 9 pm. A spreadsheet may convert
 * a cell that mixes digits with only these letters.
 */
const LETTERS_IN_NUMBERS_AND_DATES = /(?:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]*|[ap]m|e/gi

const spreadsheetWouldConvert = (text: string): boolean =>
  /^\s*(?:[=+\-@#]|(?:true|false)\s*$)/i.test(text.normalize('NFKC')) ||
  (/\d/.test(text) && !/\p{L}/u.test(text.replace(LETTERS_IN_NUMBERS_AND_DATES, '')))

/**
 * Formats text as a CSV cell. Text that a spreadsheet would convert to a formula, a number, a date or a boolean gets a
 * leading apostrophe, because quotes do not prevent the conversion.
 */
const textCell = (raw: string): string => {
  const text = sanitizeLine(raw)
  const safe = spreadsheetWouldConvert(text) ? `'${text}` : text
  return /[",;]|^\s|\s$/.test(safe) ? `"${safe.replaceAll('"', '""')}"` : safe
}

type Cell = string | number | null

const formatCell = (cell: Cell): string => (typeof cell === 'string' ? textCell(cell) : `${cell ?? ''}`)

/**
 * Formats rows as CSV. Text that a spreadsheet would take for a formula, a number, a date or a boolean gets a leading
 * apostrophe, which keeps it text.
 */
export const formatCsv = (rows: readonly (readonly Cell[])[], lineEnding: '\n' | '\r\n' = '\n'): string =>
  rows.map(row => row.map(formatCell).join(',') + lineEnding).join('')
