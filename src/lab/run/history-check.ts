import { checkCausal } from '../../check/causal.ts'
import {
  INITIAL_INCREMENTAL_CHECK_STATE,
  type IncrementalCheckState,
  incrementalVerdict,
  updateIncrementalCheck,
} from '../../check/incremental.ts'
import { checkLinearizable } from '../../check/linearizable.ts'
import { type ObjectModel, objectModels } from '../../check/model.ts'
import { checkSequential } from '../../check/sequential.ts'
import { checkSession } from '../../check/sessions.ts'
import { inferModel } from '../../check/subhistory.ts'
import type { Consistency, Verdict } from '../../check/verdict.ts'
import { assertNever } from '../../kernel/assert-never.ts'
import type { History } from '../../kernel/operation.ts'
import type { TraceEvent } from '../../kernel/trace.ts'
import type { Lab } from '../definition/lab.ts'

/**
 * The sequential specification of the object that the lab's clients use, such as a register, starting from the lab's
 * initial value.
 */
export const modelOfLab = ({ model: name, initial }: Lab): ObjectModel => {
  const model = objectModels[name]
  return initial === null ? model : { ...model, init: () => model.init(initial) }
}

const supportsHistory = (model: ObjectModel, history: History): boolean =>
  history.every(op => model.kinds.includes(op.kind))

/**
 * Checks a whole history at once against a consistency model. `budget` limits the steps of the linearizability and
 * sequential checkers. With `evidence` false, the linearizability checker skips the search for the operations that show
 * a violation, which is faster. If the history has kinds of operation that the lab's object model (such as a register)
 * lacks, the model is inferred from the history.
 */
export const checkRunHistory = (
  consistency: Consistency,
  history: History,
  lab: Lab,
  budget: number,
  evidence = true,
): Verdict => {
  const labModel = objectModels[lab.model]
  const model = supportsHistory(labModel, history) ? labModel : (inferModel(history) ?? labModel)
  const initialState = lab.initial === null ? {} : { initial: lab.initial }
  switch (consistency) {
    case 'linearizable':
      return checkLinearizable(history, model, { ...initialState, budget, evidence })
    case 'sequential':
      return checkSequential(history, model, { ...initialState, budget })
    case 'causal':
      return checkCausal(history, model, initialState)
    case 'read-your-writes':
    case 'monotonic-reads':
    case 'monotonic-writes':
    case 'writes-follow-reads':
      return lab.initial === null
        ? checkSession(history, model, consistency)
        : checkSession(history, model, consistency, lab.initial)
    default:
      return assertNever(consistency)
  }
}

/**
 * The state of the linearizability check that is updated after each event. Null if the check is off, or has given up
 * because a client invoked a kind of operation that the lab's object model lacks.
 */
export type LinearizabilityCheck = IncrementalCheckState | null

export const INITIAL_LINEARIZABILITY_CHECK: LinearizabilityCheck = INITIAL_INCREMENTAL_CHECK_STATE

/**
 * Returns the state of the incremental linearizability check after one more event. Null means that the check is off, or
 * has been abandoned because the lab's object model lacks an invoked kind of operation.
 */
export const updateLinearizabilityCheck = (
  check: LinearizabilityCheck,
  event: TraceEvent,
  history: History,
  lab: Lab,
): LinearizabilityCheck => {
  if (check === null) return null
  if (event.cause.type === 'invoke' && !objectModels[lab.model].kinds.includes(event.cause.request.kind)) return null
  return updateIncrementalCheck(check, event, { history }, modelOfLab(lab))
}

/**
 * The verdict of the incremental linearizability check. Null if the check is off or cannot decide, in which case the
 * caller must use `checkRunHistory`.
 */
export const incrementalVerdictOf = (check: LinearizabilityCheck, history: History, lab: Lab): Verdict | null => {
  if (check === null) return null
  const verdict = incrementalVerdict(check, history, modelOfLab(lab))
  return verdict.answer === 'unknown' ? null : verdict
}
