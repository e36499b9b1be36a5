import { sanitizeAndTruncate } from '../code/code-error.ts'
import { InspectProblem } from '../replay/variable-inspector.ts'
import type { PublishedState } from './wire-format.ts'

/** Undoes the tags of runtime/snapshot.py. A replay shows an object with a string tag as that text. */
const revive = (_: string, value: unknown): unknown => {
  if (typeof value !== 'object' || value === null) return value
  if ('[set]' in value && Array.isArray(value['[set]'])) return new Set(value['[set]'])
  if ('[map]' in value && Array.isArray(value['[map]'])) return new Map(value['[map]'])
  return '[text]' in value ? { [Symbol.toStringTag]: value['[text]'] } : value
}

/** What a Python machine has last exposed through `machine.inspect`. */
export class PythonState {
  published: PublishedState = {}
  /** An unchanged variable stays the same object, which lets a judge skip a log that it has already checked. */
  readonly #parsed = new Map<string, { readonly json: string; readonly value: unknown }>()

  readonly read = (): unknown => {
    if (typeof this.published === 'string') throw new InspectProblem(sanitizeAndTruncate(this.published))
    return Object.fromEntries(Object.entries(this.published).map(([name, json]) => [name, this.#parse(name, json)]))
  }

  #parse(name: string, json: string): unknown {
    if (this.#parsed.get(name)?.json !== json)
      this.#parsed.set(name, { json, value: JSON.parse(json, json.includes('{"[') ? revive : undefined) })
    return this.#parsed.get(name)?.value
  }
}
