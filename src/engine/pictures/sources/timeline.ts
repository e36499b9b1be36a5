import type { NodeId } from '#/engine/kernel/ids.ts'
import { sum } from '#/engine/kernel/sum.ts'
import type { TraceEvent } from '#/engine/kernel/trace.ts'
import { hasOutdatedFigure } from '#/engine/lab/definition/departures.ts'
import type { Lab } from '#/engine/lab/definition/lab.ts'
import type { DefinitionPath } from '#/engine/lab/definition/lab-error.ts'
import type { PanelDefinitionOf } from '#/engine/lab/definition/panels/panel-schema.ts'
import type { Condition } from '#/engine/lab/language/condition.ts'
import { parseCondition } from '#/engine/lab/language/condition-text.ts'
import { isInNodeSet } from '#/engine/lab/language/node-set.ts'
import { replaceWildcardWithNode } from '#/engine/lab/language/wildcard.ts'
import { parseStaticNodeSet } from '#/engine/lab/resolve/resolve-nodes.ts'
import type { RunView } from '#/engine/lab/run/run-view.ts'
import { compileNotes } from '../caption.ts'
import type { PanelDataSourceFactory, PanelPageContext } from '../data-source.ts'
import { atomsOf } from '../doubt.ts'
import { fogOf, isInFog, isYou, nameOfPart } from '../fog.ts'
import { formatQuantity } from '../format-quantity.ts'
import { compileHeading } from '../heading.ts'
import { BLANK, FOG, type TintedLabel } from '../label.ts'
import { compileLiveLabel, type LiveLabel } from '../live-label.ts'
import {
  formatAxisHours,
  idleStretches,
  type PointMark,
  roundedUpTimeAxis,
  type SpanRow,
  skippedUsBefore,
  type TimeAxis,
  type VerticalLine,
} from '../shapes/spans.ts'
import { axisFaultsOf, isMarkedAt, type StruckFault, splitStrikes } from '../strike.ts'
import { nodeNamed, troubleLabelOf } from '../trouble.ts'
import { labelOfLateArrival, markOfStrike, type RetryMark, retryMarksOf } from './timeline-faults.ts'
import {
  createBarRecorder,
  createMarkRecorder,
  EMPTY_SERIES,
  NOTHING_YET,
  type Recorder,
  type RowDefinition,
  type SeriesByRecorder,
  stateAfter,
  type TimelineState,
} from './timeline-series.ts'

export type Definition = PanelDefinitionOf<'timeline'>
interface Row {
  readonly node: NodeId | undefined
  /** The node that the row is `for`, or with whose name its label begins. */
  readonly owner: NodeId | undefined
  readonly hasBar: boolean
  /** Whether its bar gives way to the owner's death. */
  readonly showsDeath: boolean
  readonly label: LiveLabel
  readonly visibility: LiveLabel
  readonly isOptional: boolean | undefined
  readonly isThin: boolean | undefined
  /** Undefined if the bars do not state their length. */
  readonly formatLength: ((us: number) => string) | undefined
  readonly bar: Recorder
  /** Whether a machine in fog can see anything of the row. */
  readonly isInSight: (run: RunView, page: PanelPageContext) => boolean
  readonly marks: readonly {
    readonly sign: PointMark['sign']
    readonly recorder: Recorder
    /** Whether it is the story's word for a crash of this node, such as `goes home`. */
    readonly namesCrashOf: (node: NodeId, run: RunView) => boolean
  }[]
  /** Whether it carries the marks of its owner's faults. */
  readonly marksFaults?: boolean
}

/** Each key press advances the clock by 1 µs, so a few quick presses could otherwise leave a sliver of a bar. */
const MIN_BAR_US = 10
/** If the last change was at 2 s, the axis stops growing at 3 s, or idle time would squeeze the bars to the left. */
const MAX_AXIS_STRETCH = 1.5
/** With more, the axis would consist of their marks. */
const MAX_WHAT_IF_SKIPS = 4
const MAX_WHAT_IF_AXIS_STRETCH = 1.2
/** The share of the axis that one character takes in an 80-column terminal, roughly. */
const CHARACTER_SHARE = 0.03
const MAX_LAST_LABEL_SHARE = 0.3

