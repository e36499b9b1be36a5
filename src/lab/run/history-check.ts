import { checkCausal } from '../../check/causal.ts'
import {
  type IncrementalCheckState,
  updateIncrementalCheck,
  verdictOfIncrementalCheck,
} from '../../check/incremental.ts'
import { checkLinearizable } from '../../check/linearizable.ts'
import { type ObjectModel, objectModels } from '../../check/model.ts'
import { checkSequential } from '../../check/sequential.ts'
import { checkSessionGuarantee } from '../../check/sessions.ts'
import { inferObjectModel } from '../../check/subhistory.ts'
import type { ConsistencyModelName, ConsistencyVerdict } from '../../check/verdict.ts'
import { assertNever } from '../../kernel/assert-never.ts'
import type { History } from '../../kernel/operation.ts'
import type { TraceEvent } from '../../kernel/trace.ts'
import type { Lab } from '../definition/lab.ts'

/** The sequential specification of the lab's object, such as a register, starting from the lab's initial value. */
export const objectModelOfLab = ({ model: name, initial }: Lab): ObjectModel => {
  const model = objectModels[name]
  return initial === null ? model : { ...model, init: () => model.init(initial) }
}

const supportsHistory = (model: ObjectModel, history: History): boolean =>
  history.every(op => model.kinds.includes(op.kind))

/**
 * Checks the whole `history` of a run of `lab` against a consistency model. `budget` limits the steps of the
 * linearizability and sequential checkers. If `shouldFindCounterexample` is false, the linearizability checker saves
 * time by not searching for the operations that prove a violation.
 *
 * The history is checked against the lab's object model, such as a register. If that model does not support all of the
 * operations, another one is inferred from the history.
 */
export const checkRunHistory = (
  consistency: ConsistencyModelName,
  history: History,
  lab: Lab,
  budget: number,
  shouldFindCounterexample = true,
): ConsistencyVerdict => {
  const labModel = objectModels[lab.model]
  const model = supportsHistory(labModel, history) ? labModel : (inferObjectModel(history) ?? labModel)
  const initialState = lab.initial === null ? {} : { initial: lab.initial }
  switch (consistency) {
    case 'linearizable':
      return checkLinearizable(history, model, {
        ...initialState,
        budget,
        findsCounterexample: shouldFindCounterexample,
      })
    case 'sequential':
      return checkSequential(history, model, { ...initialState, budget })
    case 'causal':
      return checkCausal(history, model, initialState)
    case 'read-your-writes':
    case 'monotonic-reads':
    case 'monotonic-writes':
    case 'writes-follow-reads':
      return lab.initial === null
        ? checkSessionGuarantee(history, model, consistency)
        : checkSessionGuarantee(history, model, consistency, lab.initial)
    default:
      return assertNever(consistency)
  }
}

/** A run's state of the incremental checker (check/incremental.ts). Null if the checker is off or has given up. */
export type LinearizabilityCheckState = IncrementalCheckState | null

/**
 * Returns the state of the incremental linearizability checker after `event`. Once a client invokes an operation that
 * the lab's object model does not support, the state is null for the rest of the run.
 */
export const linearizabilityCheckStateAfterEvent = (
  check: LinearizabilityCheckState,
  event: TraceEvent,
  history: History,
  lab: Lab,
): LinearizabilityCheckState => {
  if (check === null) return null
  if (event.cause.type === 'invoke' && !objectModels[lab.model].kinds.includes(event.cause.request.kind)) return null
  return updateIncrementalCheck(check, event, { history }, objectModelOfLab(lab))
}

/**
 * The incremental checker's verdict on the run so far. Null if it is off, has given up or is undecided; the caller must
 * then use `checkRunHistory`.
 */
export const incrementalLinearizabilityVerdict = (
  check: LinearizabilityCheckState,
  history: History,
  lab: Lab,
): ConsistencyVerdict | null => {
  if (check === null) return null
  const verdict = verdictOfIncrementalCheck(check, history, objectModelOfLab(lab))
  return verdict.answer === 'unknown' ? null : verdict
}
