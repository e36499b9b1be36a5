import * as z from 'zod'
import { sortBySimilarity } from '../../kernel/suggestion.ts'
import { ContentError } from '../loading/content-error.ts'
import type { TextFile } from '../loading/read-content-file.ts'
import { parseYamlFile } from '../loading/yaml-file.ts'

/** `misconceptions.yaml`: common misconceptions, keyed by the names that lessons use for them. */
export const misconceptionsSchema = z.record(
  z.string().regex(/^[a-z0-9-]+$/, 'a name may contain only lower-case letters, digits and dashes'),
  z.strictObject({
    belief: z.string().min(1).describe('What people believe, in a sentence that they would say themselves.'),
    fact: z.string().min(1).describe('What is true, in one sentence.'),
  }),
)

/** What people wrongly believe and what is true instead, by the name of the misconception. */
export type Misconceptions = z.infer<typeof misconceptionsSchema>

/** The fields by which a question, or one of its options, can refer to misconceptions in a YAML file. */
interface QuestionOrOption {
  readonly misconception?: string | undefined
  readonly misconceptions?: readonly string[] | undefined
  readonly options?: readonly QuestionOrOption[]
}

type Path = readonly (string | number)[]

/**
 * Every misconception that the questions refer to, each with the YAML path of the reference. `path` is the path of the
 * list of questions.
 */
export const misconceptionReferences = (
  questions: readonly QuestionOrOption[],
  path: Path = [],
): readonly { readonly name: string; readonly path: Path }[] =>
  questions.flatMap(({ misconception, misconceptions = [], options = [] }, index) => [
    ...(misconception === undefined ? [] : [{ name: misconception, path: [...path, index, 'misconception'] }]),
    ...misconceptions.map((name, at) => ({ name, path: [...path, index, 'misconceptions', at] })),
    ...misconceptionReferences(options, [...path, index, 'options']),
  ])

/**
 * Throws ContentError if a question refers to an undefined misconception. `key` is the YAML key of the list of
 * questions.
 */
export const validateMisconceptions = (
  { file, text }: TextFile,
  key: 'items' | 'predictions',
  questions: readonly QuestionOrOption[],
  known: Misconceptions,
): void => {
  const unknown = misconceptionReferences(questions, [key]).find(({ name }) => !Object.hasOwn(known, name))
  if (unknown === undefined) return
  const similar = sortBySimilarity(unknown.name, Object.keys(known)).slice(0, 3)
  throw new ContentError(
    parseYamlFile(file, text).locate(unknown.path),
    `there is no misconception "${unknown.name}"; use one of misconceptions.yaml or add it there${similar.length === 0 ? '' : ` (similar: ${similar.join(', ')})`}`,
  )
}
