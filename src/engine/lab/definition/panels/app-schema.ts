import * as z from 'zod'
import { liveLabelSchema } from './live-label-schema.ts'

const word = (meaning: string): z.ZodOptional<z.ZodString> => z.string().min(1).describe(meaning).optional()

export const appPanelSchema = z.strictObject({
  kind: z
    .literal('app')
    .describe('An `app` server with its workers, the machines that it calls, and how its requests have ended.'),
  title: z.string().min(1).describe('The heading.'),
  aside: liveLabelSchema.describe('A live label at the right end of the heading.').optional(),
  node: z.string().min(1).describe('The app server.'),
  beside: z.array(z.string().min(1)).length(2).describe('The services to its left and right.'),
  replicas: z.string().min(1).describe('Its database, as up to three nodes below it.'),
  names: z.record(z.string(), z.string().min(1)).describe('Shorter names for the boxes, by node.').optional(),
  holds: z.record(z.string(), liveLabelSchema).describe('The live label in a box, by its nodes; `*` is the node.'),
  provider: word('The service whose work a request should cause once, and only if it succeeds.'),
  rows: z
    .array(
      z.strictObject({
        of: z.string().min(1).describe('One client, or several: `alice,bob`. A run without them has no such row.'),
        label: z.string().min(1).describe('What its requests are called.'),
        slowMs: z
          .number()
          .positive()
          .describe('A request that succeeds, but takes longer, counts as `slow`.')
          .optional(),
        shows: z.literal('waiting').describe('Instead of marks: how many requests wait, as bars.').optional(),
        says: z
          .record(z.string(), liveLabelSchema)
          .describe('Instead of marks over time: a live label for its latest request, by outcome or `none`.')
          .optional(),
      }),
    )
    .describe('Each mark shows the worst outcome of the requests that began in its 0.2 s.'),
  legend: z
    .strictObject({
      ok: word('The request succeeded.'),
      degraded: word('It succeeded without an optional step.'),
      slow: word('It succeeded after more than `slowMs`.'),
      declined: word('It found the stock empty.'),
      waiting: word('It has no answer yet.'),
      failed: word('It got an error, or its client gave up.'),
      orphaned: word('It failed or was declined, but the provider did its work.'),
      repeated: word('The provider did its work twice.'),
    })
    .describe('Your own words for the outcomes.')
    .optional(),
})
