import type { NodeId } from '#/engine/kernel/ids.ts'
import { lookup } from '#/engine/kernel/lookup.ts'
import type { MessageRecord, TraceEffect, TraceEvent } from '#/engine/kernel/trace.ts'
import { isMisleading } from '#/engine/lab/definition/departures.ts'
import type { Lab } from '#/engine/lab/definition/lab.ts'
import type { DefinitionPath } from '#/engine/lab/definition/lab-error.ts'
import type { PanelDefinitionOf } from '#/engine/lab/definition/panels/panel-schema.ts'
import type { Condition } from '#/engine/lab/language/condition.ts'
import { replaceWildcardWithNode } from '#/engine/lab/language/wildcard.ts'
import { withNodeLabels } from '#/engine/lab/naming/node-labels.ts'
import { parseConditionAtPath } from '#/engine/lab/resolve/resolve-tasks.ts'
import { matchingFindings } from '#/engine/lab/run/condition-holds.ts'
import type { RunView } from '#/engine/lab/run/run-view.ts'
import { toPlaceholderValues } from '#/engine/lab/story/sentence.ts'
import type { PanelPageContext, Viewpoint } from '../data-source.ts'
import { isInFog, isSeenToHold, isYourCrash, viewpointInFog } from '../fog.ts'
import { FOG, type TintedLabel } from '../label.ts'
import { compileLiveLabel, type LiveLabel } from '../live-label.ts'

export type RowDefinition = PanelDefinitionOf<'timeline'>['rows'][number]

export interface SeriesEntry {
  readonly atUs: number
  readonly label: TintedLabel | undefined
  /** The message whose arrival a mark stands for. */
  readonly arrival?: MessageRecord | undefined
}

/**
 * The recorded past of one series in the timeline. A series is one of these:
 * - A row's bars. An entry ends the previous bar, and starts a new one if it has a label.
 * - A row's marks of one kind. Each entry is a mark: a symbol at the moment when something happened.
 * - A vertical line. Its only entry is the moment at which to draw it.
 */
interface Series {
  readonly entries: readonly SeriesEntry[]
  readonly droppedCount: number
  /** The latest result of `countMatches`. */
  readonly matchCount: number
}

/** Each series has its own function, which serves as its key. `event` is null if only a knob was turned. */
export type Recorder = (series: Series, event: TraceEvent | null, run: RunView, page: PanelPageContext) => Series
export type SeriesByRecorder = ReadonlyMap<Recorder, Series>

export interface TimelineState {
  readonly whole: SeriesByRecorder
  /** What the learner's machine has seen through the fog, since its latest crash. */
  readonly seen: SeriesByRecorder
}

export const NOTHING_YET: TimelineState = { whole: new Map(), seen: new Map() }
export const EMPTY_SERIES: Series = { entries: [], droppedCount: 0, matchCount: 0 }
/** A series needs a limit because a panel's state must be bounded. */
const MAX_SERIES_ENTRIES = 300
const append = ({ entries, droppedCount, matchCount }: Series, entry: SeriesEntry): Series => ({
  entries: [...entries.slice(1 - MAX_SERIES_ENTRIES), entry],
  droppedCount: droppedCount + (entries.length === MAX_SERIES_ENTRIES && entries[0]?.label ? 1 : 0),
  matchCount,
})

/** Makes room in a full series of marks by leaving out the one whose neighbours are closest together. */
const thinnedOut = (series: Series): Series => {
  const { entries } = series
  if (entries.length < MAX_SERIES_ENTRIES) return series
  const gapUsAt = (index: number): number => entries[index + 1]!.atUs - entries[index - 1]!.atUs
  let closest = 1
  for (let index = 2; index < entries.length - 1; index++) if (gapUsAt(index) < gapUsAt(closest)) closest = index
  return { ...series, entries: entries.toSpliced(closest, 1) }
}

/** Only the lab file's colours apply, because the page that will show the label is not known yet. */
const pageAtRecordingTime = ({ lab }: RunView, viewpoint?: Viewpoint): PanelPageContext => ({
  setupEndUs: 0,
  colourOf: name => lookup(lab.definition.colours ?? {}, name),
  viewpoint,
})

