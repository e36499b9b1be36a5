import type { NodeId } from '../../kernel/ids.ts'
import { lookup } from '../../kernel/lookup.ts'
import type { NodeView } from '../../kernel/view.ts'
import type { Lab } from '../../lab/definition/lab.ts'
import { formatValueOrSiblings } from '../../lab/panels/value-text.ts'
import { sanitizeLine } from '../sanitize.ts'

/** Matches as many whole words as fit on one line of a card (ten columns), for wrapping a long value. */
const CARD_LINE_PATTERN = /(.{1,10})(?: |$)/g

const COUNT_WORDS = ['never', 'once', 'twice']

/**
 * Fills in the placeholders in a line of a machine's card on the map. `labelOf` gives the lab's own word for a text.
 *
 * - `{x}` is the value stored under the key `x`, or else the fact named `x`. `{role}` is the role.
 * - An uncommitted value, the fact named `x?`, takes precedence and is shown with a question mark.
 * - A missing `x` is shown as "nothing", unless the lab's `words` have an entry `no x` or `nothing`.
 * - `{x|times}` spells a count, such as `twice`, and `{x|wrap}` breaks a long value into lines.
 */
export const fillCardTemplate = (template: string, view: NodeView, labelOf: (text: string) => string): string =>
  template.replace(/\{([^{}|]+)(?:\|(times|wrap))?\}/g, (_, name: string, form?: string) => {
    const copy = lookup(view.values, name)
    const fact = view.facts.find(({ label }) => label === name)
    const uncommitted = view.facts.find(({ label }) => label === `${name}?`)
    if (uncommitted !== undefined) return `${labelOf(uncommitted.value)}?`
    const none = `no ${name}`
    const missing = labelOf(none) === none ? labelOf('nothing') : labelOf(none)
    const value = copy
      ? labelOf(formatValueOrSiblings(copy))
      : name === 'role'
        ? labelOf(view.role)
        : fact
          ? labelOf(fact.value)
          : missing
    if (form === 'wrap') return value.replace(CARD_LINE_PATTERN, '$1\n')
    return form === undefined ? value : (COUNT_WORDS[Number(value)] ?? `${value} times`)
  })

/**
 * A card's line is a template such as `room {x}`. While `x` has no value, the entry `no x` of the lab's `words` stands
 * in for it. If that entry is empty, the whole line is hidden.
 */
const isHiddenLine = (template: string, view: NodeView, labelOf: (text: string) => string): boolean =>
  [...template.matchAll(/\{([^{}|]+)/g)].some(
    ([, name = '']) =>
      labelOf(`no ${name}`) === '' &&
      lookup(view.values, name) === undefined &&
      !view.facts.some(({ label }) => label === name),
  )

/**
 * A card's lines if the lab has no template for it. They show the stored values, the election term if there is one, the
 * first two `facts`, and the role.
 */
const defaultCardLines = (view: NodeView, labelOf: (text: string) => string): readonly string[] => [
  ...(Object.keys(view.values).length === 0 ? ['empty'] : []),
  ...Object.entries(view.values).map(([key, copy]) => `${key} = ${labelOf(formatValueOrSiblings(copy))}`),
  ...(view.term === undefined ? [] : [`term ${view.term}`]),
  ...view.facts.slice(0, 2).map(({ label, value }) => `${label} ${value}`),
  labelOf(view.role),
]

/** Returns a function that gives the lab's own word for a role, a value or a message label, or else the text itself. */
export const createValueLabeller =
  ({ valueLabels }: Lab) =>
  (text: string): string =>
    valueLabels[text] ?? text

/** Splits lines at line breaks, sanitises them, and drops the blank ones. */
export const cleanCardLines = (lines: readonly string[]): readonly string[] =>
  lines.flatMap(line => line.split('\n').map(sanitizeLine)).filter(line => line.trim() !== '')

/**
 * Caches the text of the cards. A `NodeView` makes a good key, because the same object is reused for many frames, until
 * its machine handles another event.
 */
const cardLinesCache = new WeakMap<
  NodeView,
  { readonly templates: readonly string[] | undefined; readonly lines: readonly string[] }
>()

/**
 * The text in a machine's card on the map, made by filling in the templates for the machine's role, such as `price
 * {price}`. A role without templates gets a default text. `templatesByRole` is usually `lab.cards`, but a lesson's page
 * may have its own.
 */
export const cardLinesOf = (lab: Lab, id: NodeId, view: NodeView, templatesByRole: Lab['cards']): readonly string[] => {
  const templates = templatesByRole[lab.nodes.find(node => node.id === id)?.role ?? '']
  const cached = cardLinesCache.get(view)
  if (cached !== undefined && cached.templates === templates) return cached.lines
  const labelOf = createValueLabeller(lab)
  const visibleTemplates = templates?.filter(template => !isHiddenLine(template, view, labelOf))
  const lines = cleanCardLines(
    visibleTemplates?.map(template => fillCardTemplate(template, view, labelOf)) ?? defaultCardLines(view, labelOf),
  )
  cardLinesCache.set(view, { templates, lines })
  return lines
}

/**
 * How many lines of text to reserve on a machine's card if the lab file has no card template for the machine's role.
 */
const DEFAULT_CARD_LINES = 5
/** An estimate of the lines that a wrapped value, such as `{entries|wrap}`, takes on a machine's card. */
const LINES_PER_WRAPPED_VALUE = 3

/**
 * How many lines of text to reserve on each machine's card. The estimate ignores the run, so that the map keeps its
 * height. It counts a line for each template such as `price {price}` (more if the template wraps a value), plus the
 * line breaks in the tallest of the lab's `valueLabels`.
 */
export const maxCardLines = ({ nodes, valueLabels }: Lab, templatesByRole: Lab['cards']): number => {
  const breaks = Math.max(0, ...Object.values(valueLabels).map(label => label.split('\n').length - 1))
  const count = (role: string): number =>
    templatesByRole[role]?.reduce(
      (sum, line) => sum + (line.includes('|wrap}') ? LINES_PER_WRAPPED_VALUE : 1),
      breaks,
    ) ?? DEFAULT_CARD_LINES
  return Math.max(1, ...nodes.filter(({ kind }) => kind === 'server').map(({ role }) => count(role)))
}
