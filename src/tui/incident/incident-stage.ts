import { formatPaddedSeconds, type IncidentEvidence } from '../../course/incidents/evidence.ts'
import { INCIDENT_ROUND_MS, type IncidentSimulation } from '../../course/incidents/incident-simulation.ts'
import { CUSTOMER_SYMPTOMS, SLOW_REQUEST_MS_BY_KIND } from '../../course/incidents/telemetry.ts'
import type { SpanBar, SpanRow, SpansShape } from '../../lab/panels/shapes/spans.ts'
import { blankLine, type Line, line, lineWidth, truncateLine } from '../line.ts'
import type { Layout } from '../screen/layout.ts'
import { timeSpansPanel } from '../stage/shapes/spans.ts'
import { drawPanelStack } from '../stage/stack.ts'
import type { Theme, Tone } from '../theme.ts'
import { wrapAfterPrefix, wrapText } from '../wrap-text.ts'
import { type IncidentState, replayOf } from './incident-state.ts'

const LABEL_COLUMNS = Math.max(...CUSTOMER_SYMPTOMS.map(({ length }) => length)) + 1

/**
 * The bank may charge a second time after the request has completed. Such a charge appears when it happens, so that it
 * does not change a column that the learner has already seen.
 */
const symptomsWithTimes = ({ atMs: completedMs, symptoms, appliedTimesMs }: IncidentSimulation['requests'][number]) => {
  const [, secondChargeMs = 0] = appliedTimesMs
  return symptoms.map(symptom => ({
    symptom,
    atMs: symptom === 'charged again' ? Math.max(completedMs, secondChargeMs) : completedMs,
  }))
}

/** The last two rounds, filled in up to `shownMs`. A round follows each change that the learner makes. */
export const dashboardShape = (
  { requests, nowMs }: IncidentSimulation,
  shownMs: number,
  symptoms: readonly (typeof CUSTOMER_SYMPTOMS)[number][] = CUSTOMER_SYMPTOMS,
): SpansShape => {
  const fromMs = Math.max(0, nowMs - 2 * INCIDENT_ROUND_MS)
  const shown = requests.flatMap(symptomsWithTimes).filter(({ atMs }) => atMs >= fromMs && atMs < shownMs)
  const rows = symptoms.map((symptom): SpanRow => {
    const seconds = shown.filter(event => event.symptom === symptom).map(({ atMs }) => Math.floor(atMs / 1000))
    const bad = [...new Set(seconds)].sort((a, b) => a - b)
    const ends = bad.filter(second => !bad.includes(second + 1))
    const bars = bad
      .filter(second => !bad.includes(second - 1))
      .map((first, at): SpanBar => ({ text: '', tint: 'bad', fromUs: first * 1e6, toUs: (ends[at]! + 1) * 1e6 }))
    const text = symptom.padEnd(LABEL_COLUMNS) + `${seconds.length}`.padStart(2)
    return { label: { text, tint: bars.length > 0 ? 'plain' : 'dim' }, bars }
  })
  const change = { text: 'your change', atUs: (nowMs - INCIDENT_ROUND_MS) * 1000 }
  const axis = { kind: 'time', fromUs: fromMs * 1000, toUs: nowMs * 1000 } as const
  return { kind: 'spans', axis, rows, verticalLines: change.atUs > 0 ? [change] : [], isDense: true }
}

const REPLAY_STYLES = { 'false-lead': 'dim', fault: 'bad', trace: 'plain', alert: 'plain' } as const

/** The time before the alert once more, now with the fault in it. The story scrolls, but keeps the fault in sight. */
export const drawFaultReplay = (
  state: IncidentState,
  { stageColumns, rows }: Layout,
  theme: Theme,
): readonly Line[] => {
  const { steps, shown } = replayOf(state)
  const requests = state.simulation.requests.filter(({ atMs }) => atMs <= INCIDENT_ROUND_MS)
  const symptoms = CUSTOMER_SYMPTOMS.filter(symptom => requests.some(request => request.symptoms.includes(symptom)))
  const start = { ...state.simulation, requests, nowMs: INCIDENT_ROUND_MS }
  const shape = dashboardShape(start, Math.ceil(steps[shown - 1]!.atMs / 1000) * 1000, symptoms)
  const chart = drawPanelStack([timeSpansPanel(shape)], stageColumns, rows, theme)
  const head = [line('What really happened', 'title'), ...chart, blankLine]
  const story = steps.slice(0, shown).flatMap(({ kind, atMs, text }) => {
    const words = line(text, REPLAY_STYLES[kind])
    const time = line(`${formatPaddedSeconds(atMs)}  `, 'dim')
    const stepRows =
      kind === 'trace' ? [truncateLine(words, stageColumns, theme)] : wrapAfterPrefix(time, words, stageColumns)
    return stepRows.map(row => ({ kind, row }))
  })
  const excess = theme.screenReader ? 0 : Math.max(0, head.length + story.length - rows)
  const hidden = story.filter(({ kind }) => kind !== 'fault').slice(0, excess)
  return [...head, ...story.flatMap(entry => (hidden.includes(entry) ? [] : [entry.row]))]
}

export const drawShopArchitecture = (dbs: readonly string[]): readonly Line[] => [
  [{ text: 'carts'.padEnd(10) }, { text: `web → ${dbs.join(' ')}`, style: 'accent' }],
  [{ text: 'payments'.padEnd(10) }, { text: 'pay → bank', style: 'accent' }],
  line('web asks the dbs in turn. Each db answers from', 'dim'),
  line('its own copy and passes writes to the others.', 'dim'),
  line(
    `Slow: a cart over ${SLOW_REQUEST_MS_BY_KIND.cart} ms, a payment over ${SLOW_REQUEST_MS_BY_KIND.payment / 1000} s.`,
    'dim',
  ),
]

/** `unknown` is used only for its warning colour, not for its meaning. */
const ANOMALY_TONE: Tone = 'unknown'

const hasText = (row: Line): boolean => lineWidth(row) > 0

export const drawIncidentEvidence = (
  { title, headerRow, rows, legend }: IncidentEvidence,
  layout: Layout,
): readonly Line[] => {
  const legendLines = wrapText(line(legend, 'dim'), layout.stageColumns)
  const headings = [line(title, 'title'), line(headerRow ?? '', 'dim')]
  // Blank lines, such as an empty header, do not count, because they are dropped if room is short.
  const maxRows = layout.rows - headings.filter(hasText).length - legendLines.length
  const visibleRows: IncidentEvidence['rows'] =
    rows.length > maxRows
      ? [...rows.slice(0, maxRows - 1), { text: `and ${rows.length - maxRows + 1} more lines` }]
      : rows
  const body = visibleRows.map(({ text, isAnomalous }) => line(text, isAnomalous ? ANOMALY_TONE : 'plain'))
  const all = [...headings, ...body, blankLine, ...legendLines]
  return all.length <= layout.rows ? all : all.filter(hasText)
}
