import type * as z from 'zod'
import { parseYamlWithSchema, type YamlFile } from '../loading/yaml-file.ts'
import { type Exercise, exerciseFileStem } from './exercise.ts'
import { exerciseSchema } from './exercise-schema.ts'

/** An exercise that continues `previous` extends the same program, so it inherits the YAML keys that it omits. */
export const parseContinuingExercise = (previous: Exercise, yaml: YamlFile): z.infer<typeof exerciseSchema> => {
  const {
    // These fields do not come from exercise.yaml.
    id,
    mapPositions,
    files,
    earlierExercisesInProject,
    // Each exercise of a project needs its own title, task and so on.
    title,
    about,
    task,
    tips,
    reasons,
    starter,
    ...inherited
  } = previous
  const definition = parseYamlWithSchema(
    { ...yaml, value: { ...inherited, ...(yaml.value as object) } },
    exerciseSchema,
  )
  return {
    ...definition,
    file: exerciseFileStem(previous),
    rules: { ...previous.rules, ...definition.rules },
    ruleTips: { ...previous.ruleTips, ...definition.ruleTips },
    // Leave `outline` undefined if neither exercise defines it, because even `{}` hides messages from a run's summary.
    ...((previous.outline || definition.outline) && { outline: { ...previous.outline, ...definition.outline } }),
    evidence: { ...previous.evidence, ...definition.evidence },
    story: { ...previous.story, ...definition.story },
  }
}
