import { canonicalJson, type Json } from '../../kernel/json.ts'
import type { Edn } from './edn.ts'
import { canonicalEdn } from './edn-json.ts'

/**
 * Wraps a lossy conversion from EDN so that different values always get different results. For example,
 * `ednToPlainText` turns both `:a` and `"a"` into `a`. If a file contains both values, this class returns their EDN
 * source text instead. Values that collide with nothing are converted as usual, so that reports stay readable.
 *
 * Collisions are known only once the whole file has been seen, so use the class in two passes:
 * 1. Call `convert` on every value, and then `resolveCollisions`.
 * 2. If `hasCollisions`, discard the results and call `convert` on every value again.
 */
export class InjectiveEdnConverter<PlainResult extends Json> {
  readonly #convertPlainly: (value: Edn) => PlainResult
  /** For each output of `#convertPlainly`, the EDN source texts that produced it. Two or more are a collision. */
  readonly #sourceTextsByResult = new Map<string, string[]>()
  readonly #collidingResults = new Set<string>()

  constructor(convertPlainly: (value: Edn) => PlainResult) {
    this.#convertPlainly = convertPlainly
  }

  /**
   * Converts a value. In the first pass, this returns the plain conversion's result and remembers it. In the second
   * pass, it returns the EDN source text of a value whose result turned out to be shared with another value.
   */
  convert(value: Edn): PlainResult | string {
    const converted = this.#convertPlainly(value)
    const text = typeof converted === 'string' ? converted : canonicalJson(converted)
    const sourceText = canonicalEdn(value)
    if (this.#collidingResults.has(text)) {
      // Return the source text to tell the colliding values apart: the string `"1"` keeps its quotes, and so differs
      // from the number 1. Leave the number unchanged, because its source text is the same as `text`. Also leave null
      // unchanged, because the checkers rely on null to mean "no value".
      const isSpelledAsInSource = sourceText === text
      return isSpelledAsInSource || converted === null ? converted : sourceText
    }
    const seen = this.#sourceTextsByResult.get(text)
    if (seen === undefined) this.#sourceTextsByResult.set(text, [sourceText])
    else if (!seen.includes(sourceText)) seen.push(sourceText)
    return converted
  }

  /**
   * Ends the first pass by finding the values that `convert` mapped to the same result. From now on, `convert` returns
   * a different result for each of these values.
   */
  resolveCollisions(): void {
    for (const [text, values] of this.#sourceTextsByResult) if (values.length > 1) this.#collidingResults.add(text)
    // Mark the replacement texts as colliding too, because they can cause new collisions. For example, the keyword `:a`
    // is replaced with the text `:a`, which is also what the string `":a"` converts to. The loop visits the entries
    // that it adds, so chains of collisions are covered.
    for (const text of this.#collidingResults)
      for (const sourceText of this.#sourceTextsByResult.get(text) ?? []) this.#collidingResults.add(sourceText)
  }

  get hasCollisions(): boolean {
    return this.#collidingResults.size > 0
  }
}
