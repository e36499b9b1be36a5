import type { NodeId } from '../../../kernel/ids.ts'
import { lookup } from '../../../kernel/lookup.ts'
import type { TraceEffect, TraceEvent } from '../../../kernel/trace.ts'
import type { Lab } from '../../definition/lab.ts'
import { type DefinitionPath, withLabErrorPath } from '../../definition/lab-error.ts'
import type { PanelDefinitionOf } from '../../definition/panels/panel-schema.ts'
import { parseStaticNodeIds } from '../../definition/resolve-nodes.ts'
import type { Condition } from '../../language/condition.ts'
import { parseCondition } from '../../language/condition-text.ts'
import { conditionHolds } from '../../run/condition-holds.ts'
import type { RunView } from '../../run/run-view.ts'
import type { PanelDataSourceFactory, PanelPageContext } from '../data-source.ts'
import type { TintedText } from '../label.ts'
import { compileLiveLabel, type LiveLabel } from '../live-label.ts'
import { type PointMark, roundedUpTimeAxis, type SpanRow, type TimeAxis } from '../shapes/spans.ts'
import { replaceWildcardWithNode } from '../wildcard.ts'

type Definition = PanelDefinitionOf<'timeline'>
type RowDefinition = Definition['rows'][number]

/**
 * The recorded past of one series in the timeline. Each `bar`, mark and vertical line in the lab file is a series. An
 * entry with a label starts a bar or sets a mark. An entry without a label only ends the previous bar.
 */
interface SeriesHistory {
  readonly entries: readonly { readonly atUs: number; readonly label: TintedText | undefined }[]
  /** How many of the oldest bars or marks were discarded to stay within `MAX_HISTORY_ENTRIES`. */
  readonly droppedCount: number
  /**
   * Whether a mark's `when` condition held after the previous event. The condition must turn false again before it can
   * set another mark.
   */
  readonly wasConditionTrue: boolean
}

/**
 * Records an event in one series of the timeline, and returns the updated `SeriesHistory`. Series have no ids, so each
 * is identified by its recorder function, which serves as the key in `SeriesHistories`.
 */
type Recorder = (history: SeriesHistory, event: TraceEvent, run: RunView) => SeriesHistory
type SeriesHistories = ReadonlyMap<Recorder, SeriesHistory>

interface Row {
  readonly node: NodeId | undefined
  readonly label: LiveLabel
  readonly isThin: boolean | undefined
  readonly bar: Recorder
  readonly marks: readonly { readonly sign: PointMark['sign']; readonly recorder: Recorder }[]
}

const EMPTY_HISTORY: SeriesHistory = { entries: [], droppedCount: 0, wasConditionTrue: false }
/** How many entries each series keeps, because a panel's state must be bounded. */
const MAX_HISTORY_ENTRIES = 300
/**
 * A finished bar is hidden unless its visible part is longer than this. Each key press advances the clock by 1 µs, so a
 * key that is pressed just as a page opens would otherwise leave a sliver.
 */
const MIN_BAR_US = 10
/**
 * Once no bar or mark changes any more, the axis grows to only about this many times the length that it needs. Idle
 * time would otherwise squeeze the bars.
 */
const MAX_AXIS_STRETCH = 1.5
const BLANK: TintedText = { text: '' }

const append = (
  { entries, droppedCount, wasConditionTrue }: SeriesHistory,
  atUs: number,
  label: TintedText | undefined,
): SeriesHistory => ({
  entries: [...entries.slice(1 - MAX_HISTORY_ENTRIES), { atUs, label }],
  droppedCount: droppedCount + (entries.length === MAX_HISTORY_ENTRIES && entries[0]?.label ? 1 : 0),
  wasConditionTrue,
})

/**
 * Evaluates a label for storing in a `SeriesHistory`. The run does not know which lesson page will show it, so the page
 * context is a dummy that has only the lab file's colours.
 */
