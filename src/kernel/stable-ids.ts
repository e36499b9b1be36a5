/**
 * The format of an id under which a learner's progress is saved, such as that of a page or a quiz option. It admits the
 * ids that `idFromText` generates, so an author can copy one into the lesson file and then reword the title without
 * losing saved progress.
 */
export const STABLE_ID = /^\S+$/

const slug = (text: string, separators: RegExp): string =>
  [...text.toLowerCase().replace(separators, '-').replace(/^-|-$/g, '')].slice(0, 48).join('')

const asciiSlug = (text: string): string => slug(text, /[^a-z0-9]+/g)

/**
 * The functions that turn a title or label into an id, in the order in which they are tried. Saved progress contains
 * these ids, so neither the functions nor their order may change.
 */
const SLUGIFIERS: readonly ((text: string) => string)[] = [
  asciiSlug,
  text => slug(text.normalize(), /[^\p{L}\p{M}\p{N}]+/gu),
  text => text.trim().replace(/\s+/g, '-'),
]

/**
 * Generates an id from the title or label of an item that has no explicit id, such as a page or a quiz option.
 * `siblingTexts` are the texts of the items in the same list. Ever less lossy slugs are tried, until one is not empty
 * and is unique in the list. The last resort is the text itself.
 */
export const idFromText = (text: string, siblingTexts: readonly string[]): string => {
  const others = siblingTexts.filter(other => other !== text)
  const slugify = SLUGIFIERS.find(
    candidate => candidate(text) !== '' && others.every(other => candidate(other) !== candidate(text)),
  )
  return slugify?.(text) ?? text
}

/**
 * Finds the index of the item whose id was saved as `stored`, or -1. Legacy progress holds only the ASCII slug of an
 * id, so `stored` also matches an item that is the only one with that slug, even if the slug is empty.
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
