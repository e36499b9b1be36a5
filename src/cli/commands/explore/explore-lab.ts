import type { FindingName } from '../../../check/finding.ts'
import { allDetectors } from '../../../check/findings/detectors.ts'
import type { InterruptibleWork } from '../../../check/interruptible-work.ts'
import { formatSuggestion } from '../../../kernel/suggestion.ts'
import type { Trace } from '../../../kernel/trace.ts'
import type { Lab } from '../../../lab/definition/lab.ts'
import type { InterleavingCounts } from '../../../lab/explore/count-interleavings.ts'
import { countLabInterleavings, explore, shrinkCommandsAsExploration } from '../../../lab/explore/explore.ts'
import { describeRequestShortage } from '../../../lab/explore/request-shortage.ts'
import { explorationStartUs, requestsToInterleave } from '../../../lab/explore/requests.ts'
import { MODEL_CHECKER_FAULT_KINDS, type ModelCheckerFaultKind } from '../../../lab/explore/transitions.ts'
import { formatScript } from '../../../lab/language/script-text.ts'
import { runLab } from '../../../lab/run/run-lab.ts'
import type { RunInputs } from '../../../lab/run/run-state.ts'
import { startRun } from '../../../lab/run/start-run.ts'
import { formatRunCode } from '../../../lab/session/run-code.ts'
import { isConclusiveFinding } from '../../../lab/session/shrink-commands.ts'
import type { StoryLine } from '../../../lab/story/story.ts'
import type { LabWithRunInputs } from '../../resolve-run.ts'
import { UsageError } from '../../usage-error.ts'

export interface ExploreCommandOptions {
  readonly finding: string
  /** Whether the user gave a run code. That run is then shrunk to the steps that cause the finding, with no search. */
  readonly isRunCode: boolean
  /** The kinds of fault that the search may inject, as typed after `--faults`. `prepareExploration` validates them. */
  readonly faults: readonly string[]
  readonly maxFaults: number
  /** The maximum number of steps in one run. A step is one event, such as a request, a delivery or a timeout. */
  readonly maxSteps: number
  /** Whether every message arrives before any timer fires (`--prompt`). */
  readonly deliversBeforeTimers: boolean
  /**
   * Whether to also count the orders in which the events can interleave (`--count`). The count assumes that there are
   * no faults, and that messages arrive before any timer fires.
   */
  readonly countOrders: boolean
}

/** A run in which the finding occurs. `code` is its run code. */
interface Counterexample {
  readonly code: string
  readonly commands: string
  readonly evidence: string
  /** The run's story, up to the moment when the finding occurs. */
  readonly story: readonly StoryLine[]
  readonly trace: Trace
}

/** The result of `netsplit explore`, which looks for a finding, such as a stale read. */
export type ExploreReport = InterleavingSearchReport | ShrinkReport | ImpossibleReport

/** The numbers of interleavings that `--count` prints, or 'too-many' if counting gave up. */
type OrderCounts = InterleavingCounts | 'too-many'

/** The result of searching the interleavings of the clients' requests for a finding. */
export interface InterleavingSearchReport {
  readonly kind: 'searched'
  readonly found: Counterexample | null
  readonly exploredStates: number
  /**
   * The number of steps in `found` or, without a counterexample, in the longest run explored. Null if trying seeds gave
   * the counterexample before the search began.
   */
  readonly depth: number | null
  /** If true, `found` is a shortest counterexample within the bounds, or none exists. */
  readonly isExhaustive: boolean
  /** Why the search was not exhaustive, worded to follow "but". */
  readonly incompleteReason: string | null
  /** Undefined without `--count`. */
  readonly orderCounts: OrderCounts | undefined
}

/** The result of shrinking one given run, such as a run code, to the steps that cause a finding. There is no search. */
interface ShrinkReport {
  readonly kind: 'shrunk'
  readonly found: Counterexample | null
  readonly hasFinished: boolean
}

/** The result if the clients' requests can never produce the finding. There is no search. */
interface ImpossibleReport {
  readonly kind: 'impossible'
  readonly found: null
  /** For example, "nobody reads". */
  readonly reason: string
  /** Undefined without `--count`. */
  readonly orderCounts: OrderCounts | undefined
}

const requireOneOf = <Name extends string>(word: string, names: readonly Name[], noun: string): Name => {
  const name = names.find(candidate => candidate === word)
  if (name === undefined) throw new UsageError(`there is no ${noun} "${word}"; ${formatSuggestion(word, names)}`)
  return name
}

