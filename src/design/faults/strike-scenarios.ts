// Rehearses one request, and makes a run for each fault that can strike one of its messages.
import type { MessageId } from '#/engine/kernel/ids.ts'
import type { Sliced } from '#/engine/kernel/sliced.ts'
import { msToUs } from '#/engine/kernel/time.ts'
import { NOTE_TEXTS } from '#/engine/kernel/trace-texts.ts'
import type { Day } from '../reading/demands.ts'
import { hasNoPrimary } from '../reading/parts.ts'
import type { Step } from '../reading/steps.ts'
import { type DesignRun, runScenario } from '../running/run-scenario.ts'
import { callsFor, chainTo, hasWorked, noteOf, type RequestTrace, type Span, type Stamp } from '../running/spans.ts'
import { aimedScenario, GAP_MS, rehearse } from './aimed-scenario.ts'
import { failoversOf, fragileMarkersOf, laterFailoversOf } from './failover-strikes.ts'
import { type Detour, dayOfFork, type Fork, forksAt, lostAnswersOfAllTries } from './forks.ts'
import { after, afterEvent, type Cue, dayIdOf, hold, release, type Scenario, send } from './scenario.ts'
import { type Aim, canLeave, leaveAt, type Strike } from './strike.ts'
import { canBeRepeated, repeatsAt, strikesAt } from './strikes.ts'

/** The request at which faults are aimed. `others` send the other requests of its runs. */
interface StruckRequest {
  readonly request: string
  readonly atMs: number
  readonly day: Day
  readonly detour: Detour
  readonly others: readonly Cue[]
}

const traceIn = ({ traces }: DesignRun, { request, atMs }: StruckRequest): RequestTrace =>
  [...traces.values()].findLast(
    trace => trace.request.name === request && trace.sent.atUs === msToUs(atMs),
  ) as RequestTrace

const takesAnotherPath = ({ spans }: RequestTrace): boolean =>
  spans.some(({ kind, retry, step }) => step?.isFallback || step?.undoes || (kind === 'delivery' && retry > 0))

const checksMarker = (step: Step): boolean => step.action === 'read' && step.stopIfDone

/**
 * A retry that goes to a distant machine comes too late to race with the first try, which is `held`. These are the
 * delays of the first try with which both tries check the marker at the same moment, or with one of them just ahead.
 */
const racingDelaysOf = (trace: RequestTrace, held: MessageId): readonly number[] =>
  trace.request.allSteps.filter(checksMarker).flatMap(check => {
    // A call that is only redirected to the leader checks nothing.
    const calls = callsFor(trace, check).filter(hasWorked)
    const isHeld = (call: Span): boolean => chainTo(call).some(({ message }) => message === held)
    const [own, other] = [calls.find(isHeld), calls.find(call => !isHeld(call))]
    if (!own || !other) return []
    const lagAt = (moment: 'arrived' | 'finished'): number =>
      (Number(other[moment]?.atUs) - Number(own[moment]?.atUs)) / 1000
    // A read from a quorum takes longer at some machines than at others, and can see a write until it ends.
    const lagsMs = [lagAt('arrived'), ...(hasNoPrimary(check.target) ? [lagAt('finished')] : [])]
    return lagsMs.flatMap(lagMs => (Math.abs(lagMs) >= 1 ? [lagMs, lagMs + GAP_MS / 2, lagMs - GAP_MS / 2] : []))
  })

