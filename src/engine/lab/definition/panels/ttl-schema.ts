import * as z from 'zod'
import { liveLabelSchema } from './live-label-schema.ts'

const row = z.strictObject({
  at: z.string().min(1).describe('The nodes that hold the entries.'),
  entry: z.string().min(1).describe('Shows only this entry, even before it exists (default: all).').optional(),
  label: liveLabelSchema.describe('Replaces the name of the gauge; `*` stands for the node.').optional(),
  note: liveLabelSchema.describe('Replaces the line that says who last refreshed the entry.').optional(),
  when: z.string().min(1).describe('The condition under which the row is shown (default: always).').optional(),
})

export const ttlPanelSchema = z.strictObject({
  kind: z.literal('ttl').describe('Entries that count down until they are refreshed or expire.'),
  title: z.string().min(1).describe('The heading (default `time to live`).').optional(),
  aside: liveLabelSchema.describe('Text at the right end of the heading (default: the TTL).').optional(),
  rows: z.array(row).min(1).describe('What is shown (default: every entry of every node).').optional(),
  caption: liveLabelSchema.describe('A sentence below the gauges.').optional(),
})
