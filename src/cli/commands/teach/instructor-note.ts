import type { Passage } from './plain-prose.ts'

/** The label, such as "Say" or "Tips", goes in the margin. */
export type InstructorNote = readonly [label: string, text: Passage]

export const instructorNotesUnderLabel = (label: string, texts: readonly Passage[]): readonly InstructorNote[] =>
  texts.map((text, index) => [index === 0 ? label : '', text])

export const instructorNotesForTips = (tips: readonly string[]): readonly InstructorNote[] =>
  instructorNotesUnderLabel(
    'Tips',
    tips.map((tip, index) => `${index + 1}. ${tip}`),
  )
