// Finds, for each way in which a long fault breaks a promise, the shortest fault that does it.
import type { Sliced } from '#/engine/kernel/sliced.ts'
import { MINUTE_MS, SECOND_MS } from '#/engine/kernel/time.ts'
import { type Bound, type DayResult, keyOfExample, resultOf } from './explaining/day-result.ts'
import { type AdjustableFault, longFaultsOf } from './faults/long-faults.ts'
import { longReadFaultsOf } from './faults/long-read-faults.ts'
import type { LongFault } from './faults/scenario.ts'
import { judgeRun } from './judging/judge-run.ts'
import type { Demands } from './reading/demands.ts'
import type { DesignPlan } from './reading/plan.ts'
import { runScenario } from './running/run-scenario.ts'

/** If it takes a longer fault to break a promise, the design passes, and the review states that bound. */
const MAX_FAILING_MS = MINUTE_MS - SECOND_MS

interface Trial {
  readonly fault: LongFault
  readonly result: DayResult
  readonly isCutShort: boolean
}

/** The trial with the shortest fault that shows each breach, by the key of its example. */
type Shortest = Map<string, Trial>

const exampleIn = ({ result }: Trial, key: string) => result.examples.find(each => keyOfExample(each) === key)

/** Finds the shortest fault with this breach by bisection, to a second. It assumes that a longer one is no milder. */
function* shorten(shortest: Shortest, key: string, seen: Trial, trialOf: (ms: number) => Sliced<Trial>): Sliced<void> {
  const bestMs = shortest.get(key)?.fault.forMs ?? Infinity
  if (bestMs === SECOND_MS) return
  let best = seen.fault.forMs < bestMs ? seen : yield* trialOf(bestMs - SECOND_MS)
  if (!exampleIn(best, key)) return
  for (let holdsMs = 0; best.fault.forMs - holdsMs > SECOND_MS;) {
    const middle = yield* trialOf(SECOND_MS * Math.round((holdsMs + best.fault.forMs) / (2 * SECOND_MS)))
    if (exampleIn(middle, key)) best = middle
    else holdsMs = middle.fault.forMs
  }
  shortest.set(key, best)
}

function* trialsOf(
  plan: DesignPlan,
  { promises, lengthsMs, scenarioFor }: AdjustableFault,
  isTold: (key: string) => boolean,
  shortest: Shortest,
): Sliced<readonly Trial[]> {
  const trials = new Map<number, Trial>()
  function* trialOf(forMs: number): Sliced<Trial> {
    const known = trials.get(forMs)
    if (known) return known
    const scenario = scenarioFor(forMs)
    const run = yield* runScenario(plan, scenario)
    const result = resultOf(run, judgeRun(run, { served: {}, promises }), isTold)
    const trial = { fault: scenario.longFault, result, isCutShort: run.ending === 'cut-short' }
    trials.set(forMs, trial)
    return trial
  }
  for (const forMs of lengthsMs) {
    if (!(yield* trialOf(forMs)).isCutShort) continue
    // Longer faults cannot be simulated either, but this length still decides whether the design passes.
    if (forMs > MAX_FAILING_MS) yield* trialOf(MAX_FAILING_MS)
    break
  }
  // The runs that shorten one breach can show another, and this loop comes to those too.
  for (const trial of trials.values())
    for (const example of trial.result.examples) yield* shorten(shortest, keyOfExample(example), trial, trialOf)
  return [...trials.values()]
}

/** If some limit was too long to simulate, the promises are known to hold only up to the longest fault that was run. */
const openBoundsOf = ({ promises, outlastsAll }: AdjustableFault, trials: readonly Trial[]): readonly Bound[] => {
  const ended = trials.filter(({ isCutShort }) => !isCutShort).map(({ fault }) => fault)
  if (outlastsAll && ended.length === trials.length) return []
  const [fault] = ended.sort((a, b) => b.forMs - a.forMs)
  return fault ? promises.map(promise => ({ promise, holdsMs: fault.forMs, fault, cause: null })) : []
}

/** Keeps only the breaches for which this is the shortest fault, and short enough to fail the design. */
const findingsIn = (trial: Trial, shortest: Shortest): DayResult => {
  const { result, fault, isCutShort } = trial
  const canFail = fault.forMs <= MAX_FAILING_MS
  const examples = result.examples.filter(example => canFail && shortest.get(keyOfExample(example)) === trial)
  const broken = result.broken.filter(({ says, mechanism, part }) =>
    examples.some(each => each.promise?.says === says && each.mechanism === mechanism && each.part === part),
  )
  return { ...result, examples, broken, passes: examples.length === 0 && !(canFail && isCutShort) }
}

/** Gives a result for each run. `isTold` says whether a short fault has already caused the breach with this key. */
export function* judgeLongFaults(
  plan: DesignPlan,
  demands: Demands,
  isTold: (key: string) => boolean,
): Sliced<{ readonly results: readonly DayResult[]; readonly bounds: readonly Bound[] }> {
  const all: Trial[] = []
  const open: Bound[] = []
  const shortest: Shortest = new Map()
  for (const fault of [...(yield* longFaultsOf(plan, demands)), ...(yield* longReadFaultsOf(plan, demands))]) {
    const trials = yield* trialsOf(plan, fault, isTold, shortest)
    all.push(...trials)
    open.push(...openBoundsOf(fault, trials))
  }
  const closed = [...shortest].flatMap(([key, trial]): Bound | [] => {
    const { fault } = trial
    const cause = exampleIn(trial, key)
    return cause?.promise && fault.forMs > MAX_FAILING_MS
      ? { promise: cause.promise, holdsMs: fault.forMs - SECOND_MS, fault, cause }
      : []
  })
  const bounds = [...closed, ...open].sort((a, b) => a.holdsMs - b.holdsMs)
  return {
    results: all.map(trial => findingsIn(trial, shortest)),
    bounds: demands.promises.flatMap(promise => bounds.find(bound => bound.promise === promise) ?? []),
  }
}
