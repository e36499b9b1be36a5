import * as z from 'zod'
import type { DeepReadonly } from './deep-readonly.ts'
import { QUANTITY_UNITS } from './panels/vocabulary.ts'

const text = z.string().min(1)
const unit = z.enum(QUANTITY_UNITS).describe('How the numbers are written (default `count`); `usd` is US dollars.')

const bar = z
  .strictObject({
    say: text.describe('What the bar stands for.'),
    measure: z
      .string()
      .exactOptional()
      .describe('What is measured, such as `latency of alice p99` or `fact queue of n1 max`.'),
    claim: z
      .string()
      .exactOptional()
      .describe('To compare with: the number that this claim measures, instead of a measure.'),
    value: z.number().exactOptional().describe('To compare with: a fixed value.'),
  })
  .refine(
    ({ measure, claim, value }) => [measure, claim, value].filter(field => field !== undefined).length === 1,
    'a bar has either a measure, a claim or a value',
  )

const table = z
  .strictObject({
    columns: z
      .array(
        z.strictObject({
          say: text.describe('The column heading.'),
          measure: z.string().describe('What is measured for each row, `latency of * max`; the row stands for `*`.'),
          unit: unit.exactOptional(),
        }),
      )
      .min(1)
      .max(4)
      .describe('The measures, one per column.'),
    rows: z.record(z.string(), z.string()).describe('The row labels, by node: `{bob: see the likes}`.'),
  })
  .describe('The same measures for several nodes, one row per node.')

const rate = z.strictObject({
  say: text.describe('What is counted, in a few words.'),
  measure: z
    .string()
    .describe('One of `operations`, `ok`, `fail`, `unserved`, `calls`, `messages` and `lost`, as in `ok of buyers`.'),
})

export const chartSchema = z
  .strictObject({
    id: z
      .string()
      .regex(/^[a-z][a-z0-9-]*$/, 'the name of a chart may contain only lower-case letters, digits and dashes')
      .exactOptional()
      .describe('A chart with an id appears only on pages that ask for it: `show: map bars chart=ID`.'),
    title: text.describe('What the chart shows, in a few words.'),
    unit: unit.exactOptional(),
    bars: z.array(bar).min(1).max(12).exactOptional().describe('Numbers to compare, one bar each.'),
    table: table.exactOptional(),
    rates: z
      .array(rate)
      .min(1)
      .max(3)
      .exactOptional()
      .describe('How often things happen, drawn over time and on one scale.'),
    intervalMs: z
      .number()
      .int()
      .min(1)
      .exactOptional()
      .describe('The time that a column of `rates` covers, in ms (default 1000).'),
  })
  .refine(
    ({ bars, table, rates }) => [bars, table, rates].filter(Boolean).length === 1,
    'a chart has either bars or a table or rates',
  )

export const tradeoffChartSchema = z
  .strictObject({
    knob: z.string().describe('The knob that is turned: each of its values is a point in the picture.'),
    writer: z.string().describe('The client who writes.'),
    readers: z.array(z.string()).min(1).describe('The clients who read a moment later, each equally often.'),
    afterMs: z.number().min(0).exactOptional().describe('How long after the OK they read, in ms (default 0).'),
    key: z
      .string()
      .exactOptional()
      .describe('What they write and read (default `x`). It matters only if some machines have no copy.'),
  })
  .describe(
    'What `show: tradeoff` shows for a quorum store: request latency against the share of stale reads, from thousands of trials.',
  )

const nodes = z.array(z.string()).min(1)
const usd = z.number().min(0).describe('US dollars for each unit.')

export const pricesSchema = z
  .record(
    z.string().regex(/^[a-z][a-z0-9-]*$/, 'the name of a price may contain only lower-case letters, digits and dashes'),
    z.discriminatedUnion('per', [
      z.strictObject({
        usd,
        per: z.literal('GB').describe('A gigabyte (10^9 bytes) sent.'),
        links: nodes.describe('The links over which it is sent: `n1>n2`, `store|app`.'),
      }),
      z.strictObject({
        usd,
        per: z
          .enum(['hour', 'million'])
          .describe("An hour of CPU time, from the nodes' fact `cpu`, or a million calls."),
        nodes: nodes.describe('The nodes that compute or are called.'),
      }),
    ]),
  )
  .describe('What a run costs, by name. The measure `cost` adds the prices up; `cost of NAME` is one of them.')

export type ChartDefinition = DeepReadonly<z.infer<typeof chartSchema>>
export type TradeoffChartDefinition = DeepReadonly<z.infer<typeof tradeoffChartSchema>>
export type ChartUnit = z.infer<typeof unit>
export type PriceDefinition = DeepReadonly<z.infer<typeof pricesSchema>>[string]
