import * as z from 'zod'
import type { DeepReadonly } from '../deep-readonly.ts'
import { CATEGORICAL_COLOURS } from './vocabulary.ts'

const choice = z.union([
  z.string(),
  z.strictObject({
    text: z.string().describe('The text, with `{n1.x}`, `{knob reads}` or a measure such as `{latency of bob|ms}`.'),
    when: z.string().min(1).describe('The condition under which it is shown (default: always).').optional(),
    latest: z
      .string()
      .min(1)
      .describe("Like `when`, but it sees only each client's latest request of a kind and key.")
      .optional(),
    anyRun: z
      .boolean()
      .describe(
        'Whether it is true under any fault or change. Only such a caption or note stays in an experiment or a what-if.',
      )
      .optional(),
    tint: z
      .enum([...CATEGORICAL_COLOURS, 'plain', 'strong', 'old', 'ok', 'bad', 'lit', 'struck'])
      .describe('Its colour (default: the one that `colours` gives to the text, or to a value in it).')
      .optional(),
  }),
])

/**
 * A live label is a text template that is re-evaluated as the run plays. Of a list, the first entry whose condition
 * holds is shown.
 */
export const liveLabelSchema = z.union([...choice.options, z.array(choice).min(1)], {
  error: 'write a string, {text, when, tint}, or a list of these',
})

export type LiveLabelDefinition = DeepReadonly<z.infer<typeof liveLabelSchema>>