/** More states than this would not fit in memory. */
const MAX_STATES = 8_000_000

/**
 * Prepares the input for searching or shrinking. A search tries the interleavings of the clients' `requests`.
 * `requests` is null if the user described one particular run, which can only be shrunk. That is the case for a run
 * code, a timed command, or a command that is not a request.
 */
const explorationInputOf = ({ lab, seed, settings, commands, endUs }: LabWithRunInputs, shrinkOnly: boolean) => {
  const requests = shrinkOnly ? null : requestsToInterleave(lab, commands)
  if (requests !== null && startRun(lab, { settings }).workloadStates.length > 0)
    throw new UsageError(
      `the lab ${lab.id} has a workload that never stops, so its runs cannot all be searched; turn it off with a switch, as in --set load=off`,
    )
  const inputs: RunInputs = {
    seed,
    settings,
    ...(requests === null ? { commands, untilUs: endUs ?? lab.untilUs } : {}),
  }
  return { lab, inputs, requests }
}

const replayCounterexample = (lab: Lab, inputs: RunInputs, finding: FindingName): Counterexample => {
  const { seed = lab.seed, settings = {}, commands = [], untilUs = null } = inputs
  const run = runLab(lab, inputs, {
    findings: [finding],
    trace: true,
    collectsDisplayData: true,
    tracksGoalsAndLinearizability: false,
  })
  const occurrence = run.findings.find(isConclusiveFinding)
  return {
    code: formatRunCode(lab, { seed, settings, commands, endUs: untilUs === lab.untilUs ? null : untilUs }),
    commands: formatScript(commands),
    evidence: occurrence?.evidence ?? '',
    story: run.story.filter(({ atUs }) => atUs <= (occurrence?.atUs ?? 0)),
    trace: run.trace.filter(({ index }) => index <= (occurrence?.atIndex ?? 0)),
  }
}

/**
 * The work of `netsplit explore`, which the caller can stop at a time limit. It searches for the finding or, if the
 * user described one particular run, shrinks that run. Throws UsageError for invalid options before any work starts.
 */
export const prepareExploration = (
  resolvedRun: LabWithRunInputs,
  options: ExploreCommandOptions,
): InterruptibleWork<ExploreReport> => {
  const findings = allDetectors.map(({ name }) => name)
  const finding = requireOneOf(options.finding, findings, 'finding')
  const { lab, inputs, requests } = explorationInputOf(resolvedRun, options.isRunCode)
  const faults = options.faults.map(fault =>
    requireOneOf<ModelCheckerFaultKind>(fault, MODEL_CHECKER_FAULT_KINDS, 'kind of fault'),
  )
  if (requests === null)
    return mapInterruptibleWork(shrinkCommandsAsExploration(lab, inputs, finding), ({ shrunk, hasFinished }) => ({
      kind: 'shrunk',
      found: shrunk && replayCounterexample(lab, shrunk, finding),
      hasFinished,
    }))
  const search = {
    lab,
    inputs,
    atUs: explorationStartUs(lab),
    finding,
    requests,
    faults,
    maxFaults: options.maxFaults,
    deliversBeforeTimers: options.deliversBeforeTimers,
    limits: { depth: options.maxSteps, states: MAX_STATES },
  }
  const orderCounts = options.countOrders ? (countLabInterleavings(search) ?? 'too-many') : undefined
  const reason = describeRequestShortage(search)
  if (reason !== null) return finishedWork({ kind: 'impossible', found: null, reason, orderCounts })
  return mapInterruptibleWork(explore(search), ({ found, states, depth, complete, incompleteReason }) => ({
    kind: 'searched',
    found: found && replayCounterexample(lab, found, finding),
    exploredStates: states,
    depth: found !== null && depth === 0 ? null : depth,
    isExhaustive: complete,
    incompleteReason,
    orderCounts,
  }))
}

function* finishedWork<Result>(result: Result): InterruptibleWork<Result> {
  yield () => result
  return result
}

function* mapInterruptibleWork<From, To>(
  work: InterruptibleWork<From>,
  transform: (value: From) => To,
): InterruptibleWork<To> {
  for (;;) {
    const { done, value } = work.next()
    if (done) return transform(value)
    yield reason => transform(value(reason))
  }
}
