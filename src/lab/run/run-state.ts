import type { FindingName } from '../../check/finding.ts'
import type { SkippingDetector } from '../../check/findings/routine.ts'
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
import type { ClientWorkload } from './workloads.ts'

/** The inputs that, together with a lab, determine one run. An omitted seed or knob takes the lab's default. */
export interface RunChoice {
  readonly seed?: number
  readonly settings?: KnobSettings
  /** Commands scheduled from the start, in addition to the lab's own script. */
  readonly commands?: readonly ScheduledCommand[]
  /**
   * When the run ends, in microseconds. Without it, `runLab` uses the lab's end time, but a run from `startRun` or a
   * `Session` is open-ended.
   */
  readonly untilUs?: number | null
}

/** Which analyses to perform during a run. Those that are turned off cost no time. */
export interface AnalysisOptions {
  /** The findings to detect (default all). */
  readonly findings?: readonly FindingName[]
  /**
   * Whether to check the lab's goals and linearizability after every event (default true). It has nothing to do with
   * the judge of exercises.
   */
  readonly judging?: boolean
  /** Whether to narrate the run as a story and update its panels (default false). */
  readonly narrating?: boolean
}

/** The fixed part of a run: its inputs, and the analyses to perform. */
export interface RunSetup {
  readonly lab: Lab
  readonly spec: SimSpec
  /** The knob values at the start. */
  readonly settings: KnobSettings
  /** The commands from the `RunChoice`. They include neither the lab's own script nor those issued during the run. */
  readonly commands: readonly ScheduledCommand[]
  /** When the run ends; null if it is open-ended. */
  readonly untilUs: number | null
  readonly servers: readonly NodeId[]
  readonly clients: readonly NodeId[]
  /** One detector for each kind of finding that the run looks for. */
  readonly detectors: readonly SkippingDetector[]
  readonly judging: boolean
  readonly narrating: boolean
}

/** An entry of `RunState.log`: a command that was given to the run, and what became of it. */
export interface CommandLogEntry {
  /** `2` for the run's third command. If that is a key press, `2.0` is the first of the key's delayed commands. */
  readonly id: string
  /**
   * Whether this is one of the commands that a lab's key executes some time after it was pressed, rather than a command
   * that was issued directly.
   */
  readonly isPartOfKey: boolean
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
  readonly isWatching: boolean
  /**
   * When to execute a command that waits for a condition or for its targets; null until the condition has held or the
   * targets exist. Always null for a command with a fixed time or event index.
   */
  readonly dueUs: number | null
}

/**
 * A remaining step of a command in progress: resolving its targets, or applying one of the resulting actions. `id` is
 * that of the command's log entry, and `verb` is the key under which the action is noted in `lastExecutedUs`.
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
 * The contents of `world`, `counters`, `views`, `detectorStates` and `skipsRoutineUntilUs` are modified, so `copyRun`
 * copies those. The other fields get a new value when the run changes, so copies can share them.
 */
export interface RunState {
  readonly setup: RunSetup
  readonly world: World
  /** The latest event; null before the first. */
  event: TraceEvent | null
  ended: boolean
  // The current knob values.
  settings: KnobSettings
  /** Every command in the order issued. A key's delayed commands come directly after the key. */
  log: readonly CommandLogEntry[]
  /** In log order, which is also the order of execution for commands that are due at the same moment. */
  waitingCommands: readonly WaitingCommand[]
  // The remaining steps of the commands in progress, next first. They go before anything else that is due.
  commandSteps: readonly CommandStep[]
  // Each client's progress through the requests that the lab makes it send.
  workloads: readonly ClientWorkload[]
  /**
   * The latest microsecond that had events, and how many it has had so far, not counting those produced by commands. It
   * lets a command be placed between two events of the same microsecond (see `RunPosition`).
   */
  instant: { readonly us: number; readonly events: number }
  /** How many values have been generated for writes that did not specify one. */
  generatedValueCount: number
  /** A cache of each node's view, invalidated by the node's next event. */
  readonly views: Map<NodeId, NodeView | undefined>
  /** One state for each of `setup.detectors`. */
  readonly detectorStates: unknown[]
  /**
   * For each detector, the time until which it can skip routine events: those that only send messages and set timers.
   */
  readonly skipsRoutineUntilUs: number[]
  /**
   * Caches whether a fault is active; undefined if that has to be computed again. Only a simulator action (an `act`
   * event) or the start of a node can change the answer, so those clear it.
   */
  faulty: boolean | undefined
  // The incremental linearizability check. Null if `judging` is off or the check cannot handle the history.
  liveCheck: LinearizabilityCheck
  /** A cache of the checkers' verdicts on the current history, each with the step budget that it was given. */
  verdicts: Map<Consistency, { readonly budget: number; readonly verdict: Verdict }>
  /**
   * A cache of measures and operation counts, which goals request after every event. It is valid until `history`,
   * `lastExecutedUs` or `ended` changes.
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
  /** What each panel's `observe` has collected from the events so far; empty unless the run is narrated. */
  panelStates: PanelStates
}

/** Copies a run, so that the copy and the original can advance independently. */
export const copyRun = (run: RunState): RunState => ({
  ...run,
  world: copyWorld(run.world),
  counters: copyJson(run.counters),
  views: new Map(run.views),
  detectorStates: [...run.detectorStates],
  skipsRoutineUntilUs: [...run.skipsRoutineUntilUs],
})
