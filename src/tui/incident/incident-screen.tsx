import type { ReactNode } from 'react'
import { isIncidentDate } from '../../incidents/incident.ts'
import { spaced } from '../diagram/spaced.ts'
import { blankLine, type Line, line, lineWidth } from '../line.ts'
import { choiceLines } from '../prose/choices.ts'
import { joinWithBlankRows } from '../prose/line-blocks.ts'
import { Lines } from '../prose/lines.tsx'
import { withOptionCursor } from '../prose/numbered-options.ts'
import { StyledText } from '../prose/styled-text.tsx'
import { sanitizeLine } from '../sanitize.ts'
import type { ScreenComponentProps, ScreenContext } from '../screen/context.ts'
import { bodyColumnsOf, layoutOf } from '../screen/layout.ts'
import { Screen } from '../screen/screen.tsx'
import { rowsPanel } from '../stage/rows-panel.ts'
import { drawPanelStack } from '../stage/stack.ts'
import { wrapText, wrapToWidth, wrapWidthOf } from '../wrap-text.ts'
import { chartsPanel } from './figure-panels.ts'
import { incidentPageOf } from './incident-page.ts'
import { hasActed, wholeIncidentChartOf } from './incident-stage.ts'
import { type IncidentState, isIncidentOpening, savedIncidentShareText } from './incident-state.ts'
import type { DrawStage, IncidentPage } from './level.ts'
import { currentIncidentShareText, levelOf } from './levels.ts'

const resultStage =
  ({ progress }: ScreenContext, state: IncidentState): DrawStage =>
  ({ columns, rows }, theme) => {
    const result = savedIncidentShareText(progress, state.simulation.incident.id) ?? currentIncidentShareText(state)
    const title = result === currentIncidentShareText(state) ? 'Your result, to share' : 'Your first result, to share'
    const text = [line(title, 'title'), ...result.split('\n', 4).map(row => line(sanitizeLine(row), 'accent'))]
    return drawPanelStack([chartsPanel([wholeIncidentChartOf(state)]), rowsPanel(text)], columns, rows, theme)
  }

const wordsOf = (
  { heading, isGoodNews, paragraphs = [] }: IncidentPage,
  columns: number,
): readonly (readonly Line[])[] =>
  heading === ''
    ? []
    : [line(heading, isGoodNews ? ['ok', 'title'] : 'title'), ...paragraphs].map(text => wrapToWidth(text, columns))

/** The chosen option has brackets, so that it shows without colour. */
const tabRowsOf = ({ options = [], chosen }: IncidentPage, context: ScreenContext): readonly Line[] => {
  const tabs = options.map(({ label }, index) => {
    const text = index === chosen ? line(`[${label}]`, 'strong') : line(label)
    return withOptionCursor([[...line(`${index + 1} `, 'key'), ...text]], context)[0] ?? blankLine
  })
  const rows: Line[] = []
  for (const tab of tabs) {
    const longer = spaced([rows.at(-1) ?? blankLine, tab], '  ')
    if (rows.length > 0 && lineWidth(longer) <= bodyColumnsOf(context.size)) rows[rows.length - 1] = longer
    else rows.push(tab)
  }
  return rows
}

/** The first row goes under the title, if there is a row for it and no long notice needs that. */
const fullWidthBodyOf = (page: IncidentPage, drawStage: DrawStage, context: ScreenContext) => {
  const { size, theme, notice } = context
  const { paneTopRow, rows } = layoutOf(size)
  const columns = bodyColumnsOf(size)
  const noticeRows = notice ? wrapText(notice, columns, size.columns).length : 1
  const words = wordsOf(page, columns).flat()
  const top = [
    ...tabRowsOf(page, context),
    ...words,
    ...(page.stage === undefined && paneTopRow > 1 ? [blankLine] : []),
  ]
  const subtitle = paneTopRow > 1 && noticeRows <= 2 ? top.shift() : undefined
  const room = { columns, rows: rows - top.length - (noticeRows - 1) }
  return { subtitle, fullWidthLines: [...top, ...drawStage(room, theme)] }
}

const splitBodyOf = (page: IncidentPage, drawStage: DrawStage, context: ScreenContext) => {
  const { options = [], chosen } = page
  const { proseColumns, stageColumns, rows } = layoutOf(context.size)
  const columns = wrapWidthOf(proseColumns, context.theme)
  const labels = options.map(({ label }) => label)
  const prose = joinWithBlankRows([
    ...wordsOf(page, columns),
    choiceLines({ options: labels, chosen: chosen === undefined ? [] : [chosen], compact: true }, columns),
  ])
  return {
    prose: <Lines lines={withOptionCursor(prose, context)} />,
    stage: drawStage({ columns: stageColumns, rows }, context.theme),
  }
}

export const IncidentScreen = ({ context, state }: ScreenComponentProps<IncidentState>): ReactNode => {
  const page = incidentPageOf(state, context)
  const { options = [], keys = [], stage, footer } = page
  const { id } = state.simulation.incident
  const level = isIncidentOpening(state) ? null : levelOf(state)
  const drawStage = stage === 'result' ? resultStage(context, state) : (stage ?? level?.dashboard ?? (() => []))
  const wasSolvedBefore = savedIncidentShareText(context.progress, id) !== undefined && !hasActed(state.simulation)
  const indicator = wasSolvedBefore ? 'solved; y copies result' : state.phase.kind !== 'debrief' && level?.status
  const pageKeys = keys.map(({ key, label }) => ({ key, label, priority: 2 }))
  const body =
    page.isFullWidth && !context.theme.screenReader
      ? { ...fullWidthBodyOf(page, drawStage, context), commonKeyHints: [...pageKeys, ...footer] }
      : {
          ...splitBodyOf(page, drawStage, context),
          keys: [
            ...(options.length === 0 ? [] : [{ key: `1-${options.length}`, label: 'choose', priority: 1 }]),
            ...pageKeys,
          ],
          commonKeyHints: footer,
        }
  return (
    <Screen
      context={context}
      title={isIncidentDate(id) ? `The incident of ${id}` : `On call: incident ${id}`}
      indicator={indicator ? <StyledText style="dim">{indicator}</StyledText> : null}
      screenReaderGetsFullStage
      hasHelp={state.phase.kind !== 'filter' || state.filter === ''}
      {...body}
    />
  )
}
