import * as z from 'zod'
import { liveLabelSchema } from './live-label-schema.ts'

export const queuePanelSchema = z.strictObject({
  kind: z.literal('queue').describe("A broker's messages, what its workers did with them, and what reached the store."),
  title: z.string().min(1).describe('The heading.'),
  aside: liveLabelSchema.describe('A live label at the right end of the heading.').optional(),
  broker: z.string().min(1).describe('A node that runs the `broker` protocol.'),
  workers: z
    .string()
    .min(1)
    .describe('Its workers: `w1..w3`. Without them, the panel draws only the messages that the broker has seen.')
    .optional(),
  store: z.string().min(1).describe('The node to which the workers write.').optional(),
  applied: z.string().min(1).describe('The label of the row of writes that the store has applied.').optional(),
  dead: liveLabelSchema
    .describe('The live label of a row for the dead-letter queue (default: no such row).')
    .optional(),
  senders: z
    .record(z.string(), liveLabelSchema)
    .describe('Clients whose waits are drawn on the time axis, each with the live label of its row.')
    .optional(),
  outages: z.string().min(1).describe('The label of a row that shows when the store was down.').optional(),
  follow: z
    .strictObject({
      key: z.string().min(1).describe('The key of the message. The latest one with this key is drawn.'),
      title: z.string().min(1).describe('The heading above its steps.'),
      noun: z.string().min(1).describe('What its write is called, as in "2nd email".'),
    })
    .describe('Draws the steps of one message, instead of all work on a time axis.')
    .optional(),
  axisMs: z
    .number()
    .min(1)
    .describe('The length of the time axis, so that tries can be compared. A much longer run scrolls (default 10000).')
    .optional(),
  caption: liveLabelSchema.describe('A sentence below the picture.').optional(),
})
