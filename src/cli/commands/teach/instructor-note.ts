/** One entry in the instructor's printed notes. The label, such as "Say" or "Tips", goes in the margin. */
export type InstructorNote = readonly [label: string, text: string]

/**
 * Turns texts into consecutive entries of the instructor's printed notes. `label`, such as "Say", is printed in the
 * margin of the first entry only.
 */
export const labelledNotes = (label: string, texts: readonly string[]): readonly InstructorNote[] =>
  texts.map((text, index) => [index === 0 ? label : '', text])

/** The learner's tips, numbered, as entries of the instructor's notes. */
export const tipNotes = (tips: readonly string[]): readonly InstructorNote[] =>
  labelledNotes(
    'Tips',
    tips.map((tip, index) => `${index + 1}. ${tip}`),
  )
