import { formatSuggestion } from '../../../kernel/suggestion.ts'
import type { Lab } from '../../definition/lab.ts'
import { type DefinitionPath, LabError, withLabErrorPath } from '../../definition/lab-error.ts'
import type { PanelDefinitionOf } from '../../definition/panels/panel-schema.ts'
import { requireNode } from '../../definition/resolve-nodes.ts'
import { parseCondition } from '../../language/condition-text.ts'
import { conditionHolds } from '../../run/condition-holds.ts'
import type { RunView } from '../../run/run-view.ts'
import type { PanelDataSourceFactory, PanelPageContext } from '../data-source.ts'
import type { TintedLabel } from '../label.ts'
import { compileLiveLabel } from '../live-label.ts'
import type { PathArrow, PathShape } from '../shapes/path.ts'
import { type MessageRows, observeMessages, pathRowsOf } from './path-messages.ts'

type Definition = PanelDefinitionOf<'path'>

const BLANK: TintedLabel = { text: '' }

const compileArrow = (
  arrow: NonNullable<Definition['arrows']>[number][number],
  names: readonly string[],
  lab: Lab,
  path: DefinitionPath,
): ((run: RunView, pageContext: PanelPageContext) => PathArrow | undefined) => {
  const unknown = [arrow.from, arrow.to].find(name => !names.includes(name))
  if (unknown !== undefined)
    throw new LabError(path, `there is no box "${unknown}"; ${formatSuggestion(unknown, names)}`)
  if (arrow.from === arrow.to) throw new LabError(path, `"${arrow.to}" points to itself; say that in its lines instead`)
  const [from, to] = [names.indexOf(arrow.from), names.indexOf(arrow.to)]
  const liveLabel = compileLiveLabel(arrow.label, lab, [...path, 'label'])
  const above = compileLiveLabel(arrow.above, lab, [...path, 'above'])
  const { stopped } = arrow
  const condition = stopped && withLabErrorPath([...path, 'stopped'], () => parseCondition(stopped, lab.names))
  return (run, pageContext) => {
    const label = liveLabel(run, pageContext)
    if (label === undefined) return undefined
    const isStopped = condition ? conditionHolds(condition, run) : false
    return { from, to, label, above: above(run, pageContext), isStopped }
  }
}

export const createPathDataSource: PanelDataSourceFactory<Definition, MessageRows> = (definition, lab, path) => {
  const { title, lineNames = [], messageRows = 0 } = definition
  const names = definition.boxes.map(({ name }) => name)
  const nodes = definition.boxes.map(({ node }, position) =>
    node === undefined ? undefined : requireNode(node, lab.nodes, [...path, 'boxes', position, 'node']),
  )
  const aside = compileLiveLabel(definition.aside, lab, [...path, 'aside'])
  const notes = (definition.notes ?? []).map((note, index) => compileLiveLabel(note, lab, [...path, 'notes', index]))
  const boxes = definition.boxes.map(({ name, lines }, position) => {
    const boxPath = [...path, 'boxes', position]
    if (names.indexOf(name) < position) throw new LabError(boxPath, `two boxes are called "${name}"; rename one`)
    return { name, lines: lines.map((line, index) => compileLiveLabel(line, lab, [...boxPath, 'lines', index])) }
  })
  const rows = (definition.arrows ?? []).map((arrows, row) => ({
    isTall: arrows.some(({ above }) => above !== undefined),
    arrows: arrows.map((arrow, index) => compileArrow(arrow, names, lab, [...path, 'arrows', row, index])),
  }))
  return {
    ...(messageRows > 0 && {
      observe: (messages = [], event, run) => observeMessages(messages, event, run, lab, nodes).slice(-messageRows),
    }),
    picture: (run, pageContext, messages = []) => {
      const shape: PathShape = {
        kind: 'path',
        lineNames,
        boxes: boxes.map(({ name, lines }) => ({
          name: { text: name, tint: pageContext.colourOf(name) ?? 'strong' },
          lines: lines.map(line => line(run, pageContext) ?? BLANK),
        })),
        rows: [
          ...rows.map(({ isTall, arrows }) => ({
            isTall,
            arrows: arrows.flatMap(arrow => arrow(run, pageContext) ?? []),
          })),
          ...pathRowsOf(messages, messageRows),
        ],
      }
      const lines = notes.map(note => [note(run, pageContext) ?? BLANK])
      return {
        title,
        aside: aside(run, pageContext)?.text,
        shapes: lines.length > 0 ? [shape, { kind: 'text', lines }] : [shape],
      }
    },
  }
}
