import * as z from 'zod'

/** A panel that shows which replicas formed the quorum of the latest write, and of the reads after it. */
export const quorumPanelSchema = z.strictObject({
  kind: z
    .literal('quorum')
    .describe('The replicas of a `quorum` store that counted for the latest write and the reads after it.'),
  title: z.string().min(1).describe('The heading (default `who answered`).').optional(),
  versions: z.boolean().describe('Numbers the values in the order in which clients wrote them: `v1`, `v2`.').optional(),
})
