import { sum } from '../../kernel/sum.ts'
import type { PartialLinearization } from './partial-linearization.ts'

interface FrontierEntry {
  readonly responseIndex: number
  readonly partial: PartialLinearization
  readonly indeterminateCount: number
}

/**
 * The partial linearizations that are waiting to be extended, as a priority queue. `pop` chooses by these rules, in
 * order:
 * - The one that has got furthest through the history, which makes the search depth-first.
 * - The one that has used up the fewest indeterminate operations, such as timed-out writes. Each of these can take
 *   effect only once, and an unused one may still explain a later read.
 * - The one that was pushed last.
 */
export class Frontier {
  readonly #stackByResponse: FrontierEntry[][] = []
  #deepestStack = -1

  push(responseIndex: number, partial: PartialLinearization): void {
    this.#stackByResponse[responseIndex] ??= []
    const stack = this.#stackByResponse[responseIndex]
    const indeterminateCount = sum(partial.indeterminateCounts)
    let at = stack.length
    while (at > 0 && (stack[at - 1]?.indeterminateCount ?? 0) < indeterminateCount) at -= 1
    stack.splice(at, 0, { responseIndex, partial, indeterminateCount })
    if (responseIndex > this.#deepestStack) this.#deepestStack = responseIndex
  }

  pop(): FrontierEntry | undefined {
    for (; this.#deepestStack >= 0; this.#deepestStack -= 1) {
      const next = this.#stackByResponse[this.#deepestStack]?.pop()
      if (next !== undefined) return next
    }
    return undefined
  }
}
