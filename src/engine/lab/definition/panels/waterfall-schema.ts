import * as z from 'zod'
import { liveLabelSchema } from './live-label-schema.ts'

export const waterfallPanelSchema = z.strictObject({
  kind: z.literal('waterfall').describe('The calls that a request causes, on an axis that starts with the request.'),
  title: z.string().min(1).describe('The heading.'),
  of: z
    .string()
    .min(1)
    .describe('Selects whose requests to draw, for example `alice`, `alice,dave.read` or `alice.write#2`.'),
  requests: z.int().min(1).max(5).optional().describe('How many of the latest requests to compare (default 1).'),
  maxCalls: z
    .int()
    .min(1)
    .max(40)
    .optional()
    .describe('The maximum number of calls to draw per request. Further calls are only counted (default 10).'),
  requestNames: z.array(z.string()).optional().describe("Labels for the requests shown (default: the client's name)."),
  namedCalls: z
    .boolean()
    .optional()
    .describe(
      'Labels each call with the word of its message, such as the name of one of the `parts` of a page, and counts calls instead of round trips.',
    ),
  callNames: z
    .array(z.string())
    .optional()
    .describe(
      'Labels for a request that makes several calls to the same node, one label per call (default `call 1`, `call 2`).',
    ),
  travelling: z
    .string()
    .min(1)
    .exactOptional()
    .describe('The label in the legend for time on the network (default `travelling`).'),
  processing: z
    .string()
    .min(1)
    .optional()
    .describe('The label in the legend for time spent at a node (default `processing`).'),
  axisMs: z.number().positive().max(1e9).optional().describe('The minimum length of the axis.'),
  limit: z
    .strictObject({ ms: z.number().positive().max(1e9).describe('The time.'), text: z.string().describe('Its label.') })
    .optional()
    .describe('A vertical line, such as a goal or a deadline.'),
  notes: z.array(liveLabelSchema).optional().describe('Captions below the picture: one live label per line.'),
})
