import { joinWithAnd } from '../../kernel/join-words.ts'
import { lookup } from '../../kernel/lookup.ts'

/**
 * The values of a template's placeholders, by name. Each is a list, because one placeholder can stand for several names
 * or values.
 */
export type TemplateValues = { readonly [name: string]: readonly string[] }

const NUMBER_WORDS = ['no', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine', 'ten']

/** Separates a sentence from its plural: `An order fails // {times} orders fail`. */
const PLURAL_SEPARATOR = / \/\/ (?=.*\{#?times\})/

/** Capitalises a sentence, unless it starts with a node id such as `n1`, which must match its label on the screen. */
const capitalise = (text: string): string =>
  /^[a-z][a-z-]*\d/.test(text) ? text : text.charAt(0).toUpperCase() + text.slice(1)

/**
 * Fills in a sentence template and capitalises it. `{node}` inserts a value, or several joined as `n3 and n5`.
 * `{agrees|agree}` chooses the singular or plural to match the preceding value. `{#missing}` spells out a number up to
 * ten. A plural form after ` // ` is left out (see `formatRepeatedSentence`).
 */
export const formatSentence = (template: string, values: TemplateValues): string => {
  let isPlural = false
  const [once = ''] = template.split(PLURAL_SEPARATOR)
  const text = once.replace(/\{([^{}]*)\}/g, (_, inside: string) => {
    const [singular = '', plural] = inside.split('|')
    if (plural !== undefined) return isPlural ? plural : singular
    const found = lookup(values, inside.replace(/^#/, '')) ?? []
    isPlural = found.length > 1
    return inside.startsWith('#') ? (NUMBER_WORDS[Number(found[0])] ?? joinWithAnd(found)) : joinWithAnd(found)
  })
  return capitalise(text)
}

/**
 * The sentence for something that happened `times` times in a row: the template's plural form if it has one (`An order
 * fails // {times} orders fail`), and otherwise the sentence with a count.
 */
export const formatRepeatedSentence = (template: string, values: TemplateValues, times: number): string => {
  const text = formatSentence(template, values)
  if (times === 1) return text
  const [, plural] = template.split(PLURAL_SEPARATOR)
  if (plural !== undefined) return formatSentence(plural, { ...values, times: [`${times}`] })
  const countText = times === 2 ? 'twice' : `${times} times`
  // The count goes in parentheses here, because "An order fails, 3 times" would suggest a single order.
  return /^(An?|One|Somebody) |[.?!]$/.test(text) ? `${text} (${countText})` : `${text}, ${countText}`
}

/** The names of a template's placeholders. */
export const placeholdersIn = (template: string): readonly string[] =>
  [...template.matchAll(/\{#?([^{}|]*)\}/g)].map(match => match[1] ?? '')
