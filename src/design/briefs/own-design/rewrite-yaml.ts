// Writes a changed design back into its file: compares the two values, and makes one edit for each difference.
import { diffArrays } from 'diff'
import { stringify } from 'yaml'
import type { Revision } from '#/design/changing/apply-changes.ts'
import { fieldsOf, valueAt } from '#/engine/kernel/fields-of.ts'
import { isSameJson, type Json } from '#/engine/kernel/json.ts'
import type { DefinitionPath as Path } from '#/engine/lab/definition/lab-error.ts'
import { copyEntry, indentRest, insertEntry, isFlow, keysAt, removeEntry, replaceValue, unfold } from './yaml-edits.ts'

/** The file's style of writing, which new text follows. */
const styleOf = (text: string) => ({
  isJson: /^\s*\{\s*"/.test(text),
  hasUnits: /Ms:\s\d+ ?(s|min|h)\b/.test(text),
  padding: /\{\w/.test(text) ? '' : ' ',
  dash: /^ *(- +)/m.exec(text)?.[1] ?? '- ',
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
  const entries = Object.entries(value).map(([name, child]) =>
    Array.isArray(value) ? printItem(original, child) : printPair(original, name, child),
  )
  if (needsBlock(original, value)) return entries.join('\n')
  return Array.isArray(value) ? `[${entries.join(', ')}]` : `{${padding}${entries.join(', ')}${padding}}`
}

const printPair = (original: Original, key: string, value: unknown): string => {
  const [name, printed] = [printValue(original, key), printValue(original, value, key)]
  return needsBlock(original, value)
    ? indentRest(`${name}:\n${printed}`, original.style.listIndent)
    : `${name}: ${printed}`
}

/** A step that has moved is edited where it stood, and copied from there. */
const printItem = (original: Original, item: unknown): string => {
  const path = original.origins.get(item)
  if (path !== undefined) {
    const edited = update(original, original.text, path, valueAt(original.value, path), item)
    return copyEntry(edited, path.slice(0, -1), Number(path.at(-1)))
  }
  const { dash } = original.style
  const printed = printValue(original, item)
  return needsBlock(original, item) ? dash + indentRest(printed, ' '.repeat(dash.length)) : printed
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

const updateList = (original: Original, text: string, path: Path, before: unknown[], after: unknown[]): string => {
  // A step is known by its origin, a promise by its sentence, and a name by itself.
  const identityOf = (item: unknown): unknown => {
    const origin = original.origins.get(item)
    return origin ? valueAt(original.value, origin) : (fieldsOf(item).says ?? item)
  }
  // One row for each item, which is added, removed or kept.
  const rows = diffArrays(before.map(identityOf), after.map(identityOf)).flatMap(run => run.value.map(() => run))
  const olds = [...before]
  const news = [...after]
  let edited = text
  for (const [index, { added, removed }] of rows.entries())
    if (added) edited = insertEntry(edited, path, index, printItem(original, news.shift()))
    else if (removed) olds.shift()
    else edited = update(original, edited, [...path, index], olds.shift(), news.shift())
  // The removals come last, so that a new item always has a neighbour to line up with.
  return rows.reduceRight((rest, { removed }, index) => (removed ? removeEntry(rest, path, index) : rest), edited)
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
