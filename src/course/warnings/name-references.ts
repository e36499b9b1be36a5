import type { Lab } from '../../lab/definition/lab.ts'
import type { DefinitionPath } from '../../lab/definition/lab-error.ts'
import { parseCondition } from '../../lab/language/condition-text.ts'
import { parseMeasureExpression, splitPlaceholders } from '../../lab/language/measure-expression.ts'
import { ScriptError } from '../../lab/language/scanner.ts'
import { parseKnobsAndScript } from '../../lab/language/script-text.ts'

/**
 * A name that a lab file uses but need not declare, unlike `LabNames`. Its spelling is checked by simulating the lab.
 */
export interface UndeclaredNameUse {
  /**
   * - `fact`: the label of a value that a node reports, as used in a condition or measure.
   * - `card`: the `x` of `{x}` in a card template, which is a fact or a data key.
   * - `field`: the `x` of `{n1.x}` in a panel, which is also a fact or a data key.
   * - `event`: a key of the lab file's `story` section.
   */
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

/** The labels of the facts (values that nodes report) used in a condition, measure or script. Empty for other text. */
export const factLabelsIn = (text: string, { names, nodes }: Lab): readonly string[] => {
  if (!/\b(fact|shows)\b/.test(text)) return []
  // Panels and charts use `*` as a wildcard for a node. Substitute any real node, so that the text parses.
  const expression = text.replaceAll('*', nodes[0]?.id ?? '')
  return [parseCondition, parseMeasureExpression, parseKnobsAndScript].flatMap(parse => {
    try {
      return stringsIn(parse(expression, names)).flatMap(([path, name]) => (path.at(-1) === 'fact' ? name : []))
    } catch (error) {
      if (error instanceof ScriptError) return []
      throw error
    }
  })
}

const referencesIn = (text: string, path: DefinitionPath, lab: Lab): readonly UndeclaredNameUse[] => {
  const placeholders = splitPlaceholders(text).filter((_, index) => index % 2 === 1)
  const withoutFormats = placeholders.map(placeholder => placeholder.replace(/\|.*/, ''))
  if (path[0] === 'cards' || path[0] === 'cardSets') return withoutFormats.map(name => ({ kind: 'card', name, path }))
  const fields = (path[0] === 'panels' ? placeholders : []).flatMap(placeholder => {
    const [, node, field = ''] = /^([^\s.]+)\.([^*]+)$/.exec(placeholder.trim()) ?? []
    return node === '*' || lab.nodes.some(({ id }) => id === node) ? field : []
  })
  const facts = [text, ...withoutFormats].flatMap(expression => factLabelsIn(expression.trim(), lab))
  return [
    ...fields.map((name): UndeclaredNameUse => ({ kind: 'field', name, path })),
    ...[...new Set(facts)].map((name): UndeclaredNameUse => ({ kind: 'fact', name, path })),
  ]
}

/** Every use of an undeclared name in the lab file, to compare with `ObservedNames`. */
export const undeclaredNameUsesIn = (lab: Lab): readonly UndeclaredNameUse[] => [
  ...stringsIn(lab.definition).flatMap(([path, text]) => referencesIn(text, path, lab)),
  ...Object.keys(lab.story).map((name): UndeclaredNameUse => ({ kind: 'event', name, path: ['story', name] })),
]
