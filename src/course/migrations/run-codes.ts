import type { Lab } from '../../lab/definition/lab.ts'
import { InvalidRunCodeError, type ParsedRunCode } from '../../lab/session/run-code.ts'
import { resolveLabWithBuiltIns } from '../loading/lab-evaluator.ts'
import { whyLegacyRunIsUnsupported } from './lab/unsupported-inputs.ts'
import type { LoadedLabDefinition } from './notices.ts'
import type { FirstReleaseLab } from './shipped-labs.ts'

/**
 * Finds the lab for an old run code among the legacy labs, which still ship so that such codes keep working.
 *
 * The returned lab's `hash()` is `OLD.NEW`, its hashes before and after migration, and a run that the learner shares
 * from this lab gets that hash in its code. `OLD` lets this function find the lab again. `NEW` shows that the code was
 * made after the migration, and lets `labChangedNotice` warn if the migrated lab has changed since.
 */
export const findFirstReleaseLab = (code: ParsedRunCode, legacyLabs: readonly FirstReleaseLab[]): Lab | undefined => {
  const found = legacyLabs.find(({ hash, lab }) => lab.id === code.lab && code.labHash.startsWith(hash))
  if (found === undefined) return undefined
  const lab = resolveLabWithBuiltIns(found.lab)
  return { ...lab, hash: () => `${found.hash}.${lab.hash()}` }
}

/**
 * Throws InvalidRunCodeError if a legacy run code uses a knob value or key binding that the migration dropped from its
 * lab. Any other run code passes.
 */
export const validateLegacyRunCode = (code: ParsedRunCode, { migration }: LoadedLabDefinition): void => {
  const wasMadeAfterMigration = code.labHash.includes('.')
  if (migration === undefined || wasMadeAfterMigration) return
  const why = whyLegacyRunIsUnsupported(migration.unsupportedInputs, code.settings, code.commands)
  if (why !== undefined)
    throw new InvalidRunCodeError(`this run code cannot be run: ${why}; use the netsplit that made it.`)
}
