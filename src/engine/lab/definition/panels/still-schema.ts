import * as z from 'zod'

const lineNumber = z.number().int().min(1)

export const stillPanelSchema = z.strictObject({
  kind: z.literal('still').describe('A fixed diagram of something that does not run, or a listing of code.'),
  title: z.string().min(1).describe('The heading.'),
  lines: z.array(z.string()).min(1).describe('The diagram, line by line.'),
  alt: z
    .string()
    .min(1)
    .exactOptional()
    .describe('What a screen reader says instead. Without it, the lines are a listing, and get numbers.'),
  marked: lineNumber.exactOptional().describe('The line of a listing to point at.'),
  edits: z.record(z.string(), z.string()).exactOptional().describe('New versions of its lines, by number.'),
  edited: z.array(lineNumber).exactOptional().describe('The lines that are shown in their new version, with a tick.'),
})
