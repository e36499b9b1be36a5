import { formatSuggestion } from '../../../kernel/suggestion.ts'
import type { Lab } from '../../definition/lab.ts'
import { type DefinitionPath, LabError, withLabErrorPath } from '../../definition/lab-error.ts'
import type { PanelDefinitionOf } from '../../definition/panels/panel-schema.ts'
import { possibleProtocols } from '../../definition/possible-protocols.ts'
import { requireNode } from '../../definition/resolve-nodes.ts'
import { parseCondition } from '../../language/condition-text.ts'
import { conditionHolds } from '../../run/condition-holds.ts'
import type { RunView } from '../../run/run-view.ts'
import type { PanelDataSourceFactory, PanelPageContext } from '../data-source.ts'
import type { TintedLabel } from '../label.ts'
import { compileLiveLabel } from '../live-label.ts'
import type { PathArrow, PathShape } from '../shapes/path.ts'
import { entryAfterEvent, entryLines } from './path-entry.ts'
import { latestRows, type MessageRows, observeMessages, pathRowsOf, slowLinksOf } from './path-messages.ts'
import type { RememberedTtlEntry } from './ttl-entries.ts'

type Definition = PanelDefinitionOf<'path'>

interface PathState {
  readonly messages: MessageRows
  /** By box. An entry that is gone stays here, to be struck through. */
  readonly entries: readonly (RememberedTtlEntry | undefined)[]
}

const NOTHING_YET: PathState = { messages: [], entries: [] }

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

export const createPathDataSource: PanelDataSourceFactory<Definition, PathState> = (definition, lab, path) => {
  const { title, lineNames = [], messageRows = 0 } = definition
  const names = definition.boxes.map(({ name }) => name)
  const aside = compileLiveLabel(definition.aside, lab, [...path, 'aside'])
  const notes = (definition.notes ?? []).map((note, index) => compileLiveLabel(note, lab, [...path, 'notes', index]))
  const boxes = definition.boxes.map(({ name, lines, entry, marks, node: nodeName }, position) => {
    const boxPath = [...path, 'boxes', position]
    if (names.indexOf(name) < position) throw new LabError(boxPath, `two boxes are called "${name}"; rename one`)
    const node = nodeName === undefined ? undefined : requireNode(nodeName, lab.nodes, [...boxPath, 'node'])
    const role = lab.nodes.find(({ id }) => id === node)?.role
    if (entry !== undefined && !(role && possibleProtocols(lab, role).some(protocol => protocol.name === 'cache')))
      throw new LabError([...boxPath, 'entry'], 'only a cache has entries; set `node` to one, or remove `entry`')
    return {
      name,
      node,
      entry,
      marks: Object.fromEntries(
        Object.entries(marks ?? {}).map(([note, mark]) => [
          note,
          compileLiveLabel(mark, lab, [...boxPath, 'marks', note]),
        ]),
      ),
      lines: lines.map((line, index) => compileLiveLabel(line, lab, [...boxPath, 'lines', index])),
    }
  })
  const nameOf = (id: string): string => boxes.find(({ node }) => node === id)?.name ?? id
  const rows = (definition.arrows ?? []).map((arrows, row) => ({
    isTall: arrows.some(({ above }) => above !== undefined),
    arrows: arrows.map((arrow, index) => compileArrow(arrow, names, lab, [...path, 'arrows', row, index])),
  }))
  return {
    ...((messageRows > 0 || boxes.some(({ entry }) => entry !== undefined)) && {
      observe: ({ messages, entries } = NOTHING_YET, event, run) => ({
        messages: messageRows > 0 ? latestRows(observeMessages(messages, event, run, lab, boxes), messageRows) : [],
        entries: boxes.map(({ node, entry }, position) =>
          node && entry ? entryAfterEvent(entries[position], node, entry, event, run) : undefined,
        ),
      }),
    }),
    picture: (run, pageContext, { messages, entries } = NOTHING_YET) => {
      const shape: PathShape = {
        kind: 'path',
        lineNames,
        boxes: boxes.map(({ name, lines, node, entry }, position) => ({
          name: { text: name, tint: pageContext.colourOf(name) ?? 'strong' },
          lines: [
            ...(node && entry ? entryLines(entries[position], node, entry, run, pageContext, nameOf) : []),
            ...lines.map(line => line(run, pageContext) ?? BLANK),
          ],
        })),
        rows: [
          ...rows.map(({ isTall, arrows }) => ({
            isTall,
            arrows: arrows.flatMap(arrow => arrow(run, pageContext) ?? []),
          })),
          ...pathRowsOf(messages, messageRows, pageContext),
        ],
        slowLinks: slowLinksOf(boxes, run),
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
