/**
 * Matches a valid id for something whose progress is saved, such as a page or a quiz option: any text without white
 * space.
 *
 * An item without an explicit id gets one from its title (`idFromText`), so rewording the title would lose saved
 * progress. To prevent that, an author can write the generated id into the lesson file. The pattern is lenient because
 * a generated id may contain non-ASCII letters or punctuation.
 */
export const STABLE_ID_PATTERN = /^\S+$/

const slug = (text: string, separators: RegExp): string =>
  [...text.toLowerCase().replace(separators, '-').replace(/^-|-$/g, '')].slice(0, 48).join('')

const asciiSlug = (text: string): string => slug(text, /[^a-z0-9]+/g)

/**
 * The functions that turn a title or label into an id. The next one is tried if an id comes out empty, or the same as
 * another item's. Saved progress contains these ids, so neither the functions nor their order may change.
 */
const SLUGIFIERS: readonly ((text: string) => string)[] = [
  asciiSlug,
  text => slug(text.normalize(), /[^\p{L}\p{M}\p{N}]+/gu),
  text => text.trim().replace(/\s+/g, '-'),
]

/**
 * Generates an id from the title or label of an item that has no explicit id, such as a page or a quiz option.
 * `siblingTexts` are the texts of the items in the same list.
 *
 * It tries several kinds of slug, each keeping more of the text than the last, and takes the first that is neither
 * empty nor shared with a sibling. The last resort is the text itself.
 */
export const idFromText = (text: string, siblingTexts: readonly string[]): string => {
  const others = siblingTexts.filter(other => other !== text)
  const slugify = SLUGIFIERS.find(
    candidate => candidate(text) !== '' && others.every(other => candidate(other) !== candidate(text)),
  )
  return slugify?.(text) ?? text
}

/**
 * Finds the index of the item whose id was saved as `stored`, or -1. Progress in the legacy format holds only the ASCII
 * slug of each id. So if no id matches exactly, this looks for a single item whose ASCII slug is `stored`.
 */
export const indexOfStoredId = (
  list: readonly { readonly id: string }[],
  stored: string | null | undefined,
): number => {
  const exact = list.findIndex(({ id }) => id === stored)
  if (exact >= 0) return exact
  const [only = -1, ...more] = list.flatMap(({ id }, at) => (asciiSlug(id) === stored ? at : []))
  return more.length === 0 ? only : -1
}
