import type { TraceEvent } from '../../kernel/trace.ts'
import { applyAction } from '../../sim/simulator.ts'
import { expandKeyPress } from '../definition/key-press.ts'
import type { Command, CommandTiming, ScheduledCommand } from '../language/command.ts'
import { printCommand } from '../language/command-text.ts'
import { printScheduledCommand } from '../language/script-text.ts'
import { narrateCommand } from '../story/narrate-run.ts'
import { conditionHolds } from './condition-holds.ts'
import { resolveTargets } from './resolve-targets.ts'
import type { CommandLogEntry, CommandStep, RunState, WaitingCommand } from './run-state.ts'
import { RunView } from './run-view.ts'

// The life cycle of a command: it is added, waits until it is due, starts, resolves its targets, and then applies one
// action at a time.

const createLogEntry = (id: string, command: ScheduledCommand, isPartOfKey: boolean): CommandLogEntry => ({
  id,
  isPartOfKey,
  command,
  text: printScheduledCommand(command),
  state: 'waiting',
  why: null,
  atUs: null,
  events: [],
})

const createWaitingCommand = ({ id, command }: CommandLogEntry): WaitingCommand => ({
  id,
  command,
  isWatching: false,
  dueUs: null,
})

/** Schedules a command. It runs after the commands already scheduled for the same moment. */
export const addCommand = (run: RunState, command: ScheduledCommand): void => {
  const commandsBefore = run.log.filter(entry => !entry.isPartOfKey).length
  const entry = createLogEntry(String(commandsBefore), command, false)
  run.log = [...run.log, entry]
  run.waitingCommands = [...run.waitingCommands, createWaitingCommand(entry)]
}

/**
 * Marks a command as done in the log, records its event, if any, and adds it to the story. If it is one of a key's
 * delayed commands, with an id such as `2.0`, the key press (`2`) is marked too.
 */
const logDone = (run: RunState, id: string, event: TraceEvent | null): void => {
  const [rootId] = id.split('.')
  const { nowUs } = run.world
  const rootEntry = run.log.find(entry => entry.id === rootId)
  if (run.setup.narrating && rootEntry && rootEntry.state !== 'done')
    run.story = narrateCommand(run, rootEntry.command.do, event)
  // A key press is narrated once, when it first takes effect. The exception is a delayed `heal` of the whole network,
  // which gets a sentence of its own.
  else if (run.setup.narrating && id !== rootId && (rootEntry?.atUs ?? nowUs) < nowUs) {
    const part = run.log.find(entry => entry.id === id)
    if (part && printCommand(part.command.do) === 'heal' && part.state !== 'done')
      run.story = narrateCommand(run, part.command.do, event)
  }
  run.log = run.log.map(entry => {
    if (entry.id !== id && entry.id !== rootId) return entry
    const events = event === null ? entry.events : [...entry.events, event.index]
    return { ...entry, state: 'done', why: null, atUs: entry.atUs ?? nowUs, events }
  })
}

/** Marks a command as skipped, with the reason, unless it has already had an effect. */
const logSkipped = (run: RunState, id: string, reason: string): void => {
  const { nowUs } = run.world
  run.log = run.log.map(entry =>
    entry.id !== id || entry.state === 'done' ? entry : { ...entry, state: 'skipped', why: reason, atUs: nowUs },
  )
}

const isImmediate = ({ when }: ScheduledCommand): boolean =>
  when.type === 'soon' || (when.type === 'at' && when.atUs === 0)

/** Makes the time of a key's command absolute. In the lab file it is relative to the key press. */
const toAbsoluteTime = (pressedUs: number, when: CommandTiming): CommandTiming => {
  if (when.type === 'at') return { ...when, atUs: when.atUs + pressedUs }
  return when.type === 'when' ? { ...when, from: { atUs: when.from.atUs + pressedUs, after: 0 } } : when
}

/**
 * Takes a waiting command that is due one stage further, without applying anything yet.
 *
 * - If it has a condition that is not being watched yet, this only begins the watch, and the command keeps waiting.
 * - Otherwise it is queued in `run.commandSteps`. A key press is first replaced by the key's commands: those with a
 *   delay or a trigger of their own become new waiting commands, and only the rest are queued.
 */
export const startCommand = (run: RunState, waiting: WaitingCommand): void => {
  const { id, command } = waiting
  const replace = (replacements: readonly WaitingCommand[]): void => {
    run.waitingCommands = run.waitingCommands.flatMap(candidate => (candidate === waiting ? replacements : candidate))
  }
  if (command.when.type === 'when' && !waiting.isWatching) {
    replace([{ ...waiting, isWatching: true }])
    // The condition may already hold. The last event is hidden during the check, because its messages came before the
    // watch began and must not count.
    const { event } = run
    run.event = null
    markDueCommands(run)
    run.event = event
    return
  }
  const parts = expandKeyPress(run.setup.lab, command.do)
  const delayed = parts
    .filter(part => !isImmediate(part))
    .map((part, index) =>
      createLogEntry(`${id}.${index}`, { ...part, when: toAbsoluteTime(run.world.nowUs, part.when) }, true),
    )
  run.log = run.log.flatMap(entry => (entry.id === id ? [entry, ...delayed] : entry))
  replace(delayed.map(createWaitingCommand))
  const steps = parts.filter(isImmediate).map((part): CommandStep => ({ id, command: part.do }))
  run.commandSteps = [...run.commandSteps, ...steps]
  if (steps.length === 0) logDone(run, id, null)
}

