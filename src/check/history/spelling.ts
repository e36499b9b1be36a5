import { canonicalJson, type Json } from '../../kernel/json.ts'
import type { Edn } from './edn.ts'
import { ednText } from './edn-json.ts'

/**
 * Converts EDN values without merging any. Keys are text and values are JSON, so the usual conversion cannot tell `1` from `"1"`, or
 * `:a` from `":a"`. Only the values that collide in one file are spelled as EDN instead, which keeps ordinary reports plain.
 * Convert everything once, call `separate`, and convert again if it returns true.
 */
export class Spelling<Usual extends Json> {
  readonly #usual: (value: Edn) => Usual
  /** The EDN texts of the values that share each usual text. */
  readonly #seen = new Map<string, string[]>()
  readonly #ambiguous = new Set<string>()

  constructor(usual: (value: Edn) => Usual) {
    this.#usual = usual
  }

  /** The value as the history holds it. */
  of(value: Edn): Usual | string {
    const usual = this.#usual(value)
    const text = typeof usual === 'string' ? usual : canonicalJson(usual)
    const exact = typeof usual === 'number' && value.is === 'number' ? text : ednText(value)
    if (this.#ambiguous.has(text)) return exact === text || usual === null ? usual : exact
    const seen = this.#seen.get(text)
    if (seen === undefined) this.#seen.set(text, [exact])
    else if (!seen.includes(exact)) seen.push(exact)
    return usual
  }

  /** Gives colliding values their EDN spelling from now on. Returns whether there are any. */
  separate(): boolean {
    for (const [text, values] of this.#seen) if (values.length > 1) this.#ambiguous.add(text)
    // An EDN spelling may in turn be the usual text of another value.
    for (const text of this.#ambiguous) for (const exact of this.#seen.get(text) ?? []) this.#ambiguous.add(exact)
    return this.#ambiguous.size > 0
  }
}
