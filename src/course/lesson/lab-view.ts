/** An entry of a page's `show:` setting that names a card set, chart or panel of the lab, such as `panel=queue`. */
export type LabViewReference = `${'cards' | 'chart' | 'panel'}=${string}`

export const isLabViewReference = (showEntry: string): showEntry is LabViewReference =>
  /^(cards|chart|panel)=/.test(showEntry)

/**
 * The names of the lab's card sets, charts or panels that a page shows. For `show: map panel=queue` and the kind
 * `panel`, this is `['queue']`.
 */
export const labViewNames = (views: readonly string[], kind: 'cards' | 'chart' | 'panel'): readonly string[] =>
  views.filter(view => view.startsWith(`${kind}=`)).map(view => view.slice(kind.length + 1))

/** What the stage shows if a page names no views and does not keep those of the previous page. */
export const DEFAULT_VIEWS = ['map', 'story'] as const
