import type { FindingName } from '../../check/finding.ts'
import type { EventSkippingDetector } from '../../check/findings/event-skipping.ts'
import type { ConsistencyModelName, ConsistencyVerdict } from '../../check/verdict.ts'
import type { NodeId } from '../../kernel/ids.ts'
import { copyJson } from '../../kernel/json.ts'
import type { TraceEvent } from '../../kernel/trace.ts'
import type { NodeView } from '../../kernel/view.ts'
import { copyWorld } from '../../sim/simulator.ts'
import type { SimAction, SimSpec } from '../../sim/spec.ts'
import type { World } from '../../sim/world.ts'
import type { Lab } from '../definition/lab.ts'
import type { Command, ScheduledCommand } from '../language/command.ts'
import type { Condition } from '../language/condition.ts'
import type { KnobSettings } from '../language/knob-text.ts'
import type { MeasureExpression } from '../language/measure-expression.ts'
import type { Story } from '../story/story.ts'
import type { RunCounters } from './counters.ts'
import type { LinearizabilityCheckState } from './history-check.ts'
import type { RateChartCounts } from './rate-chart-counts.ts'
import type { WorkloadState } from './workloads.ts'

/** The inputs that, together with a lab, determine one run. An omitted seed or knob takes the lab's default. */
export interface RunInputs {
  readonly seed?: number
  readonly settings?: KnobSettings
  readonly commands?: readonly ScheduledCommand[]
  /**
   * When the run ends, in microseconds. If it is null or omitted, `runLab` uses the lab's end time, whereas a run from
   * `startRun` or a `LabSession` is open-ended.
   */
  readonly untilUs?: number | null
}

/**
 * Which analyses to perform during a run, such as detecting anomalies or checking goals. Those that are turned off cost
 * no time.
 */
export interface AnalysisOptions {
  /** The kinds of anomaly, such as `stale-read`, to detect (default all). */
  readonly findings?: readonly FindingName[]
  /**
   * Whether to check goals and linearizability after each event (default true). If false, no goal is ever reached, and
   * linearizability is checked only when a verdict is asked for.
   */
  readonly tracksGoalsAndLinearizability?: boolean
  /** Whether to collect what only the screen needs: the story and the panels' states (default false). */
  readonly collectsDisplayData?: boolean
}

/** The part of a `RunState` that never changes, which `startRun` derives from the lab, the inputs and the options. */
export interface RunConstants {
  readonly lab: Lab
  readonly spec: SimSpec
  readonly settings: KnobSettings
  /** The commands that the caller scheduled before the start. The lab's own script is not included. */
  readonly commands: readonly ScheduledCommand[]
  /** When the run ends; null if it is open-ended. */
  readonly untilUs: number | null
  readonly servers: readonly NodeId[]
  readonly clients: readonly NodeId[]
  /** One detector for each kind of finding that the run looks for. */
  readonly detectors: readonly EventSkippingDetector[]
  readonly tracksGoalsAndLinearizability: boolean
  readonly collectsDisplayData: boolean
}

/** An entry of `RunState.commandLog`: a command that was given to the run, and what became of it. */
export interface CommandLogEntry {
  /**
   * The command's position in the order of issue, such as `2`. If command `2` is a key press, the commands that it
   * schedules for later get the ids `2.0`, `2.1` and so on.
   */
  readonly id: string
  /**
   * The id of the key press that scheduled this command for later, with a delay or a condition; null for any other
   * command. The commands that a key runs immediately share the key press's entry.
   */
  readonly parentId: string | null
  /** Whether the entry has a parent. */
  readonly isScheduledByKeyPress: boolean
  readonly command: ScheduledCommand
  readonly text: string
  readonly state: 'waiting' | 'done' | 'skipped'
  /** The reason, if the command was skipped. */
  readonly why: string | null
  /** When the command was executed or skipped; null while it is waiting. */
  readonly atUs: number | null
  /** The indexes of the events that the command produced. */
  readonly events: readonly number[]
}

/** A command that is waiting for its time, its condition or a target such as `leader`. */
export interface WaitingCommand {
  /** The id of the command's entry in `RunState.commandLog`. */
  readonly id: string
  readonly command: ScheduledCommand
  /**
   * For a command timed like `@500&when(…)`, true once the run has reached 500 ms (`command.when.from`). The condition
   * is then checked after every event, until `dueUs` is set.
   */
  readonly isConditionArmed: boolean
  /**
   * When the command is due, as worked out by `assignDueTimes`; null until then. A command with a fixed time or event
   * index does not use this field.
   */
  readonly dueUs: number | null
}

