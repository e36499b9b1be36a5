import * as z from 'zod'

export const requestsPanelSchema = z.strictObject({
  kind: z.literal('requests').describe("Each client's requests as bars, with the checkers' findings next to them."),
  title: z.string().min(1).optional().describe('The heading (default "requests").'),
  clients: z.string().optional().describe('The clients that get a row, such as `alice,bob` (default all).'),
  labels: z
    .partialRecord(
      z.enum([
        'read',
        'write',
        'cas',
        'get',
        'put',
        'append',
        'add',
        'txn',
        'empty',
        'reading',
        'stale-read',
        'new-then-old',
        'dirty-read',
        'lost-update',
        'acked-write-lost',
        'causal',
      ]),
      z.string(),
    )
    .optional()
    .describe(
      'Texts with `{key}` and `{value}`, by kind of request or by finding. `empty` is a read that found nothing, and `reading` one that is pending, was refused or got no answer. An empty text hides a finding. Causal consistency is slow to check, so it is checked only if `causal` has a text.',
    ),
  scale: z
    .enum(['order', 'time'])
    .optional()
    .describe('`order` (the default) makes each bar as wide as its text; `time` draws to scale.'),
  setup: z
    .boolean()
    .optional()
    .describe("Also shows the requests of the page's setup, which ended before the page opened."),
  explain: z
    .enum(['linearizable', 'sequential'])
    .optional()
    .describe(
      '`linearizable` marks a point at which each request can take effect. `sequential` draws the requests again, in an order that explains every answer.',
    ),
})
