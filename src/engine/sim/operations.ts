import { createRequestId, type NodeId, type RequestId } from '../kernel/ids.ts'
import { copyJson, type JsonObject } from '../kernel/json.ts'
import { type ClientRequest, isAwaitingReply, type Operation, type OperationCompletion } from '../kernel/operation.ts'
import { heapRemoveAt } from './queue.ts'
import type { NodeSpec } from './spec.ts'
import { nodeStateOf, type StepContext, scheduleEvent } from './step.ts'
import type { World } from './world.ts'

export const requestMadeBy = (
  { id, protocol, config }: NodeSpec,
  world: World,
  request: Omit<ClientRequest, 'id'>,
): Omit<ClientRequest, 'id'> =>
  protocol.rewriteRequest?.(request, (world.nodes[id]?.config ?? config) as JsonObject) ?? request

export const recordInvocation = (
  step: StepContext,
  node: NodeSpec,
  asked: Omit<ClientRequest, 'id'>,
): ClientRequest => {
  const { world, spec } = step
  const client = node.id
  const request = requestMadeBy(node, world, asked)
  const id = createRequestId(client, ++nodeStateOf(step, client).invocationCount)
  const { kind, key } = request
  const operation: Operation = {
    id,
    client,
    kind,
    key,
    input: copyJson(request.input),
    output: null,
    outcome: 'unknown',
    invokedUs: world.nowUs,
    returnedUs: null,
    gaveUpUs: null,
    ...(request !== asked && { askedAs: { kind: asked.kind, input: copyJson(asked.input) } }),
  }
  world.history.push(operation)
  scheduleEvent(step, world.nowUs + spec.deadlineUs, { type: 'deadline', node: client, op: id })
  return { id, kind, key, input: copyJson(request.input) }
}

/** Does nothing if the operation is another client's, or if the client already has its reply or has given up. */
export const recordCompletion = (
  step: StepContext,
  client: NodeId,
  id: RequestId,
  result: OperationCompletion,
): void => {
  const { world } = step
  const at = world.history.findLastIndex(operation => operation.id === id)
  const open = world.history[at]
  if (open === undefined || open.client !== client || !isAwaitingReply(open)) return
  const operation = withResult(open, copyJson(result), world.nowUs)
  world.history[at] = operation
  const deadline = world.queue.findIndex(({ event }) => event.type === 'deadline' && event.op === id)
  if (deadline >= 0) heapRemoveAt(world.queue, deadline)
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

const withResult = (open: Operation, result: OperationCompletion, nowUs: number): Operation => {
  const { id, client, kind, key, input, output, outcome, invokedUs, askedAs } = open
  const operation = {
    id,
    client,
    kind,
    key,
    input,
    output,
    outcome,
    invokedUs,
    returnedUs: null,
    ...(askedAs && { askedAs }),
  }
  return Object.assign(operation, result, result.outcome === 'unknown' ? { gaveUpUs: nowUs } : { returnedUs: nowUs })
}
