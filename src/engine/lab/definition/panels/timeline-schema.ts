import * as z from 'zod'
import { gaugesBelowSchema } from './gauges-schema.ts'
import { liveLabelSchema } from './live-label-schema.ts'
import { POINT_MARK_SIGNS } from './vocabulary.ts'

const text = z.string().min(1)
const ms = z.number().min(0).max(1e12)

const mark = z
  .strictObject({
    when: text
      .optional()
      .describe('Marks each moment at which this condition becomes true, or each message that it names.'),
    note: text
      .optional()
      .describe("Marks each time that the row's node adds this note to the trace, such as `applied`."),
    field: text.optional().describe('With `note`: a field of the note to write after `text`, such as `read`.'),
    outcome: z
      .enum(['ok', 'fail', 'unknown'])
      .optional()
      .describe("Marks each request of the row's client that has this outcome."),
    text: liveLabelSchema.describe(
      'A live label beside the mark. While none of its choices applies, nothing is marked.',
    ),
    sign: z
      .enum(POINT_MARK_SIGNS)
      .optional()
      .describe('A dot (`event`, the default), a tick, a cross, a question mark or a diamond.'),
  })
  .refine(
    ({ when, note, outcome }) => [when, note, outcome].filter(Boolean).length === 1,
    'a mark has exactly one of when, note and outcome',
  )

const row = z.strictObject({
  label: liveLabelSchema.describe('The row heading, a live label.'),
  for: text
    .optional()
    .describe('Repeats the row for these nodes, `n1..n3`. In its labels and conditions, `*` is the node.'),
  when: text.optional().describe('The condition under which the row is shown (default: always).'),
  bar: liveLabelSchema.optional().describe('A live label. A bar lasts for as long as it applies and stays the same.'),
  optional: z.boolean().optional().describe('Leaves the row out on a screen that is too low for all rows.'),
  thin: z.boolean().optional().describe('Draws the bars as lines.'),
  timed: z
    .boolean()
    .optional()
    .describe('Adds the length of each bar to its text: `differ for 2.7 s`, with `so far` until it ends.'),
  marks: z
    .array(mark)
    .optional()
    .describe('Moments to mark. In a row without `for`, notes and outcomes of all nodes count.'),
})

const verticalLine = z
  .strictObject({
    text: z.string().describe('Its label.'),
    atMs: ms.optional().describe('A fixed time.'),
    when: text.optional().describe('The first moment at which this condition holds.'),
  })
  .refine(({ atMs, when }) => (atMs === undefined) !== (when === undefined), 'a rule has either atMs or when')

export const timelinePanelSchema = z.strictObject({
  kind: z.literal('timeline').describe('Rows of bars and marks that record the run as it plays.'),
  title: text.describe('The heading.'),
  aside: liveLabelSchema.optional().describe('A live label at the right end of the heading.'),
  rows: z.array(row).min(1).describe('The rows.'),
  rules: z.array(verticalLine).optional().describe('Vertical lines through all rows.'),
  fromMs: ms.optional().describe('Where the axis starts (default: when the page opens).'),
  axisMs: ms.optional().describe('The minimum length of the axis (default 1000).'),
  axisUnit: z
    .enum(['s', 'h'])
    .optional()
    .describe('What a simulated second stands for on the axis and the time bar: a second (the default) or an hour.'),
  windowMs: ms
    .positive()
    .optional()
    .describe('The maximum length of the axis, after which it scrolls (default: none).'),
  dense: z.boolean().optional().describe('Leaves no line between the rows.'),
  notes: z.array(liveLabelSchema).optional().describe('Captions below the picture: one live label per line.'),
  gauges: gaugesBelowSchema,
})
