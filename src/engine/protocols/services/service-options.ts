import { booleanOption, type ConfigOf, defineOptions, nodeListOption, numberOption, textOption } from '../options.ts'
import { retryOptions } from '../shared/retry-policy.ts'
import { workQueueOptions } from '../shared/work-queue.ts'

/**
 * The options of a middle-tier service, which calls two kinds of node:
 * - A backend, such as a database replica, produces the main result. Each request goes to one backend.
 * - A dependency, such as an ad service, adds an extra part to the reply. Each read goes to all dependencies.
 *
 * Lab files list the backends under `downstream` and the dependencies under `extras`. These keys cannot be renamed.
 */
export const serviceOptions = defineOptions({
  downstream: nodeListOption({ doc: "The service's backends, in the order in which it asks them." }),
  version: textOption({
    default: '',
    doc: 'The name of the release that the service runs, shown as a fact; empty for none.',
  }),
  nextVersion: textOption({
    default: '',
    doc: 'The name of the release that replaces `version` when a balancer deploys it.',
  }),
  nextExtras: nodeListOption({ doc: 'The dependencies of that release, in place of `extras`.' }),
  fallback: booleanOption({
    default: false,
    doc: 'If the backend does not answer a read, the service returns the last value that it saw, however old.',
  }),
  cacheMs: numberOption({
    min: 0,
    default: 0,
    doc: 'How long the service caches the answer to a read; 0 for no cache. As in DNS, a write does not invalidate the cache. The card keeps showing an expired copy. For invalidation, use `edge`.',
    whatIf: { label: 'cache TTL', unit: 'ms', zero: 'no cache' },
  }),
  byKey: booleanOption({
    default: false,
    doc: 'The service routes by key: it first asks the backend that owns the key, as in a quorum store (Dynamo, section 4.5).',
  }),
  extras: nodeListOption({
    doc: "The service's dependencies: other services that contribute part of each answer to a read, such as recommendations.",
  }),
  partialAnswers: booleanOption({
    default: false,
    doc: 'If a dependency (`extras`) does not answer within timeoutMs, the service leaves its part out instead of refusing the read.',
  }),
  reportsErrors: booleanOption({
    default: false,
    doc: 'If the service gives up on its backend, it answers with an error instead of staying silent. The call may still take effect.',
  }),
  bulkhead: numberOption({
    integer: true,
    min: 0,
    default: 0,
    doc: 'How many workers may wait for any one backend or dependency. Further calls fail at once; 0 for no limit.',
    whatIf: { label: 'bulkhead', unit: 'count', zero: 'none' },
  }),
  ...workQueueOptions.declared,
  ...retryOptions.declared,
})

export type ServiceConfig = ConfigOf<typeof serviceOptions>
