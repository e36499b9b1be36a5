import type { Lab } from '../../lab/definition/lab.ts'
import { type RunCode, RunCodeError } from '../../lab/session/run-code.ts'
import { labOf } from '../loading/lab-runner.ts'
import { whyLegacyRunIsUnsupported } from './lab/unsupported-inputs.ts'
import type { LoadedLab } from './notices.ts'
import type { ShippedLegacyLab } from './shipped-labs.ts'

/**
 * Finds the lab for an old run code among the legacy labs, which still ship so that such codes keep working.
 *
 * The returned lab's `hash()` is `OLD.NEW`, its hashes before and after migration. The search matches only the start of
 * a code's hash, so it also finds the lab for a new code that holds `OLD.NEW`.
 */
export const findShippedLegacyLab = (code: RunCode, legacyLabs: readonly ShippedLegacyLab[]): Lab | undefined => {
  const found = legacyLabs.find(({ hash, lab }) => lab.id === code.lab && code.hash.startsWith(hash))
  if (found === undefined) return undefined
  const lab = labOf(found.lab)
  return { ...lab, hash: () => `${found.hash}.${lab.hash()}` }
}

/**
 * Throws RunCodeError if an old run code uses a knob value or key binding that the migration dropped from its lab.
 *
 * A code that was made with the migrated lab cannot use anything dropped, so it is not checked. Such a code is
 * recognised by its hash, which has the form `OLD.NEW` (see `findShippedLegacyLab`).
 */
export const checkLegacyRunCode = (code: RunCode, { migration }: LoadedLab): void => {
  if (migration === undefined || code.hash.includes('.')) return
  const why = whyLegacyRunIsUnsupported(migration.unsupportedInputs, code.settings, code.commands)
  if (why !== undefined) throw new RunCodeError(`this run code cannot be run: ${why}; use the netsplit that made it.`)
}
