import type { FindingName } from '../../../check/finding.ts'
import { findingDetectors } from '../../../check/findings/detectors.ts'
import type { SlicedWork } from '../../../check/sliced-work.ts'
import { formatSuggestion } from '../../../kernel/suggestion.ts'
import type { Trace } from '../../../kernel/trace.ts'
import { countRequestOrders, type Exploration, explore, shortenCounterexample } from '../../../lab/explore/explore.ts'
import { describeMissingRequests } from '../../../lab/explore/missing-requests.ts'
import { searchRequestsOf, searchStartUs } from '../../../lab/explore/requests.ts'
import { SEARCH_FAULTS, type SearchFault } from '../../../lab/explore/transitions.ts'
import { printScript } from '../../../lab/language/script-text.ts'
import { runLab } from '../../../lab/run/run-lab.ts'
import type { RunChoice } from '../../../lab/run/run-state.ts'
import { startRun } from '../../../lab/run/start-run.ts'
import { formatRunCode } from '../../../lab/session/run-code.ts'
import { isSettledFinding } from '../../../lab/session/shorten-run.ts'
import type { StoryLine } from '../../../lab/story/story.ts'
import type { ResolvedRun } from '../../resolve-run.ts'
import { UsageError } from '../../usage-error.ts'

/** The options of `netsplit explore`. */
export interface ExploreCommandOptions {
  readonly finding: string
  /**
   * Whether to shrink the given run, by leaving out what the finding does not need, instead of searching. Set for a run
   * code. Even without it, the run is shrunk if a command has a time or is not a client request, because the commands
   * then describe one particular run.
   */
  readonly shrinkOnly: boolean
  /** The kinds of fault that the search may inject, as typed after `--faults`. `exploreLab` validates them. */
  readonly faults: readonly string[]
  /** The most faults in one run. `depth` is the most steps. */
  readonly maxFaults: number
  readonly depth: number
  /** Whether messages are delivered promptly, that is, before any timer fires (`--prompt`). */
  readonly prompt: boolean
  /** Whether to also count the orders in which events can happen if nothing is late or breaks (`--count`). */
  readonly countOrders: boolean
}

/** The result of `netsplit explore`. */
export interface ExploreReport {
  readonly lab: string
  readonly finding: FindingName
  /** Whether a given run was shrunk, without a search. */
  readonly isOneRun: boolean
  /** How many states were explored. */
  readonly states: number
  /** The number of steps in the run that was found, or else in the longest run explored. */
  readonly depth: number
  /**
   * Whether every run within the bounds on faults and depth was explored. If a run was found, whether it is certain
   * that no shorter one shows the finding.
   */
  readonly complete: boolean
  /**
   * The number of orders in which events can happen if nothing is late or breaks, and how many of them show the
   * finding. Null without `--count`, if there are too many, or if a given run was shrunk.
   */
  readonly orders: { readonly orders: number; readonly showing: number } | null
  /** Why the search is incomplete. */
  readonly why: string | null
  /** Why the clients' requests can never show the finding, such as "nobody reads". If it is set, no search was made. */
  readonly missing: string | null
  /** The run that shows the finding, if any. `code` is its run code. */
  readonly found: {
    readonly code: string
    readonly commands: string
    readonly evidence: string
    /** The story up to the finding. */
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
 * What to explore. `requests` are the client requests whose interleavings are searched. If it is null, `choice`
 * describes the one run to shrink.
 */
const planOf = ({ lab, seed, settings, commands, endUs }: ResolvedRun, shrinkOnly: boolean) => {
  const requests = shrinkOnly ? null : searchRequestsOf(lab, commands)
  if (requests !== null && startRun(lab, { settings }).workloads.length > 0)
    throw new UsageError(
      `the lab ${lab.id} has a workload that never stops, so its runs cannot all be searched; turn it off with a switch, as in --set load=off`,
    )
  const choice: RunChoice = {
    seed,
    settings,
    ...(requests === null ? { commands, untilUs: endUs ?? lab.untilUs } : {}),
  }
  return { lab, choice, requests }
}

/**
 * Returns the work of `netsplit explore` as a generator that can be stopped between slices. Throws UsageError for an
 * invalid request before the work starts.
 */
export const exploreLab = (resolvedRun: ResolvedRun, request: ExploreCommandOptions): SlicedWork<ExploreReport> => {
  const findings = findingDetectors.map(({ name }) => name)
  const finding = requireOneOf(request.finding, findings, 'finding')
  const { lab, choice, requests } = planOf(resolvedRun, request.shrinkOnly)
  const faults = request.faults.map(fault => requireOneOf<SearchFault>(fault, SEARCH_FAULTS, 'kind of fault'))
  const toReport = (exploration: Exploration): ExploreReport => {
    const { states, depth, complete, found, why } = exploration
    const isOneRun = requests === null
    const result = { lab: lab.id, finding, isOneRun, states, depth, complete, why, orders: null, missing: null }
    if (found === null) return { ...result, found: null }
    const { seed = lab.seed, settings = {}, commands = [], untilUs = null } = found
    const run = runLab(lab, found, { findings: [finding], trace: true, narrating: true, judging: false })
    const occurrence = run.findings.find(isSettledFinding)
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
  if (requests === null) return mapSlicedWork(shortenCounterexample(lab, choice, finding), toReport)
  const search = {
    lab,
    choice,
    atUs: searchStartUs(lab),
    finding,
    requests,
    faults,
    maxFaults: request.maxFaults,
    prompt: request.prompt,
    limits: { depth: request.depth, states: MAX_STATES },
  }
  const orders = request.countOrders ? countRequestOrders(search) : null
  const missing = describeMissingRequests(search)
  const work = missing === null ? explore(search) : noSearch()
  return mapSlicedWork(work, exploration => ({ ...toReport(exploration), orders, missing }))
}

function* noSearch(): SlicedWork<Exploration> {
  const result = { states: 0, depth: 0, isReplaying: false, complete: true, found: null, why: null, bytes: 0 }
  yield () => result
  return result
}

function* mapSlicedWork<From, To>(work: SlicedWork<From>, transform: (value: From) => To): SlicedWork<To> {
  for (;;) {
    const { done, value } = work.next()
    if (done) return transform(value)
    yield why => transform(value(why))
  }
}
