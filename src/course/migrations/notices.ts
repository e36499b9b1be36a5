import type { Lab } from '../../lab/definition/lab.ts'
import type { LabDefinition } from '../../lab/definition/lab-schema.ts'
import { ContentError } from '../loading/content-error.ts'
import type { LabMigrationReport } from './lab/migrate-lab.ts'

/** A lab's definition, with the report of its migration if it was written in the legacy format. */
export type LoadedLabDefinition = LabDefinition & { readonly migration?: LabMigrationReport }

/**
 * A line to print for each `MigrationNotice` of the lab, except for those about mere changes of display. There are none
 * for a lab in the current format.
 */
export const formatMigrationNotices = ({ id, definition }: Lab): readonly string[] => {
  const { migration }: LoadedLabDefinition = definition
  const notices = migration?.notes ?? []
  return notices.flatMap(({ kind, line, message }) =>
    kind === 'display-changed' ? [] : `${id}, line ${line}: ${message}.`,
  )
}

/** An error for each part of a legacy lab that the migration dropped because the part needs a removed feature. */
export const removedFeatureErrors = (file: string, { migration }: LoadedLabDefinition): readonly ContentError[] =>
  (migration?.notes ?? [])
    .filter(({ kind }) => kind === 'dropped')
    .map(
      ({ line, message }) => new ContentError({ file, line }, `${message}; remove it, since the rest works without it`),
    )
