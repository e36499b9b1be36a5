// Finds what the learner's faults have changed, by comparing the experiment with its unbroken run.

import type { Finding } from '#/engine/check/finding.ts'
import type { FailedRequest } from '#/engine/faults/reasons/causes.ts'
import { callOf, type Flight, type Traffic } from '#/engine/faults/reasons/traffic.ts'
import { repeatedRequest } from '#/engine/faults/reasons/twice.ts'
import { isMereOrder } from '#/engine/faults/scene/requests.ts'
import { groupBy } from '#/engine/kernel/group-by.ts'
import { hasFailed, isAwaitingReply } from '#/engine/kernel/operation.ts'
import type { Sliced } from '#/engine/kernel/sliced.ts'
import { NOTE_TEXTS } from '#/engine/kernel/trace-texts.ts'
import { hasWorkload } from '#/engine/lab/definition/has-workload.ts'
import type { LabSession } from '#/engine/player/session/session.ts'
import { type Comparison, isOpenAfterFault, isUpkeep, ownLossOf } from './comparison.ts'
import { type EffectFact, effectAt, type FaultEffect } from './effect.ts'
import { indexAt, missedStepOf, missedWritesOf, stepsOnlyIn, stepsSince, uninformedDecisionOf } from './missed.ts'
import { effectOnPerson, effectsOnCrowd, isTouched, type Pair } from './requests.ts'
import { expiryOf, hearsayOf, silencesOf, unawareLeaderOf } from './silences.ts'
import { recoveryOf } from './survival.ts'

/** A finding is the story's own if the unbroken run has the same ones of its name. */
const effectsOfFindings = (comparison: Comparison): readonly EffectFact[] => {
  const { run, other, start, breakage } = comparison
  const told = new Set(
    run.view.story.flatMap(({ kind, good, entry }) => (kind === 'finding' && !good ? entry!.name : [])),
  )
  const since = (findings: readonly Finding[]) =>
    groupBy(
      findings.filter(({ atIndex }) => atIndex >= start.index),
      ({ name }) => name,
    )
  const known = since(other.view.findings)
  return [...since(run.view.findings)].flatMap(([name, findings]) => {
    const [{ atIndex, by }] = findings
    // This one only repeats that a request has failed.
    if (!told.has(name) || name === 'refused-at-live-node') return []
    const victimsOf = (all: readonly Finding[]): readonly string[] => all.map(one => `${one.by} ${one.nodes}`)
    const [ours, theirs] = [victimsOf(findings), victimsOf(known.get(name) ?? [])]
    const isOfCrowd = by !== undefined && hasWorkload(run.lab, by)
    if (ours.length <= theirs.length && (isOfCrowd || ours.every(victim => theirs.includes(victim))))
      return ours.length === theirs.length
        ? effectAt(atIndex, { kind: 'anyway', impact: 'none', subject: name, isTouched: false, breakage })
        : []
    const facts = name === 'duplicate-applied' && repeatedRequest(comparison)
    return effectAt(
      atIndex,
      facts ? { kind: 'twice', impact: 'harm', facts } : { kind: 'failure', impact: 'unexplained' },
    )
  })
}

/** Effects with the same key would be told in almost the same words. */
const keyOf = (effect: FaultEffect): unknown => {
  if (effect.kind === 'lacks') return `${effect.node} ${effect.write.id}`
  if (effect.kind !== 'survived') return effect
  const { how } = effect
  if (how.kind === 'retried') return `${callOf(how.lost)} ${how.next.to}`
  return 'spare' in how ? `${how.kind} ${'node' in how ? how.node : how.message.to} ${how.spare}` : effect
}

/** Each reason is given once after each command, where it first applies. */
const withoutRepeats = (facts: readonly EffectFact[], { run }: Comparison): readonly EffectFact[] => {
  const keys = groupBy(
    facts.toSorted((a, b) => a.index - b.index),
    ({ effect }) => keyOf(effect),
  )
  const commands = run.view.commandLog.flatMap(({ command, events }) => (command.announces ? (events[0] ?? []) : []))
  return [...keys.values()].flatMap(alike =>
    [
      ...groupBy(alike, ({ index, effect }) =>
        effect.kind === 'lacks' ? effect.impact : commands.filter(at => at <= index).length,
      ).values(),
    ].map(([first]) => first),
  )
}

const hasSameSteps = ({ run, other, start }: Comparison): boolean => {
  const [ours, theirs] = [stepsSince(start.atUs, run), stepsSince(start.atUs, other)]
  return stepsOnlyIn(ours, theirs).length + stepsOnlyIn(theirs, ours).length === 0
}

/** How the machines' own work goes on after the last message that it loses. */
const recoveryOfMachines = (
  pairs: readonly Pair[],
  lost: Flight | undefined,
  comparison: Comparison,
  restUs: number,
): EffectFact | undefined => {
  const how = lost && recoveryOf(lost, comparison)
  const doneIndex = how?.kind === 'elected' ? how.index : how && 'next' in how ? how.next.handled!.index : undefined
  if (!lost || !how || !doneIndex || (how.kind === 'superseded' && !hasSameSteps(comparison))) return undefined
  if (doneIndex > indexAt(restUs, comparison.run)) return undefined
  // Beside requests, a lost heartbeat is hardly worth a look. Nor is any loss amid the story's own elections.
  const isMinor =
    pairs.some(([op]) => hasFailed(op) || isUpkeep(lost)) || restlessnessOf(comparison, restUs) !== undefined
  return effectAt(doneIndex, { kind: 'survived', impact: isMinor ? 'unneeded' : 'survival', op: undefined, how })
}

