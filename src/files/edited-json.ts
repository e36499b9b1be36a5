import { UnreadableFile } from './read-file.ts'

// Both patterns match strings, too, so that nothing inside a string is taken for syntax.
const COMMENT = /"(?:[^"\\\n]|\\.)*"?|(\/\/.*|\/\*[\s\S]*?(?:\*\/|$))/g
const TRAILING_COMMA = /"(?:[^"\\\n]|\\.)*"?|(,)(?=\s*[}\]])/g

/** Keeps every position, so that an error still points to the right line. */
const blankOut = (text: string, pattern: RegExp): string =>
  text.replace(pattern, (match, unwanted) => (unwanted === undefined ? match : match.replace(/[^\n]/g, ' ')))

export const hasComments = (text: string): boolean => blankOut(text, COMMENT) !== text

/** Parses JSON as people edit it, with comments and trailing commas; undefined if there is no value. Throws UnreadableFile. */
export const parseEditedJson = (text: string): unknown => {
  const json = blankOut(blankOut(text, COMMENT), TRAILING_COMMA).trimEnd()
  try {
    return json === '' ? undefined : JSON.parse(json)
  } catch {
    throw new UnreadableFile(`is not valid JSON at line ${lineOfError(json)}; correct it or delete the file`)
  }
}

/** V8 gives no position for some errors, so this bisects for the longest prefix that is merely incomplete. */
const lineOfError = (json: string): number => {
  let good = 0
  let bad = json.length + 1
  while (bad - good > 1) {
    const middle = (good + bad) >> 1
    if (isJsonPrefix(json.slice(0, middle))) good = middle
    else bad = middle
  }
  return json.slice(0, good).split('\n').length
}

const isJsonPrefix = (text: string): boolean => {
  try {
    JSON.parse(text)
    return true
  } catch (error) {
    return new RegExp(`end of JSON input|at position ${text.length}\\b`).test(String(error))
  }
}
