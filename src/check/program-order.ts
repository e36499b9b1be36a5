import type { History, Operation } from '../kernel/operation.ts'

/**
 * One client's completed operations in program order, divided into overlap groups. Each group finished before the next
 * started. Most groups hold a single operation, but a client may invoke an operation before an earlier one has
 * returned. If A overlaps B in time, and B overlaps C, then all three form one group.
 */
export type ClientProgram = readonly (readonly Operation[])[]

/** An operation without a response, and its place in its client's program order. */
export interface IndeterminateOperation {
  readonly op: Operation
  /** The client's number, which is its index in `ProgramOrder.programs`. */
  readonly client: number
  /** How many of the client's overlap groups had finished when this operation was invoked. */
  readonly precedingOverlapGroups: number
}

/**
 * A history arranged by client. `programs` has each client's operations with a response, and `indeterminate` has all
 * the others. Nothing is filtered out: each checker must drop the operations that constrain nothing.
 */
export interface ProgramOrder {
  readonly programs: readonly ClientProgram[]
  readonly indeterminate: readonly IndeterminateOperation[]
}

/**
 * Derives each client's program order. An operation without a response comes after whatever its client had finished
 * before. No operation comes after it, because it may take effect at any later time, even after operations that its
 * client invoked later.
 */
export const programOrderOf = (history: History): ProgramOrder => {
  const clients = new Map<string, Operation[]>()
  for (const op of history) {
    const operations = clients.get(op.client)
    if (operations) operations.push(op)
    else clients.set(op.client, [op])
  }
  const programs: Operation[][][] = []
  const indeterminate: IndeterminateOperation[] = []
  for (const [client, operations] of [...clients.values()].entries()) {
    const overlapGroups: Operation[][] = []
    let finishedUs = Number.NEGATIVE_INFINITY
    for (const op of [...operations].sort((a, b) => a.invokedUs - b.invokedUs)) {
      const isIdle = op.invokedUs >= finishedUs
      if (op.outcome === 'unknown') {
        indeterminate.push({
          op,
          client,
          precedingOverlapGroups: isIdle ? overlapGroups.length : overlapGroups.length - 1,
        })
        continue
      }
      if (isIdle) overlapGroups.push([op])
      else overlapGroups.at(-1)?.push(op)
      finishedUs = Math.max(finishedUs, op.returnedUs ?? Number.POSITIVE_INFINITY)
    }
    programs.push(overlapGroups)
  }
  return { programs, indeterminate }
}
