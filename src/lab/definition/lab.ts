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

/** Protocols by name. */
export type ProtocolRegistry = ReadonlyMap<string, ProtocolEntry>

/**
 * A machine or client of a lab, with the defaults filled in. `config` holds only its own overrides of its role's
 * options.
 */
export interface LabNode {
  readonly id: NodeId
  readonly role: string
  readonly kind: 'server' | 'client'
  /** The server at which a client is located. The client has a short link to it, and is cut off together with it. */
  readonly at: NodeId | null
  readonly config: ProtocolConfig
  readonly clock: ClockSpec
  /** How long its disk takes to make data durable. */
  readonly syncMs: Distribution
  /** How many messages can queue while it is paused or busy. Further ones are lost. */
  readonly inboxLimit: number
}

/** What the nodes of one role share: their protocol, its options, and whether they are servers or clients. */
export interface LabRole extends ProtocolEntry {
  readonly kind: 'server' | 'client'
  readonly config: ProtocolConfig
}

/** A node's position on the map, from top left (0, 0) to bottom right (1, 1), whatever the size of the screen. */
export interface MapPosition {
  readonly x: number
  readonly y: number
}

/** The position of each node on the map, by node id. */
export type MapPositions = { readonly [node: string]: MapPosition }

/** A labelled frame on the map around nodes that belong together, such as those of one region or data centre. */
export interface Zone {
  readonly label: string
  readonly nodes: readonly string[]
}

/**
 * An entry of a lab's `prices`, from which the measure `cost` is computed. `usd` is the price of one `per`: a GB sent
 * over `links`, an hour of CPU time at `nodes`, or a million calls to `nodes`.
 */
export interface Price {
  readonly id: string
  readonly usd: number
  readonly per: PriceDefinition['per']
  /** Directed links, such as `n1>n2`. */
  readonly links: readonly string[]
  readonly nodes: readonly NodeId[]
}

/** One value of a knob, with everything that it overrides in the lab. */
export interface KnobValue {
  readonly name: string
  readonly label: string
  /** The protocols that replace the lab's own, by role. */
  readonly protocols: { readonly [role: string]: ProtocolEntry }
  /** Overrides of protocol options, by role here and by node in `nodes`. */
  readonly roles: { readonly [role: string]: ProtocolConfig }
  readonly nodes: { readonly [node: string]: ProtocolConfig }
  readonly network: Partial<LinkSpec>
  /** Overrides by directed link, such as `n1>n2`. */
  readonly links: { readonly [link: string]: Partial<LinkSpec> }
  /** The nodes that are left out of the run. */
  readonly without: readonly NodeId[]
  /** The labelled frames around groups of nodes on the map, or null where the lab's own apply. */
  readonly zones: readonly Zone[] | null
}

/** A setting that the learner can change, shown as a "switch" on the screen. */
export interface Knob {
  readonly name: string
  readonly label: string
  /** The letter that selects the next value, if there is one. */
  readonly key: string | null
  /** The name of the value that is chosen at the start. */
  readonly initial: string
  readonly values: readonly KnobValue[]
  /** Whether the knob can change during a run. Otherwise changing it restarts the run. */
  readonly live: boolean
  /**
   * Whether the learner's pressing its key restarts the run even if the knob is `live`. A script can still turn a live
   * knob during a run.
   */
  readonly restartsOnScreen: boolean
}

