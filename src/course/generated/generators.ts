import { concurrentItemGenerator } from './concurrent-item.ts'
import type { GeneratedItem, ItemGenerator } from './generated-item.ts'
import type { GeneratedQuestionKind } from './kinds.ts'
import { linearizableItemGenerator } from './linearizable-item.ts'
import { logItemGenerator } from './log-item.ts'
import { whatReadsItemGenerator } from './what-reads-item.ts'
import { whatSurvivesItemGenerator } from './what-survives-item.ts'
import { whoAcceptsItemGenerator } from './who-accepts-item.ts'

/** One generator for each kind of generated quiz question ("item"). */
export const ITEM_GENERATORS: readonly ItemGenerator[] = [
  linearizableItemGenerator,
  whoAcceptsItemGenerator,
  whatReadsItemGenerator,
  whatSurvivesItemGenerator,
  concurrentItemGenerator,
  logItemGenerator,
]

export const generateQuizItem = (kind: GeneratedQuestionKind, seed: number): GeneratedItem => {
  const generator = ITEM_GENERATORS.find(({ name }) => name === kind)
  if (!generator) throw new Error(`nothing draws questions of the kind ${kind}`)
  return generator.generate(seed)
}
