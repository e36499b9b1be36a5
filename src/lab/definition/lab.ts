import type { FindingName } from '../../check/finding.ts'
import type { ModelName } from '../../check/model.ts'
import type { NodeId } from '../../kernel/ids.ts'
import type { Json } from '../../kernel/json.ts'
import type { OperationKind } from '../../kernel/operation.ts'
import type { AnyProtocol } from '../../kernel/protocol.ts'
import type { AnyOptions } from '../../protocols/options.ts'
import type { ClockSpec, Distribution, LinkSpec } from '../../sim/spec.ts'
import type { ScheduledCommand } from '../language/command.ts'
import type { Condition } from '../language/condition.ts'
import type { LabNames } from '../language/lab-names.ts'
import type { MeasureSelector } from '../language/measure-selector.ts'
import type { labDefaults } from './defaults.ts'
import type { LabDefinition } from './lab-schema.ts'
import type { ChartUnit, PriceDefinition } from './numbers-schema.ts'
import type { PanelDefinition } from './panels/panel-schema.ts'

/** The name of the chosen value, by knob. */
export type KnobSettings = { readonly [knob: string]: string }
/** Values for a protocol's options, by name. */
export type ProtocolConfig = { readonly [option: string]: Json }

/** A protocol with the declarations of its options. */
export interface ProtocolEntry {
  readonly protocol: AnyProtocol
  readonly options: AnyOptions
}

export type ProtocolRegistry = ReadonlyMap<string, ProtocolEntry>

/** A machine or client of a lab, with the defaults filled in. */
export interface LabNode {
  readonly id: NodeId
  /** The name of the `LabRole` that supplies the node's protocol and options. */
  readonly role: string
  readonly kind: 'server' | 'client'
  /** The server at which a client is located. The client has a short link to it, and is cut off together with it. */
  readonly at: NodeId | null
  /** The protocol options in which this node differs from its role. */
  readonly config: ProtocolConfig
  readonly clock: ClockSpec
  /** How long its disk takes to make data durable. */
  readonly syncMs: Distribution
  /** How many messages can queue while it is paused or busy. Further ones are lost. */
  readonly inboxLimit: number
}

/**
 * A template for nodes, such as `store` or `client`: a protocol with its options. Unlike the role of leader or
 * follower, it is fixed by the lab file.
 */
export interface LabRole extends ProtocolEntry {
  readonly kind: 'server' | 'client'
  readonly config: ProtocolConfig
}

/** A node's position on the map, from top left (0, 0) to bottom right (1, 1), whatever the size of the screen. */
export interface MapPosition {
  readonly x: number
  readonly y: number
}

export type MapPositions = { readonly [node: string]: MapPosition }

/** A labelled frame on the map around nodes that belong together, such as those of one region or data centre. */
export interface Zone {
  readonly label: string
  readonly nodes: readonly string[]
}

/**
 * One item on the bill for a simulated run, such as dollars per GB of traffic between two regions. The measure `cost`
 * adds the items up.
 */
export interface Price {
  readonly id: string
  readonly usdPerUnit: number
  /** A GB sent, an hour of CPU time, or a million calls. */
  readonly unit: PriceDefinition['per']
  /** The directed links whose traffic is charged, such as `n1>n2`. */
  readonly links: readonly string[]
  /** The nodes whose CPU time or incoming calls are charged. */
  readonly nodes: readonly NodeId[]
}

/** One value of a knob, with everything that it overrides in the lab. */
export interface KnobValue {
  readonly name: string
  readonly label: string
  /** The protocols that nodes run instead of their usual ones, by the name of their `LabRole`. */
  readonly protocolByRole: { readonly [role: string]: ProtocolEntry }
  /** Overrides of protocol options for all nodes of a role. */
  readonly optionsByRole: { readonly [role: string]: ProtocolConfig }
  /** Overrides of protocol options for single nodes. */
  readonly optionsByNode: { readonly [node: string]: ProtocolConfig }
  readonly network: Partial<LinkSpec>
  /** The link properties that this value overrides, by directed link, such as `n1>n2`. */
  readonly links: { readonly [link: string]: Partial<LinkSpec> }
  /** The nodes that are left out of the run. */
  readonly without: readonly NodeId[]
  /**
   * Replaces the labelled frames on the lab's map, for a value that moves a machine to another region. Null keeps the
   * lab's frames.
   */
  readonly zones: readonly Zone[] | null
}

