/**
 * Searches all runs of a small lab for a finding (an anomaly such as a stale read), as a stateful model checker does
 * (Holzmann, "The Model Checker SPIN", IEEE Transactions on Software Engineering 23(5), 1997). The search does not
 * simulate entire runs. Protocols are pure, so what a node does on an input is computed once and cached
 * (local-transition-cache.ts). A state is then a vector of integers (state-vectors.ts), and each state is visited once,
 * however it was reached.
 *
 * **Transitions.** A message arrives, a timer fires, a client makes its next request, or one of the chosen faults
 * happens (state-space.ts). Messages can be delayed arbitrarily, unless the option `deliversBeforeTimers` is set.
 *
 * **Time** passes only when a timer fires. A timer set for 150 to 300 ms can fire at any time in that range, at the
 * rate of its node's clock, but never after another timer's latest time. The search takes the earliest possible time,
 * so it can miss a run that needs a timer to fire late. Most protocols set timers but never read their clock
 * (`ignoresClock`). For them the clock stands still, which leaves fewer distinct states. For the others, such as
 * leases, it runs.
 *
 * **Two searches** alternate (state-space-search.ts). One is exhaustive and breadth-first, so it finds the shortest
 * counterexample. The other prefers runs with few delays and faults, and gets deeper (Emmi, Qadeer and Rakamaric,
 * "Delay-Bounded Scheduling", POPL 2011).
 *
 * **Before searching**, the requests are simply run with a few hundred seeds (seed-search.ts), because a run in which
 * nobody holds messages back is more realistic.
 *
 * **Grace periods.** Some findings need time to pass: a write counts as lost only after the cluster has had time to
 * recover. When a state suggests such a finding, the search lets the run continue undisturbed for that long and checks
 * again (state-space.ts). These transitions do not count towards the depth.
 *
 * **A counterexample** counts only if the simulator reproduces it. Its transitions become commands that hold and
 * release messages (replay-path.ts), the simulator runs them with its usual latencies, and the checkers must report the
 * same finding. The run is then shortened (session/shorten-run.ts).
 *
 * **Complete** means that the search visited every reachable state within the depth limit or, if it found a
 * counterexample, that no counterexample is shorter.
 */
import type { FindingName } from '../../check/finding.ts'
import { type InterruptibleWork, runSubtask } from '../../check/interruptible-work.ts'
import { formatWithCommas } from '../../kernel/format-number.ts'
import type { NodeId } from '../../kernel/ids.ts'
import type { Lab } from '../definition/lab.ts'
import { createRequestAction } from '../run/resolve-command.ts'
import type { RunInputs } from '../run/run-state.ts'
import { shortenRunStepwise, showsFinding } from '../session/shorten-run.ts'
import { countOrders, type OrderCounts } from './count-orders.ts'
import { GRACE_PERIOD_BY_FINDING } from './finding-monitor.ts'
import { replayPath } from './replay-path.ts'
import type { RequestCommand } from './requests.ts'
import { createSearchOrigin } from './search-origin.ts'
import {
  findRunByTryingSeeds,
  MAX_SEED_ATTEMPTS,
  shortenIfReproduced,
  withLateRead,
  withoutHeldMessages,
} from './seed-search.ts'
import { StateSpace } from './state-space.ts'
import { type SearchLimits, StateSpaceSearch } from './state-space-search.ts'
import type { InjectableFault, SearchTransition, StateSpaceOptions } from './transitions.ts'

/** The finding to search for, the run to start from, and the bounds of the search. */
export interface ExploreOptions {
  readonly lab: Lab
  /** The search branches off the run with these inputs, at the simulated time `atUs`. */
  readonly inputs: RunInputs
  readonly atUs: number
  readonly finding: FindingName
  /** The requests to interleave. The requests of any one client keep this order. */
  readonly requests: readonly RequestCommand[]
  /** The kinds of fault that the search may inject. A path has at most `maxFaults` faults in total. */
  readonly faults: readonly InjectableFault[]
  readonly maxFaults: number
  /** If false, messages can be delayed arbitrarily. */
  readonly deliversBeforeTimers: boolean
  readonly limits: SearchLimits
}

