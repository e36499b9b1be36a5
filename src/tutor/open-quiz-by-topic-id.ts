import type { CourseIndex } from '../course/catalogue/course.ts'
import { ContentError } from '../course/loading/content-error.ts'
import { allQuizTopicIds, findTopic } from '../course/quiz/quiz-topic.ts'
import { formatSuggestion } from '../kernel/suggestion.ts'
import type { AppUpdateResult } from '../tui/app/app-message.ts'
import type { AppModel } from '../tui/app/model.ts'
import { openFullQuiz, openQuiz } from '../tui/app/open.ts'

/**
 * A null `id` means the whole course. `all` asks every question, not a round. Throws ContentError for an unknown topic.
 */
export const openQuizByTopicId = (
  model: AppModel,
  course: CourseIndex,
  id: string | null,
  all = false,
): AppUpdateResult => {
  const topic = findTopic(course, id ?? 'everything')
  // Pass the id as `file`, so that the `ContentError` message starts with the id that was not found.
  if (!topic)
    throw new ContentError(
      { file: id ?? '' },
      `there is no such topic; ${formatSuggestion(id ?? '', allQuizTopicIds(course))}`,
    )
  return all ? openFullQuiz(model, topic) : openQuiz(model, topic)
}