/** A setting that the learner can change, shown as a "switch" on the screen. */
export interface Knob {
  readonly name: string
  readonly label: string
  /** The keyboard letter that cycles through the knob's values. Null if the knob has no letter. */
  readonly key: string | null
  /** The name of the value that is chosen at the start. */
  readonly initial: string
  readonly values: readonly KnobValue[]
  /** If false, changing the knob restarts the run. */
  readonly canChangeDuringRun: boolean
  /**
   * Whether the run restarts when the learner presses the knob's letter, even if scripts may change the knob during a
   * run.
   */
  readonly restartsOnKeyPress: boolean
}

/** A keyboard key that the lab binds to commands. */
export interface LabKey {
  readonly letter: string
  readonly label: string
  /** The sentence that the story shows when the learner presses `letter`. Null to derive it from `label`. */
  readonly storyText: string | null
  readonly commands: readonly ScheduledCommand[]
}

/** Requests that clients make by themselves, between `startUs` and `endUs`. */
export interface Workload {
  readonly name: string
  readonly clients: readonly NodeId[]
  /**
   * `open`: each client sends at a rate without waiting for replies, evenly spaced or at random. `closed`: it waits for
   * each reply, and then for `thinkMs`.
   */
  readonly load:
    | { readonly type: 'open'; readonly ratePerS: number; readonly even: boolean }
    | { readonly type: 'closed'; readonly thinkMs: Distribution }
  /** The kinds of operation. Each is picked in proportion to its `weight`. */
  readonly mix: readonly { readonly kind: OperationKind; readonly weight: number }[]
  /** The data keys that the operations use, each equally often. */
  readonly keys: readonly string[]
  readonly startUs: number
  readonly endUs: number
  /** The maximum number of operations per client. */
  readonly count: number
}

/** The inputs of a run that a lab file describes, such as a goal's solution. */
export interface RunRecipe {
  /** Distinguishes the variants of a repeated run, as in `machines=three`. Empty if the run is not repeated. */
  readonly label: string
  readonly settings: KnobSettings
  readonly commands: readonly ScheduledCommand[]
  /** The commands as written in the file, for display. */
  readonly text: string
  readonly seed: number
  readonly untilUs: number
}

/** A plausible attempt that does not reach the goal, with the reason why it fails. */
export interface WrongAttempt extends RunRecipe {
  readonly because: string
}

/** A multiple-choice question that the learner answers before watching `run`, which decides it. */
export interface Prediction {
  readonly id: string
  readonly question: string
  readonly run: RunRecipe
  /** The answers to choose from. */
  readonly options: readonly {
    readonly id: string
    /** The answer's text. */
    readonly say: string
    /** The explanation that is shown after the run. */
    readonly why: string
    /** The answer is right if this condition holds at the end of the run. Null for an answer that is always wrong. */
    readonly rightWhen: Condition | null
    /** The misconceptions behind a wrong answer, such as `late-is-harmless`. */
    readonly misconceptions: readonly string[]
  }[]
}

/** One condition of a goal, shown with its own check mark. */
export interface GoalStep {
  readonly description: string
  readonly when: Condition
  /**
   * Shows how far the learner has got. Braces are filled in with numbers measured in the run: `{waiting of alice} s so
   * far` may become `3 s so far`.
   */
  readonly progressTemplate: string | null
}

