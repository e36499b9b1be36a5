import { type NodeId, type RequestId, requestId } from '../kernel/ids.ts'
import { copyJson } from '../kernel/json.ts'
import type { ClientRequest, Completion, Operation } from '../kernel/operation.ts'
import { removeAt } from './queue.ts'
import { nodeOf, type Step, schedule } from './step.ts'

/** Opens an operation in the history and starts the wait for its answer. */
export const openOperation = (step: Step, client: NodeId, asked: Omit<ClientRequest, 'id'>): ClientRequest => {
  const { world, spec } = step
  const id = requestId(client, ++nodeOf(step, client).requests)
  const { kind, key } = asked
  const operation: Operation = {
    id,
    client,
    kind,
    key,
    input: copyJson(asked.input),
    output: null,
    outcome: 'unknown',
    invokedUs: world.nowUs,
    returnedUs: null,
    gaveUpUs: null,
  }
  world.history.push(operation)
  schedule(step, world.nowUs + spec.deadlineUs, { type: 'deadline', node: client, op: id })
  return { id, kind, key, input: copyJson(asked.input) }
}

/** Closes an operation of this client. One that is closed stays as it is: the client has its answer, or gave up. */
export const closeOperation = (step: Step, client: NodeId, id: RequestId, result: Completion): void => {
  const { world } = step
  const at = world.history.findLastIndex(operation => operation.id === id)
  const open = world.history[at]
  if (open === undefined || open.client !== client || open.outcome !== 'unknown' || open.gaveUpUs !== null) return
  const operation = answered(open, copyJson(result), world.nowUs)
  world.history[at] = operation
  const deadline = world.queue.findIndex(({ due }) => due.type === 'deadline' && due.op === id)
  if (deadline >= 0) removeAt(world.queue, deadline)
  const { outcome, output, reason } = operation
  step.effects.push({
    type: 'completed',
    node: client,
    op: id,
    outcome,
    output,
    ...(reason === undefined ? {} : { reason }),
  })
}

const answered = (open: Operation, result: Completion, nowUs: number): Operation => {
  const { id, client, kind, key, input, output, outcome, invokedUs } = open
  const asked = { id, client, kind, key, input, output, outcome, invokedUs, returnedUs: null }
  return Object.assign(asked, result, result.outcome === 'unknown' ? { gaveUpUs: nowUs } : { returnedUs: nowUs })
}
