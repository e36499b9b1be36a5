import * as z from 'zod'

/**
 * A panel that shows how a piece of news spreads. The condition `knows` is tested for each of `nodes` in turn, with
 * that node's name in place of `*`.
 */
export const gossipPanelSchema = z.strictObject({
  kind: z.literal('gossip').describe('Who tells whom, round by round, and how many know.'),
  title: z.string().min(1).describe('The heading.'),
  nodes: z.string().min(1).describe('The nodes among which the news spreads.'),
  knows: z.string().min(1).describe('The condition under which the node `*` has the news.'),
})
