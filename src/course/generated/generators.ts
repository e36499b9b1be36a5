import { concurrentEventsQuestionGenerator } from './concurrent-question.ts'
import type { GeneratedQuestion, QuestionGenerator } from './generated-question.ts'
import type { GeneratedQuestionKind } from './kinds.ts'
import { linearizabilityQuestionGenerator } from './linearizable-question.ts'
import { phoneLogQuestionGenerator } from './phone-log-question.ts'
import { whatReadsQuestionGenerator } from './what-reads-question.ts'
import { whatSurvivesQuestionGenerator } from './what-survives-question.ts'
import { whoAcceptsQuestionGenerator } from './who-accepts-question.ts'

export const QUESTION_GENERATORS: readonly QuestionGenerator[] = [
  linearizabilityQuestionGenerator,
  whoAcceptsQuestionGenerator,
  whatReadsQuestionGenerator,
  whatSurvivesQuestionGenerator,
  concurrentEventsQuestionGenerator,
  phoneLogQuestionGenerator,
]

/** The same kind and seed always give the same question. */
export const generateQuizQuestion = (kind: GeneratedQuestionKind, seed: number): GeneratedQuestion => {
  const generator = QUESTION_GENERATORS.find(({ name }) => name === kind)
  if (!generator) throw new Error(`nothing draws questions of the kind ${kind}`)
  return generator.generate(seed)
}
