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
 * so it can miss a run that needs a timer to fire late. A protocol that sets timers but does not depend on its clock's
 * reading can declare `ignoresClock`. Its clock then stands still, which leaves fewer distinct states. For all other
 * protocols, such as leases, the clock advances.
 *
 * **Two searches** alternate (state-space-search.ts). The exhaustive search is breadth-first, so it finds the shortest
 * counterexample. The delay-bounded search prefers runs with few delays and faults, and gets deeper (Emmi, Qadeer and
 * Rakamaric, "Delay-Bounded Scheduling", POPL 2011).
 *
 * **Before searching**, the requests are simply run with a few hundred seeds (seed-search.ts), because a run in which
 * nobody holds messages back is more realistic.
 *
 * **Grace periods.** Some findings need time to pass: a write counts as lost only after the cluster has had time to
 * recover. When a state suggests such a finding, the search lets the run continue undisturbed for that long and checks
 * again (state-shows-finding.ts). The transitions during that wait do not count towards the depth.
 *
 * **A counterexample** counts only if the simulator reproduces it. Its transitions become commands that hold and
 * release messages (replay-path.ts), the simulator runs the commands with its usual latencies, and the checkers must
 * report the same finding. The run is then shrunk (session/shrink-commands.ts).
 *
 * **Complete** has two meanings. Without a counterexample, it means that the search visited every reachable state
 * within the depth limit. With a counterexample, it means that there is no shorter one.
 */
import type { FindingName } from '../../check/finding.ts'
import { type InterruptibleWork, runNestedWork } from '../../check/interruptible-work.ts'
import { formatWithCommas } from '../../kernel/format-number.ts'
import type { NodeId } from '../../kernel/ids.ts'
import type { Lab } from '../definition/lab.ts'
import { createRequestAction } from '../run/resolve-command.ts'
import type { RunInputs } from '../run/run-state.ts'
import { reproducesFinding, shrinkCommandsWithProgress } from '../session/shrink-commands.ts'
import { countInterleavings, type InterleavingCounts } from './count-interleavings.ts'
import { GRACE_PERIOD_BY_FINDING } from './finding-monitor.ts'
import { commandsForPath } from './replay-path.ts'
import type { RequestCommand } from './requests.ts'
import { createSearchOrigin } from './search-origin.ts'
import {
  findRunByTryingSeeds,
  MAX_SEED_ATTEMPTS,
  shrinkIfReproduced,
  tryRemovingMessageHolds,
  withLateRead,
} from './seed-search.ts'
import { StateSpace } from './state-space.ts'
import { type SearchLimits, StateSpaceSearch } from './state-space-search.ts'
import type { ModelCheckerFaultKind, SearchTransition, StateSpaceOptions } from './transitions.ts'

/** The finding to search for, the run to start from, and the bounds of the search. */
export interface ExploreOptions {
  readonly lab: Lab
  /** The search branches off the run with these inputs, at the simulated time `atUs`. */
  readonly inputs: RunInputs
  readonly atUs: number
  readonly finding: FindingName
  /** The requests to interleave. Each client makes its own requests in the order of this list. */
  readonly requests: readonly RequestCommand[]
  /** The kinds of fault that the search may inject. Each explored run has at most `maxFaults` faults in total. */
  readonly faults: readonly ModelCheckerFaultKind[]
  readonly maxFaults: number
  /** If true, a timer can fire only when no message is in flight. If false, messages can be delayed arbitrarily. */
  readonly deliversBeforeTimers: boolean
  readonly limits: SearchLimits
}

