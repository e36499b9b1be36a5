import { lookup } from '../../engine/kernel/lookup.ts'
import type { SelfContainedQuestion } from '../questions/quiz-question.ts'
import type { HandWrittenQuestionRef } from '../quiz/quiz-topic.ts'
import { readArchive } from './archive.ts'
import type { ArchivedQuestion } from './archived-questions.ts'

export type AskedQuestion = SelfContainedQuestion & Pick<ArchivedQuestion, 'optionIds'>

/** Reads the archive. Throws ContentError if that is damaged. */
export const findArchivedQuestion = (
  { ownerId, questionId }: Omit<HandWrittenQuestionRef, 'kind'>,
  timesAsked = 0,
): AskedQuestion | undefined => {
  const archived = lookup(lookup(readArchive()[0].questions, ownerId) ?? {}, questionId)
  return archived && { ...archived.variants[timesAsked % archived.variants.length]!, optionIds: archived.optionIds }
}
