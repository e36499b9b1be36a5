// What a design gives up for its choices. A choice that has no effect has no drawback either.
import { memoizeLast } from '#/engine/kernel/memoize-last.ts'
import { LabError } from '#/engine/lab/definition/lab-error.ts'
import { eventCostMsOf, setupOf } from '../compiling/machine-setup.ts'
import { distantLinksOf } from '../compiling/timing.ts'
import { planOf } from '../reading/resolve-plan.ts'
import type { Design } from '../reading/schema.ts'
import { designErrorsOf, throwFirst } from '../reading/validate-design.ts'
import { appliesTo, type Challenge, designOf, idleChoicesOf, isOpen } from './brief.ts'
import type { Brief, Decision } from './brief-schema.ts'
import { type Choices, chosenValue, isChanged } from './choices.ts'
import { whyIdle } from './open/open-design.ts'

/** Two designs behave the same if this is equal. */
const fingerprintOf = (design: Design): string => {
  throwFirst(designErrorsOf(design))
  const plan = planOf(design)
  // A place may matter only on the day on which a fault strikes it.
  const machines = [...plan.machines.values()].map(machine => [
    machine.id,
    machine.place,
    setupOf(plan, machine),
    eventCostMsOf(machine.part),
  ])
  return JSON.stringify([machines, distantLinksOf(plan)])
}

const fingerprintOfChoices = memoizeLast((brief: Brief, choices: Choices): string =>
  fingerprintOf(designOf(brief, choices)),
)

/** False if the chosen value is not the first, and yet the design would behave the same with the first. */
export const hasEffect = (brief: Brief, choices: Choices, decision: Decision): boolean => {
  if (!isChanged(decision, choices)) return true
  if (isOpen(brief)) return !idleChoicesOf(brief, choices).has(decision.id)
  try {
    const { [decision.id]: _, ...others } = choices
    return fingerprintOfChoices(brief, choices) !== fingerprintOf(designOf(brief, others))
  } catch (error) {
    // Another choice depends on this one.
    if (error instanceof LabError) return true
    throw error
  }
}

/** What a design gives up with its values of these decisions. */
export const drawbacksOf = (brief: Brief, choices: Choices, decisions: readonly Decision[]): readonly string[] => {
  const design = designOf(brief, choices)
  const drawbacks = decisions
    .filter(decision => appliesTo(design, decision) && hasEffect(brief, choices, decision))
    .filter(({ row }) => !row || whyIdle(design, row) === undefined)
    .flatMap(decision => chosenValue(decision, choices).drawback ?? [])
  return [...new Set(drawbacks)]
}

/** The drawbacks that do not give a later round away. */
export const dueDrawbacksOf = (
  { brief, index }: Challenge,
  choices: Choices,
  decisions: readonly Decision[],
): readonly string[] => {
  // In an open brief, what the learner has left alone may be the flaw of any later round.
  const isDue = (decision: Decision): boolean => {
    if (decision.row && !isChanged(decision, choices)) return index === brief.rounds.length - 1
    return !brief.rounds.slice(index + 1).some(({ id }) => id === chosenValue(decision, choices).drawbackFrom)
  }
  return drawbacksOf(brief, choices, decisions.filter(isDue))
}