/** The result of a model checker's search for a counterexample, or its result so far. */
export interface ExplorationResult {
  /**
   * The number of states that the exhaustive and the delay-bounded search have stored. A state that both have reached
   * counts twice.
   */
  readonly states: number
  /**
   * The number of transitions in the counterexample or, without one, in the exhaustive search's longest path. It is 0
   * if `findRunByTryingSeeds` found the counterexample before the search began.
   */
  readonly depth: number
  /**
   * - `fault-free`: `findRunByTryingSeeds` simulates runs without faults, in case one already shows the finding.
   * - `searching`: the model checker visits states.
   * - `replaying`: the simulator confirms a suspected counterexample.
   */
  readonly phase: 'fault-free' | 'searching' | 'replaying'
  /** Whether the result is conclusive: within the bounds, no counterexample exists, or none shorter than `found`. */
  readonly complete: boolean
  /** The inputs that reproduce the counterexample, or null if there is none so far. */
  readonly found: RunInputs | null
  /** Why the result is not conclusive. Null if the search is complete. */
  readonly incompleteReason: string | null
  /** The memory that the two searches' tables of states take up. */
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

const boundsOf = (options: Omit<ExploreOptions, 'limits'>, requests: readonly RequestCommand[]): StateSpaceOptions => {
  const { finding, faults, maxFaults, deliversBeforeTimers } = options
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
  options: ExploreOptions,
  requests: readonly RequestCommand[],
  path: readonly SearchTransition[],
): Generator<void, RunInputs | null, void> {
  const { lab, inputs, atUs, finding } = options
  const firstSeed = inputs.seed ?? lab.seed
  for (let seed = firstSeed; seed < firstSeed + MAX_SEED_ATTEMPTS; seed++) {
    let wasReplayed = false
    for (const deliveryTiming of ['natural', 'at once'] as const) {
      const commands = commandsForPath(lab, { ...inputs, seed }, atUs, path, requests, deliveryTiming)
      yield
      if (commands === null) continue
      wasReplayed = true
      // A finding with a grace period, such as a lost write, needs a run that outlasts that period.
      // `shrinkIfReproduced` derives a run's end from its last command, so also try the run with a late read.
      const variants = [commands, ...requests.slice(0, 1).map(first => withLateRead(lab, commands, first))]
      for (const variant of GRACE_PERIOD_BY_FINDING[finding] === undefined ? [commands] : variants) {
        const found = yield* shrinkIfReproduced(lab, { ...inputs, seed, commands: variant }, finding)
        if (found !== null) return yield* tryRemovingMessageHolds(options, found)
      }
    }
    // Further seeds help only if the simulator could not follow `path`. Here it did follow the path, but saw no
    // finding. Any other seed would have to repeat the same sequence of events, so give up.
    if (wasReplayed) return null
  }
  return null
}

/** How many new states the exhaustive or the delay-bounded search visits before the other takes over. */
const STATES_PER_TURN = 20_000

/**
 * Alternates between the exhaustive and the delay-bounded search, and yields what either finds. Ends when the
 * exhaustive search ends.
 */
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
      while (search.visited.size < limit) {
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
 * Runs the model checker, which searches for a run that shows the finding. The top of this file describes how. If the
 * result is `complete`, no run with fewer transitions shows the finding.
 */
export function* explore(options: ExploreOptions): InterruptibleWork<ExplorationResult> {
  const { lab, inputs, atUs, limits } = options
  const requests = toSingleClientRequestsWithValues(options)
  const space = new StateSpace(createSearchOrigin(lab, inputs, atUs), boundsOf(options, requests))
  const exhaustive = new StateSpaceSearch(space, limits, 'exhaustive')
  const delayBounded = new StateSpaceSearch(space, limits, 'delay-bounded')
  const resultOf = (
    incompleteReason: string | null,
    found: RunInputs | null = null,
    depth = exhaustive.depth,
  ): ExplorationResult => {
    // A search stores the initial state from the outset, so count the delay-bounded search only once it has stored
    // more.
    const states = exhaustive.visited.size + (delayBounded.visited.size > 1 ? delayBounded.visited.size : 0)
    return {
      states,
      depth,
      phase: 'searching',
      complete: incompleteReason === null,
      found,
      incompleteReason,
      bytes: exhaustive.visited.bytes + delayBounded.visited.bytes,
    }
  }
  const plain = yield* runNestedWork(findRunByTryingSeeds(options, requests), incompleteReason => ({
    ...resultOf(incompleteReason),
    phase: 'fault-free',
  }))
  if (plain !== null) return resultOf('there may be a shorter run', plain, 0)
  let failedReplays = 0
  for (const [search, path] of alternateSearches(exhaustive, delayBounded)) {
    yield resultOf
    if (path === null) continue
    const found = yield* runNestedWork(reproduce(options, requests, path), incompleteReason => ({
      ...resultOf(incompleteReason),
      phase: 'replaying',
    }))
    if (found !== null) return resultOf(search === exhaustive ? null : 'there may be a shorter run', found, path.length)
    failedReplays++
    if (failedReplays >= MAX_FAILED_REPLAYS) return resultOf(NOT_REPRODUCED)
  }
  if (!exhaustive.isDone) return resultOf(`the search reached its limit of ${formatWithCommas(limits.states)} states`)
  return resultOf(failedReplays === 0 ? null : NOT_REPRODUCED)
}

/**
 * Wraps `shrinkCommandsWithProgress` as an `ExplorationResult` of one run, so that callers can report it like the
 * result of `explore`. It is `complete` unless the caller stops the work, and `found` is null if the run does not
 * reproduce the finding.
 */
export function* shrinkCommandsAsExploration(
  lab: Lab,
  inputs: RunInputs,
  finding: FindingName,
): InterruptibleWork<ExplorationResult> {
  const resultOf = (found: RunInputs | null, incompleteReason: string | null = null): ExplorationResult => ({
    states: 1,
    depth: 0,
    phase: 'replaying',
    complete: incompleteReason === null,
    incompleteReason,
    found,
    bytes: 0,
  })
  if (!reproducesFinding(lab, inputs, finding)) return resultOf(null)
  const work = shrinkCommandsWithProgress(lab, inputs, finding)
  for (;;) {
    const { done, value: commands } = work.next()
    if (done) return resultOf({ ...inputs, commands })
    yield incompleteReason => resultOf({ ...inputs, commands }, incompleteReason)
  }
}

/** The limit on transitions when counting interleavings. Reaching it takes a few seconds. */
const MAX_COUNTED_TRANSITIONS = 500_000

/**
 * Counts the distinct interleavings of the requests and their messages, and how many of them show `finding`.
 * `countInterleavings` defines which are distinct. No faults are injected, and messages arrive before any timer fires.
 * Returns null if there are too many interleavings, or if a run never ends.
 */
export const countLabInterleavings = (
  options: Pick<ExploreOptions, 'lab' | 'inputs' | 'atUs' | 'finding' | 'requests'>,
): InterleavingCounts | null => {
  const bounds = boundsOf(
    { ...options, faults: [], maxFaults: 0, deliversBeforeTimers: true },
    toSingleClientRequestsWithValues(options),
  )
  return countInterleavings(
    new StateSpace(createSearchOrigin(options.lab, options.inputs, options.atUs), bounds),
    MAX_COUNTED_TRANSITIONS,
  )
}
