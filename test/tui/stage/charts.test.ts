import { describe, expect, it } from 'vitest'
import { resolveLabWithBuiltIns } from '../../../src/course/loading/lab-evaluator.ts'
import { LabSession } from '../../../src/lab/session/session.ts'
import { plainText } from '../../../src/tui/line.ts'
import { chartsOfRun, describeChartsForScreenReader, drawCharts } from '../../../src/tui/stage/charts.ts'
import { createTheme } from '../../../src/tui/theme.ts'

describe('a chart that is a table', () => {
  const views = [
    {
      title: 'the day so far',
      bars: [],
      table: [
        ['', 'slowest', 'old'],
        ['see the likes', '109 ms', '0'],
        ['pay', '1 ms', '12'],
      ],
    },
  ]

  it('puts numbers below the heads of their columns', () => {
    const theme = createTheme({ colour: false, unicode: true })
    expect(drawCharts(views, 'now 1.00', 33, 4, theme).map(plainText)).toEqual([
      'the day so far ───────── now 1.00',
      '                  slowest     old',
      'see the likes      109 ms       0',
      'pay                  1 ms      12',
    ])
  })

  it('is read out row by row', () => {
    expect(describeChartsForScreenReader(views)).toEqual([
      'see the likes: slowest 109 ms, old 0',
      'pay: slowest 1 ms, old 12',
    ])
  })
})

it('a rate chart keeps the last try behind the present one, on one scale', () => {
  const lab = resolveLabWithBuiltIns({
    nodes: { alice: { role: 'client' }, api: { role: 'api' } },
    roles: { client: { protocol: 'client' }, api: { protocol: 'server' } },
    untilMs: 4000,
    keys: { r: { do: 'read(alice x)', label: 'read' } },
    charts: [{ title: 'load', rates: [{ say: 'served', measure: 'ok' }] }],
  })
  const start = LabSession.create(lab).advanceTo(1000)
  const lastTry = start.press('r').press('r').advanceTo(2e6).press('r').advanceTo(4e6)
  const charts = chartsOfRun(start.press('r').advanceTo(1e6), [], lastTry)
  const rows = drawCharts(charts, '', 40, 5, createTheme({ colour: false, unicode: true })).map(plainText)
  expect(rows.slice(2).map(row => row.trimEnd())).toEqual([
    '░░░░░░░░░░',
    '██████████          ░░░░░░░░░░',
    '0 s ─────── ░ your last try ──────── 4 s',
  ])
})
