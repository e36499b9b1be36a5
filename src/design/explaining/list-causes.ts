// Why a list lacks an item, or a stock was oversold.
import { hasNoPrimary, type Machine } from '../reading/parts.ts'
import { stepsThat } from '../reading/plan.ts'
import type { ListStep, Step } from '../reading/steps.ts'
import { staysUndone } from '../running/holdings.ts'
import { copiesOf } from '../running/records.ts'
import type { DesignRun } from '../running/run-scenario.ts'
import { callsFor, hasWorked, type RequestTrace, type Span, wasDue } from '../running/spans.ts'
import type { Diagnosis } from './diagnosis.ts'
import { causeOfGap, causeOfLostWrite, causeOfUndoing } from './missing-effects.ts'

/** Whether a lost item was erased by another request's write of the whole list. */
export const isOverwrite = ({ mechanism }: Diagnosis): boolean =>
  mechanism === 'lost-update' || mechanism === 'last-write-wins'

/** Of all the writes that lacked a request's item, the one that replaced the list in which it stood. */
export const overwriterOf = (
  run: DesignRun,
  victim: RequestTrace,
  step: Step,
  machine: Machine,
): RequestTrace | undefined => {
  const storedIndexesOf = (trace: RequestTrace): readonly number[] =>
    copiesOf(trace, step).flatMap(copy => (copy.machine === machine ? copy.index : []))
  const isWithoutItem = ({ call: { kind, key, input } }: Span): boolean =>
    kind === 'write' && key === step.name && Array.isArray(input) && !input.includes(victim.op.id)
  const lacking = [...run.traces.values()]
    .filter(other => other !== victim && other.spans.some(isWithoutItem))
    .flatMap(other => storedIndexesOf(other).map(index => ({ other, index })))
    .sort((a, b) => a.index - b.index)
  const ownIndex = storedIndexesOf(victim).at(-1) ?? Infinity
  const storedLater = lacking.find(({ index }) => index > ownIndex)
  // A machine without a primary ignores a write that is older than what it has, so the winner may have come first.
  const concurrent = lacking.findLast(({ other }) => other.sent.index < (victim.ended?.index ?? 0))
  return (storedLater ?? concurrent ?? lacking[0])?.other
}

const stepsLike = ({ request }: RequestTrace, step: Step): readonly Step[] =>
  request.allSteps.filter(({ action, name }) => action === step.action && name === step.name)

const causeIfUndone = (run: DesignRun, trace: RequestTrace, step: Step): Diagnosis | undefined => {
  const undone = stepsLike(trace, step).find(each => staysUndone(run, trace, each))
  return undone && causeOfUndoing(run, { trace, step: undone })
}

const isReadAndWrittenBack = ({ plan }: DesignRun, { action, name }: ListStep): boolean =>
  stepsThat(plan, action, name).some(({ atomic }) => !atomic)

export const causeOfLostItem = (run: DesignRun, trace: RequestTrace, step: ListStep): Diagnosis => {
  const part = step.at
  const calls = stepsLike(trace, step).flatMap(add => callsFor(trace, add))
  const wasAdded = calls.some(span => span.call.kind !== 'read' && hasWorked(span))
  const cause =
    causeIfUndone(run, trace, step) ??
    (wasAdded ? causeOfLostWrite(run, trace, step) : causeOfGap(run, { trace, step }))
  if (cause) return cause
  if (part.replication === 'split') return { mechanism: 'never-copied', part }
  if (!part.merges && hasNoPrimary(part) && !step.atomic) return { mechanism: 'last-write-wins', part }
  return { mechanism: !part.merges && isReadAndWrittenBack(run, step) ? 'lost-update' : 'write-missing', part }
}

/** `rival` is the request that was sold the same item. Without one, the request was confirmed without getting any. */
export const causeOfOversale = (
  run: DesignRun,
  trace: RequestTrace,
  step: ListStep,
  rival?: RequestTrace,
): Diagnosis => {
  const part = step.at
  const undoing = causeIfUndone(run, trace, step) ?? (rival && causeIfUndone(run, rival, step))
  if (undoing) return undoing
  if (rival === undefined) {
    const takes = stepsLike(trace, step)
    if (takes.some(({ isAwaited }) => !isAwaited)) return { mechanism: 'confirmed-too-early', part }
    return causeOfGap(run, { trace, step: takes.find(take => wasDue(trace, take)) ?? step })
  }
  const loss = causeOfLostWrite(run, rival, step) ?? causeOfLostWrite(run, trace, step)
  if (loss) return loss
  if (part.replication === 'multi-primary') return { mechanism: 'independent-copies', part }
  if (part.replication === 'leaderless') return { mechanism: 'quorum-race', part }
  return { mechanism: isReadAndWrittenBack(run, step) ? 'check-then-act' : 'write-missing', part }
}