const labelAtRecordingTime = (labelOf: LiveLabel, run: RunView): TintedText | undefined =>
  labelOf(run, { setupEndUs: 0, colourOf: name => lookup(run.lab.definition.colours ?? {}, name) })

const createBarRecorder =
  (labelOf: LiveLabel): Recorder =>
  (history, { atUs }, run) => {
    const [label, last] = [labelAtRecordingTime(labelOf, run), history.entries.at(-1)?.label]
    return label?.text === last?.text && label?.tint === last?.tint ? history : append(history, atUs, label)
  }

const isAboutMessages = (condition: Condition): boolean =>
  condition.type === 'message' ||
  ((condition.type === 'all' || condition.type === 'any') && condition.of.some(isAboutMessages))

const createMarkRecorder = (
  { when, note, outcome, text }: NonNullable<RowDefinition['marks']>[number],
  lab: Lab,
  path: DefinitionPath,
  node?: NodeId,
): Recorder => {
  const labelOf = compileLiveLabel(text, lab, [...path, 'text'], node)
  const condition =
    when === undefined
      ? null
      : withLabErrorPath([...path, 'when'], () => parseCondition(replaceWildcardWithNode(when, node), lab.names))
  // A condition on the run's state, such as a node being down, sets a mark only when it turns true. A condition on
  // messages is about a single event, so it sets a mark every time that it holds.
  const isEdgeTriggered = condition !== null && !isAboutMessages(condition)
  const matchesEffect = (effect: TraceEffect): boolean =>
    ((effect.type === 'note' && effect.text === note) || (effect.type === 'completed' && effect.outcome === outcome)) &&
    (node === undefined || effect.node === node)
  return (history, { atUs, effects }, run) => {
    const holds = condition === null ? effects.some(matchesEffect) : conditionHolds(condition, run)
    const label = holds && !history.wasConditionTrue ? labelAtRecordingTime(labelOf, run) : undefined
    const next = label === undefined ? history : append(history, atUs, label)
    return isEdgeTriggered && holds !== history.wasConditionTrue ? { ...next, wasConditionTrue: holds } : next
  }
}

const compileRows = (
  { label, bar, thin, marks = [], for: nodes }: RowDefinition,
  lab: Lab,
  path: DefinitionPath,
): readonly Row[] =>
  (nodes === undefined ? [undefined] : parseStaticNodeIds(nodes, lab.names, [...path, 'for'])).map(node => ({
    node,
    isThin: thin,
    label: compileLiveLabel(label, lab, [...path, 'label'], node),
    bar: createBarRecorder(compileLiveLabel(bar, lab, [...path, 'bar'], node)),
    marks: marks.map((mark, index) => ({
      sign: mark.sign ?? 'event',
      recorder: createMarkRecorder(mark, lab, [...path, 'marks', index], node),
    })),
  }))

const spanRow = (
  row: Row,
  histories: SeriesHistories,
  run: RunView,
  pageContext: PanelPageContext,
  startUs: number,
  maxUs: number,
): SpanRow => ({
  label: row.label(run, pageContext) ?? BLANK,
  bars: (histories.get(row.bar) ?? EMPTY_HISTORY).entries.flatMap(({ atUs, label }, index, entries) => {
    const endUs = entries[index + 1]?.atUs
    const isHidden = endUs === undefined ? run.nowUs < startUs : endUs <= Math.max(atUs, startUs) + MIN_BAR_US
    if (label === undefined || isHidden) return []
    const toUs = endUs ?? Math.min(run.nowUs, maxUs)
    return [{ text: label.text, tint: label.tint, fromUs: atUs, toUs, isOpen: endUs === undefined, isThin: row.isThin }]
  }),
  marks: row.marks
    .flatMap(({ sign, recorder }) =>
      (histories.get(recorder) ?? EMPTY_HISTORY).entries.map(({ atUs, label = BLANK }) => ({
        atUs,
        sign,
        text: label.text,
        tint: label.tint ?? (sign === 'ok' || sign === 'bad' ? sign : undefined),
      })),
    )
    .filter(({ atUs }) => atUs >= startUs)
    .sort((a, b) => a.atUs - b.atUs),
})

