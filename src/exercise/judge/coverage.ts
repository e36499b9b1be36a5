import { choiceKeyOf, type NemesisChoice } from '../run/faults/nemesis-driver.ts'

/**
 * Runs come in generations of this size, and each learns from all earlier generations but the last. That gap lets
 * workers run ahead without changing any run.
 */
const RUNS_PER_GENERATION = 20
/** Later runs teach nothing, which bounds the memory of a long search. */
const MAX_RUNS_TO_LEARN_FROM = 600
/** The share of a choice's credit that comes from the states after the very next one. */
const DISCOUNT = 0.5

/** The run with this index depends on that many of the first runs. */
export const prerequisiteRunCountOf = (runIndex: number): number =>
  Math.min(MAX_RUNS_TO_LEARN_FROM, Math.max(0, Math.floor(runIndex / RUNS_PER_GENERATION) - 1) * RUNS_PER_GENERATION)

type Odds = Readonly<Record<string, number>>

/**
 * The abstract states that the runs of one seed have reached, and the choices of the nemesis that led there. A choice
 * loses weight each time that it leads only to known states, so the search moves on to states that no run has reached.
 */
export class Coverage {
  /** By run index. */
  readonly choicesByRun = new Map<number, readonly NemesisChoice[]>()
  readonly #reached = new Set<string>()
  readonly #scores = new Map<string, { tries: number; discoveries: number }>()
  #learntRunCount = 0
  #odds: Odds = {}

  add(runIndex: number, choices: readonly NemesisChoice[]): void {
    if (runIndex < MAX_RUNS_TO_LEARN_FROM && choices.length > 0) this.choicesByRun.set(runIndex, choices)
  }

  /** The factor on the weight of each choice, by `choiceKeyOf`. An untried choice has none, which counts as 1. */
  oddsFor(runIndex: number): Odds {
    const runCount = prerequisiteRunCountOf(runIndex)
    if (runCount === this.#learntRunCount) return this.#odds
    if (runCount < this.#learntRunCount) {
      this.#reached.clear()
      this.#scores.clear()
      this.#learntRunCount = 0
    }
    while (this.#learntRunCount < runCount) this.#learn(this.choicesByRun.get(this.#learntRunCount++) ?? [])
    this.#odds = Object.fromEntries(
      [...this.#scores].map(([key, { tries, discoveries }]) => [key, (1 + discoveries) / (1 + tries)]),
    )
    return this.#odds
  }

  #learn(choices: readonly NemesisChoice[]): void {
    const isNew = choices.map(([state]) => this.#reached.size < this.#reached.add(state).size)
    let credit = 0
    for (const [index, choice] of [...choices.entries()].reverse()) {
      const key = choiceKeyOf(choice)
      const { tries, discoveries } = this.#scores.get(key) ?? { tries: 0, discoveries: 0 }
      this.#scores.set(key, { tries: tries + 1, discoveries: discoveries + credit })
      credit = isNew[index] ? 1 : DISCOUNT * credit
    }
  }
}
