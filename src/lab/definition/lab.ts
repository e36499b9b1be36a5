import type { FindingName } from '../../check/finding.ts'
import type { ObjectModelName } from '../../check/model.ts'
import type { NodeId } from '../../kernel/ids.ts'
import type { Json } from '../../kernel/json.ts'
import type { OperationKind } from '../../kernel/operation.ts'
import type { ProtocolWithOptions } from '../../protocols/options.ts'
import type { ClockSpec, DurationDistributionMs, LinkSpec } from '../../sim/spec.ts'
import type { ScheduledCommand } from '../language/command.ts'
import type { Condition } from '../language/condition.ts'
import type { LabNames } from '../language/lab-names.ts'
import type { MeasureExpression } from '../language/measure-expression.ts'
import type { labDefaults } from './defaults.ts'
import type { LabDefinition } from './lab-schema.ts'
import type { ChartUnit, PriceDefinition } from './numbers-schema.ts'
import type { PanelDefinition } from './panels/panel-schema.ts'

/** The name of each knob's chosen value, keyed by the knob's name. */
export type KnobSettings = { readonly [knob: string]: string }

/**
 * Values for some of the options that a protocol declares. A role, a node and a knob value can each set some, and
 * `buildSimSpec` merges them.
 */
export type ProtocolConfig = { readonly [option: string]: Json }

/** The protocols that a lab file can name, by that name. */
export type ProtocolRegistry = ReadonlyMap<string, ProtocolWithOptions>

/** A server or client of a lab, with the defaults filled in. */
export interface LabNode {
  readonly id: NodeId
  /** The name of the node's `LabRole`, the template that supplies its protocol and options. */
  readonly role: string
  readonly kind: 'server' | 'client'
  /** The server, if any, to which a client has a low-latency link, and on whose side it stays in a partition. */
  readonly homeServer: NodeId | null
  /** The protocol options in which this node differs from its role. */
  readonly config: ProtocolConfig
  readonly clock: ClockSpec
  /** How long the node's disk takes to make data durable. */
  readonly syncMs: DurationDistributionMs
  /** How many messages can queue while the node is paused or busy. Further messages are lost. */
  readonly inboxLimit: number
}

/**
 * A template for nodes, such as `store` or `client`. It consists of a protocol and its options. A node's `LabRole` is
 * fixed by the lab file, unlike a protocol's roles such as leader and follower.
 */
export interface LabRole extends ProtocolWithOptions {
  readonly kind: 'server' | 'client'
  readonly config: ProtocolConfig
}

/** A node's position on the map, from top left (0, 0) to bottom right (1, 1), whatever the size of the screen. */
export interface MapPosition {
  readonly x: number
  readonly y: number
}

export type MapPositions = { readonly [node: string]: MapPosition }

/** A labelled outline on the map around nodes that belong together, such as those of one region or data centre. */
export interface Zone {
  readonly label: string
  readonly nodes: readonly string[]
}

/** A billing rate, such as dollars per GB, and the links or nodes that it applies to. A run's cost adds these up. */
export interface ResourcePrice {
  readonly id: string
  readonly usdPerUnit: number
  /** A GB sent, an hour of CPU time, or a million calls. */
  readonly unit: PriceDefinition['per']
  /** The directed links to whose traffic the price applies, such as `n1>n2`. */
  readonly links: readonly string[]
  /** The nodes to whose CPU time or incoming calls the price applies. */
  readonly nodes: readonly NodeId[]
}

/** One of the choices that a knob offers, with all that it overrides in the lab. `KnobSettings` holds its `name`. */
export interface KnobValue {
  /** What `KnobSettings` stores when this value is chosen. */
  readonly name: string
  readonly label: string
  /** Replacement protocols, keyed by the name of the `LabRole` whose nodes run them. */
  readonly protocolByRole: { readonly [role: string]: ProtocolWithOptions }
  readonly optionsByRole: { readonly [role: string]: ProtocolConfig }
  /** Overrides of protocol options for single nodes. */
  readonly optionsByNode: { readonly [node: string]: ProtocolConfig }
  readonly network: Partial<LinkSpec>
  /** The link properties that this value overrides, by directed link, such as `n1>n2`. */
  readonly links: { readonly [link: string]: Partial<LinkSpec> }
  /** The nodes that are left out of the run. */
  readonly without: readonly NodeId[]
  /**
   * The zones that the map shows instead of the lab's own, as when this value moves a machine to another region. Null
   * keeps the lab's zones.
   */
  readonly zones: readonly Zone[] | null
}

