import * as z from 'zod'
import { OPERATION_KINDS } from '../../../kernel/operation.ts'

/** The reads that have no value to show: one that found nothing (`empty`), and one without an `ok` (`reading`). */
const READS_WITHOUT_VALUE = ['empty', 'reading'] as const

/** The anomalies that the panel marks beside a request. `causal` is a violation of causal consistency. */
const MARKED_FINDINGS = [
  'stale-read',
  'new-then-old',
  'dirty-read',
  'lost-update',
  'acked-write-lost',
  'causal',
] as const

/**
 * A panel that draws each client's requests as bars, and marks anomalies beside them. `labels` lets a lab put both in
 * its own words: `{write: 'books {value}', 'stale-read': 'old news'}`.
 */
export const requestsPanelSchema = z.strictObject({
  kind: z.literal('requests').describe("Each client's requests as bars, with the checkers' findings next to them."),
  title: z.string().min(1).optional().describe('The heading (default "requests").'),
  clients: z.string().optional().describe('The clients that get a row, such as `alice,bob` (default all).'),
  labels: z
    .partialRecord(z.enum([...OPERATION_KINDS, ...READS_WITHOUT_VALUE, ...MARKED_FINDINGS]), z.string())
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
