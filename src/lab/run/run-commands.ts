import type { TraceEvent } from '../../kernel/trace.ts'
import { applyAction } from '../../sim/simulator.ts'
import { expandKeyPress } from '../definition/key-press.ts'
import { type Command, type CommandTiming, isHealOfAllLinks, type ScheduledCommand } from '../language/command.ts'
import { formatScheduledCommand } from '../language/script-text.ts'
import { narrateCommand } from '../story/narrate-run.ts'
import { conditionHolds } from './condition-holds.ts'
import { resolveCommand } from './resolve-command.ts'
import type { CommandLogEntry, CommandStep, RunState, WaitingCommand } from './run-state.ts'
import { RunView } from './run-view.ts'

const createLogEntry = (id: string, command: ScheduledCommand, parentId: string | null = null): CommandLogEntry => ({
  id,
  parentId,
  isScheduledByKeyPress: parentId !== null,
  command,
  text: formatScheduledCommand(command),
  state: 'waiting',
  why: null,
  atUs: null,
  events: [],
})

const createWaitingCommand = ({ id, command }: CommandLogEntry): WaitingCommand => ({
  id,
  command,
  isCheckingCondition: false,
  dueUs: null,
})

/** Schedules a command. It runs after the commands already scheduled for the same moment. */
export const scheduleCommand = (run: RunState, command: ScheduledCommand): void => {
  // Top-level commands have the ids 0, 1, 2 and so on. If key press 2 schedules two more, those are 2.0 and 2.1.
  const topLevelCount = run.commandLog.filter(entry => entry.parentId === null).length
  const entry = createLogEntry(String(topLevelCount), command)
  run.commandLog = [...run.commandLog, entry]
  run.waitingCommands = [...run.waitingCommands, createWaitingCommand(entry)]
}

/**
 * The command that gets a line in the story when `entry` takes effect, if any.
 *
 * A lab can bind a key to several commands, some of them delayed, such as a crash now and a restart after 1 s. The key
 * press gets one line, when the first of them takes effect. The delayed ones get none here, because that line usually
 * announces them, as in "The bank is down for 1 s". The exception is a delayed repair of the whole network, unless the
 * lab has its own sentence for that (`after heal`).
 */
const commandToNarrate = (run: RunState, entry: CommandLogEntry): Command | undefined => {
  if (entry.state === 'done') return undefined
  const parent = run.commandLog.find(({ id }) => id === entry.parentId)
  if (parent?.state !== 'done') return (parent ?? entry).command.do
  const isLaterRepair = parent.atUs !== run.world.nowUs && isHealOfAllLinks(entry.command.do)
  return isLaterRepair && !run.constants.lab.story['after heal'] ? entry.command.do : undefined
}

/**
 * Marks the entry `id` of `run.commandLog` and its parent as done, records the command's event, if any, and adds a line
 * to the story.
 */
const logDone = (run: RunState, id: string, event: TraceEvent | null): void => {
  const done = run.commandLog.find(entry => entry.id === id) as CommandLogEntry
  const narrated = run.constants.collectsDisplayData ? commandToNarrate(run, done) : undefined
  if (narrated !== undefined) run.story = narrateCommand(run, narrated, event)
  run.commandLog = run.commandLog.map(entry => {
    if (entry !== done && entry.id !== done.parentId) return entry
    const events = event === null ? entry.events : [...entry.events, event.index]
    return { ...entry, state: 'done', why: null, atUs: entry.atUs ?? run.world.nowUs, events }
  })
}

/** Marks a command as skipped, unless part of it has already succeeded, such as one crash of `crash(n1,n2)`. */
const logSkipped = (run: RunState, id: string, reason: string): void => {
  const { nowUs } = run.world
  run.commandLog = run.commandLog.map(entry =>
    entry.id !== id || entry.state === 'done' ? entry : { ...entry, state: 'skipped', why: reason, atUs: nowUs },
  )
}

const isImmediate = ({ when }: ScheduledCommand): boolean =>
  when.type === 'soon' || (when.type === 'at' && when.atUs === 0)

/**
 * Converts the timing of one of a lab key's commands into absolute time. In the lab file, such a timing counts from the
 * moment of the key press.
 */
const toAbsoluteTime = (pressedUs: number, when: CommandTiming): CommandTiming => {
  if (when.type === 'at') return { ...when, atUs: when.atUs + pressedUs }
  return when.type === 'when' ? { ...when, from: { atUs: when.from.atUs + pressedUs, eventsBefore: 0 } } : when
}

/**
 * Makes a command due if its condition already holds when the run starts to check it. The latest event happened before
 * that, so it is hidden: a condition such as "a message is sent" must wait for a new message.
 */
const assignDueTimesIgnoringLatestEvent = (run: RunState): void => {
  const { event } = run
  run.event = null
  assignDueTimes(run)
  run.event = event
}

/**
 * Handles a waiting command whose time has come. This does not execute the command yet. It moves it to the queue
 * `run.commandSteps`, from which `stepRun` applies one action at a time.
 *
 * A command with both a time and a condition, such as `@500&when(…)`, becomes due twice. The first time, at 500 ms, the
 * run starts to check the condition. The second time, once the condition has held, the command is queued.
 *
 * A key press is expanded into the commands that are bound to the key. Those with a delay or a condition start to wait,
 * and the rest are queued.
 */
