import { formatCount } from '../../../kernel/plural.ts'
import type { Label } from '../../../lab/panels/label.ts'
import type { BranchesShape, BranchNode, TreeBranch } from '../../../lab/panels/shapes/tree.ts'
import { Canvas } from '../../canvas.ts'
import { type Line, type Span, truncateLine } from '../../line.ts'
import type { Theme } from '../../theme.ts'
import { stringWidth } from '../../width.ts'
import type { Panel } from '../panel.ts'
import { type Connector, drawConnectors } from './connectors.ts'
import { labelChip, labelSpan } from './label.ts'

/** Each branch takes a row for notes, one for its nodes, one for marks and one for its caption. */
const BRANCH_ROWS = 4
/**
 * A stretch of at least this many consecutive columns that are not pinned (see `Column.isPinned`) can be folded into a
 * count such as `9 more`. The higher threshold is tried first, so that long stretches go before short ones.
 */
const FOLD_THRESHOLDS = [8, 4]
/** The fewest columns at the left edge that are replaced with a count such as `7 earlier`. */
const MIN_FOLDED_ANCESTORS = 4

/**
 * A column of the diagram: the nodes at one depth, in full or as small squares, or a count that replaces several
 * depths.
 */
interface Column {
  /** The number of ancestors of its nodes. It is -1 for the "N earlier" count at the left edge. */
  readonly depth: number
  /** Whether the column has a note, a mark, a fork or the tip of a branch, and so must not be folded. */
  readonly isPinned: boolean
  readonly form: 'root' | 'full' | 'small' | 'count'
  readonly text: string
  readonly width: number
}

const tipDepthOf = ({ start, nodes }: TreeBranch): number => start + nodes.length - 1

const fullColumns = (branches: readonly TreeBranch[]): Column[] => {
  const first = Math.min(...branches.map(({ start }) => start))
  return Array.from({ length: Math.max(...branches.map(tipDepthOf)) - first + 1 }, (_, index) => {
    const depth = first + index
    const nodes = branches.flatMap(({ start, nodes }) => nodes[depth - start] ?? [])
    const isPinned =
      nodes.some(({ note, mark }) => note ?? mark) ||
      branches.some(
        branch => tipDepthOf(branch) === depth || (branch.parent !== undefined && branch.start === depth + 1),
      )
    const width = Math.max(0, ...nodes.map(({ label }) => stringWidth(labelSpan(label).text)))
    return depth === 0
      ? { depth, isPinned, form: 'root', text: '', width: width + 1 }
      : { depth, isPinned, form: 'full', text: '', width: width + 3 }
  })
}

const countColumn = (depth: number, text: string): Column => ({
  depth,
  isPinned: false,
  form: 'count',
  text,
  width: text.length + 1,
})

/**
 * Fits the columns into `width`, taking these steps only as far as necessary: folds the common ancestors into a count,
 * shrinks the nodes, folds stretches of unpinned columns, and finally drops the oldest columns.
 */
const fitColumns = (branches: readonly TreeBranch[], width: number): readonly Column[] => {
  const columns = fullColumns(branches)
  const all = (): readonly Column[] =>
    columns[0]!.depth > 0 ? [countColumn(-1, `${columns[0]!.depth - 1} earlier`), ...columns] : columns
  const isTooWide = (): boolean => all().reduce((sum, column) => sum + column.width, -1) > width
  const firstPinned = columns.findIndex(({ isPinned }) => isPinned)
  // Replacing only a few nodes with a count would save no space.
  if (firstPinned > MIN_FOLDED_ANCESTORS && isTooWide()) {
    columns.splice(0, MIN_FOLDED_ANCESTORS)
    while (isTooWide() && !columns[0]!.isPinned) columns.shift()
  }
  // All shrink at once, or the newest part of a branch would look longer than it is.
  if (isTooWide())
    for (const [index, column] of columns.entries())
      if (column.form === 'full') columns[index] = { ...column, form: 'small', width: 2 }
  for (const minCount of FOLD_THRESHOLDS)
    for (let index = 0; index < columns.length && isTooWide(); index++) {
      const count = columns.slice(index).findIndex(({ isPinned }) => isPinned)
      if (count >= minCount && columns[index]!.form !== 'root')
        columns.splice(index, count, countColumn(columns[index]!.depth, `${count} more`))
    }
  while (isTooWide() && columns.length > 1) columns.shift()
  return all()
}

