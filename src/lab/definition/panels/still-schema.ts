import * as z from 'zod'

export const stillPanelSchema = z.strictObject({
  kind: z.literal('still').describe('A fixed diagram of something that does not run.'),
  title: z.string().min(1).describe('The heading.'),
  lines: z.array(z.string()).min(1).describe('The diagram, line by line.'),
  alt: z.string().min(1).describe('What a screen reader says instead.'),
})
