/**
 * An entry of a page's `show:` setting that selects a view defined by the lab: a panel (`panel=queue`), a chart, or an
 * alternative set of texts for the nodes' cards.
 */
export type LabShowEntry = `${'cards' | 'chart' | 'panel'}=${string}`

export const isLabShowEntry = (showEntry: string): showEntry is LabShowEntry => /^(cards|chart|panel)=/.test(showEntry)

/**
 * The names that a page's `show:` entries give for one `kind`. For example, with the entries `map` and `panel=queue`,
 * the kind `panel` yields `['queue']`.
 */
export const shownNames = (showEntries: readonly string[], kind: 'cards' | 'chart' | 'panel'): readonly string[] =>
  showEntries.filter(view => view.startsWith(`${kind}=`)).map(view => view.slice(kind.length + 1))

/**
 * What the stage shows on a page without a `show:` setting. The exception is a page with only prose or questions, which
 * keeps the previous page's stage.
 */
export const DEFAULT_SHOW_LIST = ['map', 'story'] as const
