import type { NodeId } from '../../../kernel/ids.ts'
import type { MessageRecord } from '../../../kernel/trace.ts'
import type { RunView } from '../../run/run-view.ts'
import { latencyOfLink } from '../numbers.ts'
import { isOverridden } from '../overrides.ts'
import type { Replay } from '../replay.ts'
import { castOf, type Party, partiesOf } from './cast.ts'
import { faultAction } from './machines.ts'
import { momentToStrike } from './moments.ts'
import { numberAction } from './number-actions.ts'
import type { Action, Subject } from './offer.ts'
import { amountParameter } from './parameters.ts'

type Sides = readonly [readonly NodeId[], readonly NodeId[]]

const crosses = ([left, right]: Sides, { from, to }: Pick<MessageRecord, 'from' | 'to'>): boolean =>
  (left.includes(from) && right.includes(to)) || (left.includes(to) && right.includes(from))

const isUsed = (before: Replay, sides: Sides): boolean => castOf(before).messages.some(one => crosses(sides, one))

/** `sides` is how the commands name the links between `ends`. */
const faultActions = (
  before: Replay,
  name: string,
  cutLabel: string,
  ends: Sides,
  sides: readonly (readonly NodeId[])[] = ends,
): readonly Action[] => {
  const moment = momentToStrike(before, message => crosses(ends, message))
  return [
    faultAction(before, name, { label: cutLabel, moment, command: () => ({ verb: 'cut', sides, oneWay: false }) }),
    faultAction(before, name, {
      label: 'loses messages',
      moment,
      amount: amountParameter('share', 'share', 0.3),
      command: loss => ({ verb: 'link', sides, oneWay: false, set: { loss } }),
    }),
  ]
}

const distanceActions = (before: Replay, [left, right]: Sides, clause: Action['clause']): readonly Action[] => {
  const latencies = right.map(other => latencyOfLink(before.view.spec, left[0]!, other))
  const [longest] = latencies.toSorted((a, b) => Number(b.value) - Number(a.value))
  const target = `${left}|${right}`
  if (longest === undefined || isOverridden(before, target, longest)) return []
  const isUniform = latencies.every(({ value }) => value === longest.value)
  const action = numberAction(target, { ...longest, label: 'latency' }, isUniform)
  return [{ ...action, label: 'is farther or nearer', clause }]
}

/** Whom a machine loses when it is cut off, and the `sides` of the command for that. */
export const isolationOf = (
  before: Replay,
  { ids, nodes: [{ id, peers }] }: Party,
): { readonly far: readonly NodeId[]; readonly sides: readonly (readonly NodeId[])[] } => {
  const others = castOf(before).nodes.filter(other => !ids.includes(other.id))
  // A replica keeps its own clients, as in the partitions of the lessons. Any other machine loses everybody.
  const isReplica = isUsed(before, [ids, peers.filter(peer => peer !== id)])
  const far = others.flatMap(other => (isReplica && other.kind === 'client' ? [] : other.id))
  return { far, sides: isReplica ? [ids] : [ids, far] }
}

const subjectOfMachine = (before: Replay, party: Party): Subject => {
  const { name, ids } = party
  const { far, sides } = isolationOf(before, party)
  if (far.length === 0) return { label: name, actions: [] }
  const partners = far.filter(other => isUsed(before, [ids, [other]]))
  return {
    label: name,
    actions: [
      ...faultActions(before, name, 'is cut off', [ids, far], sides),
      ...distanceActions(before, [ids, partners], ([latency]) => `${name} is ${latency} away`),
    ],
  }
}

export const nameOfLink = (left: Party, right: Party): string =>
  [left, right].map(({ name }) => name.replace(/^the /, '')).join(' – ')

const subjectOfLink = (before: Replay, left: Party, right: Party): Subject => {
  const pair = `${left.name} and ${right.name}`
  const sides: Sides = [left.ids, right.ids]
  return {
    label: nameOfLink(left, right),
    actions: [
      ...faultActions(before, `the link between ${pair}`, 'is cut', sides),
      ...distanceActions(before, sides, ([latency]) => `${pair} are ${latency} apart`),
    ],
  }
}

/** The pairs that exchange messages in the story, or have one of the further `contacts`. */
export const linksOf = (before: Replay, contacts: RunView['contacts'] = []): readonly (readonly [Party, Party])[] =>
  partiesOf(before).flatMap((left, index, parties) =>
    parties
      .slice(index + 1)
      .filter(({ ids }) => isUsed(before, [left.ids, ids]) || contacts.some(one => crosses([left.ids, ids], one)))
      .map(right => [left, right] as const),
  )

export const linkSubjects = (before: Replay): readonly Subject[] => [
  ...partiesOf(before)
    .filter(({ nodes }) => nodes[0].kind === 'server')
    .map(party => subjectOfMachine(before, party)),
  ...linksOf(before).map(([left, right]) => subjectOfLink(before, left, right)),
]
