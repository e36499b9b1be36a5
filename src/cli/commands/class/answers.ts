import type { ProgressEvent } from '../../../course/learner/progress-event.ts'
import type { Lesson } from '../../../course/lesson/lesson.ts'
import { labOf } from '../../../course/loading/laboratory.ts'
import { predictionItem } from '../../../course/review/answered.ts'
import { indexOfStored } from '../../../kernel/stable-ids.ts'
import { type FiledItem, filedItem, filedItems } from '../../../tui/quiz/filed-items.ts'

/** All questions and predictions of some lessons, by lesson and id. */
export type Questions = ReadonlyMap<string, FiledItem>

export const questionsOf = (lessons: readonly Lesson[]): Questions =>
  new Map(
    lessons.flatMap(lesson => {
      const lab = labOf(lesson.lab)
      const predictions = lab.predictions.map(({ id }) =>
        filedItem(lesson, lab, { kind: 'run', id: predictionItem(id), prediction: id, misconceptions: [] }),
      )
      return [...predictions, ...filedItems(lesson, lab)].map(item => [`${lesson.id} ${item.id}`, item] as const)
    }),
  )

export interface Judged {
  readonly lesson: string
  readonly item: FiledItem
  readonly right: boolean
  readonly choices: readonly number[]
  readonly isSecondVote: boolean
}

/** What one person answered, the oldest first. A prediction no longer counts once they have seen its run. */
export const answersOf = (events: readonly ProgressEvent[], questions: Questions): readonly Judged[] => {
  const seen = new Set<FiledItem>()
  return events.flatMap((event): Judged | [] => {
    if (!('lesson' in event)) return []
    const { lesson } = event
    if (event.kind === 'answered') {
      const item = questions.get(`${lesson} ${event.item}`)
      const choices = event.answer.kind === 'choices' ? event.answer.choices : []
      return item ? { lesson, item, right: event.right, choices, isSecondVote: false } : []
    }
    if (event.kind !== 'predicted' && event.kind !== 'observed') return []
    const item = questions.get(`${lesson} ${predictionItem(event.prediction)}`)
    if (item?.kind !== 'single' || seen.has(item)) return []
    if (event.kind === 'observed') {
      seen.add(item)
      return []
    }
    const at = indexOfStored(item.predicts?.options ?? [], event.option)
    return at < 0
      ? []
      : { lesson, item, right: item.options[at]?.right === true, choices: [at], isSecondVote: event.vote === 2 }
  })
}

/** The misconceptions behind somebody's wrong answers. True for those that no right answer has cleared up since. */
export const misconceptionsIn = (answers: readonly Judged[]): ReadonlyMap<string, boolean> => {
  const held = new Map<string, boolean>()
  for (const { item, right, choices } of answers) {
    const behind =
      'options' in item ? item.options.map(option => (option.right ? undefined : option.misconception)) : []
    const chosen = choices.flatMap(at => behind[at] ?? [])
    if (right) {
      for (const name of [...behind, ...item.misconceptions])
        if (name !== undefined && held.has(name)) held.set(name, false)
    } else for (const name of chosen.length > 0 ? chosen : item.misconceptions) held.set(name, true)
  }
  return held
}
