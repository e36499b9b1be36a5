import type { TextFile } from '../lesson/parse-lesson.ts'
import { ContentError } from '../loading/content-error.ts'
import { readYaml, validate } from '../loading/yaml-file.ts'
import type { Misconceptions } from './misconceptions.ts'
import { checkMisconceptions } from './misconceptions.ts'
import type { QuizItem } from './quiz-item.ts'
import { quizSchema } from './quiz-item.ts'

type StandaloneItem = Exclude<QuizItem, { kind: 'run' }>

export type TrackQuizzes = { readonly [track: string]: readonly StandaloneItem[] }

/** Reads `TRACK/quiz.yaml`. Throws ContentError at the first thing that is wrong. */
export const parseTrackQuiz = (file: TextFile, known: Misconceptions): readonly StandaloneItem[] => {
  const yaml = readYaml(file.file, file.text)
  const { items } = validate(yaml, quizSchema)
  checkMisconceptions(file, 'items', items, known)
  return items.map((item, at) => {
    if (items.findIndex(({ id }) => id === item.id) < at)
      throw new ContentError(yaml.locate(['items', at, 'id']), `two questions have the id "${item.id}"; rename one`)
    if (item.kind === 'run')
      throw new ContentError(
        yaml.locate(['items', at, 'kind']),
        'a track has no lab to run; move this question to a lesson',
      )
    return item
  })
}
