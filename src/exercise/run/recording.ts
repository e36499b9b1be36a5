import type { NodeStatus } from '../../kernel/trace.ts'
import type { InspectedVariables } from '../replay/snapshot.ts'

/** A message as the map draws it, without its body. `arrivesUs` is null if it is lost. */
export interface RecordedEnvelope {
  readonly from: string
  readonly to: string
  readonly label: string
  readonly sentUs: number
  readonly arrivesUs: number | null
  /**
   * Whether the map hides the message while the story is folded into a summary, because the summary does not mention
   * it.
   */
  readonly isBackground: boolean
}

/** The contents of a message, for the screen to show with a step. */
export interface MessageBody {
  /** For example `shop's charge to bank`. */
  readonly title: string
  /** The body, which is truncated if the recording had no room for all of it. */
  readonly json: string
  readonly fullLength: number
}

/** One sentence in the story of a recorded run. */
export interface ReplayStep {
  readonly atUs: number
  /**
   * What the step describes:
   * - `machine`: something that a machine does, such as a send
   * - `fault`: a crash, a lost message or another fault
   * - `change`: a change of the variables that the solution exposes through `machine.inspect`
   * - `gap`: steps that the recording had no room for
   * - `finding`: the judge's conclusion, which is the last step
   */
  readonly kind: 'machine' | 'fault' | 'change' | 'gap' | 'finding'
  readonly text: string
  /**
   * The step's sentence when the story is folded into a summary, where it may stand for many steps. Null if the summary
   * omits the step.
   */
  readonly foldedText: string | null
  /** The line of the solution that the step is about. */
  readonly line: number | null
  /** The machine that the step is about, if that machine runs the solution. */
  readonly machine: string | null
  /** The message that the timeline draws as this step's arrow, if it has one. */
  readonly envelope: RecordedEnvelope | null
  readonly message: MessageBody | null
}

/** One key on a machine's disk. The values are snapshots, and undefined means that the key is absent. */
export interface DiskEntry {
  readonly key: string
  /** What `disk.get` returns. */
  readonly value: unknown
  /** Set until `value` is synced. `durable` is the value that would survive a crash. */
  readonly unsynced?: { readonly durable: unknown }
  /** The value that a crash has wiped. Set until the key is written again. */
  readonly lost?: { readonly value: unknown }
}

/**
 * The variables and the disk of a machine that runs the solution. Unchanged parts are shared with the previous
 * `ClusterState`.
 */
export interface MachineState {
  /** What its `machine.inspect` callback returned. */
  readonly variables: InspectedVariables
  /** Whether the machine has crashed since `variables` were read, so that they show what it lost. */
  readonly hasLostVariables: boolean
  readonly disk: readonly DiskEntry[]
  /** How many keys are missing from `disk`, whose length is capped. */
  readonly omittedKeyCount: number
}

export const EMPTY_MACHINE_STATE: MachineState = {
  variables: {},
  hasLostVariables: false,
  disk: [],
  omittedKeyCount: 0,
}

/** The state of the machines and links from `atUs` on. */
export interface ClusterState {
  readonly atUs: number
  /** How many steps of the recording have happened when this state begins. */
  readonly stepCount: number
  /** For each machine, the text that `machine.show` has put in its box on the map. */
  readonly cards: Readonly<Record<string, readonly string[]>>
  /** Whether each machine is up, paused or down. */
  readonly statuses: Readonly<Record<string, NodeStatus>>
  /** The links that are cut, with one entry for each direction. */
  readonly cuts: readonly { readonly from: string; readonly to: string }[]
  readonly machineStates: Readonly<Record<string, MachineState>>
}

/** A run as plain data. The screen plays it forwards and backwards without running any of the learner's code. */
export interface ExerciseRecording {
  readonly steps: readonly ReplayStep[]
  readonly envelopes: readonly RecordedEnvelope[]
  readonly clusterStates: readonly ClusterState[]
  /**
   * A hash of everything that the machines did, used to check that a rerun went the same way. It leaves out changes of
   * inspected variables, which only some reruns record.
   */
  readonly fingerprint: string
  /** Whether the solution has called `machine.inspect`, whether or not this run has read its variables. */
  readonly usesInspect: boolean
  /** What is wrong with the `machine.inspect` callback, if anything. */
  readonly inspectProblem: string | null
}

export const formatReplayStep = ({ text, line }: Pick<ReplayStep, 'text' | 'line'>): string =>
  line === null ? text : `${text} (line ${line})`
