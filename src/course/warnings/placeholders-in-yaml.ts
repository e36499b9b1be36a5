import { parseDocument, visit } from 'yaml'
import { LOOSE_CLAIM_PLACEHOLDER } from '../lesson/claim-placeholders.ts'

interface TypedPlaceholder {
  readonly typed: string
  readonly line: number
}

/** Skips the YAML's comments. */
export const findPlaceholdersInYaml = (text: string, claimIds: readonly string[]): readonly TypedPlaceholder[] => {
  const found: TypedPlaceholder[] = []
  visit(parseDocument(text), {
    Scalar: (_, { range }) => {
      const [start = 0, end = 0] = range ?? []
      for (const { 0: typed, 1: name = '', index } of text.slice(start, end).matchAll(LOOSE_CLAIM_PLACEHOLDER))
        if (claimIds.includes(name.toLowerCase()))
          found.push({ typed: typed.replace(/\s+/g, ' '), line: text.slice(0, start + index).split('\n').length })
    },
  })
  return found
}
