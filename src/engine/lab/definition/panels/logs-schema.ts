import * as z from 'zod'

export const logsPanelSchema = z.strictObject({
  kind: z.literal('logs').describe('The logs of a `raft` cluster, aligned by index, and how far they are committed.'),
  title: z.string().min(1).describe('The heading (default `logs`).').optional(),
  entries: z
    .enum(['command', 'client'])
    .describe('Whether an entry shows its command or who sent it (default `command`).')
    .optional(),
  detail: z
    .enum(['entries', 'terms', 'elections'])
    .describe('Shows only the entries, their terms too, or also election timers and votes (default `terms`).')
    .optional(),
  clients: z
    .string()
    .min(1)
    .describe(
      'Adds a line for the latest request of each of these clients, such as `alice,bob`, and groups the servers by their side of a partition. If rows are short, each server gets only one.',
    )
    .optional(),
})

export const votesPanelSchema = z.strictObject({
  kind: z
    .literal('votes')
    .describe('The latest refused and granted votes of a `raft` cluster, with the two logs that decided each.'),
  title: z.string().min(1).describe('The heading (default `who gets a vote?`).').optional(),
  entries: logsPanelSchema.shape.entries,
})

export const electionPanelSchema = z.strictObject({
  kind: z.literal('election').describe('The election timers of a `raft` cluster, and who has voted for whom.'),
  title: z.string().min(1).describe('The heading (default `election timers`).').optional(),
})