/**
 * One step in executing a command: either resolving the `command` into simulator actions, such as one crash per node,
 * or applying one such `action`. `id` is that of the command's entry in `RunState.commandLog`.
 */
export type CommandStep = { readonly id: string } & (
  | { readonly command: Command }
  | { readonly action: SimAction; readonly verb: string }
)

/** The state that each panel has accumulated from a run's events, by panel name. */
export type PanelStates = ReadonlyMap<string, unknown>

/** The moment at which a goal was first reached. `atIndex` is the index of the latest event at that moment. */
export interface GoalCompletion {
  readonly atUs: number
  readonly atIndex: number
}

/** The mutable state of a run, with everything derived from it so far. `stepRun` (scheduler.ts) updates it in place. */
export interface RunState {
  readonly constants: RunConstants
  readonly world: World
  /** The latest event; null before the first. */
  event: TraceEvent | null
  ended: boolean
  settings: KnobSettings
  /**
   * Every command in the order issued. A key press counts as one command. If it schedules further commands for later,
   * their entries directly follow its own.
   */
  commandLog: readonly CommandLogEntry[]
  /**
   * The commands that have not started yet, in the order of `commandLog`. Those that are due at the same moment are
   * executed in this order.
   */
  waitingCommands: readonly WaitingCommand[]
  // The remaining steps of the commands being executed, in order, such as the second crash of `crash(n1,n2)`. These
  // steps go before anything else that is due.
  commandSteps: readonly CommandStep[]
  // How far each client has got with the requests that the lab's workloads make it send.
  workloadStates: readonly WorkloadState[]
  /**
   * The time of the latest event, and how many events have happened at exactly that time. The timing `@500+2` waits for
   * this count to reach 2 at 500 ms. Events caused by commands are not counted, so that adding a command does not shift
   * such timings.
   */
  latestInstant: { readonly us: number; readonly events: number }
  /** How many values have been generated for writes that did not specify one. */
  generatedValueCount: number
  /** Caches each node's `NodeView` until that node's next event. */
  readonly viewCache: Map<NodeId, NodeView | undefined>
  /** One state for each of `constants.detectors`. */
  detectorStates: unknown[]
  /**
   * For each detector, the time before which it skips events that only send messages and set timers (see
   * `EventSkippingDetector`).
   */
  readonly detectorSkipsUntilUs: number[]
  /**
   * Caches `hasActiveFault`. The cache is cleared by the events that can change the answer: a simulator action, or a
   * node coming up.
   */
  cachedHasActiveFault: boolean | undefined
  linearizabilityCheck: LinearizabilityCheckState
  /** Caches the verdicts on the current history, each with the limit on search steps that its checker was given. */
  verdictCache: Map<ConsistencyModelName, { readonly budget: number; readonly verdict: ConsistencyVerdict }>
  /**
   * Caches two kinds of number that goals read after every event: the value of a measure, such as the median latency,
   * and the number of operations that match a condition such as `alice ok`. The cache is valid until the history,
   * `lastExecutedUs` or `ended` changes.
   */
  measureCache: WeakMap<MeasureExpression | Condition, number | null>
  goals: { readonly [goal: string]: GoalCompletion }
  /** When each kind of command, such as `crash`, last took effect, keyed by its verb. */
  lastExecutedUs: { readonly [verb: string]: number }
  readonly counters: RunCounters
  /** Empty unless `constants.collectsDisplayData` is on. */
  story: Story
  /** Empty unless `constants.collectsDisplayData` is on. */
  rateChartCounts: RateChartCounts
  /** Empty unless `constants.collectsDisplayData` is on. */
  panelStates: PanelStates
}

/**
 * Copies a run, so that the copy and the original can advance independently. Only the fields whose contents are mutated
 * need copying.
 *
 * `verdictCache` and `measureCache` can be shared, because a run starts a new cache as soon as anything that the
 * entries depend on changes.
 */
export const copyRun = (run: RunState): RunState => ({
  ...run,
  world: copyWorld(run.world),
  counters: copyJson(run.counters),
  viewCache: new Map(run.viewCache),
  detectorStates: [...run.detectorStates],
  detectorSkipsUntilUs: [...run.detectorSkipsUntilUs],
})
