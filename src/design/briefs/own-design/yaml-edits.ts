// Small edits to the text of a YAML file. Each asks the parser where an entry stands, and leaves all other text alone.
// An entry is a key with its value, or an item of a list. `path` leads to the map or list that has it.
import { isCollection, isMap, isPair, type Node, type Pair, parseDocument, type YAMLMap, type YAMLSeq } from 'yaml'
import { memoizeLast } from '#/engine/kernel/memoize-last.ts'
import type { DefinitionPath as Path } from '#/engine/lab/definition/lab-error.ts'
import { plainYamlOf } from './forgiving-yaml.ts'

interface Range {
  readonly start: number
  readonly end: number
}

const parse = memoizeLast((text: string) => parseDocument(plainYamlOf(text), { keepSourceTokens: true }))
const nodeAt = (text: string, path: Path) => parse(text).getIn(path, true) as YAMLMap<Node> | YAMLSeq<Node>

const splice = (text: string, start: number, end: number, insert = ''): string =>
  text.slice(0, start) + insert + text.slice(end)
const lineBefore = (text: string, at: number): string => text.slice(text.slice(0, at).lastIndexOf('\n') + 1, at)
const lineAfter = (text: string, at: number): string => text.slice(at).split('\n', 1)[0] as string
const beginsLine = (text: string, at: number): boolean => lineBefore(text, at).trim() === ''
/** Spaces up to the column of `at`. */
const marginAt = (text: string, at: number): string => lineBefore(text, at).replace(/\S/g, ' ')

/** Indents all lines but the first. */
export const indentRest = (lines: string, margin: string): string => lines.replace(/\n(?!\n)/g, `\n${margin}`)

/** Leaves out the comments and blank lines that the parser counts as the end of a block. */
const rangeOf = (text: string, node: Node | Pair): Range => {
  if (isPair<Node, Node>(node))
    return { start: rangeOf(text, node.key).start, end: rangeOf(text, node.value ?? node.key).end }
  const [start = 0, end = 0] = (node as Node).range ?? []
  const isBlock = isCollection(node) && !node.flow
  return { start, end: isBlock ? rangeOf(text, node.items.at(-1) as Node).end : text.slice(0, end).trimEnd().length }
}

/** An item of a block list includes its dash, and the comments above and beside it. */
const entriesAt = (text: string, path: Path): readonly Range[] => {
  const { items, srcToken } = nodeAt(text, path)
  return items.map((item, index) => {
    const range = rangeOf(text, item)
    if (srcToken?.type !== 'block-seq') return range
    const first = srcToken.items[index]?.start.find(({ type }) => type === 'seq-item-ind')
    let start = first?.offset ?? range.start
    const margin = lineBefore(text, start)
    const lineAbove = (): string => lineBefore(text, start - margin.length - 1)
    while (lineAbove().startsWith(`${margin}#`)) start -= lineAbove().length + 1
    return { start, end: range.end + lineAfter(text, range.end).length }
  })
}

/** Whether it is written in brackets. */
export const isFlow = (text: string, path: Path): boolean => nodeAt(text, path).flow === true

export const keysAt = (text: string, path: Path): readonly string[] =>
  (nodeAt(text, path) as YAMLMap).items.map(({ key }) => String(key))

/** The text of an entry, without its indentation. */
export const copyEntry = (text: string, path: Path, index: number): string => {
  const { start, end } = entriesAt(text, path)[index] as Range
  return text.slice(start, end).replaceAll(`\n${marginAt(text, start)}`, '\n')
}

export const replaceValue = (text: string, path: Path, value: string): string => {
  const { start, end } = rangeOf(text, nodeAt(text, path))
  return splice(text, start, end, value)
}

/** The map or list must not be empty. The new entry gets a line of its own if its neighbour has one. */
export const insertEntry = (text: string, path: Path, index: number, entry: string): string => {
  const node = nodeAt(text, path)
  const { start, end } = entriesAt(text, path)[Math.max(0, index - 1)] as Range
  const margin = marginAt(text, start)
  const rest = lineAfter(text, end)
  const comma = node.flow ? ',' : ''
  // In a list, a map with one key can go without braces: `[enqueue: jobs]`.
  if (node.flow && rangeOf(text, node).start === start)
    return splice(text, start, end, indentRest(`{ ${text.slice(start, end)}, ${entry} }`, margin))
  const hasOwnLine = !node.flow || (beginsLine(text, start) && /^[\s,]*(#|$)/.test(rest))
  const gap = hasOwnLine ? '\n' : ' '
  if (index === 0) return splice(text, start, start, indentRest(entry + comma + gap, margin))
  if (!hasOwnLine) return splice(text, end, end, indentRest(`, ${entry}`, margin))
  const line = indentRest(`\n${entry}`, margin)
  return splice(text, end, end + rest.length, /^\s*,/.test(rest) ? rest + line + comma : comma + rest + line)
}

export const removeEntry = (text: string, path: Path, index: number): string => {
  const entries = entriesAt(text, path)
  const [previous, { start, end }, next] = [entries[index - 1], entries[index] as Range, entries[index + 1]]
  const before = lineBefore(text, start)
  const after = lineAfter(text, end)
  if (previous && !beginsLine(text, start)) return splice(text, previous.end, end)
  if (next && /^[\s,]*$/.test(text.slice(end, next.start))) return splice(text, start, next.start)
  // A comment or a closing bracket may have to stay on this line.
  const rest = after.replace(/^[\s,]*/, '')
  const isLineEmpty = (before + rest).trim() === ''
  const shorter = splice(text, isLineEmpty ? start - before.length - 1 : start, end + after.length, rest)
  const leavesLastComma = previous && text[previous.end] === ',' && !next && !after.startsWith(',')
  return leavesLastComma ? splice(shorter, previous.end, previous.end + 1) : shorter
}

/** Takes the brackets off a step, or off the list under a key, and gives each of its entries and comments a line. */
export const unfold = (
  text: string,
  path: Path,
  { dash, listIndent }: { dash: string; listIndent: string },
): string => {
  const node = nodeAt(text, path)
  const { start, end } = rangeOf(text, node)
  const entries = entriesAt(text, path)
  const commentsBefore = (index: number): readonly string[] =>
    text.slice(entries[index - 1]?.end ?? start, entries[index]?.start ?? end).match(/#.*/g) ?? []
  const lines = entries
    .flatMap((_, index) => [
      ...commentsBefore(index),
      (isMap(node) ? '' : dash) + indentRest(copyEntry(text, path, index), '  '),
    ])
    .concat(commentsBefore(entries.length))
    .join('\n')
  if (isMap(node) || beginsLine(text, start)) return splice(text, start, end, indentRest(lines, marginAt(text, start)))
  const margin = marginAt(text, (entriesAt(text, path.slice(0, -1))[0] as Range).start) + listIndent
  const comment = lineAfter(text, end)
  return splice(
    text,
    text.slice(0, start).trimEnd().length,
    end + comment.length,
    comment + indentRest(`\n${lines}`, margin),
  )
}
