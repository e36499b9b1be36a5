import type { FindingName } from '../../check/finding.ts'
import type { DetectorWithSkipHint } from '../../check/findings/event-skipping.ts'
import type { Consistency, Verdict } from '../../check/verdict.ts'
import type { NodeId } from '../../kernel/ids.ts'
import { copyJson } from '../../kernel/json.ts'
import type { TraceEvent } from '../../kernel/trace.ts'
import type { NodeView } from '../../kernel/view.ts'
import { copyWorld } from '../../sim/simulator.ts'
import type { SimAction, SimSpec } from '../../sim/spec.ts'
import type { World } from '../../sim/world.ts'
import type { KnobSettings, Lab } from '../definition/lab.ts'
import type { Command, ScheduledCommand } from '../language/command.ts'
import type { Condition } from '../language/condition.ts'
import type { MeasureSelector } from '../language/measure-selector.ts'
import type { Story } from '../story/story.ts'
import type { RunCounters } from './counters.ts'
import type { LinearizabilityCheck } from './history-check.ts'
import type { WorkloadState } from './workloads.ts'

/** The inputs that, together with a lab, determine one run. An omitted seed or knob takes the lab's default. */
export interface RunInputs {
  readonly seed?: number
  readonly settings?: KnobSettings
  /** Commands scheduled from the start, in addition to the lab's own script. */
  readonly commands?: readonly ScheduledCommand[]
  /**
   * When the run ends, in microseconds. If it is null or omitted, `runLab` uses the lab's end time, whereas a run from
   * `startRun` or a `Session` is open-ended.
   */
  readonly untilUs?: number | null
}

/** Which analyses to perform during a run. Those that are turned off cost no time. */
export interface AnalysisOptions {
  /** The findings to detect (default all). */
  readonly findings?: readonly FindingName[]
  /** Whether to check the lab's goals and linearizability after every event (default true). */
  readonly incrementalChecks?: boolean
  /** Whether to collect what is only needed for display: the story and the panels' states (default false). */
  readonly narrating?: boolean
}

/** The fixed part of a run: its inputs, and the analyses to perform. */
export interface RunSetup {
  readonly lab: Lab
  readonly spec: SimSpec
  /** The knob settings at the start. */
  readonly settings: KnobSettings
  /** The commands that the caller scheduled before the start. The lab's own script is not included. */
  readonly commands: readonly ScheduledCommand[]
  /** When the run ends; null if it is open-ended. */
  readonly untilUs: number | null
  readonly servers: readonly NodeId[]
  readonly clients: readonly NodeId[]
  /** One detector for each kind of finding that the run looks for. */
  readonly detectors: readonly DetectorWithSkipHint[]
  readonly incrementalChecks: boolean
  readonly narrating: boolean
}

/** An entry of `RunState.commandLog`: a command that was given to the run, and what became of it. */
export interface CommandLogEntry {
  /**
   * The command's index in the order issued, such as `2`. If command `2` is a key press that schedules further commands
   * for later, those get `2.0`, `2.1` and so on.
   */
  readonly id: string
  /** Whether a lab key scheduled this command to run some time after the key was pressed. */
  readonly isScheduledByKeyPress: boolean
  readonly command: ScheduledCommand
  /** The command as it would be written in a script. */
  readonly text: string
  readonly state: 'waiting' | 'done' | 'skipped'
  /** The reason, if the command was skipped. */
  readonly why: string | null
  /** When the command was executed or skipped. */
  readonly atUs: number | null
  /** The indexes of the events that the command produced. */
  readonly events: readonly number[]
}

/** A command that has not been executed yet. */
export interface WaitingCommand {
  /** The id of the command's log entry. */
  readonly id: string
  readonly command: ScheduledCommand
  /** Whether the command's condition is being checked after every event. */
  readonly isAwaitingCondition: boolean
  /**
   * When to execute a command that has no fixed time. Null until its condition has held, or until what it acts on (such
   * as a leader) exists. Always null for a command with a fixed time or event index.
   */
  readonly dueUs: number | null
}

