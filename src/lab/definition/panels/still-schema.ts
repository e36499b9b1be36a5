import * as z from 'zod'

/** A `still` is a diagram that the author draws as text, and that does not change during a run. */
export const stillPanelSchema = z.strictObject({
  kind: z.literal('still').describe('A fixed diagram of something that does not run.'),
  title: z.string().min(1).describe('The heading.'),
  lines: z.array(z.string()).min(1).describe('The diagram, line by line.'),
  alt: z.string().min(1).describe('What a screen reader says instead.'),
})
