import { formatPaddedSeconds, type IncidentEvidence } from '../../course/incidents/evidence.ts'
import { INCIDENT_ROUND_MS, type IncidentSimulation } from '../../course/incidents/incident-simulation.ts'
import { CUSTOMER_SYMPTOMS, SLOW_REQUEST_MS_BY_KIND } from '../../course/incidents/telemetry.ts'
import { sum } from '../../kernel/sum.ts'
import { verticalBarGlyphs } from '../glyphs.ts'
import { blankLine, type Line, line, lineWidth, type TextSpan, truncateLine } from '../line.ts'
import type { Layout } from '../screen/layout.ts'
import type { Theme, Tone } from '../theme.ts'
import { wrapAfterPrefix, wrapText } from '../wrap-text.ts'
import { type IncidentState, replayOf } from './incident-state.ts'

const LABEL_COLUMNS = 16
const END_TIME_COLUMNS = '28 s'.length
const ROUND_SECONDS = INCIDENT_ROUND_MS / 1000
/** The height of the bar for a second with one bad request, in eighths of a row. Each further request adds one. */
const MIN_BAR_EIGHTHS = 4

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

/**
 * One column for each second up to `shownMs`, so that the caller can reveal them one by one. The chart covers the last
 * two rounds (`INCIDENT_ROUND_MS`); a round follows each change that the learner makes.
 */
export const drawIncidentDashboard = (
  { requests, nowMs }: IncidentSimulation,
  shownMs: number,
  { screenReader, unicode }: Theme,
  shownSymptoms: readonly (typeof CUSTOMER_SYMPTOMS)[number][] = CUSTOMER_SYMPTOMS,
): readonly Line[] => {
  const startS = Math.max(0, nowMs / 1000 - 2 * ROUND_SECONDS)
  const isFirstRound = nowMs === INCIDENT_ROUND_MS
  const timedSymptoms = requests.flatMap(symptomsWithTimes)
  const seconds = Array.from({ length: Math.floor(shownMs / 1000) - startS }, (_, index) =>
    timedSymptoms.filter(({ atMs }) => Math.floor(atMs / 1000) === startS + index).map(({ symptom }) => symptom),
  )
  const barOf = (count: number): string => verticalBarGlyphs(unicode)[Math.min(8, MIN_BAR_EIGHTHS + count - 1)] ?? ''
  const cell = (count: number, index: number): TextSpan[] => [
    { text: index === ROUND_SECONDS ? '│' : isFirstRound && index > 0 ? ' ' : '', style: 'accent' },
    count === 0 ? { text: '·', style: 'dim' } : { text: barOf(count), style: ['bad', 'strong'] },
  ]
  const rows = shownSymptoms.map((symptom): Line => {
    const counts = seconds.map(symptoms => symptoms.filter(candidate => candidate === symptom).length)
    const last = counts.findLastIndex(count => count > 0)
    const first = counts.findIndex(count => count > 0)
    const total = sum(counts)
    const when = `${total} from ${startS + first} s on, last seen at ${startS + last} s`
    if (screenReader) return line(`${symptom}: ${last < 0 ? 'none' : when}`)
    return [{ text: symptom.padEnd(LABEL_COLUMNS), style: last < 0 ? 'dim' : 'plain' }, ...counts.flatMap(cell)]
  })
  const chartColumns = isFirstRound ? 2 * ROUND_SECONDS - 1 : 2 * ROUND_SECONDS + 1
  const axis = `${startS} s`.padEnd(ROUND_SECONDS) + (isFirstRound ? '' : '↑ change')
  return [
    line('Dashboard: bad requests in each second', 'title'),
    ...rows,
    line(`${' '.repeat(LABEL_COLUMNS)}${axis.padEnd(chartColumns - END_TIME_COLUMNS)}${nowMs / 1000} s`, 'dim'),
  ]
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
  const [, ...chart] = drawIncidentDashboard(start, Math.ceil(steps[shown - 1]!.atMs / 1000) * 1000, theme, symptoms)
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
