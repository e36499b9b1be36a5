/** Picks one of the lab's `cardSets` or `charts`. */
export type Choice = `${'cards' | 'chart'}=${string}`

export const isChoice = (word: string): word is Choice => /^(cards|chart)=/.test(word)

/** The names of the card sets or charts that a page asks for. */
export const chosenIn = (views: readonly string[], kind: 'cards' | 'chart'): readonly string[] =>
  views.filter(view => view.startsWith(`${kind}=`)).map(view => view.slice(kind.length + 1))
