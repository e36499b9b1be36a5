import * as z from 'zod'

export const blockchainPanelSchema = z.strictObject({
  kind: z
    .literal('chain')
    .describe('The blocks of the `chain` protocol: forks, payments, and who follows which branch.'),
  names: z.record(z.string(), z.string()).describe('What this panel calls a node: `{m1: Mallory}`.').optional(),
  network: z.boolean().describe('Adds a line that shows who can reach whom.').optional(),
})
