/** A line of the leader's notes, with a word in the margin. */
export type Note = readonly [label: string, text: string]

export const labelled = (label: string, texts: readonly string[]): readonly Note[] =>
  texts.map((text, at) => [at === 0 ? label : '', text])

export const tipNotes = (tips: readonly string[]): readonly Note[] =>
  labelled(
    'Tips',
    tips.map((tip, at) => `${at + 1}. ${tip}`),
  )
