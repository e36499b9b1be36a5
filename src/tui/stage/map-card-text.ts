import type { NodeId } from '../../kernel/ids.ts'
import { lookup } from '../../kernel/lookup.ts'
import type { NodeView } from '../../kernel/view.ts'
import type { Lab } from '../../lab/definition/lab.ts'
import { formatKeyCopy } from '../../lab/panels/value-text.ts'
import { sanitizeLine } from '../sanitize.ts'

/** Matches as many whole words as fit on one line of a card (ten columns), for wrapping a long value. */
const CARD_LINE_PATTERN = /(.{1,10})(?: |$)/g

const COUNT_WORDS = ['never', 'once', 'twice']

/**
 * Fills in the placeholders in one line of a card's template. `translate` looks a text up in the lab file's `words`,
 * which replace texts on the screen.
 *
 * - `{x}` is the value that the node stores under the key `x`, or else the entry `x` of `view.facts` (what the protocol
 *   reports about the node, such as `queue`). `{role}` is the node's role.
 * - A fact labelled `x?` is an uncommitted value of `x`. It takes precedence, and is shown with a question mark.
 * - If `x` is missing, the text is the entry `no x` of `words`, or else the translation of `nothing`.
 * - `{x|times}` spells a count, such as `twice`, and `{x|wrap}` breaks a long value into lines.
 */
export const fillCardTemplate = (template: string, view: NodeView, translate: (of: string) => string): string =>
  template.replace(/\{([^{}|]+)(?:\|(times|wrap))?\}/g, (_, name: string, form?: string) => {
    const copy = lookup(view.values, name)
    const fact = view.facts.find(({ label }) => label === name)
    const uncommitted = view.facts.find(({ label }) => label === `${name}?`)
    if (uncommitted !== undefined) return `${translate(uncommitted.value)}?`
    const none = `no ${name}`
    const missing = translate(none) === none ? translate('nothing') : translate(none)
    const value = copy
      ? translate(formatKeyCopy(copy))
      : name === 'role'
        ? translate(view.role)
        : fact
          ? translate(fact.value)
          : missing
    if (form === 'wrap') return value.replace(CARD_LINE_PATTERN, '$1\n')
    return form === undefined ? value : (COUNT_WORDS[Number(value)] ?? `${value} times`)
  })

/**
 * Whether to hide a line of a card's template because a value in it is missing. A lab file opts in for each value: the
 * entry `no price: ""` in its `words` hides a line with `{price}` while the machine has no price.
 */
const isHiddenLine = (template: string, view: NodeView, translate: (of: string) => string): boolean =>
  [...template.matchAll(/\{([^{}|]+)/g)].some(
    ([, name = '']) =>
      translate(`no ${name}`) === '' &&
      lookup(view.values, name) === undefined &&
      !view.facts.some(({ label }) => label === name),
  )

/**
 * A card's lines if the lab has no template for it: the machine's stored values, its term, the first two statistics
 * that its protocol reports (`facts`), and its role.
 */
const defaultCardLines = (view: NodeView, translate: (of: string) => string): readonly string[] => [
  ...(Object.keys(view.values).length === 0 ? ['empty'] : []),
  ...Object.entries(view.values).map(([key, copy]) => `${key} = ${translate(formatKeyCopy(copy))}`),
  ...(view.term === undefined ? [] : [`term ${view.term}`]),
  ...view.facts.slice(0, 2).map(({ label, value }) => `${label} ${value}`),
  translate(view.role),
]

/** A function that replaces a word with the lab's own word for it, if there is one. */
export const wordTranslatorOf =
  ({ words }: Lab) =>
  (word: string): string =>
    words[word] ?? word

/** Splits lines at line breaks, sanitises them, and drops the blank ones. */
export const cleanCardLines = (lines: readonly string[]): readonly string[] =>
  lines.flatMap(line => line.split('\n').map(sanitizeLine)).filter(line => line.trim() !== '')

/** Cached by view, because a machine keeps the same view object until its next event, many frames later. */
const cardLinesCache = new WeakMap<
  NodeView,
  { readonly templates: readonly string[] | undefined; readonly lines: readonly string[] }
>()

/**
 * The text in a machine's card on the map. It comes from the templates for the machine's role or, if there are none,
 * straight from its state. `templatesByRole` can differ from `lab.cards`, because a page can choose other templates.
 */
export const cardLinesOf = (lab: Lab, id: NodeId, view: NodeView, templatesByRole: Lab['cards']): readonly string[] => {
  const templates = templatesByRole[lab.nodes.find(node => node.id === id)?.role ?? '']
  const cached = cardLinesCache.get(view)
  if (cached !== undefined && cached.templates === templates) return cached.lines
  const translate = wordTranslatorOf(lab)
  const visibleTemplates = templates?.filter(template => !isHiddenLine(template, view, translate))
  const lines = cleanCardLines(
    visibleTemplates?.map(template => fillCardTemplate(template, view, translate)) ?? defaultCardLines(view, translate),
  )
  cardLinesCache.set(view, { templates, lines })
  return lines
}

/** The lines of text to reserve on a machine's card if the lab file does not say what the card shows. */
const DEFAULT_CARD_LINES = 5
/** The lines of text to reserve on a card for a wrapped value, which a lab file writes as `{entries|wrap}`. */
const LINES_PER_WRAPPED_VALUE = 3

/**
 * How many lines of text to reserve on each card. The estimate ignores the machines' state, so that the map keeps its
 * height during a run. It counts the template lines, and the line breaks in the lab's replacement texts (`words`).
 */
export const maxCardLines = ({ nodes, words }: Lab, templatesByRole: Lab['cards']): number => {
  const breaks = Math.max(0, ...Object.values(words).map(word => word.split('\n').length - 1))
  const count = (role: string): number =>
    templatesByRole[role]?.reduce(
      (sum, line) => sum + (line.includes('|wrap}') ? LINES_PER_WRAPPED_VALUE : 1),
      breaks,
    ) ?? DEFAULT_CARD_LINES
  return Math.max(1, ...nodes.filter(({ kind }) => kind === 'server').map(({ role }) => count(role)))
}
