// Drives the simulator through one scenario. A run has no fixed length: it ends when all its work has, so that no
// verdict depends on when it was stopped.
import type { NodeId } from '#/engine/kernel/ids.ts'
import type { Sliced } from '#/engine/kernel/sliced.ts'
import { msToUs } from '#/engine/kernel/time.ts'
import type { TraceEvent } from '#/engine/kernel/trace.ts'
import type { NodeView } from '#/engine/kernel/view.ts'
import {
  applyAction,
  copyWorld,
  createWorld,
  idleUntil,
  nextEventUs,
  nodeView,
  runNextEvent,
} from '#/engine/sim/simulator.ts'
import type { SimAction, SimSpec } from '#/engine/sim/spec.ts'
import { postponeTimers } from '#/engine/sim/timers.ts'
import type { World } from '#/engine/sim/world.ts'
import { specOf } from '../compiling/compile-plan.ts'
import { openingMsOf, openingUsOf } from '../compiling/timing.ts'
import { cuesOfDay } from '../faults/day-cues.ts'
import { BEFORE_FAULT_MS } from '../faults/derived-days.ts'
import type { Cue, Scenario, ScenarioAct } from '../faults/scenario.ts'
import { derivedFaultOf, isDerived } from '../reading/demands.ts'
import { type DesignPlan, isReadOnly, requestOf } from '../reading/plan.ts'
import { type DesignRecording, Recorder } from './recorder.ts'
import { inputOf } from './request-input.ts'
import {
  hasNoFaults,
  hasOutboxRows,
  hasQueuedJobs,
  hasWorkInProgress,
  havePrimaries,
  nextDueUs,
  type RestTimes,
  restTimesOf,
} from './rest.ts'
import { isHealthy, RECOVERY_WINDOW_US, Traffic } from './traffic.ts'

/** A `stalled` run has work left that would never finish. A run is `cut-short` when it has used up its events. */
type StopReason = 'at-rest' | 'stalled' | 'cut-short'

export interface DesignRun extends DesignRecording {
  readonly plan: DesignPlan
  readonly scenario: Scenario
  readonly ending: StopReason
  readonly endUs: number
  /** When the day's last request was sent. */
  readonly trafficEndUs: number
  /** What a machine holds at the end. */
  view(machine: NodeId): NodeView
}

/** This limits the memory of a run to about 200 MB. */
export const MAX_EVENTS_PER_RUN = 600_000
/** This many events take a few milliseconds. */
const EVENTS_PER_SLICE = 128
/** The shortest time between two checks of whether the run is over. */
const REST_CHECK_US = 250_000

/** The time before a day's fault. It is the same on all such days, so it is simulated only once for each seed. */
interface Prelude {
  readonly world: World
  readonly events: readonly TraceEvent[]
}

interface TimedCue {
  readonly atUs: number
  readonly cue: Cue
  /** Whether it follows from a cue that repeats for ever, and so must not keep the run from ending. */
  readonly isRepeat: boolean
}

class Driver {
  readonly spec: SimSpec
  world: World
  readonly recorder: Recorder
  readonly traffic: Traffic
  readonly #plan: DesignPlan
  readonly #times: RestTimes
  /** The soonest first. */
  readonly #timed: TimedCue[] = []
  #watching: Cue[] = []
  readonly #atRest: Cue[] = []
  /** The latest time to which the traffic is extended while the system has not recovered. */
  readonly #recoveryEndUs: number
  /** During a long fault, quiet stretches can be skipped from this long after the last cue. */
  readonly #steadyUs: number
  #lastCueUs = 0
  #nextCheckUs = 0
  #writes = 0

  /** If this is set, every event is added to it. */
  events: TraceEvent[] | undefined

  constructor(plan: DesignPlan, { day, seed, cues, longFault }: Scenario) {
    this.#plan = plan
    this.#times = restTimesOf(plan)
    this.#steadyUs = longFault ? this.#times.skipAfterUs + msToUs(longFault.settlesMs) : Infinity
    this.spec = specOf(plan, seed, day)
    this.world = createWorld(this.spec)
    this.recorder = new Recorder(plan)
    this.traffic = new Traffic(plan, day, seed)
    this.#recoveryEndUs = this.traffic.endUs + msToUs(derivedFaultOf(day)?.recoveryMs ?? 0)
    for (const cue of [...cuesOfDay(plan, day, seed), ...cues]) this.#arm(cue, false)
  }

