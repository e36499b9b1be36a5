import { groupBy } from '../kernel/group-by.ts'
import type { History, Operation } from '../kernel/operation.ts'

/**
 * Operations of one client that overlap in time, in order of invocation. Most groups hold a single operation, but a
 * client may invoke an operation before an earlier one has returned. If A overlaps B, and B overlaps C, then all three
 * form one group. So each of a client's groups finishes before the next one starts.
 */
export type OverlapGroup = readonly Operation[]

export interface IndeterminateOperation {
  readonly op: Operation
  /** An index into `ProgramOrder.programs`. */
  readonly clientIndex: number
  /** How many of the client's groups had finished when `op` was invoked. */
  readonly precedingGroupCount: number
}

/** The order in which each client issued its operations. */
export interface ProgramOrder {
  /** For each client, the operations that succeeded or failed. */
  readonly programs: readonly (readonly OverlapGroup[])[]
  readonly indeterminate: readonly IndeterminateOperation[]
}

/**
 * An operation without a response comes after the groups that had finished when it was invoked. Nothing comes after
 * that operation, because it may take effect at any later time.
 */
export const programOrderOf = (history: History): ProgramOrder => {
  const clients = groupBy(history, op => op.client)
  const programs: Operation[][][] = []
  const indeterminate: IndeterminateOperation[] = []
  for (const [client, operations] of [...clients.values()].entries()) {
    const overlapGroups: Operation[][] = []
    let finishedUs = Number.NEGATIVE_INFINITY
    for (const op of [...operations].sort((a, b) => a.invokedUs - b.invokedUs)) {
      const hasLastGroupFinished = op.invokedUs >= finishedUs
      if (op.outcome === 'unknown') {
        indeterminate.push({
          op,
          clientIndex: client,
          precedingGroupCount: hasLastGroupFinished ? overlapGroups.length : overlapGroups.length - 1,
        })
        continue
      }
      if (hasLastGroupFinished) overlapGroups.push([op])
      else overlapGroups.at(-1)?.push(op)
      finishedUs = Math.max(finishedUs, op.returnedUs ?? Number.POSITIVE_INFINITY)
    }
    programs.push(overlapGroups)
  }
  return { programs, indeterminate }
}
