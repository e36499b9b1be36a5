/** One entry in the instructor's printed notes. The label, such as "Say" or "Tips", goes in the margin. */
export type InstructorNote = readonly [label: string, text: string]

/** One note for each text. Only the first has `label` in its margin. */
export const instructorNotesUnderLabel = (label: string, texts: readonly string[]): readonly InstructorNote[] =>
  texts.map((text, index) => [index === 0 ? label : '', text])

export const instructorNotesForTips = (tips: readonly string[]): readonly InstructorNote[] =>
  instructorNotesUnderLabel(
    'Tips',
    tips.map((tip, index) => `${index + 1}. ${tip}`),
  )
