import { joinWithAnd } from '../../kernel/join-words.ts'
import { lookup } from '../../kernel/lookup.ts'

/** The values of a template's placeholders, by name. One placeholder can stand for a list, such as `n3 and n5`. */
export type TemplateValues = { readonly [name: string]: readonly string[] }

const NUMBER_WORDS = ['no', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine', 'ten']

/**
 * Separates a sentence template's wordings for a single and a repeated event: `An order fails // {times} orders fail`.
 */
const REPEATED_FORM_SEPARATOR = / \/\/ (?=.*\{#?times\})/

/** Capitalises a sentence, unless it starts with a node id such as `n1`, which must match its label on the screen. */
const capitalise = (text: string): string =>
  /^[a-z][a-z-]*\d/.test(text) ? text : text.charAt(0).toUpperCase() + text.slice(1)

/**
 * Fills in a sentence template and capitalises it.
 *
 * - `{name}` inserts the value of that name, or several joined as `n3 and n5`.
 * - `{#name}` spells out a numeric value up to ten: 3 becomes `three`.
 * - `{agrees|agree}` chooses the singular or plural to match the preceding value.
 * - The text after ` // ` is the wording for a repeated event. Only `formatRepeatedSentence` uses it.
 */
export const formatSentence = (template: string, values: TemplateValues): string => {
  let isPlural = false
  const [once = ''] = template.split(REPEATED_FORM_SEPARATOR)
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
 * The sentence for something that happened `times` times in a row. It uses the template's wording for repeats, if there
 * is one (`An order fails // {times} orders fail`), and otherwise appends a count.
 */
export const formatRepeatedSentence = (template: string, values: TemplateValues, times: number): string => {
  const text = formatSentence(template, values)
  if (times === 1) return text
  const [, repeatedForm] = template.split(REPEATED_FORM_SEPARATOR)
  if (repeatedForm !== undefined) return formatSentence(repeatedForm, { ...values, times: [`${times}`] })
  const countText = times === 2 ? 'twice' : `${times} times`
  // Some sentences get the count in parentheses, because "An order fails, 3 times" would suggest a single order.
  return /^(An?|One|Somebody) |[.?!]$/.test(text) ? `${text} (${countText})` : `${text}, ${countText}`
}

/** The names of a template's placeholders, such as `node` for `{node}`. A choice such as `{is|are}` is not one. */
export const placeholdersIn = (template: string): readonly string[] =>
  [...template.matchAll(/\{#?([^{}|]*)\}/g)].map(match => match[1] ?? '')
