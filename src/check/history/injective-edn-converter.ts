import { canonicalJson, type Json } from '../../kernel/json.ts'
import type { Edn } from './edn.ts'
import { ednText } from './edn-json.ts'

/**
 * Wraps a conversion from EDN, such as `ednToName`, so that different values never get the same result. That plain
 * conversion can merge values, such as `1` and `"1"`, or `:a` and `":a"`. Values that collide within one file are kept
 * as EDN source text instead. All others are converted plainly, so that ordinary reports stay readable.
 *
 * It takes two passes: convert every value, call `resolveCollisions`, and convert them all again if it returns true.
 */
export class InjectiveEdnConverter<PlainResult extends Json> {
  readonly #convertPlainly: (value: Edn) => PlainResult
  /** For each output of `#convertPlainly`, the EDN source texts that produced it. Two or more are a collision. */
  readonly #sourceTextsByResult = new Map<string, string[]>()
  readonly #collidingResults = new Set<string>()

  constructor(convertPlainly: (value: Edn) => PlainResult) {
    this.#convertPlainly = convertPlainly
  }

  /** Converts a value, or returns its EDN source text if `resolveCollisions` has found that it collides. */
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

  /** Ends the first pass: makes `convert` keep colliding values apart from now on. Returns whether there are any. */
  resolveCollisions(): boolean {
    for (const [text, values] of this.#sourceTextsByResult) if (values.length > 1) this.#collidingResults.add(text)
    // Source text can collide too. Once the string `"1"` keeps its quotes, it looks like a string that contains quotes.
    for (const text of this.#collidingResults)
      for (const sourceText of this.#sourceTextsByResult.get(text) ?? []) this.#collidingResults.add(sourceText)
    return this.#collidingResults.size > 0
  }
}
