import type { NodeId } from '../../../kernel/ids.ts'
import { lookup } from '../../../kernel/lookup.ts'
import type { TraceEffect, TraceEvent } from '../../../kernel/trace.ts'
import type { Lab } from '../../definition/lab.ts'
import { type DefinitionPath, parseAt } from '../../definition/lab-error.ts'
import type { PanelDefinitionOf } from '../../definition/panels/panel-schema.ts'
import { parseNodes } from '../../definition/resolve-nodes.ts'
import type { Condition } from '../../language/condition.ts'
import { parseCondition } from '../../language/condition-text.ts'
import { conditionHolds } from '../../run/condition-holds.ts'
import type { RunView } from '../../run/run-view.ts'
import type { Label } from '../label.ts'
import { type LiveLabel, resolveLiveLabel } from '../live-label.ts'
import { growingAxis, type SpanMark, type SpanRow, type TimeAxis } from '../shapes/spans.ts'
import type { PanelSourceFactory, PanelViewpoint } from '../source.ts'

type Definition = PanelDefinitionOf<'timeline'>
type RowDefinition = Definition['rows'][number]

/** What has been recorded for one bar, mark or rule (a vertical line). An entry without a label ends a bar. */
interface Recording {
  readonly entries: readonly { readonly atUs: number; readonly label: Label | undefined }[]
  /** How many labelled entries were discarded to stay within `MAX_ENTRIES`. */
  readonly dropped: number
  /**
   * For a mark that is set when its condition becomes true: whether the condition held after the previous event, so
   * that it is not marked again while it stays true.
   */
  readonly held: boolean
}

/**
 * Folds an event into the recording of one bar, mark or rule. The function is also that recording's key in
 * `Recordings`.
 */
type Recorder = (recording: Recording, event: TraceEvent, run: RunView) => Recording
type Recordings = ReadonlyMap<Recorder, Recording>

interface Row {
  readonly node: NodeId | undefined
  readonly label: LiveLabel
  readonly isThin: boolean | undefined
  readonly bar: Recorder
  readonly marks: readonly { readonly sign: SpanMark['sign']; readonly recorder: Recorder }[]
}

const EMPTY_RECORDING: Recording = { entries: [], dropped: 0, held: false }
/** How many entries a recording keeps, because a panel's state must be bounded. */
const MAX_ENTRIES = 300
/**
 * Bars no longer than this are not drawn. A key pressed just as a page opens would otherwise leave a bar of about a
 * microsecond.
 */
const MIN_BAR_US = 10
/**
 * After the last change in any row, the axis grows only until it is this many times as long as it was at that change.
 */
const MAX_AXIS_STRETCH = 1.5
const BLANK: Label = { text: '' }

const append = ({ entries, dropped, held }: Recording, atUs: number, label: Label | undefined): Recording => ({
  entries: [...entries.slice(1 - MAX_ENTRIES), { atUs, label }],
  dropped: dropped + (entries.length === MAX_ENTRIES && entries[0]?.label ? 1 : 0),
  held,
})

/**
 * Evaluates a live label while an event is recorded. The lesson page, which can highlight names, is not known then, so
 * only the lab's own colours apply.
 */
const currentLabel = (live: LiveLabel, run: RunView): Label | undefined =>
  live(run, { fromUs: 0, colourOf: name => lookup(run.lab.definition.colours ?? {}, name) })

const barRecorder =
  (live: LiveLabel): Recorder =>
  (recording, { atUs }, run) => {
    const [label, last] = [currentLabel(live, run), recording.entries.at(-1)?.label]
    return label?.text === last?.text && label?.tint === last?.tint ? recording : append(recording, atUs, label)
  }

const isAboutMessages = (condition: Condition): boolean =>
  condition.type === 'message' ||
  ((condition.type === 'all' || condition.type === 'any') && condition.of.some(isAboutMessages))

const markRecorder = (
  { when, note, outcome, text }: NonNullable<RowDefinition['marks']>[number],
  lab: Lab,
  path: DefinitionPath,
  node?: NodeId,
): Recorder => {
  const live = resolveLiveLabel(text, lab, [...path, 'text'], node)
  const condition =
    when === undefined
      ? null
      : parseAt([...path, 'when'], () => parseCondition(when.replaceAll('*', node ?? '*'), lab.names))
  // A condition on the state is marked only when it becomes true. One on messages is about a single event, so it is
  // marked every time that it holds.
  const isEdgeTriggered = condition !== null && !isAboutMessages(condition)
  const matchesEffect = (effect: TraceEffect): boolean =>
    ((effect.type === 'note' && effect.text === note) || (effect.type === 'completed' && effect.outcome === outcome)) &&
    (node === undefined || effect.node === node)
  return (recording, { atUs, effects }, run) => {
    const holds = condition === null ? effects.some(matchesEffect) : conditionHolds(condition, run)
    const label = holds && !recording.held ? currentLabel(live, run) : undefined
    const next = label === undefined ? recording : append(recording, atUs, label)
    return isEdgeTriggered && holds !== recording.held ? { ...next, held: holds } : next
  }
}