/** As in `fridge f1`. */
const machineInLabel = (lab: Lab, label: RowDefinition['label'], maxWords?: number): NodeId | undefined => {
  const [text = ''] = [label].flat().map(one => (typeof one === 'string' ? one : one?.text))
  return [text, ...text.split(/[ ,:]/, maxWords)].flatMap(name => nodeNamed(lab, name) ?? [])[0]
}

/** A label that names different machines in different scenes has no owner. */
const ownerOfLabel = (lab: Lab, label: RowDefinition['label']): NodeId | undefined => {
  const [owner, ...others] = new Set([label].flat().map(one => machineInLabel(lab, one, 1)))
  return others.length === 0 ? owner : undefined
}

const conditionsOf = (bar: RowDefinition['bar'], lab: Lab, node: NodeId | undefined): readonly Condition[] =>
  [bar ?? []]
    .flat()
    .flatMap(one => (typeof one === 'string' ? [] : (one.when ?? [])))
    .map(when => parseCondition(replaceWildcardWithNode(when, node), lab.names))

/** A bar that only reads what machines show may be about what others believe. */
const mayBeHearsay = (conditions: readonly Condition[]): boolean =>
  conditions.length > 0 && conditions.flatMap(atomsOf).every(({ type }) => type === 'shows')

const asksOnlyOthers = (condition: Condition, node: NodeId, run: RunView): boolean =>
  'of' in condition
    ? [condition.of].flat().every(part => asksOnlyOthers(part, node, run))
    : condition.type === 'shows' && !isInNodeSet(node, condition.nodes, run)

/**
 * A what-if's crash or freeze replaces the machine's bar, unless that shows what others believe about it. A machine
 * that is cut off goes on working, so its own bar stays.
 */
const compileBar = (row: RowDefinition, lab: Lab, path: DefinitionPath, node: NodeId | undefined): LiveLabel => {
  const bar = compileLiveLabel(row.bar, lab, path, node)
  const machine = node ?? machineInLabel(lab, row.label)
  if (machine === undefined || row.bar === undefined || row.label === '') return bar
  const conditions = conditionsOf(row.bar, lab, node)
  return (run, pageContext) => {
    const isStopped =
      run.lab.departures?.verbs.includes(run.status(machine) === 'paused' ? 'pause' : 'crash') &&
      run.status(machine) !== 'up' &&
      !(conditions.length > 0 && conditions.every(one => asksOnlyOthers(one, machine, run)))
    const trouble = isStopped && troubleLabelOf(run, machine)
    return trouble ? { ...trouble, isTrouble: true } : bar(run, pageContext)
  }
}

const asksIfDown = (when: string | undefined, lab: Lab, wildcard: NodeId | undefined) => {
  const atoms = when === undefined ? [] : atomsOf(parseCondition(replaceWildcardWithNode(when, wildcard), lab.names))
  return (node: NodeId, run: RunView): boolean =>
    atoms.some(atom => atom.type === 'is' && atom.is === 'down' && isInNodeSet(node, atom.nodes, run))
}

/** A row without a bar is in fog if all its marks are. */
const compileSight = (
  row: RowDefinition,
  lab: Lab,
  path: DefinitionPath,
  node: NodeId | undefined,
): Row['isInSight'] => {
  const probes = (row.bar === undefined ? (row.marks ?? []).map(({ when }) => ({ text: '', when })) : [row.bar]).map(
    label => compileLiveLabel(label, lab, path, node),
  )
  return (run, page) => !(node && isInFog(page, node)) && probes.some(probe => probe(run, page) !== FOG)
}

const compileRows = (
  { label, bar, optional, thin, timed, marks = [], for: nodes, when }: RowDefinition,
  lab: Lab,
  path: DefinitionPath,
  formatLength: (us: number) => string,
): readonly Row[] =>
  (nodes === undefined ? [undefined] : parseStaticNodeSet(nodes, lab.names, [...path, 'for'])).map(node => ({
    node,
    isOptional: optional,
    isThin: thin,
    formatLength: timed ? formatLength : undefined,
    visibility: compileLiveLabel({ text: '', when }, lab, path, node),
    label: compileHeading(label, lab, [...path, 'label'], node),
    bar: createBarRecorder(compileBar({ label, bar }, lab, [...path, 'bar'], node)),
    marks: marks.map((mark, index) => ({
      sign: mark.sign ?? 'event',
      recorder: createMarkRecorder(mark, lab, [...path, 'marks', index], node),
      namesCrashOf: asksIfDown(mark.sign === 'note' ? mark.when : undefined, lab, node),
    })),
    isInSight: compileSight({ label, bar, marks }, lab, path, node),
    owner: node ?? ownerOfLabel(lab, label),
    hasBar: bar !== undefined,
    showsDeath:
      bar !== undefined &&
      label !== '' &&
      when === undefined &&
      !optional &&
      !mayBeHearsay(conditionsOf(bar, lab, node)),
  }))

