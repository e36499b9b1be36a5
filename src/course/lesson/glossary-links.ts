import type { GlossaryEntry } from '../catalogue/glossary.ts'
import { type Block, linkTargetsOf } from './prose.ts'

/** A message for each term that the blocks link to, but that the glossary does not have. */
export const unknownTermMessages = (blocks: readonly Block[], glossary: readonly GlossaryEntry[]): readonly string[] =>
  linkTargetsOf(blocks)
    .filter(term => !glossary.some(({ id }) => id === term))
    .map(term => `the glossary has no entry "${term}"; add it to glossary.yaml or remove the link`)