export const createBarRecorder =
  (labelOf: LiveLabel): Recorder =>
  (series, event, run, page) => {
    const [label, last] = [labelOf(run, page), series.entries.at(-1)?.label]
    return label?.text === last?.text && label?.tint === last?.tint
      ? series
      : append(series, { atUs: event?.atUs ?? run.nowUs, label })
  }

const isAboutMessages = (condition: Condition): boolean =>
  condition.type === 'message' ||
  ((condition.type === 'all' || condition.type === 'any') && condition.of.some(isAboutMessages))

const withNoteField = (
  label: TintedLabel,
  effect: TraceEffect | undefined,
  field: string | undefined,
  lab: Lab,
): TintedLabel => {
  if (field === undefined || effect?.type !== 'note') return label
  const [, value] = Object.entries(effect.data ?? {}).find(([name]) => name === field) ?? []
  const text = toPlaceholderValues(value)
    .map(one => lookup(lab.valueLabels, one) ?? withNodeLabels(lab, one))
    .join(' ')
  return { text: `${label.text} ${text}`.trim(), tint: label.tint ?? lookup(lab.definition.colours ?? {}, text) }
}

/** A what-if can repeat a request that its page makes once, and then each one counts. */
const countMatches = (condition: Condition, run: RunView, page: PanelPageContext): number => {
  if (!isSeenToHold(condition, page, run)) return 0
  if (!run.lab.departures) return 1
  if (condition.type === 'see') return matchingFindings(condition, run).length
  return condition.type === 'operation' ? run.countOperations(condition) : 1
}

export const createMarkRecorder = (
  { when, note, field, outcome, text }: NonNullable<RowDefinition['marks']>[number],
  lab: Lab,
  path: DefinitionPath,
  node?: NodeId,
): Recorder => {
  const labelOf = compileLiveLabel(text, lab, [...path, 'text'], node)
  const condition =
    when === undefined ? null : parseConditionAtPath(replaceWildcardWithNode(when, node), lab.names, [...path, 'when'])
  // A condition on the run's state, such as a node being down, sets a mark only when it turns true. A condition on
  // messages is about a single event, so it sets a mark every time that it holds.
  const isEdgeTriggered = condition !== null && !isAboutMessages(condition)
  const marksArrivals = condition?.type === 'message' && condition.happened === 'delivered'
  const matchesEffect = (effect: TraceEffect): boolean =>
    ((effect.type === 'note' && effect.text === note) || (effect.type === 'completed' && effect.outcome === outcome)) &&
    (node === undefined || effect.node === node)
  return (series, event, run, page) => {
    if ((event === null && !isEdgeTriggered) || (condition && isMisleading(condition, run.lab.departures)))
      return series
    const { atUs, effects } = event ?? { atUs: run.nowUs, effects: [] }
    const effect = effects.find(one => matchesEffect(one) && 'node' in one && !isInFog(page, one.node))
    const matchCount = condition === null ? Number(effect !== undefined) : countMatches(condition, run, page)
    const label = matchCount > series.matchCount ? labelOf(run, page) : undefined
    const mark = label && label !== FOG && withNoteField(label, effect, field, lab)
    const arrival = marksArrivals && event?.cause.type === 'deliver' ? event.cause.message : undefined
    const next = mark
      ? append(run.lab.departures ? thinnedOut(series) : series, { atUs, label: mark, arrival })
      : series
    return isEdgeTriggered && matchCount !== series.matchCount ? { ...next, matchCount } : next
  }
}

export const stateAfter = (
  before: TimelineState | undefined,
  recorders: readonly Recorder[],
  event: TraceEvent | null,
  run: RunView,
): TimelineState | undefined => {
  const record = (past: SeriesByRecorder, page: PanelPageContext): SeriesByRecorder => {
    let allSeries = past
    for (const recorder of recorders) {
      const series = past.get(recorder) ?? EMPTY_SERIES
      const next = recorder(series, event, run, page)
      if (next !== series) allSeries = new Map(allSeries).set(recorder, next)
    }
    return allSeries
  }
  const past = before ?? NOTHING_YET
  const viewpoint = viewpointInFog(run)
  const remembered = event && isYourCrash(event, run) ? NOTHING_YET.seen : past.seen
  const whole = record(past.whole, pageAtRecordingTime(run))
  const seen = viewpoint ? record(remembered, pageAtRecordingTime(run, viewpoint)) : past.seen
  return whole === past.whole && seen === past.seen ? before : { whole, seen }
}
