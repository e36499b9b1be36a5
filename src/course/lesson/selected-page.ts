import type { Page } from './page.ts'
import { findPageById } from './page-aliases.ts'

/**
 * A page that a route or a short workshop selects from a lesson. The author can add text before and after its prose, to
 * make up for the pages that are skipped.
 */
export interface SelectedPage {
  readonly pageId: string
  /** Plain text above the page's prose, with what the learner needs from earlier, skipped pages. In YAML, `scene`. */
  readonly introduction?: string | undefined
  /** Plain text below the page's prose, which makes a point that a later, skipped page would have made. */
  readonly closing?: string | undefined
}

/** An entry in a route's `pages` or a lesson's `core`, as written in YAML. A bare string is the page's id. */
type PageEntry =
  string | { readonly page: string; readonly scene?: string | undefined; readonly closing?: string | undefined }

export const toSelectedPage = (entry: PageEntry): SelectedPage =>
  typeof entry === 'string'
    ? { pageId: entry }
    : { pageId: entry.page, introduction: entry.scene, closing: entry.closing }

/** Replaces each alias with the id of its page. Entries that now name the same page become one, with all their text. */
export const withCurrentPageIds = (
  selection: readonly SelectedPage[],
  pages: readonly Page[],
): readonly SelectedPage[] => {
  const currentIdOf = ({ pageId }: SelectedPage): string => findPageById(pages, pageId)?.id ?? pageId
  return [...new Set(selection.map(currentIdOf))].map(pageId => {
    const entries = selection.filter(entry => currentIdOf(entry) === pageId)
    const joined = (field: 'introduction' | 'closing'): string | undefined =>
      entries.flatMap(entry => entry[field] ?? []).join(' ') || undefined
    return { pageId, introduction: joined('introduction'), closing: joined('closing') }
  })
}
