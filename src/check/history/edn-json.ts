import { canonicalJson, type Json } from '../../kernel/json.ts'
import { atom, type Edn, EdnReader, nil } from './edn.ts'

const number = (text: string): Json => {
  const bare = /^[+-]?\d+[NM]$/.test(text) ? text.slice(0, -1) : text
  const value = Number(bare)
  // What a number cannot hold exactly is compared as text.
  return Number.isFinite(value) && (Number.isSafeInteger(value) || !/^[+-]?\d+$/.test(bare)) ? value : bare
}

/** The text of a name or a key: keywords without their colon. */
export const nameOf = (value: Edn): string =>
  value.is === 'keyword' || value.is === 'string' || value.is === 'character' || value.is === 'symbol'
    ? value.text
    : canonicalJson(jsonOf(value))

/** An EDN value as JSON. Keywords keep their colon, sets become sorted lists, tags are dropped. `itemOf` converts the items of a list or set. */
export const jsonOf = (value: Edn, itemOf?: (item: Edn) => Json): Json => {
  switch (value.is) {
    case 'nil':
      return null
    case 'true':
    case 'false':
      return value.is === 'true'
    case 'number':
      return number(value.text)
    case 'string':
    case 'character':
    case 'symbol':
      return value.text
    case 'keyword':
      return `:${value.text}`
    case 'list':
      return value.items.map(item => (itemOf ?? jsonOf)(item))
    case 'set':
      return value.items
        .map(item => (itemOf ?? jsonOf)(item))
        .sort((a, b) => (canonicalJson(a) < canonicalJson(b) ? -1 : 1))
    case 'map': {
      const collide = new Set(value.entries.map(([key]) => nameOf(key))).size < value.entries.length
      return Object.fromEntries(value.entries.map(([key, one]) => [collide ? ednText(key) : nameOf(key), jsonOf(one)]))
    }
    case 'tagged':
      return jsonOf(value.value)
  }
}

/** The canonical text of an EDN value: two values are equal exactly when their texts are. Numbers are compared by value. */
export const ednText = (value: Edn): string => {
  switch (value.is) {
    case 'nil':
    case 'true':
    case 'false':
      return value.is
    case 'number':
      return String(number(value.text))
    case 'string':
      return JSON.stringify(value.text)
    case 'character':
      return `\\${value.text}`
    case 'symbol':
      return value.text
    case 'keyword':
      return `:${value.text}`
    case 'list':
      return `[${value.items.map(ednText).join(' ')}]`
    case 'set':
      return `#{${value.items.map(ednText).sort().join(' ')}}`
    case 'map': {
      const entries = value.entries.map(entry => entry.map(ednText).join(' '))
      return `{${entries.sort().join(', ')}}`
    }
    case 'tagged':
      return `#${value.tag} ${ednText(value.value)}`
  }
}

/** A value from the command line as EDN. Text that starts with a colon is a keyword. */
export const ednOf = (value: Json): Edn => {
  if (typeof value === 'string' && value.startsWith(':')) return atom(value, 0)
  if (Array.isArray(value)) return { is: 'list', items: value.map(ednOf), line: 0 }
  const [read = nil] = new EdnReader(canonicalJson(value), '--initial', 'json').values()
  return read
}
