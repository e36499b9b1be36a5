import type { NodeId } from '../../../kernel/ids.ts'
import type { Lab } from '../../definition/lab.ts'
import { type DefinitionPath, LabError } from '../../definition/lab-error.ts'
import type { PanelDefinitionOf } from '../../definition/panels/panel-schema.ts'
import { parseNodes } from '../../definition/resolve-nodes.ts'
import type { RunView } from '../../run/run-view.ts'
import type { Label } from '../label.ts'
import { resolveLiveLabel } from '../live-label.ts'
import type { GridCell, GridRow, GridShape } from '../shapes/grid.ts'
import type { PanelSourceFactory, PanelViewpoint } from '../source.ts'

type Definition = PanelDefinitionOf<'table'>
type Live<T> = (run: RunView, viewpoint: PanelViewpoint) => T | undefined

const BLANK: Label = { text: '' }
const DEFAULT_CELL_WIDTH = 8

/**
 * Turns a label into a cell. Text in square brackets, as in `[x=1]`, is drawn as a solid block, and whatever follows a
 * line break becomes the cell's second line.
 */
const cellOf = (label: Label | undefined, { colourOf }: PanelViewpoint): GridCell => {
  if (label === undefined) return BLANK
  const [, block] = /^\[(.*)\]$/s.exec(label.text) ?? []
  const [text = '', ...rest] = (block ?? label.text).split('\n')
  return {
    text,
    tint: label.tint ?? colourOf(text),
    filled: block !== undefined,
    detail: rest.length > 0 ? { text: rest.join(' '), tint: 'old' } : undefined,
  }
}

const resolveRow = (row: Definition['rows'][number], lab: Lab, path: DefinitionPath, node?: NodeId): Live<GridRow> => {
  const visibility = resolveLiveLabel({ text: '', when: row.when }, lab, path, node)
  const head = resolveLiveLabel(row.label, lab, [...path, 'label'], node)
  const cells = row.cells.map((cell, index) => resolveLiveLabel(cell, lab, [...path, 'cells', index], node))
  const note = resolveLiveLabel(row.note, lab, [...path, 'note'], node)
  return (run, viewpoint) => {
    const isAbsent = node !== undefined && run.world.nodes[node] === undefined
    if (isAbsent || visibility(run, viewpoint) === undefined) return undefined
    return {
      head: cellOf(head(run, viewpoint), viewpoint),
      cells: cells.map(cell => cellOf(cell(run, viewpoint), viewpoint)),
      note: note(run, viewpoint),
    }
  }
}

const resolveFrames = (
  { frames = [], columns: { length } }: Definition,
  lab: Lab,
  path: DefinitionPath,
): Live<GridShape['frame']> => {
  const choices = frames.map(({ columns, label }, index) => {
    const unknown = columns.find(column => column > length)
    if (unknown !== undefined)
      throw new LabError([...path, index, 'columns'], `there is no column ${unknown}; use 1 to ${length}.`)
    return { columns: columns.map(column => column - 1), live: resolveLiveLabel(label, lab, [...path, index, 'label']) }
  })
  return (run, viewpoint) => {
    for (const { columns, live } of choices) {
      const label = live(run, viewpoint)
      if (label !== undefined) return { columns, label }
    }
    return choices.length > 0 ? { columns: [], label: BLANK } : undefined
  }
}

/**
 * Shows a table that the lab file defines. Its cells are live labels: texts whose placeholders and conditions are
 * evaluated on the run.
 */
export const tableSource: PanelSourceFactory<Definition> = (definition, lab, path) => {
  const { title, corner, cellWidth = DEFAULT_CELL_WIDTH } = definition
  const aside = resolveLiveLabel(definition.aside, lab, [...path, 'aside'])
  const columns = definition.columns.map((head, index) => resolveLiveLabel(head, lab, [...path, 'columns', index]))
  const notes = (definition.notes ?? []).map((note, index) => resolveLiveLabel(note, lab, [...path, 'notes', index]))
  const frame = resolveFrames(definition, lab, [...path, 'frames'])
  const rows = definition.rows.flatMap((row, index) => {
    const rowPath = [...path, 'rows', index]
    if (row.cells.length !== columns.length)
      throw new LabError(
        [...rowPath, 'cells'],
        `a row needs one cell for each column, here ${columns.length}; write "" for an empty cell.`,
      )
    const nodes = row.for === undefined ? [undefined] : parseNodes(row.for, lab.names, [...rowPath, 'for'])
    return nodes.map(node => resolveRow(row, lab, rowPath, node))
  })
  return {
    picture: (run, viewpoint) => {
      const grid: GridShape = {
        kind: 'grid',
        corner,
        cellWidth,
        columns: columns.map(head => head(run, viewpoint) ?? BLANK),
        rows: rows.flatMap(row => row(run, viewpoint) ?? []),
        frame: frame(run, viewpoint),
      }
      const lines = notes.map(note => [note(run, viewpoint) ?? BLANK])
      return {
        title,
        aside: aside(run, viewpoint)?.text,
        shapes: lines.length > 0 ? [grid, { kind: 'text', lines }] : [grid],
      }
    },
  }
}
