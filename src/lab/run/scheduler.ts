import type { TraceEvent } from '../../kernel/trace.ts'
import { applyAct, idleUntil, nextEventUs, step } from '../../sim/simulator.ts'
import type { Place } from '../language/command.ts'
import { findGoals, recordEvent } from './record-event.ts'
import { requestAct } from './resolve-targets.ts'
import { skipWaitingCommands, startCommand, takeCommandStep } from './run-commands.ts'
import type { RunState, WaitingCommand } from './run-state.ts'
import { RunView } from './run-view.ts'
import { afterRequest, nextRequest } from './workloads.ts'

/** What happens at the same microsecond happens in this order. A command that is placed amid the events of its moment goes first. */
const ORDER = { placedCommand: 0, request: 1, event: 2, command: 3 } as const

type Due = { readonly us: number; readonly order: number } & (
  | { readonly type: 'command'; readonly command: WaitingCommand }
  | { readonly type: 'request'; readonly workload: number }
  | { readonly type: 'event' }
)

/** Where in the run a waiting command is to be started; null while nobody can know. */
const placeOf = ({ world }: RunState, { command: { when }, isWatching, dueUs }: WaitingCommand): Place | null => {
  const now = { atUs: world.nowUs, after: 0 }
  if (dueUs !== null) return dueUs <= world.nowUs ? now : { atUs: dueUs }
  switch (when.type) {
    case 'at':
      return when
    case 'index':
      return world.nextIndex > when.index ? now : null
    case 'when':
      return isWatching ? null : when.from
    case 'soon':
      return null
  }
}

/** The command that comes next: the earliest, and of those at the same time the one that was given first. */
const nextCommand = (run: RunState): Due | undefined => {
  const { nowUs } = run.world
  let next: Due | undefined
  for (const command of run.waitingCommands) {
    const place = placeOf(run, command)
    if (place === null) continue
    const us = Math.max(place.atUs, nowUs)
    if (next !== undefined && next.us <= us) continue
    const eventsBefore = run.instant.us === us ? run.instant.events : 0
    const isPlaced = place.atUs < nowUs || (place.after !== undefined && place.after <= eventsBefore)
    next = { us, order: isPlaced ? ORDER.placedCommand : ORDER.command, type: 'command', command }
  }
  return next
}

const comesBefore = (us: number, order: number, other: Due | undefined): boolean =>
  other === undefined || us < other.us || (us === other.us && order < other.order)

const nextDue = (run: RunState): Due | undefined => {
  const { world, workloads } = run
  let next = nextCommand(run)
  workloads.forEach(({ nextUs }, workload) => {
    if (nextUs === null) return
    const us = Math.max(nextUs, world.nowUs)
    if (comesBefore(us, ORDER.request, next)) next = { us, order: ORDER.request, type: 'request', workload }
  })
  const us = nextEventUs(world)
  return us !== undefined && comesBefore(us, ORDER.event, next) ? { us, order: ORDER.event, type: 'event' } : next
}

/** Whether anything is still to happen at or before this time. */
export const isAnythingDue = (run: RunState, us: number): boolean =>
  run.commandSteps.length > 0 || (nextDue(run)?.us ?? Number.POSITIVE_INFINITY) <= us

/** The place of a command that is given now: a run with it from the start carries it out at the same point between two events. */
export const placeNow = (run: RunState): Place => {
  const { nowUs } = run.world
  if (!isAnythingDue(run, nowUs)) return { atUs: nowUs }
  return { atUs: nowUs, after: run.instant.us === nowUs ? run.instant.events : 0 }
}

/** A client asks for the next operation of its workload. Null when it cannot. */
const sendRequest = (run: RunState, at: number): TraceEvent | null => {
  const workload = run.workloads[at]
  if (workload === undefined) return null
  const { lab, spec } = run.setup
  const request = requestAct(workload.client, nextRequest(workload, spec.seed), run.inventedValues, lab.values)
  const event = applyAct(spec, run.world, request.act)
  const asked = 'refused' in event || event.cause.type !== 'invoke' ? null : event.cause.request.id
  run.inventedValues = request.inventedValues
  run.workloads = run.workloads.with(at, afterRequest(workload, asked, spec.seed))
  return 'refused' in event ? null : event
}

/**
 * Does the next thing that is due by `limitUs`: a step of a command, a client's request or an event of the simulator. Returns its event, null
 * where it makes none (a command starts, or is skipped), and undefined when nothing more is due.
 */
export const advance = (run: RunState, limitUs: number): TraceEvent | null | undefined => {
  const commandStep = run.commandSteps[0]
  if (commandStep !== undefined) {
    const event = takeCommandStep(run, commandStep)
    return event && recordEvent(run, event)
  }
  const next = nextDue(run)
  if (next === undefined || next.us > limitUs) return undefined
  if (next.type !== 'event') idleUntil(run.world, next.us)
  if (next.type === 'command') {
    startCommand(run, next.command)
    return null
  }
  const event = next.type === 'request' ? sendRequest(run, next.workload) : step(run.setup.spec, run.world)
  if (!event) return null
  run.instant = { us: next.us, events: run.instant.us === next.us ? run.instant.events + 1 : 1 }
  return recordEvent(run, event)
}

/** Lets time pass up to `us`, by which nothing more is due. What can only be said at the end of a run is said there. */
export const waitUntil = (run: RunState, us: number): void => {
  idleUntil(run.world, us)
  if (run.ended || us !== run.setup.untilUs) return
  run.ended = true
  run.measured = new WeakMap()
  findGoals(run, new RunView(run))
  skipWaitingCommands(run)
}
