import type { Lab } from '../../engine/lab/definition/lab.ts'
import { isHashOfSameDefinition } from '../../engine/lab/definition/lab-hash.ts'
import { InvalidRunCodeError, type ParsedRunCode } from '../../engine/lab/session/run-code.ts'
import { resolveLabWithBuiltIns } from '../../engine/lab/tasks/lab-evaluator.ts'
import { readArchive } from './archive.ts'
import type { LabDefinitionWithMigrationReport } from './lab/migrate-lab.ts'
import { whyLegacyRunIsUnsupported } from './lab/unsupported-inputs.ts'

/** A lab of preview 1 has a hash of the form `OLD_HASH.NEW_HASH`, from before and after its migration. */
const HASH_SEPARATOR = '.'

const labOfPreview1 = (code: ParsedRunCode): Lab | undefined => {
  const [{ labs }] = readArchive()
  const found = labs.ofPreview1.find(({ hash, lab }) => lab.id === code.lab && code.labHash.startsWith(hash))
  if (found === undefined) return undefined
  const lab = resolveLabWithBuiltIns(found.lab)
  // `found.hash` lets this function find the lab again, and `lab.hash()` detects later changes to it.
  return { ...lab, hash: () => `${found.hash}${HASH_SEPARATOR}${lab.hash()}` }
}

/** The hashes of the releases before 1.9.0 are unknown, so a code with an unknown hash gets the lab of 1.9.0. */
const bundledLabFor = (code: ParsedRunCode, current: Lab | undefined): Lab | undefined => {
  const archived = readArchive().map(({ labs }) => {
    const definition = labs.definitions.find(({ id }) => id === code.lab)
    return definition && resolveLabWithBuiltIns(definition)
  })
  const isOfCode = (lab: Lab | undefined): boolean =>
    lab !== undefined && isHashOfSameDefinition(lab.hash(), code.labHash)
  const [oldest] = archived
  // Where 1.9.0 had the lab of today, the code keeps the pages of today.
  return [...archived, current].findLast(isOfCode) ?? (oldest?.hash() === current?.hash() ? current : oldest)
}

/** Throws InvalidRunCodeError if the run uses a knob value or a key that netsplit no longer supports. */
const validateLegacyRunCode = (code: ParsedRunCode, { migration }: LabDefinitionWithMigrationReport): void => {
  // A run code made after the migration cannot contain unsupported inputs.
  const wasMadeAfterMigration = code.labHash.includes(HASH_SEPARATOR)
  if (migration === undefined || wasMadeAfterMigration) return
  const why = whyLegacyRunIsUnsupported(migration.unsupportedInputs, code.settings, code.commands)
  if (why !== undefined)
    throw new InvalidRunCodeError(`this run code cannot be run: ${why}; use the netsplit that made it.`)
}

/**
 * For a code whose hash is not that of `current`, today's lab of that name. Undefined if no release had such a lab
 * either. Throws InvalidRunCodeError or ContentError.
 */
export const labForOlderCode = (
  code: ParsedRunCode,
  current: Lab | undefined,
  origin: 'bundled' | 'own',
): Lab | undefined => {
  const lab = labOfPreview1(code) ?? (origin === 'own' ? undefined : bundledLabFor(code, current)) ?? current
  if (lab !== undefined) validateLegacyRunCode(code, lab.definition)
  return lab
}
