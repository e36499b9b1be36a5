import * as z from 'zod'
import { liveLabelSchema } from './live-label-schema.ts'

const state = z.strictObject({
  name: z.string().min(1).describe('Its name.'),
  when: z
    .string()
    .min(1)
    .describe('The last state whose condition holds is current, or else the first without one.')
    .optional(),
  notes: z.array(liveLabelSchema).describe('Live labels in its box, one per line.').optional(),
})

const transition = z.strictObject({
  from: z.string().describe('The state that it leaves.'),
  to: z.string().describe('The state that it enters.'),
  label: z.string().describe('What causes it.').optional(),
})

export const statesPanelSchema = z.strictObject({
  kind: z.literal('states').describe('A state machine, with the current state and the latest transition lit.'),
  title: z.string().min(1).describe('The heading.'),
  rows: z
    .array(z.array(state.nullable()).min(1).max(6))
    .min(1)
    .max(6)
    .describe('The states, row by row. `null` leaves a gap.'),
  transitions: z.array(transition).describe('The arrows.'),
})