  /** Infinity if nothing is left to do. */
  get dueUs(): number {
    return Math.min(this.traffic.nextUs, nextEventUs(this.world) ?? Infinity, this.#timed[0]?.atUs ?? Infinity)
  }

  /** Skips to the end of the prelude, as if this run had simulated it. */
  adopt({ world, events }: Prelude): void {
    this.world = copyWorld(world)
    for (const event of events) this.recorder.observe(event)
    while (this.traffic.nextUs <= world.nowUs) this.#actionOf(this.traffic.take())
    while ((this.#timed[0]?.atUs ?? Infinity) <= world.nowUs) this.#timed.shift()
    this.#nextCheckUs = world.nowUs
  }

  /** Does the next thing that is due. Of those due together, a request comes first and a cue last. */
  step(): StopReason | null {
    const { world, traffic } = this
    const eventUs = nextEventUs(world) ?? Infinity
    const { dueUs } = this
    if (dueUs > this.#nextCheckUs) return this.#checkForRest(dueUs)
    if (traffic.nextUs === dueUs) {
      idleUntil(world, dueUs)
      this.#perform(traffic.take())
    } else if (eventUs === dueUs) this.#observe(runNextEvent(this.spec, world) as TraceEvent)
    else {
      idleUntil(world, dueUs)
      const { cue, isRepeat } = this.#timed.shift() as TimedCue
      this.#fire(cue, isRepeat)
    }
    return world.nextIndex > MAX_EVENTS_PER_RUN ? 'cut-short' : null
  }

  #arm(cue: Cue, isRepeat: boolean): void {
    if ('holds' in cue.when) this.#watching = [...this.#watching, cue]
    else if ('atRest' in cue.when) this.#atRest.push(cue)
    else {
      const atUs = this.world.nowUs + cue.when.afterUs
      this.#timed.splice(this.#timed.findLastIndex(each => each.atUs <= atUs) + 1, 0, { atUs, cue, isRepeat })
    }
  }

  #fire({ acts, follows = [] }: Cue, isRepeat: boolean, event?: TraceEvent): void {
    if (!isRepeat) this.#lastCueUs = this.world.nowUs
    for (const act of typeof acts === 'function' ? acts(event as TraceEvent) : acts) this.#perform(act)
    for (const cue of follows) this.#arm(cue, isRepeat)
  }

  #actionOf(act: ScenarioAct): SimAction {
    if (act.act !== 'send') return act
    this.recorder.isCounting = act.counted
    // Each write has a higher number than those before it.
    const request = requestOf(this.#plan, act.request)
    const isRead = isReadOnly(request)
    const byUs = this.world.nowUs - msToUs(act.recordAgeMs ?? 0)
    const input = inputOf(this.recorder, request, isRead ? null : ++this.#writes, byUs)
    return { act: 'request', node: act.client, request: { kind: isRead ? 'read' : 'write', key: act.request, input } }
  }

  /** An act that no longer applies, such as a crash of a machine that is down, does nothing. */
  #perform(act: ScenarioAct): void {
    const event = applyAction(this.spec, this.world, this.#actionOf(act))
    if (!('refusalReason' in event)) this.#observe(event)
  }

  #observe(event: TraceEvent): void {
    this.recorder.observe(event)
    this.events?.push(event)
    for (const cue of this.#watching) {
      if (!('holds' in cue.when) || !this.#watching.includes(cue) || !cue.when.holds(event, this.world.history))
        continue
      if (!cue.when.repeats) this.#watching = this.#watching.filter(other => other !== cue)
      this.#fire(cue, cue.when.repeats === true, event)
    }
  }

  #extendTrafficUnlessRecovered(): void {
    const { traffic, recorder } = this
    if (this.#nextCheckUs < traffic.endUs || traffic.endUs >= this.#recoveryEndUs || this.world.nowUs > traffic.endUs)
      return
    // A system that failed even before the fault cannot recover. The latest requests are left out as still under way.
    const wasHealthy = isHealthy(recorder.traces.values(), openingUsOf(this.#plan) + RECOVERY_WINDOW_US / 2)
    if (wasHealthy && !isHealthy(recorder.traces.values(), traffic.endUs - RECOVERY_WINDOW_US / 2))
      traffic.endUs += RECOVERY_WINDOW_US
  }

  /** Null if cues were waiting for the system to come to rest, because the run then goes on with those. */
  #end(ending: StopReason): StopReason | null {
    const cues = this.#atRest.splice(0)
    for (const cue of cues) this.#fire(cue, false)
    return cues.length === 0 ? ending : null
  }

  #hasStalled(nowUs: number): boolean {
    const isAwaited = this.world.history.some(({ returnedUs, gaveUpUs }) => returnedUs === null && !gaveUpUs)
    return !isAwaited && nowUs - Math.max(this.recorder.lastProgressUs, this.#lastCueUs) > this.#times.stallUs
  }

  /** Postpones the routine timers until shortly before the next real work. Returns when to check again, if it did. */
  #skipRoutine(nowUs: number, limitUs: number): number | null {
    const { skipAfterUs, isSkipped } = this.#times
    const workUs = Math.min(limitUs, this.#timed[0]?.atUs ?? Infinity, nextDueUs(this.world, this.#times))
    const idleUs = workUs - nowUs - skipAfterUs
    if (idleUs <= skipAfterUs) return null
    postponeTimers(this.world, idleUs, isSkipped)
    // The routine timers have to run for a while before any more of them are skipped.
    return nowUs + idleUs + skipAfterUs
  }

  /** Ends the run if its work is over, or else sets the next check. Nothing is to be done before `dueUs`. */
  #checkForRest(dueUs: number): StopReason | null {
    const { world, recorder, spec, traffic } = this
    const plan = this.#plan
    const times = this.#times
    const nowUs = this.#nextCheckUs
    this.#extendTrafficUnlessRecovered()
    const plannedUs = Math.min(traffic.nextUs, this.#timed.find(({ isRepeat }) => !isRepeat)?.atUs ?? Infinity)
    const quietUs = nowUs - Math.max(recorder.lastTrafficUs, this.#lastCueUs)
    const isSettled = quietUs >= times.settleUs && havePrimaries(plan, spec, world) && !hasOutboxRows(plan, spec, world)
    if (plannedUs === Infinity) {
      if (isSettled && !hasWorkInProgress(world) && !hasQueuedJobs(plan, spec, world)) return this.#end('at-rest')
      if (this.#hasStalled(nowUs)) return this.#end('stalled')
    }
    const isSteady = plannedUs < Infinity && nowUs - this.#lastCueUs >= this.#steadyUs
    const canSkip = quietUs >= times.skipAfterUs && (isSteady || (isSettled && hasNoFaults(world)))
    const limitUs = isSteady ? plannedUs : Math.min(plannedUs, nowUs + times.stallUs)
    const skippedToUs = canSkip ? this.#skipRoutine(nowUs, limitUs) : null
    this.#nextCheckUs = Math.max(nowUs + REST_CHECK_US, skippedToUs ?? Math.min(dueUs, nowUs + times.settleUs))
    if (traffic.endUs > nowUs) this.#nextCheckUs = Math.min(this.#nextCheckUs, traffic.endUs)
    return null
  }
}

const preludes = new WeakMap<SimSpec, Prelude>()

function* preludeOf(plan: DesignPlan, { day, seed }: Scenario): Sliced<Prelude> {
  const driver = new Driver(plan, { day: { ...day, faults: [] }, seed, cues: [] })
  const events: TraceEvent[] = []
  driver.events = events
  const untilUs = msToUs(openingMsOf(plan) + BEFORE_FAULT_MS)
  for (let steps = 1; driver.dueUs < untilUs && driver.step() === null; steps++)
    if (steps % EVENTS_PER_SLICE === 0) yield
  const prelude = { world: driver.world, events }
  preludes.set(driver.spec, prelude)
  return prelude
}

export function* runScenario(plan: DesignPlan, scenario: Scenario): Sliced<DesignRun> {
  const driver = new Driver(plan, scenario)
  if (isDerived(scenario.day) && scenario.day.perS === undefined)
    driver.adopt(preludes.get(driver.spec) ?? (yield* preludeOf(plan, scenario)))
  const { spec, world, recorder, traffic } = driver
  let ending = driver.step()
  for (let steps = 1; ending === null; steps++) {
    if (steps % EVENTS_PER_SLICE === 0) yield
    ending = driver.step()
  }
  const views = new Map<NodeId, NodeView>()
  const view = (machine: NodeId): NodeView => views.getOrInsertComputed(machine, () => nodeView(spec, world, machine))
  return { ...recorder, plan, scenario, ending, endUs: world.nowUs, trafficEndUs: traffic.endUs, view }
}