const resolveRows = (
  { label, bar, thin, marks = [], for: nodes }: RowDefinition,
  lab: Lab,
  path: DefinitionPath,
): readonly Row[] =>
  (nodes === undefined ? [undefined] : parseNodes(nodes, lab.names, [...path, 'for'])).map(node => ({
    node,
    isThin: thin,
    label: resolveLiveLabel(label, lab, [...path, 'label'], node),
    bar: barRecorder(resolveLiveLabel(bar, lab, [...path, 'bar'], node)),
    marks: marks.map((mark, index) => ({
      sign: mark.sign ?? 'event',
      recorder: markRecorder(mark, lab, [...path, 'marks', index], node),
    })),
  }))

const spanRow = (
  row: Row,
  recordings: Recordings,
  run: RunView,
  viewpoint: PanelViewpoint,
  startUs: number,
  maxUs: number,
): SpanRow => ({
  label: row.label(run, viewpoint) ?? BLANK,
  bars: (recordings.get(row.bar) ?? EMPTY_RECORDING).entries.flatMap(({ atUs, label }, index, entries) => {
    const endUs = entries[index + 1]?.atUs
    const isHidden = endUs === undefined ? run.nowUs < startUs : endUs <= Math.max(atUs, startUs) + MIN_BAR_US
    if (label === undefined || isHidden) return []
    const toUs = endUs ?? Math.min(run.nowUs, maxUs)
    return [{ text: label.text, tint: label.tint, fromUs: atUs, toUs, isOpen: endUs === undefined, isThin: row.isThin }]
  }),
  marks: row.marks
    .flatMap(({ sign, recorder }) =>
      (recordings.get(recorder) ?? EMPTY_RECORDING).entries.map(({ atUs, label = BLANK }) => ({
        atUs,
        sign,
        text: label.text,
        tint: label.tint ?? (sign === 'ok' || sign === 'bad' ? sign : undefined),
      })),
    )
    .filter(({ atUs }) => atUs >= startUs)
    .sort((a, b) => a.atUs - b.atUs),
})

const lastChangeUs = ({ rules = [] }: Definition, recordings: Recordings): number =>
  Math.max(
    0,
    ...rules.map(({ atMs = 0 }) => atMs * 1000),
    ...[...recordings.values()].map(({ entries }) => entries.at(-1)?.atUs ?? 0),
  )

/** The axis stops growing some time after the last change, so that a long quiet end does not squeeze the picture. */
const axisOf = (definition: Definition, recordings: Recordings, startUs: number, nowUs: number): TimeAxis => {
  const { axisMs = 1000, windowMs = Infinity } = definition
  const endUs = Math.min(nowUs, startUs + MAX_AXIS_STRETCH * (lastChangeUs(definition, recordings) - startUs))
  if (endUs - startUs > windowMs * 1000) return { kind: 'time', fromUs: nowUs - windowMs * 1000, toUs: nowUs }
  const axis = growingAxis(startUs, Math.max(endUs, startUs + axisMs * 1000))
  return { ...axis, toUs: Math.min(axis.toUs, startUs + windowMs * 1000) }
}

/**
 * The source of a timeline panel: rows on a time axis, which the lab file describes. A row's bar lasts for as long as
 * its live label (a text computed from the run) stays the same, and a mark shows when something happened.
 */
export const timelineSource: PanelSourceFactory<Definition, Recordings> = (definition, lab, path) => {
  const rows = definition.rows.flatMap((row, index) => resolveRows(row, lab, [...path, 'rows', index]))
  const rules = (definition.rules ?? []).map((rule, index) => {
    const mark = markRecorder(rule, lab, [...path, 'rules', index])
    const recorder: Recorder = (recording, event, run) =>
      recording.entries.length > 0 ? recording : mark(recording, event, run)
    return { ...rule, recorder }
  })
  const aside = resolveLiveLabel(definition.aside, lab, [...path, 'aside'])
  const notes = (definition.notes ?? []).map((note, index) => resolveLiveLabel(note, lab, [...path, 'notes', index]))
  const presentRows = (run: RunView): readonly Row[] =>
    rows.filter(({ node }) => node === undefined || node in run.world.nodes)
  return {
    observe: (before, event, run) => {
      let recordings = before
      const record = (recorder: Recorder): void => {
        const recording = before?.get(recorder) ?? EMPTY_RECORDING
        const next = recorder(recording, event, run)
        if (next !== recording) recordings = new Map(recordings).set(recorder, next)
      }
      for (const { bar, marks } of presentRows(run)) {
        record(bar)
        for (const { recorder } of marks) record(recorder)
      }
      for (const { recorder } of rules) record(recorder)
      return recordings
    },
    picture: (run, viewpoint, recordings = new Map()) => {
      const startUs = definition.fromMs === undefined ? Math.min(viewpoint.fromUs, run.nowUs) : definition.fromMs * 1000
      const axis = axisOf(definition, recordings, startUs, run.nowUs)
      const lines = notes.map(note => [note(run, viewpoint) ?? BLANK])
      return {
        title: definition.title,
        aside: aside(run, viewpoint)?.text,
        shapes: [
          {
            kind: 'spans',
            axis,
            rows: presentRows(run).map(row => spanRow(row, recordings, run, viewpoint, startUs, axis.toUs)),
            rules: rules.map(({ text, atMs, recorder }) => ({
              text,
              tint: 'lit',
              atUs: recordings.get(recorder)?.entries[0]?.atUs ?? (atMs ?? Infinity) * 1000,
            })),
            isDense: definition.dense,
            earlier: [...recordings.values()].reduce((sum, { dropped }) => sum + dropped, 0),
          },
          ...(lines.length > 0 ? [{ kind: 'text' as const, lines }] : []),
        ],
      }
    },
  }
}
