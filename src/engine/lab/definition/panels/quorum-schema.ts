import * as z from 'zod'
import { liveLabelSchema } from './live-label-schema.ts'

export const quorumPanelSchema = z.strictObject({
  kind: z
    .literal('quorum')
    .describe('The replicas of a `quorum` store that counted for the latest write and the reads after it.'),
  title: z.string().min(1).describe('The heading (default `who answered`).').optional(),
  versions: z.boolean().describe('Numbers the values in the order in which clients wrote them: `v1`, `v2`.').optional(),
})

export const disksPanelSchema = z.strictObject({
  kind: z
    .literal('disks')
    .describe('The memory and the disk of each `quorum` replica, above the quorums of the latest write and read.'),
  title: z.string().min(1).describe('The heading (default `replicas`).').optional(),
  key: z.string().min(1).describe('The key whose value is shown.'),
  listener: z
    .string()
    .min(1)
    .describe('Shows when this node last heard from each replica and whom it suspects, instead of the quorums.')
    .optional(),
  caption: liveLabelSchema.describe('A live label below the picture.').optional(),
})
