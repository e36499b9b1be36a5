import { canonicalJson, type Json } from '../../kernel/json.ts'
import type { Edn } from './edn.ts'
import { ednText } from './edn-json.ts'

/**
 * Converts EDN values to JSON or text so that different values never get the same result. The plain conversion can
 * merge values, such as `1` and `"1"`, or `:a` and `":a"`. Values that collide like this within one file are converted
 * to their EDN source text instead. All others keep the plain conversion, so that ordinary reports stay readable.
 *
 * Convert every value once, call `resolveCollisions`, and convert them all again if it returns true.
 */
export class InjectiveEdnConverter<PlainResult extends Json> {
  readonly #convertPlainly: (value: Edn) => PlainResult
  /**
   * Maps each result of the plain conversion to the source texts of the EDN values that gave it. Two or more are a
   * collision.
   */
  readonly #sourceTextsByResult = new Map<string, string[]>()
  readonly #collidingResults = new Set<string>()

  // `convertPlainly` is the preferred conversion, which may give two different EDN values the same result.
  constructor(convertPlainly: (value: Edn) => PlainResult) {
    this.#convertPlainly = convertPlainly
  }

  /**
   * Converts a value with the plain conversion. After `resolveCollisions`, a value whose result would equal that of a
   * different value is returned as its EDN source text instead.
   */
  convert(value: Edn): PlainResult | string {
    const converted = this.#convertPlainly(value)
    const text = typeof converted === 'string' ? converted : canonicalJson(converted)
    const sourceText = typeof converted === 'number' && value.is === 'number' ? text : ednText(value)
    if (this.#collidingResults.has(text)) return sourceText === text || converted === null ? converted : sourceText
    const seen = this.#sourceTextsByResult.get(text)
    if (seen === undefined) this.#sourceTextsByResult.set(text, [sourceText])
    else if (!seen.includes(sourceText)) seen.push(sourceText)
    return converted
  }

  /**
   * Finds the values converted so far that got the same result as a different value, such as `1` and `"1"`. From now
   * on, `convert` returns their EDN source text. Returns whether there are any.
   */
  resolveCollisions(): boolean {
    for (const [text, values] of this.#sourceTextsByResult) if (values.length > 1) this.#collidingResults.add(text)
    // The source text that replaces one value's result may equal the plain result of yet another value, which is a new
    // collision.
    for (const text of this.#collidingResults)
      for (const sourceText of this.#sourceTextsByResult.get(text) ?? []) this.#collidingResults.add(sourceText)
    return this.#collidingResults.size > 0
  }
}
