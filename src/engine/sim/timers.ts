import type { NodeId } from '../kernel/ids.ts'
import type { TimerRange } from '../kernel/protocol.ts'
import { monotonicClockUs, monotonicToSimulationUs } from './clock.ts'
import { heapPush, heapRemoveAll, heapRemoveAt } from './queue.ts'
import { RANDOM_STREAM_IDS, sampleUniform } from './random.ts'
import { compiledNodeOf, nodeStateOf, type StepContext } from './step.ts'
import type { NodeState, TimerState, World } from './world.ts'

/** Timer names are hashed onto a fixed number of counters, because one per name could grow the state without bound. */
export const TIMER_SAMPLE_COUNTERS_PER_NODE = 32

/** An inverted or negative range is clamped rather than rejected. */
const normalizeRange = (range: TimerRange): TimerRange => {
  const minUs = Math.max(0, Math.round(range.minUs))
  return { minUs, maxUs: Math.max(minUs, Math.round(range.maxUs)) }
}

/** `range` is on the node's clock, which drifts by `ratePpm` parts per million. */
export const toSimulationTimeRange = (range: TimerRange, ratePpm: number): TimerRange => {
  const { minUs, maxUs } = normalizeRange(range)
  const rate = 1 + ratePpm / 1e6
  return { minUs: Math.ceil(minUs / rate), maxUs: Math.ceil(maxUs / rate) }
}

/** The delay is measured on the node's own monotonic clock, which may drift from the simulation time. */
export const setTimer = (step: StepContext, id: NodeId, name: string, range: TimerRange): void => {
  const { world } = step
  const node = nodeStateOf(step, id)
  const { minUs, maxUs } = normalizeRange(range)
  const span = maxUs - minUs
  const delayUs = span === 0 ? minUs : minUs + Math.floor(sampleForTimer(step, id, node, name) * (span + 1))
  const dueMonotonicUs = monotonicClockUs(node.clock, world.nowUs) + delayUs
  const firesUs = monotonicToSimulationUs(node.clock, dueMonotonicUs)
  const seq = world.nextSeq++
  const existing = node.timers.find(timer => timer.name === name)
  if (existing === undefined) {
    node.timers.push({ name, dueMonotonicUs, firesUs, seq })
    heapPush(step.world.queue, { us: firesUs, seq, event: { type: 'timer', node: id, timer: name } })
  } else {
    const isSooner = firesUs < existing.firesUs
    existing.dueMonotonicUs = dueMonotonicUs
    existing.firesUs = firesUs
    existing.seq = seq
    // A postponed timer needs no work here, because its entry is rescheduled on reaching the front of the queue.
    if (isSooner) moveEntryEarlier(step, id, existing)
  }
  step.effects.push({ type: 'timer-set', node: id, timer: name, firesUs })
}

/**
 * An entry that is already early enough can stay, because `refreshQueueHead` postpones it when it reaches the front.
 */
const moveEntryEarlier = (step: StepContext, id: NodeId, timer: TimerState): void => {
  const at = queueIndexOf(step, id, timer.name)
  const entry = step.world.queue[at]
  if (entry === undefined || entry.us <= timer.firesUs) return
  heapRemoveAt(step.world.queue, at)
  heapPush(step.world.queue, { us: timer.firesUs, seq: timer.seq, event: entry.event })
}

const queueIndexOf = (step: StepContext, id: NodeId, name: string): number =>
  step.world.queue.findIndex(({ event }) => event.type === 'timer' && event.timer === name && event.node === id)

const sampleForTimer = (step: StepContext, id: NodeId, node: NodeState, name: string): number => {
  const substream = compiledNodeOf(step, id).timerRandomSubstream(name)
  const bucket = substream.lo % TIMER_SAMPLE_COUNTERS_PER_NODE
  const counter = (node.timerSampleCounts[bucket] ?? 0) + 1
  node.timerSampleCounts[bucket] = counter
  return sampleUniform(step.spec.seed, RANDOM_STREAM_IDS.timer, substream, counter)
}

export const cancelTimer = (step: StepContext, id: NodeId, name: string): void => {
  const { timers } = nodeStateOf(step, id)
  const at = timers.findIndex(timer => timer.name === name)
  if (at < 0) return
  timers.splice(at, 1)
  const entry = queueIndexOf(step, id, name)
  if (entry >= 0) heapRemoveAt(step.world.queue, entry)
}

/**
 * Lets a caller skip a stretch in which nothing but these timers, such as heartbeats, would fire. Clocks must not
 * drift, and paused nodes are left alone.
 */
export const postponeTimers = (world: World, byUs: number, isPostponed: (timer: string) => boolean): void => {
  for (const { timers, status } of Object.values(world.nodes))
    for (const timer of timers) {
      if (status !== 'up' || !isPostponed(timer.name)) continue
      timer.firesUs += byUs
      timer.dueMonotonicUs += byUs
    }
  for (const entry of world.queue.splice(0)) {
    const moves = entry.event.type === 'timer' && isPostponed(entry.event.timer)
    heapPush(world.queue, moves ? { ...entry, us: entry.us + byUs } : entry)
  }
}

/** The timers stay in `NodeState.timers`, for `resumeTimers`. */
export const suspendTimers = (step: StepContext, id: NodeId): void =>
  heapRemoveAll(step.world.queue, due => due.type === 'timer' && due.node === id)

/** Overdue timers fire now, in the order in which they were due. */
export const resumeTimers = (step: StepContext, id: NodeId): void => {
  const { world } = step
  const timers = nodeStateOf(step, id).timers
  for (const timer of timers.toSorted((a, b) => a.firesUs - b.firesUs || a.seq - b.seq)) {
    if (timer.firesUs < world.nowUs) {
      timer.firesUs = world.nowUs
      timer.seq = world.nextSeq++
    }
    heapPush(step.world.queue, {
      us: timer.firesUs,
      seq: timer.seq,
      event: { type: 'timer', node: id, timer: timer.name },
    })
  }
}