/** A choice that the lab offers the learner. Text on the screen calls it a "switch". */
export interface Knob {
  readonly name: string
  readonly label: string
  /** The keyboard letter that cycles through the knob's values. Null if the knob has no letter. */
  readonly key: string | null
  /** The `name` of the default among `values`. */
  readonly initial: string
  readonly values: readonly KnobValue[]
  /**
   * Whether the knob can change in mid-run. If not, the learner's change starts a new run, and a scripted `set` command
   * is refused.
   */
  readonly canChangeDuringRun: boolean
  /**
   * Whether the lab asks for a new run when `key` is pressed, even if `canChangeDuringRun` is true. A scripted `set`
   * command never restarts the run. To learn what a press does, call `restartsRunWhenPressed`.
   */
  readonly forcesRestartOnKeyPress: boolean
}

/** A keyboard key that a lab offers the learner, and the commands that pressing it issues. */
export interface LabKeyBinding {
  readonly letter: string
  readonly label: string
  /**
   * Replaces the story's sentence about the key press, which is otherwise built from `label`. An empty text leaves the
   * press out of the story.
   */
  readonly storyTextOverride: string | null
  readonly commands: readonly ScheduledCommand[]
}

/** Requests that clients make by themselves, between `startUs` and `endUs`. */
export interface Workload {
  readonly name: string
  readonly clients: readonly NodeId[]
  /**
   * How the requests are paced. Under `open` load, each client sends at a given rate without waiting for replies, and
   * the requests are spaced evenly or at random. Under `closed` load, a client waits for each reply, and then for
   * another `thinkMs`.
   */
  readonly load:
    | { readonly type: 'open'; readonly ratePerS: number; readonly even: boolean }
    | { readonly type: 'closed'; readonly thinkMs: DurationDistributionMs }
  /** The kinds of operation. Each is picked in proportion to its `weight`. */
  readonly mix: readonly { readonly kind: OperationKind; readonly weight: number }[]
  /** The data keys that the operations use, each equally often. */
  readonly keys: readonly string[]
  readonly startUs: number
  readonly endUs: number
  readonly maxOperationsPerClient: number
}

/**
 * A run from a lab file, such as a goal's solution, with its commands parsed and its defaults filled in. It can be
 * passed as `RunInputs`.
 */
export interface ResolvedRunDefinition {
  /**
   * The run's name among a claim's variants, such as `machines=three`. Empty if the run is not one of several variants.
   */
  readonly label: string
  readonly settings: KnobSettings
  readonly commands: readonly ScheduledCommand[]
  /** The source text of `commands`. */
  readonly text: string
  readonly seed: number
  readonly untilUs: number
}

/** A plausible attempt that does not reach the goal, with the reason why it fails. */
export interface WrongAttempt extends ResolvedRunDefinition {
  readonly because: string
}

/**
 * A multiple-choice question about what will happen in `run`. The learner answers first, and then watches the run to
 * see which option is right.
 */
export interface PredictionQuestion {
  readonly id: string
  readonly question: string
  readonly run: ResolvedRunDefinition
  readonly options: readonly {
    readonly id: string
    /** The option's text. */
    readonly say: string
    /** Explains to the learner why this option is right or wrong. */
    readonly why: string
    /** The answer is right if this condition holds at the end of the run. Null for an answer that is always wrong. */
    readonly rightWhen: Condition | null
    /** For a wrong option, the misconceptions behind it, by their names in `misconceptions.yaml`. */
    readonly misconceptions: readonly string[]
  }[]
}

/**
 * One of the conditions that make up a goal, shown with its own check mark. A lab file calls it a step, but the parts
 * have no order: they must all hold at the same moment.
 */
export interface GoalPart {
  readonly description: string
  readonly when: Condition
  /**
   * A text that shows how close the learner is to meeting the condition, or null. Its placeholders are filled in with
   * numbers measured in the run. For example, `{waiting of alice} s so far` may become `3 s so far`.
   */
  readonly progressTemplate: string | null
}

