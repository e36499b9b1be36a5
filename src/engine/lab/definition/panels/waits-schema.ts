import * as z from 'zod'
import { liveLabelSchema } from './live-label-schema.ts'

export const waitsPanelSchema = z.strictObject({
  kind: z
    .literal('waits')
    .describe("How long each request waited, up to the lab's `deadlineMs`, and a server's queue."),
  title: z.string().describe('The heading.'),
  server: z.string().describe('The node whose queue is drawn.'),
  notes: z.array(liveLabelSchema).describe('Captions below the picture: one live label per line.').optional(),
})
