import type { FindingName } from '#/engine/check/finding.ts'
import type { Operation, Outcome } from '#/engine/kernel/operation.ts'
import { SILENT_NODES_REASON_PREFIX } from '#/engine/kernel/trace-texts.ts'

/**
 * The default templates for the story's sentences, by template name. A lab file can override any template, and an empty
 * template leaves the event out of the story. A specific name (`asks write`) takes precedence over a general name
 * (`asks`).
 *
 * In a template, `{at}` is the server that the client asks, and `{key}` is the data key. `{gets|get}` picks the
 * singular or the plural to agree with the preceding placeholder: "Alice gets", but "Alice and Bob get".
 */
export const DEFAULT_SENTENCE_TEMPLATES: { readonly [key: string]: string } = {
  'asks read': '{client} {asks|ask} {at} for {key}',
  'asks get': '{client} {asks|ask} {at} for {key}',
  'asks write': '{client} {asks|ask} {at} to write {value}',
  'asks put': '{client} {asks|ask} {at} to write {value}',
  'asks txn': '{client} {asks|ask} {at} for a transaction',
  asks: '{client} {asks|ask} {at} to {kind} {value}',
  'answered read': '{client} {reads|read} {value}',
  'answered get': '{client} {reads|read} {value}',
  answered: '{client} {gets|get} an OK',
  refused: '{client} {is|are} refused',
  unanswered: '{client} {gives|give} up without an answer',
  // For a server that forwards a request to another server.
  'passes on': '',
  // For commands that run after a delay, such as a crash that was scheduled 1 s earlier.
  'after crash': '',
  'after restart': '',
  'after pause': '',
  'after resume': '',
  'after heal': '',
  'after drop': '',
  'cannot reach': '{from} cannot reach {to}',
  'lost answer': "{from}'s answer is lost",
  'lost request': 'The {message|messages} from {from} to {to} {is|are} lost',
}

/**
 * Each sentence must fit one line of the story, and be true of every run in which its detector reports, and of several
 * findings merged into one line. `{by}` is the affected client, `{node}` the first of `{nodes}`, and `{others}` the
 * rest.
 */
export const FINDING_SENTENCE_TEMPLATES: { readonly [name in FindingName]: string } = {
  'stale-read': '{by} {reads|read} an old value',
  // The earlier read may be another client's.
  'new-then-old': '{by} {gets|get} an older value than an earlier read',
  'acked-write-lost': "{by}'s confirmed {write is|writes are} gone",
  'unacked-but-kept': "{by}'s {write counts|writes count} after all",
  'dirty-read': '{by} {reads|read} a value that is rolled back',
  // No client is named, because while the replicas disagree the detector can only guess whose write will be lost.
  'lost-update': 'One change overwrites another unseen',
  'invariant-broken': '{nodes} {breaks|break} an invariant',
  'split-brain': '{nodes} both act as the one in charge',
  'two-leaders': '{nodes} both think they lead',
  diverged: '{nodes} hold different values',
  // The machines may still disagree on other keys.
  converged: 'All machines agree on {key} again',
  'refused-at-live-node': '{node} {is|are} up, but {does|do} not serve {by}',
  'duplicate-applied': '{nodes} {does|do} the same work twice',
  'out-of-order': '{nodes} {applies|apply} requests out of order',
  'false-suspicion': '{node} wrongly {thinks|think} {others} {is|are} dead',
  // A single node can contradict its own earlier decision after losing its disk.
  disagreement: '{nodes} {changes its decision|decide differently}',
}

/** For menus and sweep results, which refer to no particular run. */
export const FINDING_PHRASES: { readonly [name in FindingName]: string } = {
  'stale-read': 'somebody reads an old value',
  'new-then-old': 'reads go from new to old',
  'acked-write-lost': 'a confirmed write is gone',
  'unacked-but-kept': 'an unconfirmed write counts',
  'dirty-read': 'a read sees an undone write',
  'lost-update': 'a change is overwritten unseen',
  'invariant-broken': 'an invariant is broken',
  'split-brain': 'two machines act as the leader',
  'two-leaders': 'two machines think they lead',
  diverged: 'machines hold different values',
  converged: "a key's copies agree again",
  'refused-at-live-node': 'a live machine does not serve',
  'duplicate-applied': 'the same work is done twice',
  'out-of-order': 'a request overtakes another',
  'false-suspicion': 'a live machine seems dead',
  disagreement: 'machines decide differently',
}

export const OUTCOME_NAMES = { ok: 'answered', fail: 'refused', unknown: 'unanswered' } as const

type OutcomeName = (typeof OUTCOME_NAMES)[Outcome]

/** The word on the screen, which also names the outcome's sentence template. */
export const outcomeNameOf = ({ kind, outcome, output }: Operation): OutcomeName =>
  kind === 'cas' && output === false ? 'refused' : OUTCOME_NAMES[outcome]

/** Nobody has refused a request that its own client ended, or whose server waited in vain for another. */
export const failureTextOf = ({ servedBy, reason }: Operation): 'refused' | 'an error' =>
  servedBy === undefined || reason?.startsWith(SILENT_NODES_REASON_PREFIX) ? 'an error' : 'refused'
