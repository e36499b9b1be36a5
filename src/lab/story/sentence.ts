import { lookup } from '../../kernel/lookup.ts'

/** What a sentence is filled with: each a name, a value, or several of them. */
export type Values = { readonly [name: string]: readonly string[] }

const NUMBERS = ['no', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine', 'ten']

/** Separates a sentence from its plural: `An order fails // {times} orders fail`. */
const REPEATED = / \/\/ (?=.*\{#?times\})/

const joined = (words: readonly string[]): string =>
  words.length < 2 ? words.join('') : `${words.slice(0, -1).join(', ')} and ${words.at(-1)}`

/** A name that is a label on the screen (`n1`) keeps its small letter at the start of a sentence. */
const capital = (text: string): string =>
  /^[a-z][a-z-]*\d/.test(text) ? text : text.charAt(0).toUpperCase() + text.slice(1)

/**
 * Fills a template: `{node}` is a value (several are joined: `n3 and n5`), `{agrees|agree}` is the form for one or for several of the value
 * before it, `{#missing}` a small number in words.
 */
export const sentence = (template: string, values: Values): string => {
  let several = false
  const [once = ''] = template.split(REPEATED)
  const text = once.replace(/\{([^{}]*)\}/g, (_, inside: string) => {
    const [one = '', many] = inside.split('|')
    if (many !== undefined) return several ? many : one
    const found = lookup(values, inside.replace(/^#/, '')) ?? []
    several = found.length > 1
    return inside.startsWith('#') ? (NUMBERS[Number(found[0])] ?? joined(found)) : joined(found)
  })
  return capital(text)
}

/** The sentence for something that happened so many times in a row: its plural if it has one, otherwise with a count. */
export const repeatedSentence = (template: string, values: Values, times: number): string => {
  const text = sentence(template, values)
  if (times === 1) return text
  const [, plural] = template.split(REPEATED)
  if (plural !== undefined) return sentence(plural, { ...values, times: [`${times}`] })
  const often = times === 2 ? 'twice' : `${times} times`
  // "An order fails, 3 times" would be about one and the same order.
  return /^(An?|One|Somebody) |[.?!]$/.test(text) ? `${text} (${often})` : `${text}, ${often}`
}

/** The names that a template asks for. */
export const namesIn = (template: string): readonly string[] =>
  [...template.matchAll(/\{#?([^{}|]*)\}/g)].map(match => match[1] ?? '')
