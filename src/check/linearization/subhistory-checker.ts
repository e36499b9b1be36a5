import type { Operation } from '../../kernel/operation.ts'
import type { Subhistory } from '../subhistory.ts'
import { type IndexedHistory, indexHistory } from './indexed-history.ts'
import { createLookahead, supportsLookahead } from './lookahead.ts'
import { emptyLinearization } from './partial-linearization.ts'
import { type RankedOperation, rankOperations } from './ranked-operation.ts'
import { ReadsFromSearch } from './reads-from-search.ts'
import { WingGongSearch } from './wing-gong-search.ts'

/**
 * How many steps `WingGongSearch` runs alone before `ReadsFromSearch` starts taking turns with it. Nearly every
 * recorded history is decided by then.
 */
const headStartFor = (rankedOps: readonly RankedOperation[]): number => 2_000 + 4 * rankedOps.length

/**
 * How many steps `ReadsFromSearch` gets for each step of `WingGongSearch`, once the two take turns. They do so only if
 * `WingGongSearch` has not decided the history alone (see `headStartFor`), and such a history is likelier to suit
 * `ReadsFromSearch`.
 */
const READS_FROM_STEPS_PER_WING_GONG_STEP = 4

/**
 * A memory limit for `IndexedHistory.inProgressAt`, which lists the operations in progress at each response. The total
 * length of those lists grows with the square of the concurrency.
 */
const MAX_IN_PROGRESS_TOTAL = 20_000_000

/**
 * The number of operations in progress at each response, summed over all responses. This predicts the size of
 * `IndexedHistory.inProgressAt` without building it.
 */
const inProgressTotalOf = (rankedOps: readonly RankedOperation[]): number => {
  const changes: number[] = []
  for (const { invocationRank, responseRank } of rankedOps) {
    if (responseRank === Number.POSITIVE_INFINITY) continue
    changes[invocationRank] = 1
    changes[responseRank] = -1
  }
  let count = 0
  let inProgress = 0
  for (const change of changes) {
    if (change === -1) count += inProgress
    inProgress += change ?? 0
  }
  return count
}

/**
 * Decides whether one object's history is linearizable. Two algorithms take turns, because each is quick where the
 * other may never finish:
 *
 * - `WingGongSearch` tries orders of the operations, and is quick if there are few values.
 * - `ReadsFromSearch` tries matching each read with a write, and is quick if many operations overlap or have no
 *   response.
 */
export class SubhistoryChecker {
  readonly #subhistory: Subhistory
  readonly #rankedOps: readonly RankedOperation[]
  readonly #indexedHistory: IndexedHistory | undefined
  readonly #wingGongSearch: WingGongSearch | undefined
  #readsFromSearch: ReadsFromSearch | undefined
  /** The algorithm that proved that there is no linearization; undefined until one has. */
  refutedBy: 'wing-gong' | 'reads-from' | undefined

  constructor(subhistory: Subhistory) {
    const { operations, model, initial } = subhistory
    this.#subhistory = subhistory
    this.#rankedOps = rankOperations(operations, model)
    if (inProgressTotalOf(this.#rankedOps) > MAX_IN_PROGRESS_TOTAL) return
    this.#indexedHistory = indexHistory(this.#rankedOps)
    const start = emptyLinearization(this.#indexedHistory, initial)
    this.#wingGongSearch = new WingGongSearch(
      this.#indexedHistory,
      [start],
      createLookahead(this.#indexedHistory, this.#rankedOps, model),
    )
  }

  get steps(): number {
    return (this.#wingGongSearch?.steps ?? 0) + (this.#readsFromSearch?.steps ?? 0)
  }

  get bytes(): number {
    return (this.#wingGongSearch?.bytes ?? 0) + (this.#readsFromSearch?.bytes ?? 0)
  }

  /**
   * The operation whose response ends the longest prefix that is known to be linearizable. The report says
   * "linearizable up to time T", so the prefix includes either all responses at T or none.
   */
  get endOfLinearizablePrefix(): Operation | undefined {
    const completed = this.#indexedHistory?.completed ?? []
    let next = this.#wingGongSearch?.furthestResponseIndex ?? 0
    const nextResponseUs = completed[next]?.op.returnedUs
    while (next > 0 && completed[next - 1]?.op.returnedUs === nextResponseUs) next -= 1
    return completed[next - 1]?.op
  }

  /**
   * The first operation whose response is illegal in every order. Known only if `WingGongSearch` refuted the history
   * and used no `Lookahead`, because a lookahead can give up before the search reaches that response.
   */
  get culprit(): Operation | undefined {
    const isExact = this.refutedBy === 'wing-gong' && !supportsLookahead(this.#subhistory.model)
    return isExact ? this.#indexedHistory?.completed[this.#wingGongSearch?.furthestResponseIndex ?? 0]?.op : undefined
  }

  /**
   * Continues the check. `WingGongSearch` gets up to `steps` steps while it runs alone. Once both searches run,
   * `ReadsFromSearch` gets `steps`, and `WingGongSearch` another `steps / READS_FROM_STEPS_PER_WING_GONG_STEP`.
   *
   * Returns `found` if there is a linearization, `none` if there is not, and `unfinished` if more steps are needed.
   * Returns `intractable` if neither algorithm applies: too many operations overlap for `WingGongSearch`, and the
   * history is too long for `ReadsFromSearch` or is not that of a register.
   */
  run(steps: number): 'found' | 'none' | 'unfinished' | 'intractable' {
    const result =
      this.#wingGongSearch?.run(
        this.#readsFromSearch === undefined ? steps : Math.ceil(steps / READS_FROM_STEPS_PER_WING_GONG_STEP),
      ) ?? 'unfinished'
    if (result === 'none') this.refutedBy = 'wing-gong'
    if (result !== 'unfinished') return result
    if (this.#wingGongSearch !== undefined && this.#wingGongSearch.steps < headStartFor(this.#rankedOps))
      return 'unfinished'
    this.#readsFromSearch ??= ReadsFromSearch.for(this.#rankedOps, [this.#subhistory.initial])
    const readsFromResult = this.#readsFromSearch?.run(steps)
    if (readsFromResult === 'none') this.refutedBy = 'reads-from'
    return readsFromResult ?? (this.#wingGongSearch === undefined ? 'intractable' : 'unfinished')
  }
}