/** Something that the learner has to make happen in a run. The goal is reached once the condition `when` holds. */
export interface Goal {
  readonly id: string
  readonly description: string
  /** Empty if the goal is a single condition. */
  readonly steps: readonly GoalStep[]
  readonly when: Condition
  /** The values that knobs must have for the goal to count. */
  readonly settings: KnobSettings
  /**
   * The knobs that the learner must turn. `lesson check` fails if it can reach the goal without turning one of them.
   */
  readonly requiredKnobs: readonly string[]
  /**
   * If set, `lesson check` fails when a thoughtless attempt reaches the goal: turning every knob all the way up (to the
   * last value listed), or pressing each lab key once.
   */
  readonly forbidsShortcuts: boolean
  /** Why a winning run works. It is shown once the goal is reached. */
  readonly reason: string | null
  /**
   * Conditions that end the attempt as a failure, each with the reason that the learner is given. The list omits
   * failures that follow from the goal's own condition, unless they deserve a special explanation.
   */
  readonly deadEnds: readonly { readonly when: Condition; readonly because: string }[]
  readonly tips: readonly string[]
  /** A run that reaches the goal. */
  readonly solution: RunRecipe
  readonly wrongAttempts: readonly WrongAttempt[]
}

/** A scripted run that the learner's knob settings must survive to solve a puzzle. */
export interface PuzzleScenario {
  readonly description: string
  readonly run: RunRecipe
  /** The puzzle's goal, reduced to the conditions that apply to this scenario. It is checked when the run ends. */
  readonly goal: Goal
}

/** A goal that the learner solves unaided. */
export interface Puzzle extends Goal {
  /**
   * In a `break` puzzle, the learner breaks the system with a few key presses. In a `hold` puzzle, the learner sets the
   * knobs so that the goal holds in every scenario.
   */
  readonly kind: 'break' | 'hold'
  /**
   * The scripted runs on which the learner's knob settings are tried. Empty if the puzzle is solved by pressing keys.
   */
  readonly scenarios: readonly PuzzleScenario[]
  readonly why: PuzzleExplanation | null
}

/**
 * The explanation that appears once a puzzle is solved or its solution is shown: why the solution `works`, why the
 * `tempting` way fails, and what to do in `production`.
 */
export interface PuzzleExplanation {
  readonly works: string
  readonly tempting: string
  readonly production: string
  /** The run that illustrates the explanation stops when this condition first holds. Null to let it reach its end. */
  readonly decisiveMoment: Condition | null
  /**
   * Which of the puzzle's scenarios illustrates the explanation: the hardest. For a puzzle without scenarios it is 0.
   */
  readonly scenarioIndex: number
}

/** A statement in a lesson that is verified by simulation, such as "reads are sometimes stale". */
export interface Claim {
  readonly id: string
  /**
   * The runs to simulate. The lab file may ask for several, such as one for each value of a knob. The claim must hold
   * for all of them.
   */
  readonly variants: readonly RunRecipe[]
  /** How many consecutive seeds each variant is simulated with, starting at the variant's own seed. */
  readonly seedCount: number
  /**
   * If set, the claim is verified by counting the interleavings of requests and messages that produce this finding,
   * instead of by trying seeds.
   */
  readonly findingToCount: FindingName | null
  /** The condition that is tested at the end of each simulated run. Null if the claim only measures a number. */
  readonly expect: Condition | null
  /** How often `expect` must hold. A pair is a range: `[0.1, 0.3]` means in 10% to 30% of the runs. */
  readonly expectedFrequency: 'always' | 'sometimes' | 'never' | readonly [number, number]
  /**
   * A statistic that must lie between `atLeast` and `atMost`. Totals are averaged over the runs, and samples such as
   * latencies are pooled.
   */
  readonly measure: MeasureSelector | null
  readonly atLeast: number | null
  readonly atMost: number | null
}

/** One series in a chart of events over time. `measure` selects the events to count. */
export interface RateSeries {
  readonly label: string
  readonly measure: MeasureSelector
}