const nodeSpan = ({ label, isDropped }: BranchNode, { form, text, width }: Column, theme: Theme): Span => {
  if (form === 'root') return labelSpan(label)
  if (form === 'count') return { text, style: 'old' }
  if (!isDropped) return form === 'full' ? labelChip(label, theme, width - 1) : labelSpan({ ...label, text: '■' })
  const hollow = form === 'full' ? `(${labelSpan(label).text.padEnd(width - 3)})` : theme.unicode ? '□' : 'o'
  return { text: hollow, style: [label.tint ?? 'plain', 'old'] }
}

const drawBranches = (branches: readonly TreeBranch[], canvas: Canvas, theme: Theme): void => {
  const columns = fitColumns(branches, canvas.width)
  const xOf = (depth: number): number => columns.reduce((x, column) => x + (column.depth < depth ? column.width : 0), 0)
  const put = (x: number, y: number, span: Span): void => {
    const text = truncateLine([span], canvas.width, theme)
      .map(part => part.text)
      .join('')
    canvas.text(Math.max(0, Math.min(x, canvas.width - stringWidth(text))), y, text, span.style)
  }
  const drawPointer = (x: number, y: number, arrow: string, label: Label): void => {
    const width = stringWidth(labelSpan(label).text)
    if (x + 2 + width <= canvas.width) put(x, y, labelSpan({ ...label, text: `${arrow} ${label.text}` }))
    else put(x - width - 1, y, labelSpan({ ...label, text: `${label.text} ${arrow}` }))
  }
  drawConnectors(
    canvas,
    branches.map((branch, index): Connector => {
      const [x, y] = [xOf(branch.start) - 1, index * BRANCH_ROWS + 1]
      return {
        style: 'old',
        cells: [
          [x, (branch.parent ?? index) * BRANCH_ROWS + 1],
          [x, y],
          [xOf(tipDepthOf(branch)), y],
        ],
      }
    }),
  )
  if (columns[0]!.depth < 0) put(0, 1, { text: columns[0]!.text, style: 'old' })
  const lastFork = Math.max(...branches.map(({ start, parent }) => (parent === undefined ? 0 : xOf(start) + 1)))
  for (const [index, { start, nodes, caption }] of branches.entries()) {
    const y = index * BRANCH_ROWS + 1
    for (const column of columns) {
      const node = nodes[column.depth - start]
      if (node === undefined) continue
      const x = xOf(column.depth)
      const middle = x + Number(column.form === 'full')
      put(x, y, nodeSpan(node, column, theme))
      if (node.note) drawPointer(middle, y - 1, '▼', node.note)
      if (node.mark) drawPointer(middle, y + 1, '▲', node.mark)
    }
    put(lastFork, y + (nodes.some(({ mark }) => mark) ? 2 : 1), labelSpan(caption))
  }
}

const describeBranch = ({ nodes, caption, parent }: TreeBranch): readonly Line[] =>
  [
    `${parent === undefined ? 'One branch runs' : 'Another forks off and runs'} from ${nodes[0]!.label.text} to ${nodes.at(-1)!.label.text}: ${caption.text}.`,
    ...nodes.flatMap(({ label, note, mark }) =>
      [note, mark].flatMap(annotation => (annotation ? `At ${label.text}: ${annotation.text}.` : [])),
    ),
  ].map(text => [labelSpan({ text })])

/** Draws a deep tree from left to right, one branch below the other, and folds nodes into counts if it is too wide. */
export const branchesPanel = ({ branches }: BranchesShape): Panel => ({
  // There is always room for a fork, so that nothing moves when the first one appears.
  heightRange: () => ({ min: 2 * BRANCH_ROWS, max: Math.max(2, branches.length) * BRANCH_ROWS }),
  draw: (width, height, theme) => {
    const canvas = new Canvas(width, height, theme)
    const shown =
      branches.length * BRANCH_ROWS <= height ? branches : branches.slice(0, Math.max(1, height / BRANCH_ROWS))
    const hidden = branches.length - shown.length
    if (shown.length > 0) drawBranches(shown, canvas, theme)
    const more = formatCount(hidden, 'more branch', 'more branches')
    if (hidden > 0) canvas.text(0, Math.min(height - 1, shown.length * BRANCH_ROWS), more.padEnd(width), 'old')
    return canvas.lines()
  },
  describe: () => branches.flatMap(describeBranch),
})
