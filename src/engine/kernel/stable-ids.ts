/**
 * The id of something whose progress is saved, such as a page. An author can write a generated id into the lesson file,
 * so that rewording the title loses no progress. The pattern is lenient because a generated id may contain non-ASCII
 * letters or punctuation.
 */
export const STABLE_ID_PATTERN = /^\S+$/

const slug = (text: string, separators: RegExp): string =>
  [...text.toLowerCase().replace(separators, '-').replace(/^-|-$/g, '')].slice(0, 48).join('')

export const asciiSlug = (text: string): string => slug(text, /[^a-z0-9]+/g)

/**
 * The next function is tried if an id comes out empty or the same as another item's. Saved progress contains these ids,
 * so neither the functions nor their order may change.
 */
const SLUGIFIERS: readonly ((text: string) => string)[] = [
  asciiSlug,
  text => slug(text.normalize(), /[^\p{L}\p{M}\p{N}]+/gu),
  text => text.trim().replace(/\s+/g, '-'),
]

/**
 * The id of an item that has no explicit one. `siblingTexts` are the titles or labels of the items in the same list.
 */
export const idFromText = (text: string, siblingTexts: readonly string[]): string => {
  const others = siblingTexts.filter(other => other !== text)
  const slugify = SLUGIFIERS.find(
    candidate => candidate(text) !== '' && others.every(other => candidate(other) !== candidate(text)),
  )
  return slugify?.(text) ?? text
}