/** A chart of numbers measured in a run. Only one of `rates`, `bars` and `table` is filled in. */
export interface LabChart {
  /** A chart with an id appears only on pages that ask for it. */
  readonly id: string | null
  readonly rates: readonly RateSeries[]
  /** The width of the time buckets in which `rates` counts events. */
  readonly intervalUs: number
  readonly title: string
  readonly unit: ChartUnit
  /** A bar shows a measured number, or a constant for comparison. */
  readonly bars: readonly { readonly label: string; readonly quantity: MeasureSelector | number }[]
  readonly table: {
    readonly columns: readonly { readonly label: string; readonly unit: ChartUnit }[]
    /** Each row has one measure for each column. */
    readonly rows: readonly { readonly label: string; readonly measures: readonly MeasureSelector[] }[]
  } | null
}

/**
 * The experiment behind the chart of latency against stale reads: `writer` writes the data key `key` to a quorum store,
 * and `readers` read it `afterMs` after the write is acknowledged. Each value of `knob` gives one point.
 */
export interface StalenessExperiment {
  readonly knob: Knob
  readonly writer: NodeId
  readonly readers: readonly NodeId[]
  readonly afterMs: number
  readonly key: string
}

/**
 * The fields that a `Lab` copies from its definition, with their defaults filled in. `settlingMs` and `deadlineMs` are
 * left out, because `Lab` has `settlingUs` and `deadlineUs` instead.
 */
type FromDefinition = Required<
  Pick<LabDefinition, 'id' | 'title' | Exclude<keyof typeof labDefaults, 'settlingMs' | 'deadlineMs'>>
>

/**
 * A runnable lab, with every name resolved, every text parsed and all defaults filled in. `resolveLab` creates it, and
 * it is immutable.
 */
export interface Lab extends FromDefinition {
  readonly definition: LabDefinition
  /** In file order, which is also their order in sequence diagrams. */
  readonly nodes: readonly LabNode[]
  readonly roles: { readonly [role: string]: LabRole }
  /** The default properties of every link. */
  readonly network: LinkSpec
  /** Overrides by directed link, such as `n1>n2`. */
  readonly links: { readonly [link: string]: Partial<LinkSpec> }
  readonly groups: { readonly [name: string]: readonly NodeId[] }
  /** The node behind each logical address. For example, a lab can send messages for `bank` to an attacker's node. */
  readonly addresses: { readonly [address: string]: NodeId }
  /** The position of each node on the map. */
  readonly map: MapPositions
  /** The labelled frames around groups of nodes on the map. */
  readonly zones: readonly Zone[]
  /** When a non-interactive run ends. */
  readonly untilUs: number
  /**
   * How long the cluster gets to recover after a fault, before a missing write counts as lost or differing replicas as
   * diverged.
   */
  readonly settlingUs: number
  /** How long a client waits for a reply before the outcome counts as unknown. */
  readonly deadlineUs: number
  /** The data type that the checkers assume for each key. */
  readonly model: ModelName
  readonly knobs: readonly Knob[]
  /** The keyboard keys that the lab binds to commands. */
  readonly keys: readonly LabKey[]
  /** The names that commands and conditions may use. */
  readonly names: LabNames
  /** The commands that are part of every run. */
  readonly script: readonly ScheduledCommand[]
  readonly workloads: readonly Workload[]
  /** The panels by name, including the default ones. `panelSourcesOf` turns them into code that reads a run. */
  readonly panels: ReadonlyMap<string, PanelDefinition>
  readonly charts: readonly LabChart[]
  readonly tradeoff: StalenessExperiment | null
  /** The prices from which the measure `cost` works out what a run costs. */
  readonly prices: readonly Price[]
  readonly predictions: readonly Prediction[]
  readonly goals: readonly Goal[]
  readonly puzzle: Puzzle | null
  readonly claims: readonly Claim[]
  /** A hash of everything that can alter a trace. A run code carries it, to detect that the lab has changed since. */
  hash(): string
}
