import type { NodeId } from '../kernel/ids.ts'
import type { TraceCause, TraceEffect, TraceEvent } from '../kernel/trace.ts'
import { type CompiledNode, type CompiledSpec, compileSpec } from './compiled-spec.ts'
import { heapPush, heapReplaceFirst } from './queue.ts'
import type { SimSpec } from './spec.ts'
import type { NodeState, ScheduledEvent, World } from './world.ts'

/** A step processes a single event. It mutates `world`, and collects its `effects`. */
export interface StepContext {
  readonly spec: SimSpec
  readonly compiledSpec: CompiledSpec
  readonly world: World
  readonly effects: TraceEffect[]
}

export const createStepContext = (spec: SimSpec, world: World): StepContext => ({
  spec,
  compiledSpec: compileSpec(spec),
  world,
  effects: [],
})

export const endStep = (step: StepContext, cause: TraceCause): TraceEvent => {
  const { world } = step
  // Postponing a timer does not reorder the queue, so make sure that the first entry is really the next event to run.
  refreshQueueHead(step)
  return { index: world.nextIndex++, atUs: world.nowUs, cause, effects: step.effects }
}

export const compiledNodeOf = (step: StepContext, id: NodeId): CompiledNode => {
  const compiledNode = step.compiledSpec.nodes.get(id)
  if (compiledNode === undefined) throw new Error(`no node ${id} in this run`)
  return compiledNode
}

export const nodeStateOf = (step: StepContext, id: NodeId): NodeState => {
  const node = step.world.nodes[id]
  if (node === undefined) throw new Error(`no node ${id} in this run`)
  return node
}

/** `us` is global simulation time. The event runs after those already queued for that time. */
export const scheduleEvent = (step: StepContext, us: number, event: ScheduledEvent): void =>
  heapPush(step.world.queue, { us, seq: step.world.nextSeq++, event })

/**
 * Makes sure that the head of the queue is really the next event to run, by postponing any head entry that is not due
 * at its queued time. Entries are postponed only here, so that a timer keeps a single entry however often it is reset.
 * Three kinds of entry need postponing:
 * - a timer that has been reset to a later time;
 * - a timer that must wait because its node is busy with earlier events;
 * - a `wake` entry (a node's turn to handle its inbox) whose node has become busy again.
 */
const refreshQueueHead = (step: StepContext): void => {
  for (;;) {
    const first = step.world.queue[0]
    if (first === undefined || (first.event.type !== 'timer' && first.event.type !== 'wake')) return
    const { event } = first
    const node = step.world.nodes[event.node]
    if (node === undefined) throw new Error(`no node ${event.node} in this run`)
    if (event.type === 'wake') {
      if (node.busyUntilUs <= first.us) return
      heapReplaceFirst(step.world.queue, { ...first, us: node.busyUntilUs })
      continue
    }
    const timer = node.timers.find(pending => pending.name === event.timer)
    if (timer === undefined) throw new Error(`the queue holds a timer that ${event.node} does not have: ${event.timer}`)
    const us = Math.max(timer.firesUs, node.busyUntilUs)
    if (Number.isNaN(us)) throw new Error(`the timer ${event.timer} of ${event.node} has no time`)
    if (us === first.us && timer.seq === first.seq) return
    const isDelayed = us > timer.firesUs && first.us <= timer.firesUs
    heapReplaceFirst(step.world.queue, {
      us,
      seq: isDelayed ? renumberTimer(step, event.node, event.timer) : timer.seq,
      event,
    })
  }
}

/**
 * Ties in time are broken by `seq`, so a timer that has waited for its node's CPU fires after the events already queued
 * for that moment, such as a waiting message.
 */
const renumberTimer = (step: StepContext, id: NodeId, name: string): number => {
  const seq = step.world.nextSeq++
  for (const timer of nodeStateOf(step, id).timers) if (timer.name === name) timer.seq = seq
  return seq
}
