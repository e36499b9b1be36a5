import { sanitizeLine } from '../tui/plain.ts'

/** A path as one word of a shell. */
export const asWord = (path: string): string => {
  const safe = sanitizeLine(path)
  // cmd.exe only knows double quotes, so they are used unless a shell would interpret something within them.
  if (/[ \\]/.test(safe) && !/["\u201c-\u201e$`!]|\\(?:\\|$)/.test(safe)) return `"${safe}"`
  return /^[\w./~+-]+$/.test(safe) ? safe : `'${safe.replaceAll("'", `'\\''`)}'`
}
