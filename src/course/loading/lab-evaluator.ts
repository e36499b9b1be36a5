import type { Lab } from '../../lab/definition/lab.ts'
import type { LabDefinition } from '../../lab/definition/lab-schema.ts'
import { resolveLab } from '../../lab/definition/resolve-lab.ts'
import type { Claim } from '../../lab/definition/tasks.ts'
import type { LabNames } from '../../lab/language/lab-names.ts'
import { CLAIM_FIGURES, type ClaimResult, checkClaim, readFigure } from '../../lab/tasks/claim.ts'
import { protocolsByName } from '../../protocols/registry.ts'
import { createInMemoryMemoizer } from './memoize.ts'

/** `resolveLab` with all built-in protocols. It does the work anew on each call, and throws LabError. */
export const resolveLabWithBuiltIns = (definition: LabDefinition): Lab => resolveLab(definition, protocolsByName)

/** Answers the content parsers' questions about a lab: whether it can run, and what its claims measure (slow). */
export interface LabEvaluator {
  /**
   * Throws LabError if the lab cannot be run. Otherwise calls `checkWithNames` with the names of the lab's nodes, knobs
   * and so on, so that the caller can validate scripts and conditions against them.
   */
  validate(lab: LabDefinition, checkWithNames?: (names: LabNames) => void): void
  /**
   * Simulates a claim, and returns one of its figures for a lesson to quote. `selector` is the figure's name, such as
   * `percent`, or `percent:LABEL` to pick one of the claim's variants. Throws if the claim is unknown, is false or
   * lacks that figure.
   */
  measureFigure(lab: LabDefinition, claimId: string, selector: string): number
}

/** Checks a lab's claims. It shares its cache of simulations with the `LabEvaluator` that it is created with. */
export interface CachedClaimChecker {
  /** Simulates the claim and says whether it holds. A claim that a lesson has quoted is not simulated again. */
  checkClaim(lab: Lab, claim: Claim): ClaimResult
}

/**
 * Creates the object that validates labs, checks their claims and computes the numbers that lessons quote. Simulating
 * a claim is slow, so its result is cached with `memoize`.
 */
export const createLabEvaluator = (memoize = createInMemoryMemoizer()): LabEvaluator & CachedClaimChecker => {
  const checkClaimWithCache = (lab: Lab, claim: Claim): ClaimResult => {
    // Charts and panels are left out of the cache key, because they cannot affect a claim's result.
    const { charts: _, panels: __, ...definition } = lab.definition
    const key = ['claim', claim.id, JSON.stringify(definition)]
    return memoize(key, `Simulating the claim ${claim.id}`, () => checkClaim(lab, claim))
  }
  return {
    checkClaim: checkClaimWithCache,
    validate: (definition, checkWithNames) => {
      const { names } = resolveLabWithBuiltIns(definition)
      checkWithNames?.(names)
    },
    measureFigure: (definition, id, selector) => {
      const [name = '', label] = selector.split(':')
      const figure = CLAIM_FIGURES.find(candidate => candidate === name)
      if (!figure) throw new Error(`a claim has no figure "${name}"; it has ${CLAIM_FIGURES.join(', ')}`)
      const lab = resolveLabWithBuiltIns(definition)
      const claim = lab.claims.find(candidate => candidate.id === id)
      if (!claim)
        throw new Error(
          `the lab has no claim "${id}"; it has ${lab.claims.map(candidate => candidate.id).join(', ') || 'none'}`,
        )
      const result = checkClaimWithCache(lab, claim)
      if (!result.holds) throw new Error(result.sentence)
      const value = readFigure(result, figure, label)
      const labels = result.variants.map(variant => variant.label)
      if (label !== undefined && !labels.includes(label))
        throw new Error(`the claim ${id} has no variant "${label}"; it has ${labels.join(', ') || 'none'}`)
      if (value === null) throw new Error(`the claim ${id} measures no ${figure}; give it a measure`)
      return value
    },
  }
}
