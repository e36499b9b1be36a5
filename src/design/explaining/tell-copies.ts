// What the stores and providers did for one customer, as moments of a story.
import { groupBy } from '#/engine/kernel/group-by.ts'
import { withArticle } from '#/engine/kernel/plural.ts'
import { NOTE_TEXTS } from '#/engine/kernel/trace-texts.ts'
import { idInKey } from '#/engine/protocols/services/record-key.ts'
import { type Part, primaryWordOf, replicationOf } from '../reading/parts.ts'
import { behind } from '../reading/plan.ts'
import { type StoreChange, storeChangesOf } from '../running/records.ts'
import { type Copy, notesOf } from '../running/spans.ts'
import { type Excerpt, letterOf } from './excerpt.ts'
import { isLostWrite, type Mechanism } from './mechanisms.ts'
import { momentAt, type Perspective, type StoryMoment, tellJourney, withPlace } from './perspective.ts'

const ABOUT_REPLICAS: readonly Mechanism[] = [
  'replica-lag',
  'stale-refill',
  'stale-copy',
  'never-copied',
  'last-write-wins',
  'independent-copies',
  'quorum-race',
  'no-primary',
  'no-majority',
  'replica-missing',
  'replica-cut-off',
  'slow-replica',
  'partitioned',
  'too-far',
]

/** If not, it is enough to tell that one machine stored a write. */
const tellsReplicas = ({ run, cause }: Excerpt, part: Part): boolean => {
  if (part.machines.length < 2) return false
  if (cause === null) return true
  const { mechanism } = cause
  return behind(run.plan, cause.part) === part && (isLostWrite(mechanism) || ABOUT_REPLICAS.includes(mechanism))
}

/** Raft has an entry in its log well before that entry takes effect, so its machines are said to apply it. */
export const storingVerbOf = (database: Part): string => (replicationOf(database) === 'majority' ? 'applies' : 'stores')

type ActionWithoutWrite = 'read' | 'call' | 'invoke' | 'enqueue' | 'invalidate' | 'sequence' | 'parallel' | 'commit'

const tellStored = (perspective: Perspective, { note: { machine, data, index }, step }: StoreChange): string | null => {
  const { customer, trace, excerpt } = perspective
  const { name, undoes, action } = step
  if (machine.part.kind === 'provider')
    return `${machine.part.called} ${undoes ? `makes the ${undoes.called}` : `${machine.part.verb} the ${name}`}`
  if (undoes)
    return `${machine.id} ${action === 'take' ? 'puts back' : 'deletes'} ${customer}'s ${action === 'add' ? 'item' : name}`
  const stores = `${withPlace(perspective, machine, machine.id)} ${storingVerbOf(machine.part)}`
  if (action === 'save') return `${stores} ${name} ${letterOf(excerpt, idInKey(data.key))}`
  if (action === 'write') {
    const isMissed = excerpt.harm?.kind === 'stale-read' && excerpt.harm.missed === trace
    return `${stores} ${isMissed ? 'the new' : `${customer}'s`} ${name}`
  }
  if (action === 'add') return `${stores} ${customer}'s ${step.atomic ? 'item' : `version of the ${name}`}`
  action satisfies 'take' | ActionWithoutWrite
  if (action !== 'take') return null
  if (!step.atomic) return `${stores} the sale to ${customer}`
  // The answer to an atomic `take` is told instead if it arrives, because it says whether an item was left.
  const isAnswered = notesOf(trace, NOTE_TEXTS.seesList).some(seen => seen.data.name === name && seen.index > index)
  if (isAnswered && !tellsReplicas(excerpt, machine.part)) return null
  return `${stores} ${customer}'s claim to ${withArticle(name)}`
}

/** Whether a machine that has lost its disk is only going through the whole log again. */
const isReplay = ({ run }: Excerpt, { note, call }: StoreChange): boolean =>
  !call.notes.includes(note) &&
  run.statusChanges.some(
    ({ machine, hasLostDisk, index }) =>
      hasLostDisk && machine === note.machine && index > call.sent.index && index < note.index,
  )

const tellChange = (perspective: Perspective, change: StoreChange): string | null => {
  const { customer, trace, spans, excerpt } = perspective
  const { kind, note, step } = change
  const { id, part } = note.machine
  if (isReplay(excerpt, change)) return null
  if (kind === 'rolled-back')
    return `${id} follows the new ${primaryWordOf(part)}, and discards ${customer}'s ${step.name}`
  const first = notesOf(trace, NOTE_TEXTS.applied).find(
    ({ machine, data }) => machine.part === part && data.key === note.data.key,
  )
  const isTold = note === first || tellsReplicas(excerpt, part) || spans.some(({ notes }) => notes.includes(note))
  return isTold ? tellStored(perspective, change) : null
}

const tellCopy = (perspective: Perspective, { from, to, isLost }: Copy): string | null => {
  const replication = replicationOf(from.part)
  if (!isLost) {
    const isAwaited = replication !== 'asynchronous' && replication !== 'multi-primary'
    return isAwaited ? tellJourney(perspective, from, 'sends a copy to', to) : null
  }
  if (!tellsReplicas(perspective.excerpt, from.part)) return null
  const text = `The copy from ${from.id} does not reach ${to.id}`
  return replication === 'synchronous' ? `${text}, so ${from.id} cannot confirm yet` : text
}

/** A copy can be sent many times. For each told write and replica, this has the first sending and the first loss. */
const firstCopiesOf = ({ trace, spans }: Perspective): readonly Copy[] =>
  spans.flatMap(({ to, started, call }) => {
    if (call.kind === 'read' || started === null) return []
    const copies = trace.copies.filter(({ from, index }) => from === to && index >= started.index)
    return [...groupBy(copies, copy => `${copy.to.id} ${copy.isLost}`).values()].map(([first]) => first)
  })

export const tellCopies = (perspective: Perspective): readonly StoryMoment[] => [
  ...storeChangesOf(perspective.trace, perspective.spans).flatMap(change =>
    momentAt(change.note, tellChange(perspective, change)),
  ),
  ...firstCopiesOf(perspective).flatMap(copy => momentAt(copy, tellCopy(perspective, copy))),
]
