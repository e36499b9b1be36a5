import type { History, Operation } from '../../kernel/operation.ts'
import { isAnswered } from '../../kernel/operation.ts'
import type { ModelStep, ObjectModel } from '../model.ts'

/**
 * An operation as the linearizability search sees it. `invoked` and `returned` are ranks: positions among the calls and
 * answers of one object, in order of time.
 */
export interface SearchEntry {
  readonly op: Operation
  readonly step: ModelStep
  readonly invoked: number
  /**
   * The rank of the answer, or Infinity if none came, in which case the operation may take effect at any later time or
   * never.
   */
  readonly returned: number
}

interface Endpoint {
  readonly op: Operation
  readonly step: ModelStep
  readonly atUs: number
  readonly side: 'call' | 'answer'
}

/**
 * Makes the search's entries, in order of their calls, from those operations of one object that constrain its order.
 * Calls come before answers at the same moment, so one operation precedes another only if it returned strictly before
 * the other was invoked. An unanswered read-only operation constrains nothing and is left out.
 */
export const searchEntriesOf = (operations: History, model: ObjectModel): readonly SearchEntry[] => {
  const endpoints: Endpoint[] = []
  for (const op of operations) {
    const step = model.step(op)
    if (step === undefined || (step.isReadOnly && !isAnswered(op))) continue
    endpoints.push({ op, step, atUs: op.invokedUs, side: 'call' })
    if (isAnswered(op)) endpoints.push({ op, step, atUs: op.returnedUs ?? Number.POSITIVE_INFINITY, side: 'answer' })
  }
  endpoints.sort((a, b) => (a.atUs === b.atUs ? (a.side === b.side ? 0 : a.side === 'call' ? -1 : 1) : a.atUs - b.atUs))
  const answers = new Map<Operation, number>()
  for (const [rank, endpoint] of endpoints.entries()) if (endpoint.side === 'answer') answers.set(endpoint.op, rank)
  const entries: SearchEntry[] = []
  for (const [rank, { op, step, side }] of endpoints.entries()) {
    if (side === 'call')
      entries.push({ op, step, invoked: rank, returned: answers.get(op) ?? Number.POSITIVE_INFINITY })
  }
  return entries
}
