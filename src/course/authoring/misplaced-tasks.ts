import { LabError } from '../../engine/lab/definition/lab-error.ts'
import type { Lesson } from '../lesson/lesson.ts'
import { goalIdsInUse, predictionIdsInUse } from '../lesson/tasks-in-use.ts'

const LISTS = [
  { list: 'goals', idsInUse: goalIdsInUse, uses: 'sets the goal', setting: 'goal' },
  { list: 'predictions', idsInUse: predictionIdsInUse, uses: 'asks for the prediction', setting: 'predict' },
] as const

/** The tasks in `lab.yaml` that the lesson does not use, and those in `retired.yaml` that it does. */
export const misplacedTaskErrors = (lesson: Lesson): readonly LabError[] =>
  LISTS.flatMap(({ list, idsInUse, uses, setting }) =>
    (lesson.lab[list] ?? []).flatMap(({ id }, index) => {
      const error = (message: string): LabError => new LabError([list, index], message)
      // The prediction of a retired question may be in either file.
      if (lesson.lab.retiredIds?.[list].includes(id))
        return idsInUse({ ...lesson, quiz: lesson.quiz.filter(({ retired }) => !retired) }).includes(id)
          ? error(`the lesson still ${uses} ${id}; move it to lab.yaml.`)
          : []
      return idsInUse(lesson).includes(id)
        ? []
        : error(`no page ${uses} ${id}; write "${setting}: ${id}" below the title of one, or move it to retired.yaml.`)
    }),
  )
