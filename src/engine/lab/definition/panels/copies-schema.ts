import * as z from 'zod'

const text = z.string().min(1)

export const copiesPanelSchema = z.strictObject({
  kind: z
    .literal('copies')
    .describe(
      "Each server's role in the lab's `words`, what it holds and does with a read, and whom a write waits for.",
    ),
  key: text.describe('The key whose value is shown.'),
  holds: text.describe('The heading of the values (default `holds`).').optional(),
  log: text.describe('Shows the last two writes of each `raft` log instead, under this name.').optional(),
  term: text.describe("Shows each server's term, under this name.").optional(),
  tentative: text.describe('Marks uncommitted values with `?`, and explains the mark in these words.').optional(),
})
