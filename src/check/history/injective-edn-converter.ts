import { canonicalJson, type Json } from '../../kernel/json.ts'
import type { Edn } from './edn.ts'
import { canonicalEdn } from './edn-json.ts'

/**
 * Wraps a conversion from EDN, such as `ednToPlainText`, so that different values never get the same result. The plain
 * conversion can give one result for two values, such as `1` and `"1"`, or `:a` and `":a"`. Values that collide like
 * this within one file are kept as EDN source text instead. All others are converted plainly, so that ordinary reports
 * stay readable.
 *
 * Use it in two passes: convert every value, call `resolveCollisions`, and convert all values again if it
 * `hasCollisions`.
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
   * Converts a value, and records the result for `resolveCollisions`. After that call, a value that collides with
   * another is converted to its EDN source text.
   */
  convert(value: Edn): PlainResult | string {
    const converted = this.#convertPlainly(value)
    const text = typeof converted === 'string' ? converted : canonicalJson(converted)
    const sourceText = typeof converted === 'number' && value.is === 'number' ? text : canonicalEdn(value)
    if (this.#collidingResults.has(text)) {
      // If a number and a string collide, the number stays as it is and the string keeps its quotes. Nil stays null,
      // which the checkers take as "no value".
      const keepsPlainResult = sourceText === text || converted === null
      return keepsPlainResult ? converted : sourceText
    }
    const seen = this.#sourceTextsByResult.get(text)
    if (seen === undefined) this.#sourceTextsByResult.set(text, [sourceText])
    else if (!seen.includes(sourceText)) seen.push(sourceText)
    return converted
  }

  /** Makes `convert` distinguish the values for which it has so far returned the same result. */
  resolveCollisions(): void {
    for (const [text, values] of this.#sourceTextsByResult) if (values.length > 1) this.#collidingResults.add(text)
    // A colliding value is replaced with its EDN source text, which may equal the plain result of a third value. So
    // mark the source texts as colliding too.
    for (const text of this.#collidingResults)
      for (const sourceText of this.#sourceTextsByResult.get(text) ?? []) this.#collidingResults.add(sourceText)
  }

  get hasCollisions(): boolean {
    return this.#collidingResults.size > 0
  }
}