/** A node's faults are marked in its first row that has a line for marks, because another would have to grow. */
const withFaultMarks = (rows: readonly Row[], { dense }: Definition): readonly Row[] => {
  const roomy = rows.filter(({ marks, hasBar }) => marks.length > 0 && !(dense && hasBar))
  return rows.map(row => ({
    ...row,
    marksFaults: row.owner !== undefined && row === roomy.find(({ owner }) => owner === row.owner),
  }))
}

/** A row stands for the node that it is `for`, or else for the node whose name it bears. */
const headingOf = (row: Row, run: RunView, page: PanelPageContext): TintedLabel => {
  const label = row.label(run, page) ?? BLANK
  const node = page.viewpoint && label.text !== '' ? (row.node ?? nodeNamed(run.lab, label.text)) : undefined
  return isYou(page, node) ? nameOfPart(page, node, label) : label
}

const rowInFog = (row: Row, run: RunView, page: PanelPageContext): SpanRow => ({
  label: { ...headingOf(row, run, page), tint: 'dim' },
  isOptional: row.isOptional,
  bars: [],
  isInFog: true,
})

/** What an experiment adds to the author's marks. */
interface FaultMarks {
  readonly strikes: readonly StruckFault[]
  /** Those that go into the row of one of their nodes. */
  readonly inRows: readonly StruckFault[]
  readonly retries: readonly RetryMark[]
}

/**
 * An author's mark at the same moment says it better than that of a fault or a retry. But the learner's kill must not
 * pass for a crash of the story.
 */
const marksOf = (
  row: Row,
  allSeries: SeriesByRecorder,
  run: RunView,
  faults: FaultMarks,
  axis: TimeAxis,
): readonly PointMark[] => {
  const characterUs = CHARACTER_SHARE * (axis.toUs - axis.fromUs - skippedUsBefore(axis.skips, axis.toUs))
  const own = row.marks.flatMap(({ sign, recorder, namesCrashOf }): readonly PointMark[] => {
    const kills = faults.strikes.filter(({ kind, nodes }) => kind === 'kill' && nodes.some(id => namesCrashOf(id, run)))
    return (allSeries.get(recorder) ?? EMPTY_SERIES).entries.map(entry => {
      const { atUs, label = BLANK } = entry
      const kill = kills.find(({ fromUs }) => fromUs === atUs)
      const tint = label.tint ?? (sign === 'ok' || sign === 'bad' ? sign : undefined)
      const { text, shorter } = (label.text === '' && labelOfLateArrival(entry, faults.strikes, characterUs)) || label
      return kill ? markOfStrike(kill, run) : { atUs, sign, text, shorter, tint }
    })
  })
  const retries = faults.retries.filter(({ node, atUs }) => node === row.owner && !own.some(one => one.atUs === atUs))
  const ofFaults = (row.marksFaults ? faults.inRows : [])
    .filter(strike => isMarkedAt([row.owner!], strike))
    .filter(({ fromUs }) => !own.some(({ atUs, sign }) => atUs === fromUs && sign !== 'event'))
    .map(strike => markOfStrike(strike, run))
  return [...own, ...ofFaults, ...retries]
}

const withLength = ({ text }: TintedLabel, length: string, isOpen: boolean): TintedLabel =>
  isOpen
    ? { text: `${text} for ${length} so far`.trim(), shorter: [`${length} so far`] }
    : { text: `${text} for ${length}`.trim() }

