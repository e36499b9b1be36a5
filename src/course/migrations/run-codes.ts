import type { Lab } from '../../lab/definition/lab.ts'
import { InvalidRunCodeError, type ParsedRunCode } from '../../lab/session/run-code.ts'
import { resolveLabWithBuiltIns } from '../loading/lab-evaluator.ts'
import type { FirstReleaseLab } from './first-release-labs.ts'
import { whyLegacyRunIsUnsupported } from './lab/unsupported-inputs.ts'
import type { LoadedLabDefinition } from './notices.ts'

/**
 * When this release makes a run code in a lab of the first release, the code carries two hashes: `ORIGINAL.CURRENT`.
 * The lab's original hash identifies it, and the current hash reveals later changes to it. A code that the first
 * release made itself has only `ORIGINAL`.
 */
const HASH_SEPARATOR = '.'

/**
 * Finds the lab of netsplit's first release in which a run code was made. Those labs still ship, migrated to the
 * current format, so that their run codes keep working.
 */
export const findFirstReleaseLab = (code: ParsedRunCode, labs: readonly FirstReleaseLab[]): Lab | undefined => {
  const found = labs.find(({ hash, lab }) => lab.id === code.lab && code.labHash.startsWith(hash))
  if (found === undefined) return undefined
  const lab = resolveLabWithBuiltIns(found.lab)
  return { ...lab, hash: () => `${found.hash}${HASH_SEPARATOR}${lab.hash()}` }
}

/**
 * Throws InvalidRunCodeError if a run code from the first release uses a knob value or key binding that was dropped
 * when its lab was migrated to the current format. Any other run code passes.
 */
export const validateLegacyRunCode = (code: ParsedRunCode, { migration }: LoadedLabDefinition): void => {
  // A code with two hashes was made in the migrated lab, so it cannot use anything that was dropped.
  const hasTwoHashes = code.labHash.includes(HASH_SEPARATOR)
  if (migration === undefined || hasTwoHashes) return
  const why = whyLegacyRunIsUnsupported(migration.unsupportedInputs, code.settings, code.commands)
  if (why !== undefined)
    throw new InvalidRunCodeError(`this run code cannot be run: ${why}; use the netsplit that made it.`)
}
