import { canonicalJson, type Json } from '../../kernel/json.ts'
import type { Edn } from './edn.ts'
import { canonicalEdn } from './edn-json.ts'

/**
 * Wraps a lossy conversion from EDN so that different values always get different results. For example,
 * `ednToPlainText` turns both `:a` and `"a"` into `a`. If a file contains both values, this class returns them in EDN
 * syntax instead, with the colon and the quotes. Other values are converted as usual, so that reports stay readable.
 *
 * Collisions are known only once the whole file has been seen, so use the class in two passes:
 * 1. Call `convert` on every value, and then `resolveCollisions`.
 * 2. If `hasCollisions`, discard the results and call `convert` on every value again.
 */
export class InjectiveEdnConverter<PlainResult extends Json> {
  readonly #convertPlainly: (value: Edn) => PlainResult
  /** For each output of `#convertPlainly`, the values that produced it, in EDN syntax. Two or more are a collision. */
  readonly #ednTextsByResult = new Map<string, string[]>()
  readonly #collidingResults = new Set<string>()

  constructor(convertPlainly: (value: Edn) => PlainResult) {
    this.#convertPlainly = convertPlainly
  }

  /**
   * Converts `value` with the function that was passed to the constructor. Once `resolveCollisions` has been called, a
   * value whose result collides with another value's result is returned in EDN syntax instead.
   */
  convert(value: Edn): PlainResult | string {
    const converted = this.#convertPlainly(value)
    const text = typeof converted === 'string' ? converted : canonicalJson(converted)
    const ednText = canonicalEdn(value)
    if (this.#collidingResults.has(text)) {
      // Tell colliding values apart by returning them in EDN syntax, so that the string `"1"` keeps its quotes.
      const isAlreadyEdnSyntax = ednText === text
      // Never replace null, because the checkers rely on null to mean "no value".
      return isAlreadyEdnSyntax || converted === null ? converted : ednText
    }
    const seen = this.#ednTextsByResult.get(text)
    if (seen === undefined) this.#ednTextsByResult.set(text, [ednText])
    else if (!seen.includes(ednText)) seen.push(ednText)
    return converted
  }

  /**
   * Ends the first pass by finding the values that `convert` mapped to the same result. From now on, `convert` returns
   * a different result for each of these values.
   */
  resolveCollisions(): void {
    for (const [text, values] of this.#ednTextsByResult) if (values.length > 1) this.#collidingResults.add(text)
    // `convert` will return each colliding value in EDN syntax, and that text may equal the usual result of a third
    // value. Mark the text as colliding too, so that the third value also gets EDN syntax. The loop visits the entries
    // that it adds, so this repeats until no collision is left.
    for (const text of this.#collidingResults)
      for (const ednText of this.#ednTextsByResult.get(text) ?? []) this.#collidingResults.add(ednText)
  }

  get hasCollisions(): boolean {
    return this.#collidingResults.size > 0
  }
}
