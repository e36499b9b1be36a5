import * as z from 'zod'

export const gossipPanelSchema = z.strictObject({
  kind: z.literal('gossip').describe('Who tells whom, round by round, and how many know.'),
  title: z.string().min(1).describe('The heading.'),
  nodes: z.string().min(1).describe('The nodes among which the news spreads.'),
  knows: z.string().min(1).describe('The condition under which the node `*` has the news.'),
})
