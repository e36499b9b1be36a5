import { sum } from '../../kernel/sum.ts'
import type { PartialLinearization } from './partial-linearization.ts'

interface FrontierEntry {
  readonly responseIndex: number
  readonly partial: PartialLinearization
  /** How many operations without a response `partial` has linearized. */
  readonly indeterminateTotal: number
}

/**
 * The partial linearizations that are waiting to be extended. Those that have passed the most responses come out first,
 * so the search is depth-first. Among them, the lowest `indeterminateTotal` wins, because it has the most operations
 * without a response left over for later reads. Ties are last in, first out.
 */
export class Frontier {
  readonly #stackByResponse: FrontierEntry[][] = []
  #deepestStack = -1

  push(responseIndex: number, partial: PartialLinearization): void {
    this.#stackByResponse[responseIndex] ??= []
    const stack = this.#stackByResponse[responseIndex]
    const indeterminateTotal = sum(partial.indeterminateCounts)
    let at = stack.length
    while (at > 0 && (stack[at - 1]?.indeterminateTotal ?? 0) < indeterminateTotal) at -= 1
    stack.splice(at, 0, { responseIndex, partial, indeterminateTotal })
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