const spanRow = (
  row: Row,
  allSeries: SeriesByRecorder,
  run: RunView,
  pageContext: PanelPageContext,
  startUs: number,
  marks: readonly PointMark[],
): SpanRow => ({
  label: headingOf(row, run, pageContext),
  isOptional: row.isOptional,
  bars: (allSeries.get(row.bar) ?? EMPTY_SERIES).entries.flatMap(({ atUs, label }, index, entries) => {
    const endUs = entries[index + 1]?.atUs
    const isHidden = endUs === undefined ? run.nowUs < startUs : endUs <= Math.max(atUs, startUs) + MIN_BAR_US
    // A page often stops just as a bar begins. If the learner's fault ends it at once, it must not leave a blank.
    const isCutShort =
      atUs > startUs && !entries[index + 1]?.label && pageContext.strikes?.some(({ fromUs }) => fromUs === endUs)
    if (label === undefined || (isHidden && !isCutShort)) return []
    const toUs = endUs ?? run.nowUs
    const isOpen = endUs === undefined
    const { text, shorter } = row.formatLength ? withLength(label, row.formatLength(toUs - atUs), isOpen) : label
    // Thin bars run into each other, so a freeze would seem to last for the whole row.
    const isThin = row.isThin && !('isTrouble' in label)
    return [{ text, shorter, tint: label.tint, fromUs: atUs, toUs, isOpen, isThin }]
  }),
  marks: marks.filter(({ atUs }) => atUs >= startUs).sort((a, b) => a.atUs - b.atUs),
})

/** A what-if is read as a whole once it is over, so its axis grows where a page's would scroll. */
const axisOf = (
  definition: Definition,
  rows: readonly Row[],
  allSeries: SeriesByRecorder,
  startUs: number,
  run: RunView,
  { strikes, retries }: FaultMarks,
): TimeAxis => {
  const { axisMs = 1000, windowMs = Infinity, rules = [] } = definition
  const { nowUs, lab } = run
  const entries = [...allSeries.values()].flatMap(series => series.entries)
  // In an experiment the axis has to reach the present, even if no row has changed.
  const present = lab.isOpenEnded && lab.departures ? [{ atUs: nowUs }] : []
  const faults = strikes.map(({ fromUs }) => ({ atUs: fromUs }))
  const changesUs = [
    ...rules.map(({ atMs = 0 }) => atMs * 1000),
    ...[...entries, ...faults, ...retries, ...present].map(({ atUs }) => atUs),
  ]
  const pastUs = changesUs.filter(atUs => atUs > startUs && atUs <= nowUs)
  const outgrowsWindow = lab.departures && pastUs.some(atUs => atUs > startUs + windowMs * 1000)
  const windowUs = outgrowsWindow ? Infinity : windowMs * 1000
  const idle = windowUs === Infinity ? idleStretches([startUs, ...pastUs], axisMs * 1000) : []
  const skips = lab.departures && idle.length > MAX_WHAT_IF_SKIPS ? [] : idle
  const skippedUs = skippedUsBefore(skips, Infinity)
  const stretched = (atUs: number, factor: number): number =>
    startUs + factor * (atUs - skippedUsBefore(skips, atUs) - startUs)
  const maxStretch = lab.departures ? MAX_WHAT_IF_AXIS_STRETCH : MAX_AXIS_STRETCH
  const endUs = Math.min(nowUs - skippedUs, stretched(Math.max(0, ...changesUs), maxStretch))
  if (!lab.departures && endUs - startUs > windowUs) return { kind: 'time', fromUs: nowUs - windowUs, toUs: nowUs }
  const axis = roundedUpTimeAxis(startUs, Math.max(endUs, startUs + axisMs * 1000))
  // A what-if often ends just after a bar has begun, whose label needs room too.
  const labelEndsUs = (lab.departures ? rows : [])
    .flatMap(({ bar }) => allSeries.get(bar)?.entries.at(-1) ?? [])
    .map(({ atUs, label = BLANK }) =>
      stretched(atUs, 1 / (1 - Math.min(MAX_LAST_LABEL_SHARE, CHARACTER_SHARE * (label.text.length + 1)))),
    )
  return { ...axis, toUs: Math.max(Math.min(axis.toUs, startUs + windowUs), ...labelEndsUs) + skippedUs, skips }
}

const recordersOf = ({ bar, marks }: Row): readonly Recorder[] => [bar, ...marks.map(({ recorder }) => recorder)]