/**
 * A piece of work left in a command that is being executed. The `command` is first resolved into simulator actions,
 * such as one crash per node, and then each `action` is applied. `id` identifies the command's log entry, and `verb` is
 * its word in a script, such as `crash`.
 */
export type CommandStep = { readonly id: string } & (
  | { readonly command: Command }
  | { readonly action: SimAction; readonly verb: string }
)

/** The state that each panel has accumulated from a run's events, by panel name. */
export type PanelStates = ReadonlyMap<string, unknown>

/** When a goal was reached, and the index of the event that reached it. */
export interface GoalReached {
  readonly atUs: number
  readonly atIndex: number
}

/**
 * The mutable state of a run, with everything derived from it so far. `advanceRun` (scheduler.ts) updates it in place.
 * The contents of `world`, `counters`, `views`, `detectorStates` and `canSkipEventsUntilUs` are modified, so `copyRun`
 * copies those. The other fields get a new value when the run changes, so copies can share them.
 */
export interface RunState {
  readonly setup: RunSetup
  readonly world: World
  /** The latest event; null before the first. */
  event: TraceEvent | null
  ended: boolean
  settings: KnobSettings
  /** Every command in the order issued. A key press is followed by the commands that it scheduled for later. */
  commandLog: readonly CommandLogEntry[]
  /** In the order of `commandLog`. Commands that are due at the same moment are executed in this order. */
  waitingCommands: readonly WaitingCommand[]
  // What remains of the commands being executed, next first, such as the second crash of `crash(n1,n2)`. These steps go
  // before anything else that is due.
  commandSteps: readonly CommandStep[]
  // How far each client has got with the requests that the lab's workloads make it send.
  workloadStates: readonly WorkloadState[]
  /**
   * The latest microsecond in which events happened, and their number so far. With it, a command can be scheduled
   * between two events of one microsecond (see `RunPosition`). Events caused by commands are not counted, so that
   * adding a command does not shift the others.
   */
  latestInstant: { readonly us: number; readonly events: number }
  /** How many values have been generated for writes that did not specify one. */
  generatedValueCount: number
  /** A cache of each node's view, invalidated by the node's next event. */
  readonly views: Map<NodeId, NodeView | undefined>
  /** One state for each of `setup.detectors`. */
  readonly detectorStates: unknown[]
  /** For each detector, the time until which it can skip the events that only send messages and set timers. */
  readonly canSkipEventsUntilUs: number[]
  /**
   * Caches whether a fault is active; undefined if that has to be computed again. Only a simulator action (an `act`
   * event) or the start of a node can change the answer, so those clear it.
   */
  faulty: boolean | undefined
  // The incremental linearizability check. Null if `incrementalChecks` is off or the check cannot handle the history.
  linearizabilityCheck: LinearizabilityCheck
  /** A cache of the checkers' verdicts on the current history, each with the step budget that it was given. */
  verdicts: Map<Consistency, { readonly budget: number; readonly verdict: Verdict }>
  /**
   * Caches measures (metrics of the run, such as latency) and operation counts, because goals read them after every
   * event. Valid until `history`, `lastExecutedUs` or `ended` changes.
   */
  measureCache: WeakMap<MeasureSelector | Condition, number | null>
  /** The goals reached so far, by id. */
  goals: { readonly [goal: string]: GoalReached }
  /**
   * When a command with each verb, such as `crash` or `write`, last took effect, in microseconds. Conditions such as
   * `did crash` read it.
   */
  lastExecutedUs: { readonly [verb: string]: number }
  readonly counters: RunCounters
  /** The story so far; empty unless the run is narrated. */
  story: Story
  /**
   * What each panel has collected from the events so far. Empty unless `setup.narrating` is on, which means that the
   * run is displayed.
   */
  panelStates: PanelStates
}

/** Copies a run, so that the copy and the original can advance independently. */
export const copyRun = (run: RunState): RunState => ({
  ...run,
  world: copyWorld(run.world),
  counters: copyJson(run.counters),
  views: new Map(run.views),
  detectorStates: [...run.detectorStates],
  canSkipEventsUntilUs: [...run.canSkipEventsUntilUs],
})
