// Under which ids a request stores its records, and on which machines.

import type { JsonObject } from '#/engine/kernel/json.ts'
import { NOTE_TEXTS } from '#/engine/kernel/trace-texts.ts'
import { handoverIn } from '#/engine/protocols/services/app-state.ts'
import { idInKey, nameInKey, undoNameOf } from '#/engine/protocols/services/record-key.ts'
import type { Step } from '../reading/steps.ts'
import { answerOf, type RequestTrace, type Span, type SpanNote } from './spans.ts'

/** The ids under which a call was made: those in the keys of its records, or the one that it hands over. */
export const idsInCall = ({ call }: Pick<Span, 'call'>): readonly string[] => {
  const handover = handoverIn(call.input)
  if (handover) return handover.id ? [handover.id] : []
  const keys = call.kind === 'txn' ? (call.input as readonly JsonObject[]).map(({ key }) => String(key)) : [call.key]
  return keys.flatMap(key => idInKey(key) ?? [])
}

/** One note for each time that a machine stored what the request wrote in this step. */
export const copiesOf = (trace: RequestTrace, { name, target }: Pick<Step, 'name' | 'target'>): readonly SpanNote[] =>
  trace.notes.filter(
    ({ text, machine, data }) => text === NOTE_TEXTS.applied && machine.part === target && nameInKey(data.key) === name,
  )

/** The steps that a call for this step carries: the members of a commit, or else the step itself. */
export const membersOf = (step: Step): readonly Step[] => (step.action === 'commit' ? step.steps : [step])

/** A machine of a database or a provider applied a step of a request, or rolled it back. */
export interface StoreChange {
  readonly kind: 'applied' | 'rolled-back'
  readonly note: SpanNote
  readonly step: Step
  readonly call: Span
}

const storedNameOf = ({ name, undoes, action }: Step): string =>
  undoes && action === 'call' ? undoNameOf(undoes.called, name) : name

/** The calls that could have led to a note about a key, each with the step that writes that key. */
const possibleWritersOf = ({ spans }: RequestTrace, { machine, index, data }: SpanNote) =>
  spans.flatMap(call => {
    const hasReached = call.to.part === machine.part && call.started !== null && call.started.index <= index
    const isWrite = call.call.kind !== 'read' && call.from.part.kind !== 'relay' && answerOf(call) !== 'failed'
    if (!hasReached || !isWrite || call.step === null) return []
    const step = membersOf(call.step).find(each => storedNameOf(each) === nameInKey(data.key))
    return step ? { call, step } : []
  })

/** The changes that these calls of a request made, in the order in which they happened. */
export const storeChangesOf = (trace: RequestTrace, calls: readonly Span[]): readonly StoreChange[] =>
  trace.notes.flatMap((note): StoreChange | [] => {
    if (note.text !== NOTE_TEXTS.applied && note.text !== NOTE_TEXTS.rolledBack) return []
    const writers = possibleWritersOf(trace, note)
    // A replica's note belongs to no call, so it counts for the latest one that could have led to it.
    const writer = writers.find(({ call }) => call.notes.includes(note)) ?? writers.at(-1)
    const kind = note.text === NOTE_TEXTS.applied ? 'applied' : 'rolled-back'
    return writer && calls.includes(writer.call) ? { ...writer, kind, note } : []
  })
