import type { PartKind, SystemShape } from '../../../engine/lab/panels/shapes/system.ts'
import type { TimeChartShape } from '../../../engine/lab/panels/shapes/time-chart.ts'
import { formatPaddedSeconds, type IncidentEvidence, RECENT_LABEL } from '../../../incidents/evidence.ts'
import type { FaultReplayStep } from '../../../incidents/fault-replay.ts'
import { requestChartOf } from '../../../incidents/figures.ts'
import { customerChartOf } from '../../../incidents/hard/dashboard.ts'
import { ALERT_MS } from '../../../incidents/hard/hard-incident.ts'
import type { IncidentSimulation } from '../../../incidents/incident-simulation.ts'
import { filterToMetricsWindow, INCIDENT_ROUND_MS } from '../../../incidents/round.ts'
import { CUSTOMER_SYMPTOMS, SLOW_REQUEST_MS_BY_KIND } from '../../../incidents/telemetry.ts'
import { timeChartPanel } from '../../stage/diagram/chart/time-chart-panel.ts'
import { systemPanel } from '../../stage/diagram/system/system-panel.ts'
import { rowsPanel } from '../../stage/rows-panel.ts'
import { drawPanelStack } from '../../stage/stack.ts'
import { blankLine, joinColumns, type Line, line, lineWidth, truncateLine } from '../../terminal/line.ts'
import { sanitizeLine } from '../../terminal/sanitize.ts'
import type { Size } from '../../terminal/size.ts'
import type { Theme } from '../../terminal/theme.ts'
import { wrapAfterPrefix, wrapText, wrapToWidth, wrapWidthOf } from '../../terminal/wrap-text.ts'
import { PANE_GAP_COLUMNS } from '../../widgets/screen/layout.ts'
import { ANOMALY_TONE, chartsPanel } from './figure-panels.ts'
import { type EasyState, type IncidentState, replayOf } from './incident-state.ts'

export const hasActed = ({ incident, nowMs }: IncidentState['simulation']): boolean =>
  nowMs > (incident.level === 'easy' ? INCIDENT_ROUND_MS : ALERT_MS)

/** Of the part of the shop that the alert is about, because the other has no bad request. */
export const easyChartOf = (simulation: IncidentSimulation, shownMs: number): TimeChartShape => {
  const { incident, requests, nowMs, changeLog } = simulation
  const early = changeLog.filter(({ atMs }) => atMs < INCIDENT_ROUND_MS)
  // A remedy that also ends the first aid has two entries.
  const later = new Map(
    changeLog.slice(early.length).map(({ atMs, isAutomatic }) => [atMs, isAutomatic ? 'undo' : 'yours']),
  )
  const changes = [
    ...early.map(({ atMs }, index) => ({ atMs, label: index === early.length - 1 ? `${early.length} changes` : '' })),
    ...[...later].map(([atMs, label]) => ({ atMs, label })),
  ]
  const isOfCarts = incident.cause.affects === 'carts'
  return requestChartOf({
    title: isOfCarts ? 'cart requests' : 'payments',
    requests: requests.filter(({ operation }) => (operation.kind !== 'add') === isOfCarts),
    fromMs: 0,
    toMs: nowMs,
    shownMs,
    changes,
  })
}

export const wholeIncidentChartOf = (state: IncidentState): TimeChartShape =>
  state.level === 'easy'
    ? easyChartOf(state.simulation, state.shownMs)
    : customerChartOf(state.simulation, state.shownMs)

/** Counts the same requests as the alert. One can have two symptoms. */
export const describeRecentSymptoms = ({ requests }: IncidentSimulation, shownMs: number): string => {
  const symptoms = filterToMetricsWindow(requests, shownMs).flatMap(request => request.symptoms)
  const counts = CUSTOMER_SYMPTOMS.filter(symptom => symptoms.includes(symptom)).map(
    symptom => `${symptom} ×${symptoms.filter(each => each === symptom).length}`,
  )
  return `In the ${RECENT_LABEL}: ${counts.join(', ') || 'no bad request'}.`
}

/** It does not show how the machines are, which is for the learner to find out. */
const easyDiagramOf = ({ incident, stopgap }: IncidentSimulation): SystemShape => {
  const part = (id: string, kind: PartKind, name = id) => ({ id, name, kind, machines: [] })
  const dbs = incident.dbs.filter(db => db !== stopgap?.drains)
  const calls = ['carts web', 'web db', 'payments pay', 'pay bank'].map(call => call.split(' '))
  return {
    parts: [
      part('carts', 'clients'),
      part('web', 'balancer'),
      part('db', 'database', `db${dbs.map(db => db.slice(2))}`),
      part('payments', 'clients'),
      part('pay', 'app'),
      part('bank', 'provider'),
    ],
    wires: calls.map(([from = '', to = '']) => ({ from, to, kind: 'call' })),
  }
}