const lastChangeUs = ({ rules = [] }: Definition, histories: SeriesHistories): number =>
  Math.max(
    0,
    ...rules.map(({ atMs = 0 }) => atMs * 1000),
    ...[...histories.values()].map(({ entries }) => entries.at(-1)?.atUs ?? 0),
  )

const axisOf = (definition: Definition, histories: SeriesHistories, startUs: number, nowUs: number): TimeAxis => {
  const { axisMs = 1000, windowMs = Infinity } = definition
  const endUs = Math.min(nowUs, startUs + MAX_AXIS_STRETCH * (lastChangeUs(definition, histories) - startUs))
  if (endUs - startUs > windowMs * 1000) return { kind: 'time', fromUs: nowUs - windowMs * 1000, toUs: nowUs }
  const axis = roundedUpTimeAxis(startUs, Math.max(endUs, startUs + axisMs * 1000))
  return { ...axis, toUs: Math.min(axis.toUs, startUs + windowMs * 1000) }
}

/**
 * For a panel of `kind: timeline`, which is unrelated to the sequence diagram that the footer calls "timeline".
 *
 * Each row has a text that is computed from the run, and every change of that text starts a new bar. A row's `marks`
 * are symbols for single events. The panel's `rules` are vertical lines, each drawn at a fixed time or at the moment
 * when its condition first holds.
 */
export const createTimelinePanelDataSource: PanelDataSourceFactory<Definition, SeriesHistories> = (
  definition,
  lab,
  path,
) => {
  const rows = definition.rows.flatMap((row, index) => compileRows(row, lab, [...path, 'rows', index]))
  const rules = (definition.rules ?? []).map((rule, index) => {
    const mark = createMarkRecorder(rule, lab, [...path, 'rules', index])
    const recorder: Recorder = (history, event, run) =>
      history.entries.length > 0 ? history : mark(history, event, run)
    return { ...rule, recorder }
  })
  const aside = compileLiveLabel(definition.aside, lab, [...path, 'aside'])
  const notes = (definition.notes ?? []).map((note, index) => compileLiveLabel(note, lab, [...path, 'notes', index]))
  const presentRows = (run: RunView): readonly Row[] =>
    rows.filter(({ node }) => node === undefined || node in run.world.nodes)
  return {
    observe: (before, event, run) => {
      let histories = before
      const record = (recorder: Recorder): void => {
        const history = before?.get(recorder) ?? EMPTY_HISTORY
        const next = recorder(history, event, run)
        if (next !== history) histories = new Map(histories).set(recorder, next)
      }
      for (const { bar, marks } of presentRows(run)) {
        record(bar)
        for (const { recorder } of marks) record(recorder)
      }
      for (const { recorder } of rules) record(recorder)
      return histories
    },
    picture: (run, pageContext, histories = new Map()) => {
      const startUs =
        definition.fromMs === undefined ? Math.min(pageContext.setupEndUs, run.nowUs) : definition.fromMs * 1000
      const axis = axisOf(definition, histories, startUs, run.nowUs)
      const lines = notes.map(note => [note(run, pageContext) ?? BLANK])
      return {
        title: definition.title,
        aside: aside(run, pageContext)?.text,
        shapes: [
          {
            kind: 'spans',
            axis,
            rows: presentRows(run).map(row => spanRow(row, histories, run, pageContext, startUs, axis.toUs)),
            rules: rules.map(({ text, atMs, recorder }) => ({
              text,
              tint: 'highlight',
              atUs: histories.get(recorder)?.entries[0]?.atUs ?? (atMs ?? Infinity) * 1000,
            })),
            isDense: definition.dense,
            earlier: [...histories.values()].reduce((sum, { droppedCount }) => sum + droppedCount, 0),
          },
          ...(lines.length > 0 ? [{ kind: 'text' as const, lines }] : []),
        ],
      }
    },
  }
}
