import type { Claim, Lab } from '../../lab/definition/lab.ts'
import type { LabDefinition } from '../../lab/definition/lab-schema.ts'
import { resolveLab } from '../../lab/definition/resolve-lab.ts'
import type { LabNames } from '../../lab/language/lab-names.ts'
import { CLAIM_STATISTICS, type ClaimResult, checkClaim, claimStatistic } from '../../lab/tasks/claim.ts'
import { protocolsByName } from '../../protocols/registry.ts'
import { memoizeInMemory } from './memoize.ts'

/** Resolves a definition into a runnable lab, using the built-in protocols. Throws LabError. */
export const labOf = (definition: LabDefinition): Lab => resolveLab(definition, protocolsByName)

/**
 * Validates labs for the content parsers, and measures their claims: the statements that a lab file lists under
 * `claims`, to be verified by simulation.
 */
export interface LabRunner {
  /**
   * Throws LabError if the lab cannot be run. Otherwise calls `checkWithNames` with the names of the lab's nodes, knobs
   * and so on, so that the caller can validate scripts and conditions against them.
   */
  check(lab: LabDefinition, checkWithNames?: (names: LabNames) => void): void
  /**
   * Simulates the runs of the claim with this id, and returns a `statistic` of them, such as `percent`, for a lesson to
   * quote. This can be slow. If the claim compares several variants of a run, `percent:LABEL` picks the variant with
   * that label. Throws if the claim is unknown, turns out false or lacks that statistic.
   */
  measure(lab: LabDefinition, claim: string, statistic: string): number
}

/** A lab runner that caches the simulations behind a lab's `claims`, so that `measure` and `verifyClaim` share them. */
export interface CachingLabRunner extends LabRunner {
  /**
   * Simulates a claim's runs and reports whether the claim is true. Unlike `measure`, it does not throw if it is false.
   */
  verifyClaim(lab: Lab, claim: Claim): ClaimResult
}

/**
 * Creates a `LabRunner` for the built-in protocols. Simulating a lab's `claims` is slow, so the results are cached with
 * `memoize`.
 */
export const createLabRunner = (memoize = memoizeInMemory()): CachingLabRunner => {
  const verifyClaim = (lab: Lab, claim: Claim): ClaimResult => {
    // Charts and panels are left out of the cache key, because they cannot affect a claim's result.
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
