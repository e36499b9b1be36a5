import * as z from 'zod'
import { liveLabelSchema } from './live-label-schema.ts'

export const clocksPanelSchema = z.strictObject({
  kind: z
    .literal('clocks')
    .describe('The clocks of `stamped-store` replicas, and the last two writes by true time and by timestamp.'),
  title: z.string().describe('The heading.'),
  nodes: z.string().describe('The nodes whose clocks are drawn, such as `n1,n2`. Two fit at 80x24.'),
  bandMs: z
    .number()
    .positive()
    .describe(
      'Draws only the band of times that the one node thinks possible under `commitWait`, on an axis of at least this length. The true time is marked, unless a learner is deciding for a machine.',
    )
    .optional(),
  state: liveLabelSchema.describe('A live label on the lower edge of each box; `*` is the node.').optional(),
  caption: liveLabelSchema.describe('A live label below the picture.').optional(),
})