/** A keyboard key that the lab binds to commands. */
export interface LabKey {
  readonly letter: string
  readonly label: string
  /** The story's sentence for a press of this key. If it is null, the sentence is made from `label`. */
  readonly tells: string | null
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

/**
 * The recipe for a run that a prediction, goal or claim asks for, not the run itself. A claim may ask for several
 * variants, which `label` tells apart, as in `machines=three`. Otherwise `label` is empty.
 */
export interface LabRun {
  readonly label: string
  readonly settings: KnobSettings
  readonly commands: readonly ScheduledCommand[]
  /** The commands as written in the file, for display. */
  readonly text: string
  readonly seed: number
  readonly untilUs: number
}

/** A plausible attempt that does not reach the goal, with the reason why it fails. */
export interface WrongAttempt extends LabRun {
  readonly because: string
}

/** A multiple-choice question that the learner answers before watching `run`, which decides it. */
export interface Prediction {
  readonly id: string
  readonly ask: string
  readonly run: LabRun
  /**
   * The answers to the question `ask`. `say` is an answer's text, and `why` is shown after the run. The answer is right
   * if `truth` holds at the end of the run, and never if that is null. `misconceptions` names the mistaken beliefs
   * behind a wrong answer, such as `late-is-harmless`.
   */
  readonly options: readonly {
    readonly id: string
    readonly say: string
    readonly why: string
    readonly truth: Condition | null
    readonly misconceptions: readonly string[]
  }[]
}

/**
 * One condition of a goal, with its own check mark. `say` is its text. `now` says how far the learner has got, with
 * measures in braces: `{waiting of alice} s so far`.
 */
export interface GoalStep {
  readonly say: string
  readonly when: Condition
  readonly now: string | null
}

/** Something that the learner has to make happen in a run. `say` describes it, and it is reached once `when` holds. */
export interface Goal {
  readonly id: string
  readonly say: string
  /** Empty if the goal is a single condition. */
  readonly steps: readonly GoalStep[]
  readonly when: Condition
  /** The values that knobs must have for the goal to count. */
  readonly settings: KnobSettings
  /** The knobs that must be turned to reach the goal. `lesson check` tests each. */
  readonly needs: readonly string[]
  /**
   * Whether `lesson check` must confirm that the goal is reached neither by setting every knob to its last value nor by
   * pressing each key once.
   */
  readonly tradeoff: boolean
  /** Why a winning run works. It is shown once the goal is reached. */
  readonly reason: string | null
  /**
   * Dead ends: conditions under which the attempt has failed, each with the reason that the learner is given. Only
   * those are listed that cannot be derived from the goal's `when`, or that deserve their own explanation.
   */
  readonly lost: readonly { readonly when: Condition; readonly because: string }[]
  readonly tips: readonly string[]
  /** A run that reaches the goal. */
  readonly solution: LabRun
  readonly wrong: readonly WrongAttempt[]
}

/**
 * One run that the learner's knob settings must survive in a `hold` puzzle. `goal` has the steps that apply on this
 * day, and is checked when the run ends.
 */
export interface PuzzleDay {
  readonly say: string
  readonly run: LabRun
  readonly goal: Goal
}

/**
 * A goal that the learner solves unaided: `break` something in few moves, or set the knobs so that the goal will `hold`
 * on every day. A day is one of the scripted runs on which those settings are tried.
 */
export interface Puzzle extends Goal {
  readonly kind: 'break' | 'hold'
  /** Empty for `break`. */
  readonly days: readonly PuzzleDay[]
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
  /** The condition that marks the decisive moment, or null for the end of the run. */
  readonly at: Condition | null
  /** The index in the puzzle's `days` of the hardest one, which is shown with the explanation; 0 if there are none. */
  readonly day: number
}

/** A statement that a lesson makes about its lab's runs, which the tests verify. */
export interface Claim {
  readonly id: string
  /**
   * One for each combination of the values that the claim lists under `over` in the lab file, such as the values of a
   * knob.
   */
  readonly runs: readonly LabRun[]
  /** How many seeds each run is tried with. */
  readonly seeds: number
  /**
   * If set, every order of the run's requests is tried instead of seeds, and those in which this finding occurs are
   * counted.
   */
  readonly orders: FindingName | null
  /** The condition that is tested at the end of each run. */
  readonly expect: Condition | null
  /** In how many of the runs `expect` must hold. A pair is a range of fractions: `[0.1, 0.3]` means from 10% to 30%. */
  readonly share: 'always' | 'sometimes' | 'never' | readonly [number, number]
  /** A number measured over all runs, which must lie between `atLeast` and `atMost`. */
  readonly measure: MeasureSelector | null
  readonly atLeast: number | null
  readonly atMost: number | null
}

/** One series of a rate chart: the events that the measure `of` counts, drawn over time with the label `say`. */
export interface LabRate {
  readonly say: string
  readonly of: MeasureSelector
}

/**
 * A chart of a run's measures. It has either rates, bars (some may be fixed values for comparison) or a table. In each,
 * `say` is a label and `of` is what is measured.
 */
export interface LabChart {
  /** A chart with an id appears only on pages that ask for it. */
  readonly id: string | null
  readonly rates: readonly LabRate[]
  /** The time that one column of `rates` covers. */
  readonly intervalUs: number
  readonly title: string
  readonly unit: ChartUnit
  readonly bars: readonly { readonly say: string; readonly of: MeasureSelector | number }[]
  readonly table: {
    readonly columns: readonly { readonly say: string; readonly unit: ChartUnit }[]
    /** A measure for each column. */
    readonly rows: readonly { readonly say: string; readonly of: readonly MeasureSelector[] }[]
  } | null
}

/**
 * The experiment behind the chart of latency against stale reads: `writer` writes the data key `key` to a quorum store,
 * and `readers` read it `afterMs` after the write is acknowledged. Each value of `knob` gives one point.
 */
export interface LabTradeoff {
  readonly knob: Knob
  readonly writer: NodeId
  readonly readers: readonly NodeId[]
  readonly afterMs: number
  readonly key: string
}

/**
 * The fields that a `Lab` takes over from its definition, with their defaults filled in. The two that are excluded are
 * converted to microseconds.
 */
type FromDefinition = Required<
  Pick<LabDefinition, 'id' | 'title' | Exclude<keyof typeof labDefaults, 'settlingMs' | 'deadlineMs'>>
>

/**
 * A runnable lab, with every name resolved, every text parsed and all defaults filled in. `resolveLab` creates it, and
 * it is immutable.
 */
export interface Lab extends FromDefinition {
  /** The lab as written in its file. */
  readonly definition: LabDefinition
  /** In the order in which lanes are drawn. */
  readonly nodes: readonly LabNode[]
  readonly roles: { readonly [role: string]: LabRole }
  /** The default properties of every link. */
  readonly network: LinkSpec
  /** Overrides by directed link, such as `n1>n2`. */
  readonly links: { readonly [link: string]: Partial<LinkSpec> }
  readonly groups: { readonly [name: string]: readonly NodeId[] }
  /** Addresses that resolve to a node with a different name, as when `pay` leads to an attacker. */
  readonly addresses: { readonly [address: string]: NodeId }
  /** The position of each node on the map. */
  readonly map: MapPositions
  /** The labelled frames around groups of nodes on the map. */
  readonly zones: readonly Zone[]
  /** When a non-interactive run ends. */
  readonly untilUs: number
  /** The time without faults after which the cluster counts as settled. */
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
  readonly tradeoff: LabTradeoff | null
  /** The prices from which the measure `cost` works out what a run costs. */
  readonly prices: readonly Price[]
  readonly predictions: readonly Prediction[]
  readonly goals: readonly Goal[]
  readonly puzzle: Puzzle | null
  readonly claims: readonly Claim[]
  /**
   * A hash of everything that can alter a trace, by which a run code detects that the lab has changed: three letters or
   * digits each for nodes, protocols, network and commands.
   */
  hash(): string
}
