import { sanitizeLine } from '../tui/plain.ts'

/** A path as one word of a shell. */
export const asWord = (path: string): string => {
  const safe = sanitizeLine(path)
  return /^[\w./~+-]+$/.test(safe) ? safe : `'${safe.replaceAll("'", `'\\''`)}'`
}
