import type { NodeId } from '../kernel/ids.ts'
import type { TimerRange } from '../kernel/protocol.ts'
import { monotonicUs, realTimeOf } from './clock.ts'
import { draw, streams } from './draw.ts'
import { push, removeAll, removeAt } from './queue.ts'
import { nodeOf, planOfNode, type Step } from './step.ts'
import type { NodeState, TimerState } from './world.ts'

/** Classes of timer names that share a count of draws, at each node. */
export const timerClasses = 32

/** A range in whole microseconds. One that is upside down or below zero is mended, not refused. */
const mended = (range: TimerRange): TimerRange => {
  const minUs = Math.max(0, Math.round(range.minUs))
  return { minUs, maxUs: Math.max(minUs, Math.round(range.maxUs)) }
}

/** The range of real time after which a timer fires on a clock of this rate. */
export const inRealTime = (range: TimerRange, ratePpm: number): TimerRange => {
  const { minUs, maxUs } = mended(range)
  const rate = 1 + ratePpm / 1e6
  return { minUs: Math.ceil(minUs / rate), maxUs: Math.ceil(maxUs / rate) }
}

/** Sets, or sets anew, a timer; the draw is the timer's own. */
export const setTimer = (step: Step, id: NodeId, name: string, range: TimerRange): void => {
  const { world } = step
  const node = nodeOf(step, id)
  const { minUs, maxUs } = mended(range)
  const span = maxUs - minUs
  const delayUs = span === 0 ? minUs : minUs + Math.floor(drawOf(step, id, node, name) * (span + 1))
  const dueUs = monotonicUs(node.clock, world.nowUs) + delayUs
  const firesUs = realTimeOf(node.clock, dueUs)
  const seq = world.nextSeq++
  const known = node.timers.find(timer => timer.name === name)
  if (known === undefined) {
    node.timers.push({ name, dueUs, firesUs, seq })
    push(step.world.queue, { us: firesUs, seq, due: { type: 'timer', node: id, timer: name } })
  } else {
    const sooner = firesUs < known.firesUs
    known.dueUs = dueUs
    known.firesUs = firesUs
    known.seq = seq
    if (sooner) hurry(step, id, known)
  }
  step.effects.push({ type: 'timer-set', node: id, timer: name, firesUs })
}

/** The entry of a timer that moved forward must not come after it; one that comes before is moved back in its time. */
const hurry = (step: Step, id: NodeId, timer: TimerState): void => {
  const at = entryOf(step, id, timer.name)
  const entry = step.world.queue[at]
  if (entry === undefined || entry.us <= timer.firesUs) return
  removeAt(step.world.queue, at)
  push(step.world.queue, { us: timer.firesUs, seq: timer.seq, due: entry.due })
}

const entryOf = (step: Step, id: NodeId, name: string): number =>
  step.world.queue.findIndex(({ due }) => due.type === 'timer' && due.timer === name && due.node === id)

/**
 * Names of timers can be without number (one a request), so draws are counted in a fixed number of classes of names: a name never
 * has the same draw twice, and the counts do not grow.
 */
const drawOf = (step: Step, id: NodeId, node: NodeState, name: string): number => {
  const subject = planOfNode(step, id).timerSubject(name)
  const kind = subject.lo % timerClasses
  const ordinal = (node.timerDraws[kind] ?? 0) + 1
  node.timerDraws[kind] = ordinal
  return draw(step.spec.seed, streams.timer, subject, ordinal)
}

export const cancelTimer = (step: Step, id: NodeId, name: string): void => {
  const { timers } = nodeOf(step, id)
  const at = timers.findIndex(timer => timer.name === name)
  if (at < 0) return
  timers.splice(at, 1)
  const entry = entryOf(step, id, name)
  if (entry >= 0) removeAt(step.world.queue, entry)
}

/** Takes a node's timers out of the queue; the node keeps them. */
export const suspendTimers = (step: Step, id: NodeId): void =>
  removeAll(step.world.queue, due => due.type === 'timer' && due.node === id)

/** Puts a node's timers back: those overdue fire now, in the order in which they were due. */
export const resumeTimers = (step: Step, id: NodeId): void => {
  const { world } = step
  const timers = nodeOf(step, id).timers
  for (const timer of timers.toSorted((a, b) => a.firesUs - b.firesUs || a.seq - b.seq)) {
    if (timer.firesUs < world.nowUs) {
      timer.firesUs = world.nowUs
      timer.seq = world.nextSeq++
    }
    push(step.world.queue, { us: timer.firesUs, seq: timer.seq, due: { type: 'timer', node: id, timer: timer.name } })
  }
}
