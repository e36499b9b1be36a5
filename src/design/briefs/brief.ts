// The rounds of a brief, and the design and the cost that a learner's choices lead to.
import { copyJson } from '#/engine/kernel/json.ts'
import { createKeyedCache } from '#/engine/kernel/keyed-cache.ts'
import { memoizeWeakly } from '#/engine/kernel/memoize-last.ts'
import { sum } from '#/engine/kernel/sum.ts'
import type { DayResult } from '../explaining/day-result.ts'
import { type DataPromise, type Demands, isAboutStep } from '../reading/demands.ts'
import { priceOf } from '../reading/plan.ts'
import { resolveParts } from '../reading/resolve-parts.ts'
import type { Design } from '../reading/schema.ts'
import type { Brief, Decision, Round } from './brief-schema.ts'
import { type Choices, chosenValue, isChanged, parseChoices } from './choices.ts'
import { updateAtPath } from './design-paths.ts'
import { type OpenDesign, openDesignOf } from './open/open-design.ts'

/** One round of a brief, with all that earlier rounds have added. */
export interface Challenge extends Demands {
  readonly brief: Brief
  /** From 0. */
  readonly index: number
  readonly round: Round
  /** The decisions that have been opened so far, in that order. */
  readonly decisions: readonly Decision[]
  /** The ids of the decisions that the board no longer offers. `--set` still takes them. */
  readonly settled: readonly string[]
}

/** An open brief offers generated changes to every step and part, instead of decisions that its author wrote. */
export const isOpen = ({ subjects }: Brief): boolean => subjects !== undefined

export const challengeOf = (brief: Brief, index: number = brief.rounds.length - 1): Challenge => {
  const rounds = brief.rounds.slice(0, index + 1)
  const { withinMs, timedTo } = brief
  const opened = rounds.flatMap(({ opens }) => opens).flatMap(id => brief.decisions.filter(each => each.id === id))
  const holds = (promise: DataPromise): boolean =>
    !isAboutStep(promise) || rounds.slice(0, -1).every(({ id }) => id !== promise.until)
  return {
    brief,
    index,
    round: brief.rounds[index] as Round,
    decisions: isOpen(brief) ? brief.decisions : opened,
    settled: rounds.flatMap(({ settles }) => settles),
    days: rounds
      .flatMap(({ days }) => days)
      .map(day => (withinMs && !day.withinMs ? { withinMs, ...(timedTo && { timedTo }), ...day } : day)),
    served: brief.served,
    promises: rounds.flatMap(({ promises }) => promises).filter(holds),
    aimed: rounds.flatMap(({ aimed }) => aimed),
  }
}

/** Without repeats, because several promises can share one sentence. */
export const promiseTextsOf = (promises: Demands['promises']): readonly string[] => [
  ...new Set(promises.map(({ says }) => says)),
]

/** The promises that held in the round before, and no longer do. */
export const liftedPromiseTextsOf = ({ brief, index, promises }: Challenge): readonly string[] =>
  index === 0 ? [] : promiseTextsOf(challengeOf(brief, index - 1).promises.filter(each => !promises.includes(each)))

/** Designs are cached by their choices, so that the board can prepare the next one before its key is pressed. */
const openDesignsOf = memoizeWeakly((brief: Brief) => {
  const cached = createKeyedCache<OpenDesign>()
  return memoizeWeakly((choices: Choices): OpenDesign => {
    const chosen = brief.decisions.flatMap(decision => {
      const { id, row } = decision
      return row && isChanged(decision, choices)
        ? { id, row, changes: chosenValue(decision, choices).changes ?? [] }
        : []
    })
    return cached(chosen.map(({ id }) => `${id}=${choices[id]}`).join(), () => openDesignOf(brief.design, chosen))
  })
})

/** Why a choice of an open brief does nothing in its design, by the decision's id. Such a choice costs nothing. */
export const idleChoicesOf = (brief: Brief, choices: Choices): ReadonlyMap<string, string> =>
  isOpen(brief) ? openDesignsOf(brief)(choices).idle : new Map()