export const handleDueCommand = (run: RunState, waiting: WaitingCommand): void => {
  const { id, command } = waiting
  const replace = (replacements: readonly WaitingCommand[]): void => {
    run.waitingCommands = run.waitingCommands.flatMap(candidate => (candidate === waiting ? replacements : candidate))
  }
  if (command.when.type === 'when' && !waiting.isCheckingCondition) {
    replace([{ ...waiting, isCheckingCondition: true }])
    // The condition may hold already.
    assignDueTimesIgnoringLatestEvent(run)
    return
  }
  const parts = expandKeyPress(run.constants.lab, command.do)
  const delayed = parts
    .filter(part => !isImmediate(part))
    .map((part, index) =>
      createLogEntry(`${id}.${index}`, { ...part, when: toAbsoluteTime(run.world.nowUs, part.when) }, id),
    )
  run.commandLog = run.commandLog.flatMap(entry => (entry.id === id ? [entry, ...delayed] : entry))
  replace(delayed.map(createWaitingCommand))
  const steps = parts.filter(isImmediate).map((part): CommandStep => ({ id, command: part.do }))
  run.commandSteps = [...run.commandSteps, ...steps]
  if (steps.length === 0) logDone(run, id, null)
}

/**
 * False while a command must wait for what it acts on to appear, as `crash(leader)` does during an election. True for
 * an invalid command, because waiting cannot help.
 *
 * A key press is judged by the commands that the key runs immediately. It waits only if all of them would have to.
 * Otherwise it starts, and any that have nothing to act on are skipped.
 */
const canStartNow = (command: Command, view: RunView): boolean => {
  const parts = expandKeyPress(view.lab, command).filter(isImmediate)
  return parts.length === 0 || parts.some(part => !('missing' in resolveCommand(part.do, view)))
}

/**
 * Sets `dueUs` for the waiting commands that have no fixed time:
 * - A `@when(…)` command is due once its condition holds, plus any delay. If it also names a time, as in
 *   `@500&when(…)`, the condition is not checked before then (`isCheckingCondition`).
 * - A command that is written without any `@` has the timing `soon`. It is due once all nodes have started and what it
 *   acts on exists, such as the leader for `crash(leader)`.
 */
export const assignDueTimes = (run: RunState): void => {
  if (!run.waitingCommands.some(({ dueUs, command }) => dueUs === null && command.when.type !== 'at')) return
  const view = new RunView(run)
  const { nowUs, nextIndex } = run.world
  // A command without a timing must wait until all nodes have started. The first events of a run start the nodes, one
  // event for each.
  const hasStarted = nextIndex >= run.constants.spec.nodes.length
  run.waitingCommands = run.waitingCommands.map(waiting => {
    const { command, isCheckingCondition, dueUs } = waiting
    const { when } = command
    if (dueUs !== null) return waiting
    if (when.type === 'when' && isCheckingCondition && conditionHolds(when.condition, view))
      return { ...waiting, dueUs: nowUs + when.delayUs }
    return when.type === 'soon' && hasStarted && canStartNow(command.do, view) ? { ...waiting, dueUs: nowUs } : waiting
  })
}

/** The verb by which a condition refers to a command, as in `did drop` or `did write`. */
const verbOf = (command: Command): string =>
  command.verb === 'message' ? command.do : command.verb === 'request' ? command.kind : command.verb

const queueActions = (run: RunState, id: string, command: Command): void => {
  const result = resolveCommand(command, new RunView(run))
  if (!('acts' in result)) {
    logSkipped(run, id, 'missing' in result ? result.missing : result.refusalReason)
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
 * Takes the first step off `run.commandSteps`, which must not be empty, and performs it. A step either resolves a
 * command to actions, or applies one action. Returns the resulting event, or null if there is none.
 */
export const performNextCommandStep = (run: RunState): TraceEvent | null => {
  const step = run.commandSteps[0]!
  run.commandSteps = run.commandSteps.slice(1)
  if ('command' in step) {
    queueActions(run, step.id, step.command)
    return null
  }
  const event = applyAction(run.constants.spec, run.world, step.action)
  if ('refusalReason' in event) {
    logSkipped(run, step.id, event.refusalReason)
    return null
  }
  logDone(run, step.id, event)
  run.lastExecutedUs = { ...run.lastExecutedUs, [step.verb]: event.atUs }
  // Cached counts may change, because a condition can count only the operations since a command, such as a crash.
  run.measureCache = new WeakMap()
  return event
}

/**
 * Whether the command has been executed or skipped, or waits only for its `when(…)` condition. Whoever issued it can
 * then stop advancing the run, because that condition may hold much later or never.
 */
export const isCommandDoneOrAwaitingCondition = (run: RunState, command: ScheduledCommand): boolean => {
  const isUnknownToRun = !run.commandLog.some(entry => entry.command === command)
  // The queued steps may be this command's. If they are another's, the run should not stop halfway through them either.
  if (isUnknownToRun || run.commandSteps.length > 0) return false
  const waiting = run.waitingCommands.filter(candidate => candidate.command === command)
  return waiting.every(candidate => candidate.isCheckingCondition)
}

const whyNeverStarted = (run: RunState, { command, isCheckingCondition, dueUs }: WaitingCommand): string => {
  const { when } = command
  if (when.type === 'index') return `the run ended before its event ${when.index}`
  if (when.type === 'soon') {
    const result = resolveCommand(command.do, new RunView(run))
    if ('missing' in result) return result.missing
  }
  if (isCheckingCondition && dueUs === null) return 'its condition did not hold before the run ended'
  return `the run ended at ${run.world.nowUs / 1000} ms, before its time`
}

/** Marks the commands that are still waiting at the end of a run as skipped, each with its reason. */
export const skipWaitingCommands = (run: RunState): void => {
  for (const waiting of run.waitingCommands) logSkipped(run, waiting.id, whyNeverStarted(run, waiting))
  run.waitingCommands = []
}
