import * as z from 'zod'
import { liveLabelSchema } from './live-label-schema.ts'

const node = z.string().describe('A node that runs the `service` protocol.')

export const breakerPanelSchema = z.strictObject({
  kind: z.literal('breaker').describe("The states of a service's circuit breaker."),
  node,
  to: z.string().describe('The node that `node` calls through this breaker.'),
})

export const workersPanelSchema = z.strictObject({
  kind: z.literal('workers').describe('Whom each worker of a service waits for, its bulkhead and its queue.'),
  node,
  aside: liveLabelSchema
    .describe('A live label at the right end of the heading (default: how many workers are busy).')
    .optional(),
  notes: z.array(liveLabelSchema).describe('Captions below the picture: one live label per line.').optional(),
})
