import { suggestion } from '../../kernel/suggestion.ts'
import type { LabNames } from '../language/lab-names.ts'
import { type MeasurePick, parseMeasure } from '../language/measure-pick.ts'
import { COUNTED } from '../story/tallies.ts'
import type { Lab, LabChart, LabTradeoff } from './lab.ts'
import { type DefinitionPath, LabError, readAt } from './lab-error.ts'
import type { ChartDefinition, TradeoffDefinition } from './numbers-schema.ts'
import { readNode } from './resolve-nodes.ts'

const resolveTable = (
  { columns, rows }: NonNullable<ChartDefinition['table']>,
  path: DefinitionPath,
  names: LabNames,
): LabChart['table'] => ({
  columns: columns.map(({ say, unit = 'count' }) => ({ say, unit })),
  rows: Object.entries(rows).map(([nodes, say]) => ({
    say,
    of: columns.map(({ measure }, column) =>
      readAt([...path, 'columns', column, 'measure'], () => parseMeasure(measure.replace('*', nodes), names)),
    ),
  })),
})

const readRate = (measure: string, path: DefinitionPath, names: LabNames): MeasurePick => {
  const pick = readAt(path, () => parseMeasure(measure, names))
  if (pick.name in COUNTED && pick.statistic === undefined) return pick
  throw new LabError(
    path,
    `"${measure}" has no rate; use one of ${Object.keys(COUNTED).join(', ')}, without a statistic.`,
  )
}

/** The charts of a lab. Throws LabError. */
export const resolveCharts = (charts: readonly ChartDefinition[], names: LabNames): readonly LabChart[] =>
  charts.map(({ id = null, title, unit = 'count', bars = [], table, rates = [], intervalMs = 1000 }, chart) => ({
    id,
    rates: rates.map(({ say, measure }, rate) => ({
      say,
      of: readRate(measure, ['charts', chart, 'rates', rate, 'measure'], names),
    })),
    intervalUs: intervalMs * 1000,
    title,
    unit,
    table: table === undefined ? null : resolveTable(table, ['charts', chart, 'table'], names),
    bars: bars.map(({ say, measure, value = 0 }, bar) => ({
      say,
      of:
        measure === undefined
          ? value
          : readAt(['charts', chart, 'bars', bar, 'measure'], () => parseMeasure(measure, names)),
    })),
  }))

/** Whoever takes part in a trade-off, and the knob that it is about. Throws LabError. */
export const resolveTradeoff = (
  { knob: name, writer, readers, afterMs = 0, key = 'x' }: TradeoffDefinition,
  { nodes, knobs }: Pick<Lab, 'nodes' | 'knobs'>,
): LabTradeoff => {
  const knob = knobs.find(one => one.name === name)
  if (knob === undefined) {
    const names = knobs.map(one => one.name)
    throw new LabError(['tradeoff', 'knob'], `there is no knob "${name}"; ${suggestion(name, names)}`)
  }
  const clients = nodes.filter(({ at }) => at !== null)
  return {
    knob,
    writer: readNode(writer, clients, ['tradeoff', 'writer']),
    readers: readers.map((reader, index) => readNode(reader, clients, ['tradeoff', 'readers', index])),
    afterMs,
    key,
  }
}