const DIAGRAM_ROWS = 4
const DIAGRAM_COLUMNS = 46
const MIN_CHART_COLUMNS = 39
/** With fewer rows, a chart leaves no room for a diagram or a story under it. */
const MIN_STACKED_ROWS = 15

/** A low stage has the diagram beside the chart, or else below its edge, to scroll to. */
export const drawEasyDashboard = ({ simulation, shownMs }: EasyState, room: Size, theme: Theme): readonly Line[] => {
  const isLow = room.rows < MIN_STACKED_ROWS && !theme.screenReader
  const besideDiagram = room.columns - DIAGRAM_COLUMNS - PANE_GAP_COLUMNS
  const isBeside = isLow && besideDiagram >= MIN_CHART_COLUMNS
  const columns = isBeside ? DIAGRAM_COLUMNS : room.columns
  const wrap = (text: Line | string): readonly Line[] => wrapToWidth(text, wrapWidthOf(columns, theme))
  const slow = `Slow: a cart over ${SLOW_REQUEST_MS_BY_KIND.cart} ms, a payment over ${SLOW_REQUEST_MS_BY_KIND.payment / 1000} s.`
  const copies = 'web asks the dbs in turn. Each db answers from its own copy and passes writes to the others.'
  const diagram = systemPanel(easyDiagramOf(simulation))
  const drawnDiagram = theme.screenReader ? diagram.describe(theme) : diagram.draw(columns, DIAGRAM_ROWS, theme)
  const chart = chartsPanel([easyChartOf(simulation, shownMs)])
  const symptoms = rowsPanel([...wrap(describeRecentSymptoms(simulation, shownMs)), ...wrap(line(slow, 'dim'))])
  const shop = [...drawnDiagram, ...wrap(line(copies, 'dim'))]
  if (!isLow) return drawPanelStack([chart, symptoms, rowsPanel(shop)], columns, room.rows, theme)
  if (!isBeside) return [...drawPanelStack([chart, symptoms], columns, room.rows - 1, theme), blankLine, ...shop]
  const panes = [
    { lines: drawPanelStack([chart], besideDiagram, room.rows, theme), width: besideDiagram },
    { lines: drawPanelStack([symptoms, rowsPanel(shop)], columns, room.rows, theme), width: columns },
  ]
  return joinColumns(panes, theme, PANE_GAP_COLUMNS)
}

const REPLAY_CHART_ROWS = 5
const REPLAY_STYLES = { 'false-lead': 'dim', fault: 'bad', trace: 'plain', alert: 'plain' } as const

export const drawStep = ({ kind, atMs, text }: FaultReplayStep, columns: number): readonly Line[] =>
  wrapAfterPrefix(line(`${formatPaddedSeconds(atMs)}  `, 'dim'), line(text, REPLAY_STYLES[kind]), columns)

/** The time before the alert once more, now with the fault in it. The story scrolls, but keeps the fault in sight. */
export const drawFaultReplay = (state: EasyState, { columns, rows }: Size, theme: Theme): readonly Line[] => {
  const { steps, shown } = replayOf(state)
  const start = { ...state.simulation, changeLog: [], nowMs: INCIDENT_ROUND_MS }
  const panel = timeChartPanel(easyChartOf(start, Math.ceil(steps[shown - 1]!.atMs / 1000) * 1000))
  const chart = theme.screenReader ? panel.describe(theme) : panel.draw(columns, REPLAY_CHART_ROWS, theme)
  const hasChart = rows >= MIN_STACKED_ROWS || theme.screenReader
  const head = [line('What really happened', 'title'), ...(hasChart ? [...chart, blankLine] : [])]
  const story = steps.slice(0, shown).flatMap(step => {
    const { kind, text } = step
    const stepRows = kind === 'trace' ? [truncateLine(line(text), columns, theme)] : drawStep(step, columns)
    return stepRows.map(row => ({ kind, row }))
  })
  const excess = theme.screenReader ? 0 : Math.max(0, head.length + story.length - rows)
  const hidden = story.filter(({ kind }) => kind !== 'fault').slice(0, excess)
  return [...head, ...story.flatMap(entry => (hidden.includes(entry) ? [] : [entry.row]))]
}

const hasText = (row: Line): boolean => lineWidth(row) > 0

export const drawIncidentEvidence = (
  { title, headerRow, rows, legend }: IncidentEvidence,
  room: Size,
): readonly Line[] => {
  const legendLines = wrapText(line(legend, 'dim'), room.columns)
  const headings = [line(sanitizeLine(title), 'title'), line(headerRow ?? '', 'dim')]
  const body = rows.map(({ text, isAnomalous }) => line(text, isAnomalous ? ANOMALY_TONE : 'plain'))
  const all = [...headings, ...body, blankLine, ...legendLines]
  return all.length <= room.rows ? all : all.filter(hasText)
}
