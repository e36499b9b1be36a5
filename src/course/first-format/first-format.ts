/**
 * The entry point for lessons, labs and run codes in netsplit's first format (release f186573). Files are translated in
 * memory and then pass today's checks; they are never rewritten.
 */
import type { Lab } from '../../lab/definition/lab.ts'
import { LabError } from '../../lab/definition/lab-error.ts'
import { type LabDefinition, labSchema } from '../../lab/definition/lab-schema.ts'
import { type RunCode, RunCodeError } from '../../lab/session/run-code.ts'
import type { Laboratory, LabSource, LessonFiles, LessonFormat } from '../lesson/parse-lesson.ts'
import { labOf } from '../loading/laboratory.ts'
import { readYaml, type YamlFile } from '../loading/yaml-file.ts'
import { type Migration, migrateLab } from './lab.ts'
import { firstLabSchema } from './lab-schema.ts'
import { migrateLesson } from './lesson.ts'
import { HEADING } from './pages.ts'
import { whyRefused } from './refusals.ts'

/** A lab, with what the migration has to say if it was written in the first format. */
export type ReadLab = LabDefinition & { readonly migration?: Migration }

/** A lab that came with the first release, already migrated, and the hash that it had in that release's run codes. */
export interface ShippedLab {
  readonly hash: string
  readonly lab: ReadLab
}

/** Files name no version. A lab is in the first format if it is wrong in today's, and fits the first one at least as well. */
const isFirstLab = ({ value }: YamlFile): boolean => {
  const today = labSchema.safeParse(value)
  if (!today.success) {
    const first = firstLabSchema.safeParse(value)
    return first.success || first.error.issues.length < today.error.issues.length
  }
  try {
    labOf({ ...today.data, id: '', title: '' })
    return false
  } catch (error) {
    if (!(error instanceof LabError)) throw error
    return firstLabSchema.safeParse(value).success
  }
}

/** A lab file of either format, in today's. Throws ContentError. */
export const currentLab = (yaml: YamlFile): LabSource => (isFirstLab(yaml) ? migrateLab(yaml) : { yaml })

/** How to read a lesson with this front matter, if it is in the first format. Throws ContentError. */
export const firstLessonFormat = (
  head: YamlFile,
  { lesson, lab, quiz }: LessonFiles,
  laboratory: Laboratory,
): LessonFormat | undefined =>
  !Object.hasOwn(head.value ?? {}, 'teaches') && HEADING.test(lesson.text)
    ? migrateLesson(head, readYaml(lab.file, lab.text), readYaml(quiz.file, quiz.text), laboratory)
    : undefined

/** The shipped lab that a code's hash chooses. New codes of it carry the old hash before today's, so they choose it, too. */
export const shippedLabOf = (code: RunCode, shipped: readonly ShippedLab[]): Lab | undefined => {
  const found = shipped.find(({ hash, lab }) => lab.id === code.lab && code.hash.startsWith(hash))
  if (found === undefined) return undefined
  const lab = labOf(found.lab)
  return { ...lab, hash: () => `${found.hash}.${lab.hash()}` }
}

/** Throws RunCodeError for a code of the first release that needs a removed feature. */
export const checkFirstCode = (code: RunCode, { migration }: ReadLab): void => {
  if (migration === undefined || code.hash.includes('.')) return
  const why = whyRefused(migration.refusals, code.settings, code.commands)
  if (why !== undefined) throw new RunCodeError(`this run code cannot be run: ${why}; use the netsplit that made it.`)
}
