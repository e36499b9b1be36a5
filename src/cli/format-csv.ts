import { sanitizeLine } from '../tui/sanitize.ts'

/** A spreadsheet may convert a cell that mixes digits with only these letters, as in 1e5, Mar-1 and 9 pm. */
const LETTERS_IN_NUMBERS_AND_DATES = /(?:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]*|[ap]m|e/gi

const spreadsheetWouldConvert = (text: string): boolean =>
  /^\s*(?:[=+\-@#]|(?:true|false)\s*$)/i.test(text.normalize('NFKC')) ||
  (/\d/.test(text) && !/\p{L}/u.test(text.replace(LETTERS_IN_NUMBERS_AND_DATES, '')))

/** A leading apostrophe keeps a spreadsheet from converting text to a formula, number or date. Quotes do not. */
const textCell = (raw: string): string => {
  const text = sanitizeLine(raw)
  const safe = spreadsheetWouldConvert(text) ? `'${text}` : text
  return /[",;]|^\s|\s$/.test(safe) ? `"${safe.replaceAll('"', '""')}"` : safe
}

type Cell = string | number | null

const formatCell = (cell: Cell): string => (typeof cell === 'string' ? textCell(cell) : `${cell ?? ''}`)

export const formatCsv = (rows: readonly (readonly Cell[])[], lineEnding: '\n' | '\r\n' = '\n'): string =>
  rows.map(row => row.map(formatCell).join(',') + lineEnding).join('')