/** The result of a model checker's search for a counterexample, or its progress so far. */
export interface Exploration {
  /** The states stored by both searches (see the top of this file). A state that both have reached counts twice. */
  readonly states: number
  /**
   * The number of transitions in the counterexample or, without one, in the longest path of the exhaustive search. 0 if
   * simply running the requests in the simulator produced a counterexample.
   */
  readonly depth: number
  /** Whether a counterexample is being replayed in the simulator. No new states are visited meanwhile. */
  readonly isReplaying: boolean
  /** Whether the result is conclusive: within the bounds, no counterexample exists, or none shorter than `found`. */
  readonly complete: boolean
  /** The inputs that reproduce the counterexample, or null if there is none so far. */
  readonly found: RunInputs | null
  /** Null if the search is complete. */
  readonly incompleteReason: string | null
  /** The memory that the visited states take. */
  readonly bytes: number
}

/** The search gives up after this many counterexamples that the simulator could not reproduce. */
const MAX_FAILED_REPLAYS = 30
const NOT_REPRODUCED = 'the search suspected some runs that the simulator could not reproduce'

const toSingleClientRequestsWithValues = ({
  lab,
  requests,
}: Pick<ExploreOptions, 'lab' | 'requests'>): readonly RequestCommand[] => {
  let invented = 0
  return requests.flatMap(({ clients, ...command }) =>
    clients.map(client => {
      const { action, generatedValueCount } = createRequestAction(client as NodeId, command, invented, lab.values)
      invented = generatedValueCount
      const { input } = action.request
      return { ...command, clients: [client], ...(input === null ? {} : { value: input }) }
    }),
  )
}

const boundsOf = (request: Omit<ExploreOptions, 'limits'>, requests: readonly RequestCommand[]): StateSpaceOptions => {
  const { finding, faults, maxFaults, deliversBeforeTimers } = request
  return {
    finding,
    faults,
    maxFaults,
    deliversBeforeTimers,
    requests: requests.map(({ clients: [client], kind, key, value = null }) => ({
      client: client as NodeId,
      request: { kind, key, input: value },
    })),
  }
}

/**
 * Replays a counterexample in the simulator, and removes the commands that it does not need. Tries one seed after
 * another, because timers are sampled at random and may not fire in the path's order. Returns null if no seed replays
 * the path, or if the replay does not show the finding.
 */
function* reproduce(
  request: ExploreOptions,
  requests: readonly RequestCommand[],
  path: readonly SearchTransition[],
): Generator<void, RunInputs | null, void> {
  const { lab, inputs, atUs, finding } = request
  const firstSeed = inputs.seed ?? lab.seed
  for (let seed = firstSeed; seed < firstSeed + MAX_SEED_ATTEMPTS; seed++) {
    let wasReplayed = false
    for (const deliveryTiming of ['natural', 'at once'] as const) {
      const commands = replayPath(lab, { ...inputs, seed }, atUs, path, requests, deliveryTiming)
      yield
      if (commands === null) continue
      wasReplayed = true
      // A finding with a grace period, such as a lost write, is reported only at an event after that period. So also
      // try the run with an extra read at its end, by the client of the first request, to supply such an event.
      const variants = [commands, ...requests.slice(0, 1).map(first => withLateRead(lab, commands, first))]
      for (const variant of GRACE_PERIOD_BY_FINDING[finding] === undefined ? [commands] : variants) {
        const found = yield* shortenIfReproduced(lab, { ...inputs, seed, commands: variant }, finding)
        if (found !== null) return yield* withoutHeldMessages(request, found)
      }
    }
    // The simulator followed `path` but saw no finding. Other seeds would be forced into the same order, so give up.
    if (wasReplayed) return null
  }
  return null
}

/** How many new states the exhaustive or the delay-bounded search visits before the other takes over. */
const STATES_PER_TURN = 20_000

/** Alternates between the two searches and yields what either finds. It ends when the exhaustive one does. */
function* alternateSearches(
  exhaustive: StateSpaceSearch,
  delayBounded: StateSpaceSearch,
): Generator<readonly [StateSpaceSearch, readonly SearchTransition[] | null], void, void> {
  const [exhaustivePaths, delayBoundedPaths] = [exhaustive.counterexamples(), delayBounded.counterexamples()]
  for (let limit = STATES_PER_TURN; ; limit += STATES_PER_TURN) {
    for (const [search, paths] of [
      [exhaustive, exhaustivePaths],
      [delayBounded, delayBoundedPaths],
    ] as const) {
      while (search.table.size < limit) {
        const { done, value } = paths.next()
        if (done) {
          if (search === exhaustive) return
          break
        }
        yield [search, value]
      }
    }
  }
}

