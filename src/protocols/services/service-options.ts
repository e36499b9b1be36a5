import type { NodeId } from '../../kernel/ids.ts'
import { type ConfigOf, flag, number, options, text, texts } from '../options.ts'
import { retryOptions } from '../shared/retry-policy.ts'
import { queueOptions } from '../shared/work-queue.ts'

export const serviceOptions = options({
  downstream: texts<NodeId>({ doc: 'The nodes of the layer behind it, in the order in which it asks them.' }),
  version: text({ default: '', doc: 'The name of the release that it runs, shown as a fact; empty for none.' }),
  fallback: flag({
    default: false,
    doc: 'It answers a read that got no answer from behind with the last value that it saw, however old.',
  }),
  cacheMs: number({
    min: 0,
    default: 0,
    doc: 'For so long it repeats the answer to a read without asking again, like a DNS resolver; 0 for no cache.',
  }),
  byKey: flag({
    default: false,
    doc: 'Each key has a node behind it to which it belongs, as in a quorum store, and that one is asked first (Dynamo, section 4.5).',
  }),
  extras: texts<NodeId>({ doc: 'Other services that give a part of each answer to a read, such as recommendations.' }),
  partialAnswers: flag({
    default: false,
    doc: 'If extras do not answer within timeoutMs it leaves their part out. Otherwise it refuses the read.',
  }),
  bulkhead: number({
    whole: true,
    min: 0,
    default: 0,
    doc: 'How many workers may wait for any one node, behind it or among the extras. Further calls fail at once; 0 for no limit.',
  }),
  ...queueOptions.declared,
  ...retryOptions.declared,
})

export type ServiceConfig = ConfigOf<typeof serviceOptions>
