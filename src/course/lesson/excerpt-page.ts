/** One of the pages that a route or a short workshop selects from a lesson, with optional bridging text. */
export interface ExcerptPage {
  /** The page's id. */
  readonly page: string
  /** Plain text above the page's prose, which sets the scene in place of the skipped pages before it. */
  readonly scene?: string | undefined
  /** Plain text below the page's prose, which the route's author writes in place of the skipped pages after it. */
  readonly closing?: string | undefined
}
