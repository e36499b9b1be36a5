import { canonicalJson, type Json } from '../../kernel/json.ts'
import type { Edn } from './edn.ts'
import { canonicalEdn } from './edn-json.ts'

/**
 * Wraps a plain conversion from EDN, such as `ednToPlainText`, so that different values never get the same result. Two
 * values collide if the plain conversion gives both one result, as with `1` and `"1"`. Such values are kept as EDN
 * source text instead. All others are converted plainly, so that ordinary reports stay readable.
 *
 * A value may collide with one that comes later in the file, so the conversion can take two passes:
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
      // Of `1` and `"1"`, only the string has to change, because the number is already spelled as in the source. Nil
      // stays null, which the checkers take as "no value".
      const isSpelledAsInSource = sourceText === text
      return isSpelledAsInSource || converted === null ? converted : sourceText
    }
    const seen = this.#sourceTextsByResult.get(text)
    if (seen === undefined) this.#sourceTextsByResult.set(text, [sourceText])
    else if (!seen.includes(sourceText)) seen.push(sourceText)
    return converted
  }

  /**
   * Ends the first pass. Finds the results that `convert` has returned for more than one value, so that the second pass
   * can keep those values apart.
   */
  resolveCollisions(): void {
    for (const [text, values] of this.#sourceTextsByResult) if (values.length > 1) this.#collidingResults.add(text)
    // A colliding value is replaced with its EDN source text, which may equal the plain result of a third value. So
    // mark the source texts as colliding too. The loop also visits the texts that it adds, because they can collide in
    // turn.
    for (const text of this.#collidingResults)
      for (const sourceText of this.#sourceTextsByResult.get(text) ?? []) this.#collidingResults.add(sourceText)
  }

  get hasCollisions(): boolean {
    return this.#collidingResults.size > 0
  }
}