const compileRules = ({ rules = [] }: Definition, lab: Lab, path: DefinitionPath) =>
  rules.map((line, index) => {
    const mark = createMarkRecorder(line, lab, [...path, 'rules', index])
    const recorder: Recorder = (series, ...moment) => (series.entries.length > 0 ? series : mark(series, ...moment))
    return { ...line, recorder }
  })

const drawnRulesOf = (
  rules: ReturnType<typeof compileRules>,
  allSeries: SeriesByRecorder,
  run: RunView,
): readonly VerticalLine[] =>
  rules
    .filter(
      ({ text, atMs }) => !run.lab.departures || (atMs === undefined && !hasOutdatedFigure(text, run.lab.departures)),
    )
    .map(({ text, atMs, recorder }) => ({
      text,
      tint: 'highlight',
      atUs: allSeries.get(recorder)?.entries[0]?.atUs ?? (atMs ?? Infinity) * 1000,
    }))

export const createTimelineDataSource: PanelDataSourceFactory<Definition, TimelineState> = (definition, lab, path) => {
  const countsHours = definition.axisUnit === 'h'
  const formatLength = countsHours ? formatAxisHours : (us: number): string => formatQuantity(us / 1000, 'ms')
  const ownRows = definition.rows.flatMap((row, index) => compileRows(row, lab, [...path, 'rows', index], formatLength))
  const rows = withFaultMarks(ownRows, definition)
  const markedNodes = rows.flatMap(({ owner, marksFaults }) => (marksFaults ? owner! : []))
  const verticalLines = compileRules(definition, lab, path)
  const aside = compileLiveLabel(definition.aside, lab, [...path, 'aside'])
  const notes = compileNotes(definition.notes, lab, path)
  const presentRows = (run: RunView): readonly Row[] =>
    rows.filter(({ node }) => node === undefined || node in run.world.nodes)
  const recordersIn = (shown: readonly Row[]): readonly Recorder[] => [
    ...shown.flatMap(recordersOf),
    ...verticalLines.map(({ recorder }) => recorder),
  ]
  const allRecorders = recordersIn(rows)
  const observe = (
    before: TimelineState | undefined,
    event: TraceEvent | null,
    run: RunView,
  ): TimelineState | undefined => {
    const present = presentRows(run)
    return stateAfter(before, present.length === rows.length ? allRecorders : recordersIn(present), event, run)
  }
  return {
    machines: rows.flatMap(({ owner, showsDeath }) => (owner && showsDeath ? owner : [])),
    marksAll: 'faults',
    observe,
    observeKnob: (before, run) => observe(before, null, run),
    supportsFog: () => true,
    picture: (run, pageContext, { whole, seen } = NOTHING_YET) => {
      const hasFog = fogOf(pageContext) !== null
      const allSeries = hasFog ? seen : whole
      const startUs =
        definition.fromMs === undefined ? Math.min(pageContext.setupEndUs, run.nowUs) : definition.fromMs * 1000
      const { strikes = [] } = pageContext
      const [{ strikes: inRows = [] }] = splitStrikes(markedNodes, pageContext)
      const retries = retryMarksOf(run, strikes).filter(({ node }) => rows.some(({ owner }) => owner === node))
      const faults = { strikes, inRows, retries }
      const axis = { ...axisOf(definition, rows, allSeries, startUs, run, faults), countsHours }
      return {
        title: definition.title,
        aside: aside(run, pageContext)?.text,
        shapes: [
          {
            kind: 'spans',
            axis,
            rows: presentRows(run)
              .filter(row => row.visibility(run, pageContext) !== undefined)
              .map(row =>
                hasFog && !row.isInSight(run, pageContext)
                  ? rowInFog(row, run, pageContext)
                  : spanRow(row, allSeries, run, pageContext, startUs, marksOf(row, allSeries, run, faults, axis)),
              ),
            verticalLines: drawnRulesOf(verticalLines, allSeries, run),
            faults: axisFaultsOf(run, pageContext),
            isDense: definition.dense,
            fitsContent: run.lab.departures !== undefined,
            omittedCount: sum([...allSeries.values()].map(({ droppedCount }) => droppedCount)),
          },
          ...notes(run, pageContext),
        ],
      }
    },
  }
}