const unneededOf = (
  pairs: readonly Pair[],
  losses: readonly Flight[],
  comparison: Comparison,
  restUs: number,
): EffectFact | undefined => {
  const { run, breakage } = comparison
  const ended = pairs.filter(([op]) => !isAwaitingReply(op))
  const isSpared = (pair: Pair): boolean =>
    pair.every(op => op?.outcome === 'ok') &&
    !isTouched(pair, comparison) &&
    run.flightsOf(pair[0].id).every(one => !one.loss && !comparison.isNearFault(one))
  return ended.length > 0 && ended.every(isSpared) && losses.every(isUpkeep) && hasSameSteps(comparison)
    ? effectAt(indexAt(restUs, run), { kind: 'unneeded', impact: 'unneeded', ops: ended.map(([op]) => op), breakage })
    : undefined
}

/** Fewer elections than this may be one takeover. */
const MIN_RESTLESS_ELECTIONS = 4

/** Elections that keep coming with and without the learner's faults. */
const restlessnessOf = ({ run, other, start, breakage }: Comparison, restUs: number): EffectFact | undefined => {
  const countIn = ({ notesOf }: Traffic): number =>
    notesOf(NOTE_TEXTS.startsElection).filter(({ event }) => event.atUs > start.atUs && event.atUs <= restUs).length
  const count = countIn(other)
  return Math.min(count, countIn(run)) < MIN_RESTLESS_ELECTIONS
    ? undefined
    : effectAt(indexAt(restUs, run), { kind: 'restless', impact: 'none', count, breakage })
}

/** A request is served as ever, and what it loses at the learner's cut is lost in the unbroken run too. */
const needlessCutOf = (pairs: readonly Pair[], comparison: Comparison, restUs: number): EffectFact | undefined => {
  const { run, breakage, isNearFault } = comparison
  if (breakage.kind !== 'cut' || pairs.some(pair => pair.some(op => op?.outcome !== 'ok'))) return undefined
  const message = pairs
    .flatMap(([op]) => run.flightsOf(op.id))
    .find(one => one.loss?.reason === 'cut' && isNearFault(one))
  return message && !run.flights.some(one => ownLossOf(one, comparison) && !isUpkeep(one)) && hasSameSteps(comparison)
    ? effectAt(indexAt(restUs, run), { kind: 'cut anyway', impact: 'none', message })
    : undefined
}

/** `restUs` is where the account ends. Where it gives the cause of a failure, that is among the `failures`. */
export function* effectsOf(
  comparison: Comparison,
  ahead: LabSession,
  restUs: number,
  failures: readonly FailedRequest[] = [],
): Sliced<readonly EffectFact[]> {
  const { run, requests, start } = comparison
  const pairs = requests.filter(([op]) => isOpenAfterFault(op, comparison) && !isMereOrder(run.lab, op))
  const isOfCrowd = ([op]: Pair): boolean => hasWorkload(run.lab, op.client)
  let facts: EffectFact[] = []
  for (const pair of pairs.filter(one => !isOfCrowd(one))) {
    facts.push(...[effectOnPerson(pair, comparison, restUs, failures)].flat())
    yield
  }
  facts.push(...effectsOnCrowd(pairs.filter(isOfCrowd), comparison, restUs))
  yield
  const findings = effectsOfFindings(comparison)
  facts.push(...silencesOf(comparison), ...unawareLeaderOf(comparison), ...findings)
  facts = facts.concat(restlessnessOf(comparison, restUs) ?? [])
  // The reason for work that is done twice tells of the retry already.
  const repeated = findings.flatMap(({ effect }) =>
    effect.kind === 'twice' && effect.facts.kind === 'repeated' ? effect.facts.message.op : [],
  )
  facts = facts.filter(({ effect }) => !(effect.kind === 'survived' && effect.op && repeated.includes(effect.op.id)))
  const has = (test: (effect: FaultEffect) => boolean): boolean => facts.some(({ effect }) => test(effect))
  if (!has(({ kind }) => kind === 'lacks')) facts.push(...missedWritesOf(comparison, restUs))
  yield

  // A write that is missed, a silence or a retry is also the reason for what a detector finds next.
  const isCause = (effect: FaultEffect): boolean =>
    effect.kind === 'lacks' ||
    effect.kind === 'silence' ||
    (effect.kind === 'survived' && effect.how.kind === 'retried')
  if (findings.some(({ effect }) => effect.impact === 'unexplained') && has(isCause))
    facts.push(effectAt(start.index, { kind: 'failure', impact: 'harm' }))
  // The remaining rules are less specific, so they speak only where the others have left something open.
  const isHarmOpen = has(({ impact }) => impact === 'unexplained') && !has(({ impact }) => impact === 'harm')
  if (!isHarmOpen && has(({ impact }) => impact !== 'none')) return withoutRepeats(facts, comparison)
  const impact = isHarmOpen ? 'harm' : 'change'
  const losses = run.flights.filter(one => ownLossOf(one, comparison))
  const last =
    expiryOf(comparison) ??
    uninformedDecisionOf(comparison, impact) ??
    (isHarmOpen ? undefined : recoveryOfMachines(pairs, losses.at(-1), comparison, restUs)) ??
    missedStepOf(comparison, restUs, impact) ??
    (isHarmOpen
      ? undefined
      : (unneededOf(pairs, losses, comparison, restUs) ??
        needlessCutOf(pairs, comparison, restUs) ??
        hearsayOf(comparison, ahead)))
  return withoutRepeats(last ? [...facts, last] : facts, comparison)
}
