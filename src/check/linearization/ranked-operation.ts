import type { History, Operation } from '../../kernel/operation.ts'
import { hasResponse } from '../../kernel/operation.ts'
import type { ObjectModel, ObjectTransition } from '../model.ts'

/**
 * An operation whose times have been replaced with ranks. A rank is a position in the list of all invocations and
 * responses on one object, sorted by time.
 */
export interface RankedOperation {
  readonly op: Operation
  readonly transition: ObjectTransition
  readonly invocationRank: number
  /**
   * The position of the response among the object's invocations and responses. Infinity if there was no response: the
   * operation may then take effect at any time after its invocation, or never.
   */
  readonly responseRank: number
}

interface Endpoint {
  readonly op: Operation
  readonly transition: ObjectTransition
  readonly atUs: number
  readonly side: 'invocation' | 'response'
}

/**
 * Replaces the times of one object's operations with ranks: it sorts all invocations and responses by time, and numbers
 * them 0, 1, 2 and so on. Returns the operations in order of invocation. Those that neither change nor reveal the
 * state, such as reads without a response, are left out.
 *
 * When times are equal, invocations rank before responses. So one operation precedes another only if it returned
 * strictly before the other was invoked.
 */
export const rankOperations = (operations: History, model: ObjectModel): readonly RankedOperation[] => {
  const endpoints: Endpoint[] = []
  for (const op of operations) {
    const transition = model.transitionOf(op)
    if (transition === undefined || (transition.isReadOnly && !hasResponse(op))) continue
    endpoints.push({ op, transition, atUs: op.invokedUs, side: 'invocation' })
    if (hasResponse(op))
      endpoints.push({ op, transition, atUs: op.returnedUs ?? Number.POSITIVE_INFINITY, side: 'response' })
  }
  endpoints.sort((a, b) =>
    a.atUs === b.atUs ? (a.side === b.side ? 0 : a.side === 'invocation' ? -1 : 1) : a.atUs - b.atUs,
  )
  const responseRanks = new Map<Operation, number>()
  for (const [rank, endpoint] of endpoints.entries())
    if (endpoint.side === 'response') responseRanks.set(endpoint.op, rank)
  const rankedOps: RankedOperation[] = []
  for (const [rank, { op, transition, side }] of endpoints.entries()) {
    if (side === 'invocation')
      rankedOps.push({
        op,
        transition,
        invocationRank: rank,
        responseRank: responseRanks.get(op) ?? Number.POSITIVE_INFINITY,
      })
  }
  return rankedOps
}
