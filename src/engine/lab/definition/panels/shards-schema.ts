import * as z from 'zod'
import { liveLabelSchema } from './live-label-schema.ts'

export const shardsPanelSchema = z.strictObject({
  kind: z
    .literal('shards')
    .describe("A router's key space before and after its latest move, and each server's share of keys and requests."),
  title: z.string().describe('The heading.'),
  router: z.string().describe('The node that runs `router`.'),
  servers: z.string().describe('The servers, `n1..n4`, with those that join later.'),
  marks: z.record(z.string(), liveLabelSchema).describe('Keys to point at, each with a live label.').optional(),
  circle: z.boolean().describe('Draws a ring as a circle instead of a strip (default false).').optional(),
  holds: liveLabelSchema
    .describe('A live label in place of the share of requests, with `*` for the server.')
    .optional(),
  caption: liveLabelSchema.describe('A live label below the picture.').optional(),
})
