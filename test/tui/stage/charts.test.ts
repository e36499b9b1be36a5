import { describe, expect, it } from 'vitest'
import { plainText } from '../../../src/tui/line.ts'
import { describeChartsForScreenReader, drawCharts } from '../../../src/tui/stage/charts.ts'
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