/**
 * Searches for a run that shows the finding, as the top of this file describes. That run has the fewest transitions
 * possible only if the result is `complete`.
 */
export function* explore(request: ExploreOptions): InterruptibleWork<Exploration> {
  const { lab, inputs, atUs, limits } = request
  const requests = toSingleClientRequestsWithValues(request)
  const space = new StateSpace(createSearchOrigin(lab, inputs, atUs), boundsOf(request, requests))
  const exhaustive = new StateSpaceSearch(space, limits, 'exhaustive')
  const delayBounded = new StateSpaceSearch(space, limits, 'delay-bounded')
  const resultOf = (
    incompleteReason: string | null,
    found: RunInputs | null = null,
    depth = exhaustive.depth,
  ): Exploration => {
    // Both searches start with the initial state. Count it only once until the delay-bounded search has begun.
    const states = exhaustive.table.size + (delayBounded.table.size > 1 ? delayBounded.table.size : 0)
    return {
      states,
      depth,
      isReplaying: false,
      complete: incompleteReason === null,
      found,
      incompleteReason,
      bytes: exhaustive.table.bytes + delayBounded.table.bytes,
    }
  }
  const plain = yield* runSubtask(findRunByTryingSeeds(request, requests), resultOf)
  if (plain !== null) return resultOf('there may be a shorter run', plain, 0)
  let failedReplays = 0
  for (const [search, path] of alternateSearches(exhaustive, delayBounded)) {
    yield resultOf
    if (path === null) continue
    const found = yield* runSubtask(reproduce(request, requests, path), incompleteReason => ({
      ...resultOf(incompleteReason),
      isReplaying: true,
    }))
    if (found !== null) return resultOf(search === exhaustive ? null : 'there may be a shorter run', found, path.length)
    failedReplays++
    if (failedReplays >= MAX_FAILED_REPLAYS) return resultOf(NOT_REPRODUCED)
  }
  if (!exhaustive.isDone) return resultOf(`the search reached its limit of ${formatWithCommas(limits.states)} states`)
  return resultOf(failedReplays === 0 ? null : NOT_REPRODUCED)
}

/**
 * Removes the commands that a run does not need to show the finding. Nothing is searched, but the result is an
 * `Exploration` so that callers can report both alike: `complete` means only that the shortening has finished, and
 * `found` is null if the run does not show the finding at all.
 */
export function* shortenCounterexample(
  lab: Lab,
  inputs: RunInputs,
  finding: FindingName,
): InterruptibleWork<Exploration> {
  const result = (complete: boolean, incompleteReason: string | null, found: RunInputs | null): Exploration => ({
    states: 1,
    depth: 0,
    isReplaying: false,
    complete,
    incompleteReason,
    found,
    bytes: 0,
  })
  if (!showsFinding(lab, inputs, finding)) return result(true, null, null)
  const work = shortenRunStepwise(lab, inputs, finding)
  for (;;) {
    const { done, value: commands } = work.next()
    if (done) return result(true, null, { ...inputs, commands })
    yield incompleteReason => result(false, incompleteReason, { ...inputs, commands })
  }
}

/** The limit on transitions when counting interleavings. Reaching it takes a few seconds. */
const MAX_COUNTED_TRANSITIONS = 500_000

/**
 * Counts the distinct interleavings of the requests and their messages (see `countOrders`), and those that show
 * `finding`. No faults are injected, and messages arrive before any timer fires. Returns null if there are too many
 * interleavings, or if a run never ends.
 */
export const countRequestOrders = (
  request: Pick<ExploreOptions, 'lab' | 'inputs' | 'atUs' | 'finding' | 'requests'>,
): OrderCounts | null => {
  const bounds = boundsOf(
    { ...request, faults: [], maxFaults: 0, deliversBeforeTimers: true },
    toSingleClientRequestsWithValues(request),
  )
  return countOrders(
    new StateSpace(createSearchOrigin(request.lab, request.inputs, request.atUs), bounds),
    MAX_COUNTED_TRANSITIONS,
  )
}
