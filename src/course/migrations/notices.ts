import type { Lab } from '../../engine/lab/definition/lab.ts'
import { ContentError } from '../../files/content-error.ts'
import { parseYamlFile } from '../../files/yaml-file.ts'
import { COURSE_FORMAT } from '../catalogue/course-file.ts'
import type { LabFile } from '../lesson/lesson-files.ts'
import type { LabDefinitionWithMigrationReport } from './lab/migrate-lab.ts'

export const formatMigrationNotices = ({ id, definition }: Lab): readonly string[] => {
  const { migration }: LabDefinitionWithMigrationReport = definition
  const notices = migration?.notes ?? []
  return notices.flatMap(({ kind, line, message }) =>
    kind === 'display-changed' ? [] : `${id}, line ${line}: ${message}.`,
  )
}

export const removedFeatureErrors = (
  file: string,
  { migration }: LabDefinitionWithMigrationReport,
): readonly ContentError[] =>
  (migration?.notes ?? [])
    .filter(({ kind }) => kind === 'dropped')
    .map(
      ({ line, message }) => new ContentError({ file, line }, `${message}; remove it, since the rest works without it`),
    )

/** A lesson that the lab builds on gets its own warning. */
export const archivedBaseWarnings = ({ file, text, bases = [] }: LabFile): readonly ContentError[] =>
  bases.flatMap(base => {
    if (base.kind !== 'bundled') return base.kind === 'file' ? archivedBaseWarnings(base.lab) : []
    if (base.release === undefined) return []
    return new ContentError(
      parseYamlFile(file, text).locate(['extends']),
      `warning: this lab builds on ${base.definition.id} as netsplit ${base.release} had it; for today's, write "format: ${COURSE_FORMAT}" in course.yaml`,
    )
  })
