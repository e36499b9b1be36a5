import * as z from 'zod'
import { liveLabelSchema } from './live-label-schema.ts'

export const layersPanelSchema = z.strictObject({
  kind: z.literal('layers').describe('The tree of calls that one request causes when layers retry.'),
  title: z.string().describe('The heading.'),
  layers: z
    .array(z.string())
    .min(2)
    .max(5)
    .describe('The client, the services that pass its request on, and the server, in this order.'),
  names: z.record(z.string(), z.string()).describe('What this panel calls a node: `{alice: browser}`.').optional(),
  user: liveLabelSchema.describe('A live label at the root, for the person who is waiting.').optional(),
  applied: z
    .string()
    .min(1)
    .describe('What the server does with a call, whose value is `{input}`. A crowded tree shows its first character.'),
  caption: liveLabelSchema.describe('A live label below the picture.').optional(),
})
