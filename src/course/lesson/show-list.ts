/**
 * An entry in a page's `show:` list that names something from the lab file: a panel (`panel=queue`), a chart
 * (`chart=ID`), or one of the `cardSets` (`cards=NAME`), which decide what the nodes' boxes on the map say.
 */
export type LabDefinedShowEntry = `${'cards' | 'chart' | 'panel'}=${string}`

/**
 * Whether a word in a page's `show:` setting names something from the lab file, as `panel=queue` does. The other words,
 * such as `map`, are built into netsplit.
 */
export const isLabDefinedShowEntry = (showEntry: string): showEntry is LabDefinedShowEntry =>
  /^(cards|chart|panel)=/.test(showEntry)

/**
 * Returns the names of the panels, charts or card sets that a page's `show:` list asks for. For example, given
 * `show: map panel=queue` and the kind `'panel'`, the result is `['queue']`.
 */
export const namesInShowList = (showList: readonly string[], kind: 'cards' | 'chart' | 'panel'): readonly string[] =>
  showList.filter(entry => entry.startsWith(`${kind}=`)).map(entry => entry.slice(kind.length + 1))

/**
 * What the stage shows on a page without a `show:` setting. The exception is a page with only prose or questions, which
 * keeps the previous page's stage.
 */
export const DEFAULT_SHOW_LIST = ['map', 'story'] as const