/** The database loses a marker, and the request is repeated once the database is back. */
function* lostMarkerScenarios(
  aim: Aim,
  target: StruckRequest,
  start: readonly Cue[],
  marker: Span,
): Sliced<readonly Scenario[]> {
  const { plan } = aim
  const scenarios: Scenario[] = []
  for (const { at, cues, faultIds } of failoversOf(aim, marker).slice(0, 1)) {
    const markerLost = aimedScenario([...start, ...cues], faultIds, target.day)
    const repeats = repeatsAt(aim, traceIn(yield* runScenario(plan, markerLost), target))
    for (const repeat of repeats.filter(each => each.at.index > at.index))
      scenarios.push(aimedScenario([...markerLost.cues, ...repeat.cues], [...faultIds, ...repeat.faultIds], target.day))
  }
  // The retries may all be used up while the database is out. So the first try is also held back until all work ends.
  for (const { sent, message, to } of chainTo(marker).filter(canBeRepeated).toReversed()) {
    const held = [...start, afterEvent(sent.index, [hold(message)])]
    const releaseAtRest: Cue = { when: { atRest: true }, acts: [release(message)] }
    const retried = traceIn(yield* rehearse(plan, held, target.day), target)
    const saves = fragileMarkersOf(aim, retried).filter(({ step }) => step === marker.step)
    const losses = saves.flatMap(save => [...laterFailoversOf(aim, save), ...failoversOf(aim, save).slice(0, 1)])
    for (const { cues, faultIds } of losses)
      scenarios.push(
        aimedScenario([...held, ...cues, releaseAtRest], [...faultIds, dayIdOf('freeze', to.part)], target.day),
      )
  }
  return scenarios
}

/** A fork can lead to steps that the rehearsal never reached, such as an undo. Those are struck too. */
function* scenariosBeyond(
  aim: Aim,
  target: StruckRequest,
  { at, faultIds }: Fork,
  forked: Scenario,
): Sliced<readonly Scenario[]> {
  const trace = traceIn(yield* runScenario(aim.plan, forked), target)
  if (!takesAnotherPath(trace)) return []
  const fallbacks = { ...trace, spans: trace.spans.filter(({ step }) => step?.isFallback || step?.undoes) }
  return [...strikesAt(aim, trace), ...forksAt(aim, fallbacks).filter(({ kind }) => kind !== 'sold-out')]
    .filter(strike => strike.at.index >= at.index)
    .map(strike => aimedScenario([...forked.cues, ...strike.cues], [...faultIds, ...strike.faultIds], forked.day))
}

/** One run for each fault that can strike the target. The first run has no fault but the target's detour. */
export function* strikeScenarios(aim: Aim, target: StruckRequest): Sliced<readonly Scenario[]> {
  const { plan } = aim
  const start = [...target.detour.cues, after(target.atMs, send(plan, target.request)), ...target.others]
  const scenarios = [aimedScenario(start, [], target.day)]
  const trace = traceIn(yield* rehearse(plan, start, target.day), target)
  // Up to its first error, a detour is the usual path, which has been struck already.
  const firstError = noteOf(trace, NOTE_TEXTS.errs)
  const isPastError = ({ index }: Stamp): boolean => firstError === undefined || index > firstError.index
  const isNew = ({ at }: Strike): boolean => isPastError(at)
  for (const { cues, faultIds, race } of strikesAt(aim, trace).filter(isNew)) {
    const struck = aimedScenario([...start, ...cues], faultIds, target.day)
    scenarios.push(struck)
    if (race && plan.design.distances && trace.request.allSteps.some(checksMarker))
      for (const lagMs of racingDelaysOf(traceIn(yield* runScenario(plan, struck), target), race.held))
        scenarios.push({ ...struck, cues: [...start, ...race.cuesFor(lagMs)] })
  }
  for (const { at, cues, faultIds } of lostAnswersOfAllTries(aim, trace).filter(isNew))
    for (const leaves of canLeave(trace, at) ? [[], [leaveAt(plan, trace, at)]] : [[]])
      scenarios.push(aimedScenario([...start, ...cues, ...leaves], faultIds, target.day))
  for (const fork of forksAt(aim, trace).filter(isNew)) {
    const { kind, at, cues, faultIds } = fork
    const forked = aimedScenario([...start, ...cues], faultIds, dayOfFork(fork, target.day))
    const isFault = kind === 'error'
    scenarios.push(forked)
    if (isFault && canLeave(trace, at)) scenarios.push({ ...forked, cues: [...forked.cues, leaveAt(plan, trace, at)] })
    if (!(isFault && firstError)) scenarios.push(...(yield* scenariosBeyond(aim, target, fork, forked)))
  }
  for (const marker of fragileMarkersOf(aim, trace).filter(({ answer }) => answer && isPastError(answer.sent)))
    scenarios.push(...(yield* lostMarkerScenarios(aim, target, start, marker)))
  return scenarios.map(each => ({ ...each, faultIds: [...target.detour.faultIds, ...(each.faultIds ?? [])] }))
}
