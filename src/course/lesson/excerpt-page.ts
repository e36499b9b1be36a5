/**
 * A page that a route or a short workshop selects from a lesson. The author can add text before and after its prose, to
 * make up for the pages that are skipped.
 */
export interface ExcerptPage {
  /** The page's id, not its number. */
  readonly page: string
  /**
   * An introduction in plain text, shown above the page's prose. It tells the learner what they need to know from
   * earlier pages that were skipped.
   */
  readonly scene?: string | undefined
  /**
   * A closing remark in plain text, shown below the page's prose. It makes a point that a later, skipped page would
   * have made.
   */
  readonly closing?: string | undefined
}