/**
 * A value for each decision that has been opened. An open brief has about a hundred decisions, so it keeps only those
 * that are changed and whose part is in the design.
 */
export const completeChoices = ({ brief, decisions }: Challenge, choices: Choices): Choices => {
  const isKept = (decision: Decision): boolean =>
    !isOpen(brief) ||
    (isChanged(decision, choices) && (!decision.onlyWith || appliesTo(designOf(brief, choices), decision)))
  return Object.fromEntries(decisions.filter(isKept).map(decision => [decision.id, chosenValue(decision, choices).id]))
}

export const appliesTo = ({ parts }: Design, { onlyWith }: Decision): boolean =>
  onlyWith === undefined || Object.hasOwn(parts, onlyWith)

/** Throws LabError if a path leads nowhere. */
export const designOf = (brief: Brief, choices: Choices): Design => {
  if (isOpen(brief)) return openDesignsOf(brief)(choices).design
  const design = copyJson(brief.design)
  for (const decision of brief.decisions) {
    if (!appliesTo(design, decision)) continue
    const { set = {}, prepend = {} } = chosenValue(decision, choices)
    for (const [path, value] of Object.entries(set)) updateAtPath(design, path, () => value)
    for (const [path, entry] of Object.entries(prepend))
      updateAtPath(design, path, old => [entry, ...(Array.isArray(old) ? old : [])])
  }
  return design
}

export const costOf = (brief: Brief, choices: Choices): number => {
  const design = designOf(brief, choices)
  const idle = idleChoicesOf(brief, choices)
  const effective = brief.decisions.filter(decision => appliesTo(design, decision) && !idle.has(decision.id))
  return (
    priceOf({ parts: resolveParts(design) }) + sum(effective.map(decision => chosenValue(decision, choices).price ?? 0))
  )
}

export const isWithinBudget = ({ brief, round }: Challenge, choices: Choices): boolean =>
  costOf(brief, choices) <= round.budget

/** `results` must be the complete result of `judgeDesign`. */
export const isWin = (challenge: Challenge, choices: Choices, results: readonly DayResult[]): boolean =>
  isWithinBudget(challenge, choices) && results.every(({ passes }) => passes)

/** The cheapest first. */
export const knownDesignsOf = (challenge: Challenge): readonly Choices[] =>
  challenge.round.known
    .map(text => completeChoices(challenge, parseChoices(challenge.decisions, text)))
    .sort((a, b) => costOf(challenge.brief, a) - costOf(challenge.brief, b))

export const offeredDecisions = ({ decisions, settled }: Challenge): readonly Decision[] =>
  decisions.filter(({ id }) => !settled.includes(id))

/**
 * What each offered decision adds to the base price and the decisions above it, so that the prices add up to the cost.
 * The base includes what has been settled.
 */
export const pricesOf = (
  challenge: Challenge,
  choices: Choices,
): { readonly base: number; readonly extras: readonly number[] } => {
  const offered = offeredDecisions(challenge).map(({ id }) => id)
  const costWithFirst = (count: number): number =>
    costOf(
      challenge.brief,
      Object.fromEntries(Object.entries(choices).filter(([id]) => !offered.slice(count).includes(id))),
    )
  return { base: costWithFirst(0), extras: offered.map((_, index) => costWithFirst(index + 1) - costWithFirst(index)) }
}

export const settledChoices = (challenge: Challenge): Choices =>
  Object.fromEntries(
    Object.entries(knownDesignsOf(challenge)[0] ?? {}).filter(([id]) => challenge.settled.includes(id)),
  )

export const differingDecisions = ({ decisions }: Challenge, a: Choices, b: Choices): readonly Decision[] =>
  decisions.filter(decision => chosenValue(decision, a) !== chosenValue(decision, b))

/** The decisions that a learner has to change. It leaves out the settings of a part that `to` no longer has. */
export const decisionsToChange = (challenge: Challenge, from: Choices, to: Choices): readonly Decision[] =>
  differingDecisions(challenge, from, to).filter(each => !each.row || appliesTo(designOf(challenge.brief, to), each))
