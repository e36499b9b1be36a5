import type { Claim, Lab } from '../../lab/definition/lab.ts'
import type { LabDefinition } from '../../lab/definition/lab-schema.ts'
import { resolveLab } from '../../lab/definition/resolve-lab.ts'
import type { LabNames } from '../../lab/language/lab-names.ts'
import { type ClaimResult, type ClaimStatistic, checkClaim, claimStatistic } from '../../lab/tasks/claim.ts'
import { protocolsByName } from '../../protocols/registry.ts'
import { memoizeInMemory } from './memoize.ts'

/** Resolves a definition into a runnable lab, using the built-in protocols. Throws LabError. */
export const labOf = (definition: LabDefinition): Lab => resolveLab(definition, protocolsByName)

const CLAIM_STATISTICS: readonly ClaimStatistic[] = ['value', 'hits', 'seeds', 'percent', 'low', 'high']

/**
 * Runs labs on behalf of the content parsers, to validate them and to measure their claims. A claim is a statement in a
 * lesson that is verified by simulation.
 */
export interface LabRunner {
  /**
   * Throws LabError if the lab cannot be run. Otherwise calls `checkWithNames`, so that the caller can validate scripts
   * and conditions of its own against the names in this lab.
   */
  check(lab: LabDefinition, checkWithNames?: (names: LabNames) => void): void
  /**
   * Simulates the runs of the claim with this id, and returns one statistic of them for a lesson to quote. This can be
   * slow.
   *
   * `statistic` is a name such as `percent`. If the claim compares several runs, `percent:label` picks the one with
   * that label. Throws if the claim is unknown, does not hold or lacks that statistic.
   */
  measure(lab: LabDefinition, claim: string, statistic: string): number
}

/** A lab runner that simulates each claim's runs only once, however often it is verified or measured. */
export interface CachingLabRunner extends LabRunner {
  /**
   * Simulates a claim's runs, and reports whether the claim holds. A false claim is a result here, not an exception.
   */
  verifyClaim(lab: Lab, claim: Claim): ClaimResult
}

/**
 * Creates a lab runner for the built-in protocols. Verifying a lesson's claims by simulation is slow, so the results
 * are cached with `memoize`, by default in memory.
 */
export const createLabRunner = (memoize = memoizeInMemory()): CachingLabRunner => {
  const verifyClaim = (lab: Lab, claim: Claim): ClaimResult => {
    // Charts and panels are left out of the cache key, because they only display what claims measure.
    const { charts: _, panels: __, ...definition } = lab.definition
    return memoize(`Simulating the claim ${claim.id}`, [JSON.stringify(definition)], () => checkClaim(lab, claim))
  }
  return {
    verifyClaim,
    check: (definition, checkWithNames) => {
      const { names } = labOf(definition)
      checkWithNames?.(names)
    },
    measure: (definition, id, field) => {
      const [statistic = '', label] = field.split(':')
      const known = CLAIM_STATISTICS.find(candidate => candidate === statistic)
      if (!known) throw new Error(`a claim has no figure "${statistic}"; it has ${CLAIM_STATISTICS.join(', ')}`)
      const lab = labOf(definition)
      const claim = lab.claims.find(candidate => candidate.id === id)
      if (!claim)
        throw new Error(
          `the lab has no claim "${id}"; it has ${lab.claims.map(candidate => candidate.id).join(', ') || 'none'}`,
        )
      const result = verifyClaim(lab, claim)
      if (!result.holds) throw new Error(result.sentence)
      const value = claimStatistic(result, known, label)
      const labels = result.variants.map(variant => variant.label)
      if (label !== undefined && !labels.includes(label))
        throw new Error(`the claim ${id} has no variant "${label}"; it has ${labels.join(', ') || 'none'}`)
      if (value === null) throw new Error(`the claim ${id} measures no ${known}; give it a measure`)
      return value
    },
  }
}