/**
 * Whether a command need not wait for a missing target, such as a leader. One that would be refused counts as ready,
 * because waiting would not help. For a key press, it is enough that one of the key's immediate commands is ready, or
 * that it has none.
 */
const isReady = (command: Command, view: RunView): boolean => {
  const parts = expandKeyPress(view.lab, command).filter(isImmediate)
  return parts.length === 0 || parts.some(part => !('missing' in resolveTargets(part.do, view)))
}

/**
 * Sets `dueUs` for the waiting commands that have no fixed time: one with a condition once that is watched and holds,
 * and a `soon` command once its targets exist and every node has started.
 */
export const markDueCommands = (run: RunState): void => {
  if (!run.waitingCommands.some(({ dueUs, command }) => dueUs === null && command.when.type !== 'at')) return
  const view = new RunView(run)
  const { nowUs, nextIndex } = run.world
  // The first events of a run start its nodes, one event for each.
  const hasStarted = nextIndex >= run.setup.spec.nodes.length
  run.waitingCommands = run.waitingCommands.map(waiting => {
    const { command, isWatching, dueUs } = waiting
    const { when } = command
    if (dueUs !== null) return waiting
    if (when.type === 'when' && isWatching && conditionHolds(when.condition, view))
      return { ...waiting, dueUs: nowUs + when.delayUs }
    return when.type === 'soon' && hasStarted && isReady(command.do, view) ? { ...waiting, dueUs: nowUs } : waiting
  })
}

/** The verb by which a condition refers to a command, as in `did drop` or `did write`. */
const verbOf = (command: Command): string =>
  command.verb === 'message' ? command.do : command.verb === 'request' ? command.kind : command.verb

const queueActions = (run: RunState, id: string, command: Command): void => {
  const result = resolveTargets(command, new RunView(run))
  if (!('acts' in result)) {
    logSkipped(run, id, 'missing' in result ? result.missing : result.refused)
    return
  }
  const { acts, settings, generatedValueCount } = result
  const verb = verbOf(command)
  run.settings = settings ?? run.settings
  run.generatedValueCount = generatedValueCount ?? run.generatedValueCount
  run.commandSteps = [...acts.map((action): CommandStep => ({ id, action, verb })), ...run.commandSteps]
  if (acts.length > 0) return
  if (settings === undefined) logSkipped(run, id, 'there is nothing for it to act on')
  else logDone(run, id, null)
}

/**
 * Performs `step`, which must be the first of `run.commandSteps`: resolves a command to actions, or applies one action.
 * Returns its event, or null if it produces none.
 */
export const runCommandStep = (run: RunState, step: CommandStep): TraceEvent | null => {
  run.commandSteps = run.commandSteps.slice(1)
  if ('command' in step) {
    queueActions(run, step.id, step.command)
    return null
  }
  const event = applyAction(run.setup.spec, run.world, step.action)
  if ('refused' in event) {
    logSkipped(run, step.id, event.refused)
    return null
  }
  logDone(run, step.id, event)
  run.lastExecutedUs = { ...run.lastExecutedUs, [step.verb]: event.atUs }
  run.measureCache = new WeakMap()
  return event
}

/**
 * Whether the run has done all that it can for this command for now: it has been executed or skipped, or is watching
 * for its condition, and no command has steps left.
 */
export const isCommandHandled = (run: RunState, command: ScheduledCommand): boolean =>
  run.commandSteps.length === 0 &&
  run.log.some(entry => entry.command === command) &&
  !run.waitingCommands.some(waiting => waiting.command === command && !waiting.isWatching)

const whyNeverStarted = (run: RunState, { command, isWatching, dueUs }: WaitingCommand): string => {
  const { when } = command
  if (when.type === 'index') return `the run ended before its event ${when.index}`
  if (when.type === 'soon') {
    const result = resolveTargets(command.do, new RunView(run))
    if ('missing' in result) return result.missing
  }
  if (isWatching && dueUs === null) return 'its condition did not hold before the run ended'
  return `the run ended at ${run.world.nowUs / 1000} ms, before its time`
}

/** Marks the commands that are still waiting at the end of a run as skipped, each with its reason. */
export const skipWaitingCommands = (run: RunState): void => {
  for (const waiting of run.waitingCommands) logSkipped(run, waiting.id, whyNeverStarted(run, waiting))
  run.waitingCommands = []
}
