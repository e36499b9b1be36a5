import type { Lab } from '../../lab/definition/lab.ts'
import type { DefinitionPath } from '../../lab/definition/lab-error.ts'
import { parseCondition } from '../../lab/language/condition-text.ts'
import { parseMeasure, splitPlaceholders } from '../../lab/language/measure-selector.ts'
import { ScriptError } from '../../lab/language/scanner.ts'
import { parseKnobsAndScript } from '../../lab/language/script-text.ts'

/** A name in a lab file that only a run can confirm. */
export interface NameReference {
  /** `card` is a placeholder on a card, `field` the `x` of a panel's `{n1.x}`, and `event` a key of `story`. */
  readonly kind: 'fact' | 'card' | 'field' | 'event'
  readonly name: string
  readonly path: DefinitionPath
}

/** Every string within a value, with its path. */
export const stringsIn = (
  value: unknown,
  path: DefinitionPath = [],
): readonly (readonly [DefinitionPath, string])[] => {
  if (typeof value === 'string') return [[path, value]]
  if (typeof value !== 'object' || value === null) return []
  return Object.entries(value).flatMap(([key, child]) =>
    stringsIn(child, [...path, Array.isArray(value) ? Number(key) : key]),
  )
}

/** The facts that a condition, a measure or a script names. A text that is none of these, such as prose, names none. */
export const factsIn = (text: string, { names, nodes }: Lab): readonly string[] => {
  if (!/\b(fact|shows)\b/.test(text)) return []
  // In a panel or a chart, `*` stands for each of several nodes.
  const expression = text.replaceAll('*', nodes[0]?.id ?? '')
  return [parseCondition, parseMeasure, parseKnobsAndScript].flatMap(parse => {
    try {
      return stringsIn(parse(expression, names)).flatMap(([path, name]) => (path.at(-1) === 'fact' ? name : []))
    } catch (error) {
      if (error instanceof ScriptError) return []
      throw error
    }
  })
}

const referencesIn = (text: string, path: DefinitionPath, lab: Lab): readonly NameReference[] => {
  const placeholders = splitPlaceholders(text).filter((_, index) => index % 2 === 1)
  const withoutFormats = placeholders.map(placeholder => placeholder.replace(/\|.*/, ''))
  if (path[0] === 'cards' || path[0] === 'cardSets') return withoutFormats.map(name => ({ kind: 'card', name, path }))
  const fields = (path[0] === 'panels' ? placeholders : []).flatMap(placeholder => {
    const [, node, field = ''] = /^([^\s.]+)\.([^*]+)$/.exec(placeholder.trim()) ?? []
    return node === '*' || lab.nodes.some(({ id }) => id === node) ? field : []
  })
  const facts = [text, ...withoutFormats].flatMap(expression => factsIn(expression.trim(), lab))
  return [
    ...fields.map((name): NameReference => ({ kind: 'field', name, path })),
    ...[...new Set(facts)].map((name): NameReference => ({ kind: 'fact', name, path })),
  ]
}

/** Every fact, placeholder of a card and key of the story that a lab's file names. */
export const nameReferencesOf = (lab: Lab): readonly NameReference[] => [
  ...stringsIn(lab.definition).flatMap(([path, text]) => referencesIn(text, path, lab)),
  ...Object.keys(lab.story).map((name): NameReference => ({ kind: 'event', name, path: ['story', name] })),
]
