import * as z from 'zod'
import type { UnvalidatedLab } from '../course/migrations/lab/migrate-lab.ts'
import type { TextFile } from '../files/read-content-file.ts'
import { parseYamlFile, parseYamlWithSchema, type YamlFile } from '../files/yaml-file.ts'
import { labSchema } from '../lab/definition/lab-schema.ts'
import { goalSchema, predictionSchema } from '../lab/definition/task-schema.ts'

const position = z
  .number()
  .int()
  .min(1)
  .exactOptional()
  .describe("Its place in the lab's whole list, from 1, for scripts that read JSON by index (default: last).")

export const retiredSchema = z.strictObject({
  predictions: z.array(predictionSchema.safeExtend({ position })).default([]),
  goals: z.array(goalSchema.safeExtend({ position })).default([]),
})

/** A lesson from before there were retired tasks may keep something else in a file of that name. */
const LIST_OF_TASKS = /^\s*["']?(goals|predictions)["']?\s*:/m

interface SourcedTask {
  readonly task: object
  readonly yaml: YamlFile
  readonly index: number
}

/** Reads `lab.yaml` and `retired.yaml` as one lab, whose `locate` points into either file. Throws ContentError. */
export const withRetiredTasks = (labYaml: YamlFile, retiredFile: TextFile | undefined): UnvalidatedLab => {
  if (!retiredFile || !LIST_OF_TASKS.test(retiredFile.text)) return { yaml: labYaml }
  const lab = parseYamlWithSchema(labYaml, labSchema)
  const retiredYaml = parseYamlFile(retiredFile.file, retiredFile.text)
  const retired = parseYamlWithSchema(retiredYaml, retiredSchema)
  const merge = (list: keyof typeof retired): readonly SourcedTask[] => {
    const tasks: SourcedTask[] = (lab[list] ?? []).map((task, index) => ({ task, yaml: labYaml, index }))
    const added = retired[list].map(({ position = Number.MAX_SAFE_INTEGER, ...task }, index) => ({
      position,
      task,
      index,
    }))
    for (const { position, task, index } of added.sort((a, b) => a.position - b.position))
      tasks.splice(position - 1, 0, { task, yaml: retiredYaml, index })
    return tasks
  }
  const lists = { predictions: merge('predictions'), goals: merge('goals') }
  return {
    retiredIds: { predictions: retired.predictions.map(({ id }) => id), goals: retired.goals.map(({ id }) => id) },
    yaml: {
      file: labYaml.file,
      value: {
        ...lab,
        predictions: lists.predictions.map(({ task }) => task),
        goals: lists.goals.map(({ task }) => task),
      },
      locate: path => {
        const [list, index] = path
        const source = (list === 'goals' || list === 'predictions') && lists[list][Number(index)]
        return source ? source.yaml.locate(path.with(1, source.index)) : labYaml.locate(path)
      },
    },
  }
}
