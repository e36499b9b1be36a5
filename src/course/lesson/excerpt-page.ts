/**
 * A page of an excerpt: a selection of a lesson's pages, as shown on a route or in a short workshop. `page` is the
 * page's id.
 */
export interface ExcerptPage {
  readonly page: string
  /**
   * An introduction that sets the scene, in place of the pages that were skipped before this one. It is plain text,
   * shown above the prose.
   */
  readonly scene?: string | undefined
  /** A conclusion, in place of the pages that are skipped after this one. It is plain text, shown below the prose. */
  readonly closing?: string | undefined
}
