import type { NodeId } from '../../kernel/ids.ts'
import type { JsonObject } from '../../kernel/json.ts'
import type { Operation } from '../../kernel/operation.ts'
import type { TraceEvent } from '../../kernel/trace.ts'
import { NOTE_TEXTS } from '../../kernel/trace-texts.ts'
import { hasWorkload } from '../definition/has-workload.ts'
import { formatSentence } from '../story/sentence.ts'
import type { ChangedRun } from './apply-change.ts'
import { type PlayedStory, requestsAfterSetup } from './requests.ts'
import { namesOf } from './tell-command.ts'

/** A period in which the failure detector of `node` takes `suspect` for dead. */
export interface Suspicion {
  readonly node: NodeId
  readonly suspect: NodeId
  readonly startUs: number
  endUs?: number
}

export const recordSuspicions = (suspicions: Suspicion[], { atUs, effects }: TraceEvent): void => {
  for (const effect of effects) {
    if (effect.type === 'status' && effect.status === 'down')
      for (const one of suspicions) if (one.node === effect.node) one.endUs ??= atUs
    if (effect.type !== 'note' || (effect.text !== NOTE_TEXTS.suspect && effect.text !== NOTE_TEXTS.trust)) continue
    const { node } = effect
    const suspect = (effect.data as JsonObject).node as NodeId
    const last = suspicions.findLast(one => one.node === node && one.suspect === suspect)
    if (last) last.endUs ??= atUs
    if (effect.text === NOTE_TEXTS.suspect) suspicions.push({ node, suspect, startUs: atUs })
  }
}

/** A refusal after a repair is a riddle, unless one knows that the machine has not noticed the repair yet. */
export const describeSuspicion = (
  before: PlayedStory,
  after: PlayedStory & ChangedRun & { readonly suspicions: readonly Suspicion[] },
): readonly string[] => {
  const { lab, suspicions } = after
  const hasOtherRepair = lab.departures?.verbs.some(verb => verb === 'heal' || verb === 'restart')
  const isRefused = (op: Operation): boolean => op.outcome === 'fail' && !hasWorkload(lab, op.client)
  const known = hasOtherRepair ? [] : before.view.history.filter(isRefused)
  const op = requestsAfterSetup(after).find(one => isRefused(one) && !known.some(({ id }) => id === one.id))
  if (!op?.servedBy) return []
  const suspects = suspicions.flatMap(({ node, suspect, startUs, endUs = Infinity }) =>
    node === op.servedBy && startUs <= op.invokedUs && endUs >= op.returnedUs! ? suspect : [],
  )
  const names = {
    client: namesOf(lab, [op.client]),
    node: namesOf(lab, [op.servedBy]),
    suspects: namesOf(lab, suspects),
  }
  const template = 'When {node} refuses {client}, it still suspects that {suspects} {is|are} down.'
  return suspects.length > 0 ? [formatSentence(template, names)] : []
}
