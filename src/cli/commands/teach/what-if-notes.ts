import { isQuickPage } from '../../../course/lesson/core-pages.ts'
import type { Lesson } from '../../../course/lesson/lesson.ts'
import type { Page } from '../../../course/lesson/page.ts'
import { expectedPageAt } from '../../../course/play/expected-run.ts'
import { unopenedPageAt } from '../../../course/play/opened-page.ts'
import { expectedBaselineOf, whatIfsOfPage } from '../../../course/play/page-baseline.ts'
import { runToCompletion } from '../../../engine/kernel/sliced.ts'
import type { Lab } from '../../../engine/lab/definition/lab.ts'
import type { WhatIfQuestion } from '../../../engine/lab/definition/tasks.ts'
import { ChangeError } from '../../../engine/lab/language/change.ts'
import { answerOf } from '../../../engine/lab/what-if/answer.ts'
import { type Replay, replayBaseline, replayWithChange } from '../../../engine/lab/what-if/replay.ts'
import type { InstructorNote } from './instructor-note.ts'

const describeAnswer = (before: Replay, question: WhatIfQuestion): string => {
  try {
    const after = runToCompletion(replayWithChange(before, question.change, true))
    const { results, why, remarks } = answerOf(before, after, question)
    const changed = results.filter(({ differs }) => differs)
    const sentences = (changed.length > 0 ? changed : results)
      .slice(0, 1)
      .map(({ label, before, now, differs }) => `${label}: ${now} (${differs ? `before: ${before}` : 'as before'}).`)
    return [...sentences, ...(why === null ? remarks : [why])].join(' ') || 'Nothing changes.'
  } catch (error) {
    if (error instanceof ChangeError) return `It cannot run: ${error.message}.`
    throw error
  }
}

export const whatIfNotes = (lesson: Lesson, lab: Lab, page: Page, limit: number): readonly InstructorNote[] => {
  const index = lesson.pages.indexOf(page)
  const questions = whatIfsOfPage(unopenedPageAt(lesson, lab, index)).slice(0, limit)
  if (questions.length === 0) return []
  const before = runToCompletion(replayBaseline(expectedBaselineOf(expectedPageAt(lesson, lab, index))))
  // Nobody solves a quick goal on the projector, and a what-if opens only once the goal is reached.
  if (page.task.kind === 'goal' && isQuickPage(lesson, page))
    return questions.map((question, position) => [
      position === 0 ? 'If early' : '',
      `${position === 0 ? 'A pair that is done presses & and 1' : 'Then enter'} for "${question.ask}" ${describeAnswer(before, question)}`,
    ])
  const ask = page.task.kind === 'goal' ? 'With the goal solved on the projector, ask' : 'Ask'
  return questions.map((question, position) => [
    'Then',
    `${position === 0 ? ask : 'Ask'} "${question.ask}", and press ${position === 0 ? '& and 1' : 'enter'}. ${describeAnswer(before, question)}`,
  ])
}