/** Something that the learner has to make happen in a run. The goal is reached once the condition `when` holds. */
export interface Goal {
  readonly id: string
  readonly description: string
  /** The conditions that `when` joins with "and". Empty if the lab file gives the goal as a single condition. */
  readonly parts: readonly GoalPart[]
  readonly when: Condition
  readonly requiredSettings: KnobSettings
  /** `lesson check` verifies that the learner must change each of these knobs to reach the goal (YAML: `needs`). */
  readonly knobsThatMustChange: readonly string[]
  /**
   * Whether the goal must take a trade-off (YAML: `tradeoff`). If so, `lesson check` fails if it can be reached by
   * turning everything on (`settingsAtLastListedValues`), or by pressing each offered key once.
   */
  readonly mustResistShortcuts: boolean
  /** The text that is shown when the goal is reached. Its author must word it to fit every way of reaching the goal. */
  readonly successExplanation: string | null
  /**
   * Conditions that end the attempt as a failure, each with the reason that the learner is given.
   *
   * A goal's upper limit needs no entry here: if the goal allows at most 10 messages, the attempt fails automatically
   * at the 11th.
   */
  readonly deadEnds: readonly { readonly when: Condition; readonly because: string }[]
  readonly tips: readonly string[]
  /** A run that reaches the goal. */
  readonly solution: ResolvedRunDefinition
  readonly wrongAttempts: readonly WrongAttempt[]
}

/** A scripted run of a puzzle. The learner's knob settings must reach the `goal` of every scenario. */
export interface PuzzleScenario {
  readonly description: string
  readonly run: ResolvedRunDefinition
  /** The puzzle's goal, reduced to the conditions that apply to this scenario. It is checked when the run ends. */
  readonly goal: Goal
}

/** The challenge that ends a lesson: a goal for which the learner is told what to achieve, but not what to press. */
export interface Puzzle extends Goal {
  /**
   * In a `break` puzzle, the learner breaks the system with a few key presses. In a `hold` puzzle, the learner sets the
   * knobs so that the goal holds in every scenario.
   */
  readonly kind: 'break' | 'hold'
  /** The scripted runs on which the learner's knob settings are tried. Empty exactly if `kind` is `break`. */
  readonly scenarios: readonly PuzzleScenario[]
  /** Null if the puzzle has no `why` in the lab file. */
  readonly explanation: PuzzleExplanation | null
}

/**
 * The explanation that is shown once the learner has solved a puzzle or asked for its solution. It says why the
 * solution `works`, why the most `tempting` wrong attempt fails, and what to do in `production`. The other fields
 * control the replay that accompanies it.
 */
export interface PuzzleExplanation {
  readonly works: string
  readonly tempting: string
  readonly production: string
  /** The replay stops when this condition first holds. Null to let it reach its end. */
  readonly decisiveMoment: Condition | null
  /**
   * The index of the scenario to replay. The author may name the hardest scenario, and the default is the last. A
   * puzzle without scenarios has 0 here.
   */
  readonly scenarioIndex: number
}

/** A statement about many runs, such as "reads are sometimes stale", which is verified by simulation. */
export interface Claim {
  readonly id: string
  /** The claim must hold for each of these runs, such as one for each value of a knob. */
  readonly variants: readonly ResolvedRunDefinition[]
  /** How many consecutive seeds each of the `variants` is simulated with, starting at that variant's `seed`. */
  readonly seedCount: number
  /**
   * The finding to look for in every interleaving of the requests and their messages; null to check over seeds. If set,
   * `expectedFrequency` counts interleavings, and `seedCount`, `expect` and `measure` are ignored.
   */
  readonly findingInAllInterleavings: FindingName | null
  /** The condition that is tested at the end of each run. Null if only `measure` is checked. */
  readonly expect: Condition | null
  /** In how many runs `expect` must hold. A pair is a range: `[0.1, 0.3]` means 10% to 30% of them. */
  readonly expectedFrequency: 'always' | 'sometimes' | 'never' | readonly [number, number]
  /**
   * The quantity that must lie between `atLeast` and `atMost`, if any. If its statistic is a sum or a count, that is
   * averaged over the runs. Any other, such as a p99, is taken over the samples of all runs together.
   */
  readonly measure: MeasureExpression | null
  readonly atLeast: number | null
  readonly atMost: number | null
}

/** One series in a chart of events per time bucket. `measure` says what to count, such as successful operations. */
export interface RateSeries {
  readonly label: string
  readonly measure: MeasureExpression
}

