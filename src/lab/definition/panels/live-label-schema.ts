import * as z from 'zod'
import { CATEGORICAL_COLOURS } from '../../panels/label.ts'
import type { DeepReadonly } from '../deep-readonly.ts'

const choice = z.union([
  z.string(),
  z.strictObject({
    text: z.string().describe('The text, with `{n1.x}`, `{knob reads}` or a measure such as `{latency of bob|ms}`.'),
    when: z.string().min(1).describe('The condition under which it is shown (default: always).').optional(),
    tint: z
      .enum([...CATEGORICAL_COLOURS, 'plain', 'strong', 'old', 'ok', 'bad', 'lit', 'struck'])
      .describe('Its colour (default: the one that `colours` gives to the text, or to a value in it).')
      .optional(),
  }),
])

/**
 * The schema of a live label: a panel's text template, re-evaluated as the run plays. A label may have a colour
 * (`tint`) and a condition (`when`). From a list of labels, the first whose condition holds is shown.
 */
export const liveLabelSchema = z.union([...choice.options, z.array(choice).min(1)], {
  error: 'write a string, {text, when, tint}, or a list of these',
})

/**
 * A live label as written in a lab file. A live label is a text template in a panel, and is re-evaluated as the run
 * plays.
 */
export type LiveLabelDefinition = DeepReadonly<z.infer<typeof liveLabelSchema>>
