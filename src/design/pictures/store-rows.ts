// What a request left at stores and providers, and how it was copied, as rows of a sequence diagram.
import { groupBy } from '#/engine/kernel/group-by.ts'
import { msToUs } from '#/engine/kernel/time.ts'
import type { Excerpt, Participant } from '../explaining/excerpt.ts'
import { storingVerbOf } from '../explaining/tell-copies.ts'
import { type Part, replicationOf } from '../reading/parts.ts'
import { distanceMsOf } from '../reading/plan.ts'
import type { Step } from '../reading/steps.ts'
import { copiesOf, membersOf, type StoreChange, storeChangesOf } from '../running/records.ts'
import { labelOfStored } from './call-labels.ts'
import type { StoreRow } from './unplaced-row.ts'

/** Replicas get lanes only if their database is to blame, or if one of them answered the stale read. */
const showsReplicas = ({ harm, cause }: Excerpt, database: Part): boolean => {
  if (cause?.part === database) return true
  if (harm?.kind !== 'stale-read') return false
  const { to } = harm.read.source ?? harm.read
  const [original] = copiesOf(harm.missed, harm.step)
  return to.part === database && to !== original?.machine
}

const verbOf = ({ target, undoes, action }: Step): string => {
  if (target.kind === 'provider') return undoes ? 'makes' : target.verb
  if (undoes) return action === 'take' ? 'takes back' : 'deletes'
  return storingVerbOf(target)
}

const rowsOfChange = (
  excerpt: Excerpt,
  participant: Participant,
  { kind, note, step }: StoreChange,
): readonly StoreRow[] => {
  const { trace, spans } = participant
  const { machine } = note
  const data = labelOfStored(excerpt, participant, step, note)
  const row = { about: 'stored', participant, step, stamp: note } as const
  if (kind === 'rolled-back')
    return [{ ...row, about: 'dropped', kind: 'note', at: machine, label: `discards ${data}` }]
  const wasCalled = spans.some(
    span =>
      span.to === machine && span.call.kind !== 'read' && span.step !== null && membersOf(span.step).includes(step),
  )
  if (!wasCalled && !showsReplicas(excerpt, step.target)) return []
  const isOriginal = wasCalled && note === copiesOf(trace, step)[0]
  const copy = trace.copies.findLast(({ to, isLost, index }) => to === machine && !isLost && index < note.index)
  if (copy && !isOriginal)
    return [
      { ...row, kind: 'call', from: copy.from, to: machine, label: `copy of ${data}`, isLost: false, isArrival: true },
    ]
  // The answer to an atomic `take` is drawn instead, because it says whether an item was left.
  if (step.action === 'take' && step.atomic && step.undoes === null) return []
  return [{ ...row, kind: 'store', at: machine, label: `${verbOf(step)} ${data}` }]
}

/** The first copy to each machine that was lost, or that arrived in vain because a later write had won. */
const rowsOfFailedCopies = (excerpt: Excerpt, participant: Participant, step: Step): readonly StoreRow[] => {
  const { trace } = participant
  const label = `copy of ${labelOfStored(excerpt, participant, step)}`
  const copies = trace.copies.filter(({ from }) => from.part === step.target)
  return [...groupBy(copies, ({ to }) => to).values()].flatMap((attempts): StoreRow | [] => {
    const { from, to, isLost, ...stamp } = attempts.find(each => each.isLost) ?? attempts[0]
    const row = { about: 'dropped', participant, step, kind: 'call', from, to, isLost, isArrival: false } as const
    if (isLost) return { ...row, stamp, label }
    const isStored = copiesOf(trace, step).some(({ machine }) => machine === to)
    if (isStored || replicationOf(step.target) !== 'multi-primary') return []
    const atUs = stamp.atUs + msToUs(distanceMsOf(excerpt.run.plan, from, to))
    return { ...row, stamp: { ...stamp, atUs }, label: `${label} loses` }
  })
}

export const storeRowsOf = (excerpt: Excerpt, participant: Participant): readonly StoreRow[] => {
  const { trace, spans } = participant
  // A machine that applies its log again gets no second row, but a provider that repeats its work does.
  const changes = groupBy(storeChangesOf(trace, spans), ({ kind, step, note }) =>
    step.target.kind === 'provider' ? note : `${step.id} ${kind} ${note.machine.id} ${note.data.key}`,
  )
  const writes = spans.flatMap(({ step }) => (step && step.action !== 'read' ? membersOf(step) : []))
  const writesByDatabase = groupBy(writes, ({ target }) => target)
  return [
    ...[...changes.values()].flatMap(([first]) => rowsOfChange(excerpt, participant, first)),
    ...[...writesByDatabase].flatMap(([database, [first]]) =>
      showsReplicas(excerpt, database) ? rowsOfFailedCopies(excerpt, participant, first) : [],
    ),
  ]
}
