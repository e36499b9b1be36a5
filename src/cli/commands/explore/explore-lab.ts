import type { FindingName } from '../../../check/finding.ts'
import { allDetectors } from '../../../check/findings/detectors.ts'
import type { InterruptibleWork } from '../../../check/interruptible-work.ts'
import { formatSuggestion } from '../../../kernel/suggestion.ts'
import type { Trace } from '../../../kernel/trace.ts'
import {
  countLabInterleavings,
  type Exploration,
  explore,
  shortenCounterexample,
} from '../../../lab/explore/explore.ts'
import { describeMissingRequests } from '../../../lab/explore/missing-requests.ts'
import { requestsToInterleave, searchStartUs } from '../../../lab/explore/requests.ts'
import { INJECTABLE_FAULTS, type InjectableFault } from '../../../lab/explore/transitions.ts'
import { printScript } from '../../../lab/language/script-text.ts'
import { runLab } from '../../../lab/run/run-lab.ts'
import type { RunInputs } from '../../../lab/run/run-state.ts'
import { startRun } from '../../../lab/run/start-run.ts'
import { formatRunCode } from '../../../lab/session/run-code.ts'
import { isConfirmedAtEndOfRun } from '../../../lab/session/shrink-commands.ts'
import type { StoryLine } from '../../../lab/story/story.ts'
import type { ResolvedRun } from '../../resolve-run.ts'
import { UsageError } from '../../usage-error.ts'

export interface ExploreCommandOptions {
  readonly finding: string
  /** Whether the user gave a run code. That run is then shrunk to the steps that cause the finding, with no search. */
  readonly isRunCode: boolean
  /** The kinds of fault that the search may inject, as typed after `--faults`. `exploreLab` validates them. */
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

/** The result of `netsplit explore`, which searches a lab's runs for a finding, such as a stale read. */
export interface ExploreReport {
  readonly lab: string
  readonly finding: FindingName
  /**
   * Whether the search was skipped because the arguments, such as a run code, describe one particular run. That run was
   * only cut down to the steps that cause `finding`.
   */
  readonly wasOnlyShrunk: boolean
  readonly exploredStates: number
  /**
   * The number of steps (events, such as deliveries and timeouts) in the counterexample `found`. Without a
   * counterexample, it is the number in the longest run explored. It is 0 if `wasOnlyShrunk`.
   */
  readonly depth: number
  /**
   * Whether the search was exhaustive within its bounds. If so, `found` is a shortest counterexample, or none exists.
   * If `wasOnlyShrunk`, it says only whether the shrinking finished.
   */
  readonly complete: boolean
  /**
   * The result of `--count`. `orders` is the number of ways in which the events of a fault-free run can interleave, and
   * `showing` is how many of these interleavings produce `finding`. Null if they were not counted, or there are too
   * many.
   */
  readonly orderCounts: { readonly orders: number; readonly showing: number } | null
  readonly incompleteReason: string | null
  /** Why the clients' requests can never produce `finding`, such as "nobody reads". If set, the search was skipped. */
  readonly whyImpossible: string | null
  /** The counterexample, if there is one: a run in which `finding` occurs. `code` is its run code. */
  readonly found: {
    readonly code: string
    readonly commands: string
    readonly evidence: string
    /** The run's story, up to the moment when the finding occurs. */
    readonly story: readonly StoryLine[]
    readonly trace: Trace
  } | null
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
const explorationInputOf = ({ lab, seed, settings, commands, endUs }: ResolvedRun, shrinkOnly: boolean) => {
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

/**
 * Prepares the search of `netsplit explore`, as a generator that the caller can stop at a time limit. Throws UsageError
 * for invalid options before the search starts.
 */
export const exploreLab = (
  resolvedRun: ResolvedRun,
  options: ExploreCommandOptions,
): InterruptibleWork<ExploreReport> => {
  const findings = allDetectors.map(({ name }) => name)
  const finding = requireOneOf(options.finding, findings, 'finding')
  const { lab, inputs, requests } = explorationInputOf(resolvedRun, options.isRunCode)
  const faults = options.faults.map(fault => requireOneOf<InjectableFault>(fault, INJECTABLE_FAULTS, 'kind of fault'))
  const toReport = (exploration: Exploration): ExploreReport => {
    const { states: exploredStates, depth, complete, found, incompleteReason } = exploration
    const wasOnlyShrunk = requests === null
    const result = {
      lab: lab.id,
      finding,
      wasOnlyShrunk,
      exploredStates,
      depth,
      complete,
      incompleteReason,
      orderCounts: null,
      whyImpossible: null,
    }
    if (found === null) return { ...result, found: null }
    const { seed = lab.seed, settings = {}, commands = [], untilUs = null } = found
    const run = runLab(lab, found, {
      findings: [finding],
      trace: true,
      collectsDisplayData: true,
      incrementalChecks: false,
    })
    const occurrence = run.findings.find(isConfirmedAtEndOfRun)
    return {
      ...result,
      found: {
        code: formatRunCode(lab, { seed, settings, commands, endUs: untilUs === lab.untilUs ? null : untilUs }),
        commands: printScript(commands),
        evidence: occurrence?.evidence ?? '',
        story: run.story.filter(({ atUs }) => atUs <= (occurrence?.atUs ?? 0)),
        trace: run.trace.filter(({ index }) => index <= (occurrence?.atIndex ?? 0)),
      },
    }
  }
  if (requests === null) return mapInterruptibleWork(shortenCounterexample(lab, inputs, finding), toReport)
  const search = {
    lab,
    inputs,
    atUs: searchStartUs(lab),
    finding,
    requests,
    faults,
    maxFaults: options.maxFaults,
    deliversBeforeTimers: options.deliversBeforeTimers,
    limits: { depth: options.maxSteps, states: MAX_STATES },
  }
  const orderCounts = options.countOrders ? countLabInterleavings(search) : null
  const whyImpossible = describeMissingRequests(search)
  const work = whyImpossible === null ? explore(search) : noSearch()
  return mapInterruptibleWork(work, exploration => ({ ...toReport(exploration), orderCounts, whyImpossible }))
}

function* noSearch(): InterruptibleWork<Exploration> {
  const result = {
    states: 0,
    depth: 0,
    isReplaying: false,
    complete: true,
    found: null,
    incompleteReason: null,
    bytes: 0,
  }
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
