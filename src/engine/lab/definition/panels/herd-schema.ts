import * as z from 'zod'

export const herdPanelSchema = z.strictObject({
  kind: z.literal('herd').describe('A mark for each member of a crowd, above their requests at a server over time.'),
  title: z.string().describe('The heading.'),
  client: z.string().describe('The client that stands for the crowd. Each of its operations is one member.'),
  server: z.string().describe('The node that they call. Its room is `workers` plus `queueLimit`, if both are set.'),
  axisMs: z
    .number()
    .min(1000)
    .max(60_000)
    .describe('The length of the time axis, so that tries can be compared. A longer run extends it (default 2000).')
    .optional(),
})