/**
 * A chart of numbers measured in a run. Exactly one of `rates`, `bars` and `table` is filled in, and the other two are
 * empty or null.
 */
export interface LabChart {
  /** A page may ask for charts by id. If it names none, it shows the charts whose id is null. */
  readonly id: string | null
  readonly rates: readonly RateSeries[]
  /** The width of the time buckets of the series in `rates`. */
  readonly intervalUs: number
  readonly title: string
  readonly unit: ChartUnit
  /** A bar shows a measured number, or a constant for comparison. */
  readonly bars: readonly { readonly label: string; readonly quantity: MeasureExpression | number }[]
  readonly table: {
    readonly columns: readonly { readonly label: string; readonly unit: ChartUnit }[]
    /** Each row has one measure for each column. */
    readonly rows: readonly { readonly label: string; readonly measures: readonly MeasureExpression[] }[]
  } | null
}

/**
 * How to compute the chart of request latency against stale reads (a lab file's top-level `tradeoff`). Each value of
 * `knob` gives one point: `writer` writes `key` to a quorum store, and `readers` read it `afterMs` after the write is
 * acknowledged.
 */
export interface TradeoffChartSetup {
  readonly knob: Knob
  readonly writer: NodeId
  readonly readers: readonly NodeId[]
  readonly afterMs: number
  readonly key: string
}

/** `settlingMs` and `deadlineMs` are left out, because a `Lab` holds them in µs. */
type FieldsCopiedFromDefinition = Required<
  Pick<LabDefinition, 'id' | 'title' | Exclude<keyof typeof labDefaults, 'settlingMs' | 'deadlineMs'>>
>

/** A runnable, immutable lab, with names resolved, commands and conditions parsed, and defaults filled in. */
export interface Lab extends FieldsCopiedFromDefinition {
  readonly definition: LabDefinition
  /** The nodes in the order of the lab file, which is also their order in sequence diagrams. */
  readonly nodes: readonly LabNode[]
  readonly roles: { readonly [role: string]: LabRole }
  /** The default properties of every link. */
  readonly network: LinkSpec
  /** The properties in which individual links differ from `network`, keyed by directed link, such as `n1>n2`. */
  readonly links: { readonly [link: string]: Partial<LinkSpec> }
  readonly groups: { readonly [name: string]: readonly NodeId[] }
  /**
   * Aliases to which messages can be sent, each with the node that receives them. For example, `bank` may lead to an
   * attacker's node.
   */
  readonly addresses: { readonly [address: string]: NodeId }
  readonly map: MapPositions
  /** The labelled outlines around groups of nodes on the map. */
  readonly zones: readonly Zone[]
  /** The names of places along the upper edge of the map. */
  readonly placeNames: readonly string[]
  /** What the screen calls a node, where that is not its id. */
  readonly displayNames: { readonly [node: string]: string }
  /** What the screen shows in place of a value, role or state. */
  readonly valueLabels: { readonly [value: string]: string }
  /** When a non-interactive run ends. */
  readonly untilUs: number
  /**
   * How long the cluster gets to recover after a fault. Only then does a missing write count as lost, or do differing
   * replicas count as diverged.
   */
  readonly settlingUs: number
  /** How long a client waits for a reply before the outcome counts as unknown. */
  readonly deadlineUs: number
  /** The data type, such as a register or a counter, that the checkers assume for each key. */
  readonly model: ObjectModelName
  readonly knobs: readonly Knob[]
  readonly keys: readonly LabKeyBinding[]
  /** The names of the nodes, groups, lab keys, knobs and prices that commands and conditions may use. */
  readonly names: LabNames
  /** The commands that are part of every run. */
  readonly script: readonly ScheduledCommand[]
  readonly workloads: readonly Workload[]
  /** The panels by name: those of the lab file, or else the default ones of the lab's protocols. */
  readonly panels: ReadonlyMap<string, PanelDefinition>
  readonly charts: readonly LabChart[]
  readonly tradeoffChart: TradeoffChartSetup | null
  readonly prices: readonly ResourcePrice[]
  readonly predictions: readonly PredictionQuestion[]
  readonly goals: readonly Goal[]
  readonly puzzle: Puzzle | null
  readonly claims: readonly Claim[]
  /** See `labHash`. */
  hash(): string
}
