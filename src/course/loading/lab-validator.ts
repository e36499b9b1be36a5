import type { Claim, Lab } from '../../lab/definition/lab.ts'
import type { LabDefinition } from '../../lab/definition/lab-schema.ts'
import { resolveLab } from '../../lab/definition/resolve-lab.ts'
import type { LabNames } from '../../lab/language/lab-names.ts'
import { CLAIM_STATISTICS, type ClaimResult, checkClaim, valueOfClaimStatistic } from '../../lab/tasks/claim.ts'
import { protocolsByName } from '../../protocols/registry.ts'
import { memoizeInMemory } from './memoize.ts'

/** `resolveLab` with all built-in protocols. It does the work anew on each call, and throws LabError. */
export const toRunnableLab = (definition: LabDefinition): Lab => resolveLab(definition, protocolsByName)

/** Validates labs for the content parsers, and computes the numbers that lessons quote from the labs' claims. */
export interface LabValidator {
  /**
   * Throws LabError if the lab cannot be run. Otherwise calls `checkWithNames` with the names of the lab's nodes, knobs
   * and so on, so that the caller can validate scripts and conditions against them.
   */
  validate(lab: LabDefinition, checkWithNames?: (names: LabNames) => void): void
  /**
   * A `statistic` of the claim's runs, such as `percent`, for a lesson to quote. If the claim compares several variants
   * of a run, `percent:LABEL` picks one. Throws if the claim is unknown, is false or lacks that statistic.
   */
  statisticOfClaim(lab: LabDefinition, claim: string, statistic: string): number
}

export interface ClaimVerifier {
  /** Simulates a claim's runs. The result says whether the claim holds. */
  verifyClaim(lab: Lab, claim: Claim): ClaimResult
}

/** Simulating claims is slow, so the validator caches their results with `memoize`. */
export const createLabValidator = (memoize = memoizeInMemory()): LabValidator & ClaimVerifier => {
  const verifyClaim = (lab: Lab, claim: Claim): ClaimResult => {
    // Charts and panels are left out of the cache key, because they cannot affect a claim's result.
    const { charts: _, panels: __, ...definition } = lab.definition
    return memoize(`Simulating the claim ${claim.id}`, [JSON.stringify(definition)], () => checkClaim(lab, claim))
  }
  return {
    verifyClaim,
    validate: (definition, checkWithNames) => {
      const { names } = toRunnableLab(definition)
      checkWithNames?.(names)
    },
    statisticOfClaim: (definition, id, field) => {
      const [statistic = '', label] = field.split(':')
      const known = CLAIM_STATISTICS.find(candidate => candidate === statistic)
      if (!known) throw new Error(`a claim has no figure "${statistic}"; it has ${CLAIM_STATISTICS.join(', ')}`)
      const lab = toRunnableLab(definition)
      const claim = lab.claims.find(candidate => candidate.id === id)
      if (!claim)
        throw new Error(
          `the lab has no claim "${id}"; it has ${lab.claims.map(candidate => candidate.id).join(', ') || 'none'}`,
        )
      const result = verifyClaim(lab, claim)
      if (!result.holds) throw new Error(result.sentence)
      const value = valueOfClaimStatistic(result, known, label)
      const labels = result.variants.map(variant => variant.label)
      if (label !== undefined && !labels.includes(label))
        throw new Error(`the claim ${id} has no variant "${label}"; it has ${labels.join(', ') || 'none'}`)
      if (value === null) throw new Error(`the claim ${id} measures no ${known}; give it a measure`)
      return value
    },
  }
}
