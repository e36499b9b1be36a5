// Writes a changed design back into its file: compares the two values, and makes one edit for each difference.
import { diffArrays } from 'diff'
import { stringify } from 'yaml'
import type { Revision } from '#/design/changing/apply-changes.ts'
import { fieldsOf, valueAt } from '#/engine/kernel/fields-of.ts'
import { isSameJson, type Json } from '#/engine/kernel/json.ts'
import type { DefinitionPath as Path } from '#/engine/lab/definition/lab-error.ts'
import { copyEntry, indentRest, insertEntry, isFlow, keysAt, removeEntry, replaceValue, unfold } from './yaml-edits.ts'

/** The file's style of writing, which new text follows. A wrong guess changes only the look of that text. */
const styleOf = (text: string) => ({
  /** The file opens with `{ "`. */
  isJson: /^\s*\{\s*"/.test(text),
  /** It writes `timeoutMs: 2s` for 2000. */
  hasUnits: /Ms:\s\d+ ?(s|min|h)\b/.test(text),
  /** What stands inside braces: nothing in `{a: 1}`, and a space in `{ a: 1 }`. */
  padding: /\{\w/.test(text) ? '' : ' ',
  /** The dash of its first list item, with the spaces after it. */
  dash: /^ *(- +)/m.exec(text)?.[1] ?? '- ',
  /** How much further than `steps:` the items under it are indented. */
  listIndent: /^( *)steps:.*\n\1( *)[-#]/m.exec(text)?.[2] ?? '  ',
})

/** The file before any edit. */
interface Original {
  readonly text: string
  readonly value: object
  readonly origins: Revision['origins']
  readonly style: ReturnType<typeof styleOf>
}

const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null

/** Whether a value contains a step that was written in block style. Such a step cannot be put inside brackets. */
const needsBlock = (original: Original, value: unknown): boolean =>
  isObject(value) &&
  Object.values(value).some(child => {
    const path = original.origins.get(child)
    return (path !== undefined && !isFlow(original.text, path.slice(0, -1))) || needsBlock(original, child)
  })

const printValue = (original: Original, value: unknown, key = ''): string => {
  const { isJson, hasUnits, padding } = original.style
  if (hasUnits && key.endsWith('Ms') && Number(value) % 1000 === 0) return `${Number(value) / 1000}s`
  if (!isObject(value)) return isJson ? JSON.stringify(value) : stringify(value).trimEnd()
  const isBlock = needsBlock(original, value)
  const entries = Object.entries(value).map(([name, child]) =>
    Array.isArray(value) ? printItem(original, child, isBlock) : printPair(original, name, child),
  )
  if (isBlock) return entries.join('\n')
  return Array.isArray(value) ? `[${entries.join(', ')}]` : `{${padding}${entries.join(', ')}${padding}}`
}

const printPair = (original: Original, key: string, value: unknown): string => {
  const [name, printed] = [printValue(original, key), printValue(original, value, key)]
  return needsBlock(original, value)
    ? indentRest(`${name}:\n${printed}`, original.style.listIndent)
    : `${name}: ${printed}`
}

/** A step that has moved is edited where it stood, and copied from there, so that it keeps its comments. */
const copyStep = (original: Original, step: unknown, origin: Path): string => {
  const edited = update(original, original.text, origin, valueAt(original.value, origin), step)
  return copyEntry(edited, origin.slice(0, -1), Number(origin.at(-1)))
}

const printItem = (original: Original, item: unknown, isInBlock: boolean): string => {
  const origin = original.origins.get(item)
  const printed = origin ? copyStep(original, item, origin) : printValue(original, item)
  const hasDash = origin !== undefined && !isFlow(original.text, origin.slice(0, -1))
  const { dash } = original.style
  return isInBlock && !hasDash ? dash + indentRest(printed, ' '.repeat(dash.length)) : printed
}

const updateMap = (original: Original, text: string, path: Path, before: object, after: object): string => {
  let edited = text
  for (const key of new Set([...Object.keys(after), ...Object.keys(before)])) {
    const [old, value] = [fieldsOf(before)[key], fieldsOf(after)[key]]
    if (isSameJson(old as Json, value as Json)) continue
    const keys = keysAt(edited, path)
    // An option reads best above the steps that it applies to.
    const index = keys.indexOf('steps') > 0 ? keys.indexOf('steps') : keys.length
    if (!keys.includes(key)) edited = insertEntry(edited, path, index, printPair(original, key, value))
    else if (value === undefined || isSameJson(value as Json, [])) edited = removeEntry(edited, path, keys.indexOf(key))
    else edited = update(original, edited, [...path, key], old, value)
  }
  return edited
}

type Fate = 'added' | 'removed' | 'kept'

/** One for each item of the two lists, merged as in a diff. */
const fatesOf = (before: unknown[], after: unknown[]): readonly Fate[] =>
  diffArrays(before, after).flatMap(({ added, removed, count }) =>
    Array<Fate>(count).fill(added ? 'added' : removed ? 'removed' : 'kept'),
  )

const updateList = (original: Original, text: string, path: Path, before: unknown[], after: unknown[]): string => {
  // A step is known by its origin, a promise by its sentence, and a name by itself.
  const identityOf = (item: unknown): unknown => {
    const origin = original.origins.get(item)
    return origin ? valueAt(original.value, origin) : (fieldsOf(item).says ?? item)
  }
  const fates = fatesOf(before.map(identityOf), after.map(identityOf))
  const isBlock = !isFlow(text, path)
  const olds = [...before]
  const news = [...after]
  let edited = text
  for (const [index, fate] of fates.entries())
    if (fate === 'added') edited = insertEntry(edited, path, index, printItem(original, news.shift(), isBlock))
    else if (fate === 'removed') olds.shift()
    else edited = update(original, edited, [...path, index], olds.shift(), news.shift())
  // The removals come last, so that a new item always has a neighbour to line up with.
  return fates.reduceRight((rest, fate, index) => (fate === 'removed' ? removeEntry(rest, path, index) : rest), edited)
}

/** `text` has `before` at `path`, and the result has `after` there. */
const update = (original: Original, text: string, path: Path, before: unknown, after: unknown): string => {
  if (isSameJson(before as Json, after as Json)) return text
  if (!isObject(after)) return replaceValue(text, path, printValue(original, after, String(path.at(-1))))
  const unfolded = isFlow(text, path) && needsBlock(original, after) ? unfold(text, path, original.style) : text
  return Array.isArray(after)
    ? updateList(original, unfolded, path, before as unknown[], after)
    : updateMap(original, unfolded, path, before as object, after)
}

/** `before` is the value of `text` as it was read, with its defaults filled in. */
export const rewriteYaml = (text: string, before: object, after: object, origins: Revision['origins']): string =>
  update({ text, value: before, origins, style: styleOf(text) }, text, [], before, after)
