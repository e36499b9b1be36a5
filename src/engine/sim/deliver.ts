import { assertNever } from '../kernel/assert-never.ts'
import type { NodeId } from '../kernel/ids.ts'
import { copyJson, type Json } from '../kernel/json.ts'
import type { TraceCause } from '../kernel/trace.ts'
import { monotonicToSimulationUs } from './clock.ts'
import { sampleBernoulli, transmit } from './network.ts'
import { handleNodeEvent, mustWaitInInbox, resumeNode, scheduleWake, startNode } from './node.ts'
import { recordCompletion } from './operations.ts'
import { RANDOM_STREAM_IDS, randomSubstreamIdOf } from './random.ts'
import { compiledNodeOf, nodeStateOf, type StepContext } from './step.ts'
import type { Envelope, InboxItem, NodeState, ScheduledEvent } from './world.ts'

export const dispatchEvent = (step: StepContext, due: ScheduledEvent): TraceCause => {
  switch (due.type) {
    case 'start':
      startNode(step, due.node, due)
      return due
    case 'deliver':
      return receiveMessage(step, due.node, due.envelope)
    case 'timer':
      return fireTimer(step, due.node, due.timer)
    case 'synced':
      return finishSync(step, due.node, due.disk)
    case 'resume':
      // The trace shows the end of a timed pause just like a `resume` action.
      resumeNode(step, due.node)
      return { type: 'act', kind: 'resume', label: `${due.node} resumes`, nodes: [due.node], links: [], messages: [] }
    case 'wake':
      return handleNextInInbox(step, due.node)
    case 'deadline':
      recordCompletion(step, due.node, due.op, { outcome: 'unknown', reason: 'no answer in time' })
      return due
    default:
      return assertNever(due)
  }
}

const fireTimer = (step: StepContext, id: NodeId, timer: string): TraceCause => {
  const { timers, clock } = nodeStateOf(step, id)
  const at = timers.findIndex(pending => pending.name === timer)
  const lateUs = step.world.nowUs - monotonicToSimulationUs(clock, timers[at]!.dueMonotonicUs)
  timers.splice(at, 1)
  handleNodeEvent(step, id, lateUs > 0 ? { type: 'timer', timer, lateUs } : { type: 'timer', timer })
  return { type: 'timer', node: id, timer }
}

const receiveMessage = (step: StepContext, id: NodeId, envelope: Envelope): TraceCause => {
  const { record } = envelope
  const node = nodeStateOf(step, id)
  const lossReason = lossAtReceiver(step, node, envelope)
  if (lossReason !== undefined) {
    step.effects.push({ type: 'lost', message: record, reason: lossReason })
    const refusal = node.refuses && node.status === 'down' ? step.spec.refusalOf?.(envelope.content) : undefined
    if (refusal !== undefined) transmit(step, id, record.from, refusal, 0)
    return { type: 'arrive', node: id, message: record }
  }
  if (mustWaitInInbox(step.world, node)) {
    addToInbox(step, id, node, { type: 'message', envelope })
    return { type: 'arrive', node: id, message: record }
  }
  return deliver(step, id, envelope)
}

const lossAtReceiver = (step: StepContext, node: NodeState, { record }: Envelope) => {
  if (node.status === 'down') return 'receiver-down'
  const probability = node.receiveOmissionProbability
  if (probability > 0 && record.from !== record.to) {
    if (sampleBernoulli(step, RANDOM_STREAM_IDS.receiveOmission, randomSubstreamIdOf(record.id), 0, probability))
      return 'receive-omission'
  }
  if (!mustWaitInInbox(step.world, node)) return undefined
  const waiting = node.inbox.filter(item => item.type === 'message').length
  return waiting >= compiledNodeOf(step, record.to).spec.inboxLimit ? 'queue-full' : undefined
}

const deliver = (step: StepContext, id: NodeId, { record, content }: Envelope): TraceCause => {
  // The protocol may mutate and keep `content`, because it was copied when the message was sent.
  handleNodeEvent(step, id, { type: 'message', from: record.from, message: content }, record.info.costUs)
  return { type: 'deliver', node: id, message: record }
}

export const addToInbox = (step: StepContext, id: NodeId, node: NodeState, item: InboxItem): void => {
  const wasEmpty = node.inbox.length === 0
  node.inbox.push(item)
  if (wasEmpty && node.status === 'up') scheduleWake(step, id, node)
}

const finishSync = (step: StepContext, id: NodeId, disk: Json): TraceCause => {
  const node = nodeStateOf(step, id)
  if (!compiledNodeOf(step, id).instantDisk) node.durableDisk = disk
  if (mustWaitInInbox(step.world, node)) addToInbox(step, id, node, { type: 'synced' })
  else handleNodeEvent(step, id, { type: 'synced' })
  return { type: 'synced', node: id }
}

const handleNextInInbox = (step: StepContext, id: NodeId): TraceCause => {
  const node = nodeStateOf(step, id)
  const item = node.inbox.shift()
  if (item === undefined) throw new Error(`${id} woke for an empty inbox`)
  const cause = handleInboxItem(step, id, item)
  if (node.inbox.length > 0) scheduleWake(step, id, node)
  return cause
}

const handleInboxItem = (step: StepContext, id: NodeId, item: InboxItem): TraceCause => {
  switch (item.type) {
    case 'message':
      return deliver(step, id, item.envelope)
    case 'request':
      handleNodeEvent(step, id, { type: 'request', request: copyJson(item.request) })
      return { type: 'invoke', node: id, request: item.request, waited: true }
    case 'configured':
      handleNodeEvent(step, id, { type: 'configured', config: copyJson(item.config) })
      return {
        type: 'act',
        kind: 'configure',
        label: `${id} takes up its new configuration`,
        nodes: [id],
        links: [],
        messages: [],
      }
    case 'synced':
      handleNodeEvent(step, id, { type: 'synced' })
      return { type: 'synced', node: id, waited: true }
    default:
      return assertNever(item)
  }
}
