import type { Lab } from '../../lab/definition/lab.ts'
import { InvalidRunCodeError, type ParsedRunCode } from '../../lab/session/run-code.ts'
import { resolveLabWithBuiltIns } from '../loading/lab-evaluator.ts'
import type { FirstReleaseLab } from './first-release-labs.ts'
import { whyLegacyRunIsUnsupported } from './lab/unsupported-inputs.ts'
import type { LoadedLabDefinition } from './notices.ts'

/**
 * Separates the two parts of a lab hash of the form `OLD_HASH.NEW_HASH`. The labs kept from netsplit's first release
 * use this form: the parts are the lab's hashes before and after its migration to the current file format.
 */
const HASH_SEPARATOR = '.'

/**
 * Finds the lab that a run code refers to among `labs`, the old labs that still ship so that their run codes keep
 * working. Returns undefined if no lab matches the code's lab id and hash.
 */
export const findFirstReleaseLab = (code: ParsedRunCode, labs: readonly FirstReleaseLab[]): Lab | undefined => {
  // Match on the start of `labHash`, which is either `OLD_HASH` alone or `OLD_HASH.NEW_HASH`.
  const found = labs.find(({ hash, lab }) => lab.id === code.lab && code.labHash.startsWith(hash))
  if (found === undefined) return undefined
  const lab = resolveLabWithBuiltIns(found.lab)
  // Put both hashes into any new run code for this lab. The old hash lets this function find the lab again, and the new
  // hash reveals whether the migrated lab has changed since the code was made.
  return { ...lab, hash: () => `${found.hash}${HASH_SEPARATOR}${lab.hash()}` }
}

/**
 * Checks that an old run code can still be replayed. Throws InvalidRunCodeError if the code uses a knob value or key
 * binding that was dropped when its lab was migrated to the current format.
 */
export const validateLegacyRunCode = (code: ParsedRunCode, { migration }: LoadedLabDefinition): void => {
  // Skip a code that was made with the migrated lab, because that lab no longer offers the dropped values. Such a
  // code's `labHash` joins two hashes: one to find the legacy lab, and one to detect changes to the migrated lab.
  const wasMadeAfterMigration = code.labHash.includes(HASH_SEPARATOR)
  if (migration === undefined || wasMadeAfterMigration) return
  const why = whyLegacyRunIsUnsupported(migration.unsupportedInputs, code.settings, code.commands)
  if (why !== undefined)
    throw new InvalidRunCodeError(`this run code cannot be run: ${why}; use the netsplit that made it.`)
}
