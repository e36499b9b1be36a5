// What a machine does not get to know, or to do, because of the learner's faults.

import { isAnswer, isHandledBy, type NodeNote, type Traffic } from '#/engine/faults/reasons/traffic.ts'
import { groupBy } from '#/engine/kernel/group-by.ts'
import type { NodeId } from '#/engine/kernel/ids.ts'
import { isRead, type Operation } from '#/engine/kernel/operation.ts'
import { partitionPoint } from '#/engine/kernel/partition-point.ts'
import { sum } from '#/engine/kernel/sum.ts'
import { NOTE_TEXTS, TAKEOVER_NOTES } from '#/engine/kernel/trace-texts.ts'
import { hasWorkload } from '#/engine/lab/definition/has-workload.ts'
import { storyNameOf } from '#/engine/lab/naming/names.ts'
import { isBackgroundTraffic } from '#/engine/lab/story/background-traffic.ts'
import { eventsOfLine, lineOfEvents, type ToldEvent } from '#/engine/lab/story/story-lines.ts'
import { type Comparison, deliveriesIn, obstacleBefore, ownLossOf } from './comparison.ts'
import { type EffectFact, effectAt, type FaultEffect, type Impact, type OwnObstacle } from './effect.ts'

type Lack = Extract<FaultEffect, { kind: 'lacks' }>

/** The last event up to a time. */
export const indexAt = (us: number, { view }: Traffic): number =>
  partitionPoint(view.trace, ({ atUs }) => atUs <= us) - 1

const applicationOf = (node: NodeId, { id }: Operation, run: Traffic): NodeNote | undefined =>
  run.notesOf(NOTE_TEXTS.applied).find(note => note.node === node && note.data.op === id)

const hasApplied = (node: NodeId, write: Operation, atUs: number, run: Traffic): boolean =>
  (applicationOf(node, write, run)?.event.atUs ?? Infinity) <= atUs

/** Under another leader, a write takes another way, so the unbroken run says nothing about it. */
const haveSameLeaders = ({ run, other }: Comparison, untilUs: number): boolean => {
  const leadersIn = ({ notesOf }: Traffic): string =>
    `${TAKEOVER_NOTES.flatMap(notesOf).flatMap(({ node, event }) => (event.atUs <= untilUs ? node : []))}`
  return leadersIn(run) === leadersIn(other)
}

/** The experiment's request whose twin the unbroken run applies in `note`. */
const writeOf = ({ data }: NodeNote, { requests }: Comparison): Operation | undefined =>
  requests.find(([, twin]) => twin?.id === data.op)?.[0]

/** `note` is where the unbroken run applies a write. Undefined unless the same node lacks it at `atUs`. */
const lackOf = (note: NodeNote, atUs: number, impact: Impact, comparison: Comparison): Lack | undefined => {
  const { run } = comparison
  const { node } = note
  const write = writeOf(note, comparison)
  if (!write || isRead(write) || hasApplied(node, write, atUs, run)) return undefined
  const flights = run.flightsOf(write.id).filter(({ sentUs }) => sentUs <= atUs)
  const hasHeardOfIt = flights.some(({ to, handled }) => to === node && handled && handled.atUs <= atUs)
  const copy = flights.findLast(one => one.to === node && !isAnswer(one) && ownLossOf(one, comparison))
  const obstacle =
    copy && !hasHeardOfIt
      ? ownLossOf(copy, comparison)
      : (flights.every(({ handled }) => !handled) || haveSameLeaders(comparison, atUs)) &&
        obstacleBefore(note.event, comparison)
  return obstacle ? { kind: 'lacks', impact, node, write, hasHeardOfIt, obstacle } : undefined
}

/** Why a read gets another answer than its twin. */
export const staleAnswerOf = (read: Operation, twin: Operation, comparison: Comparison): FaultEffect | undefined => {
  const { run, other } = comparison
  const visited = new Set(run.flightsOf(read.id).flatMap(({ to, handled }) => (handled ? to : [])))
  const seen = other
    .notesOf(NOTE_TEXTS.applied)
    .filter(({ node, data, event }) => visited.has(node) && data.key === read.key && event.atUs <= twin.returnedUs!)
  const note = seen.findLast(({ node }) => node === read.servedBy) ?? seen.at(-1)
  const answeredUs = run.flightsOf(read.id).findLast(({ from }) => from === note?.node)?.sentUs ?? read.returnedUs!
  const lack = note && lackOf(note, answeredUs, 'harm', comparison)
  // If another machine on the read's way had the write, this one's lack is not the reason.
  return lack && ![...visited].some(node => hasApplied(node, lack.write, read.invokedUs, run)) ? lack : undefined
}

/** The run is simulated past its rest, so an obstacle may be a message that the learner never sees. */
const hasStruckBetween = (obstacle: OwnObstacle, fromUs: number, toUs: number): boolean =>
  obstacle.kind === 'dead' || (fromUs <= obstacle.message.sentUs && obstacle.message.sentUs <= toUs)

/** A write of a person has got its OK, but does not reach a running machine as it does in the unbroken run. */
const missedWriteOf = (note: NodeNote, comparison: Comparison, restUs: number): readonly EffectFact[] => {
  const { run, isKilled, isSevered } = comparison
  const { node, event } = note
  const write = writeOf(note, comparison)
  if (write?.outcome !== 'ok') return []
  const atUs = Math.min(restUs, Math.max(event.atUs, write.returnedUs!))
  const lack = run.statusAt(node, atUs) === 'down' ? undefined : lackOf(note, atUs, 'change', comparison)
  // A machine that has the write, and will apply it, has missed nothing.
  if (!lack || (lack.hasHeardOfIt && applicationOf(node, write, run))) return []
  const { obstacle } = lack
  // The loss of the request itself needs no retelling.
  if (obstacle.kind !== 'dead' && obstacle.message.from === write.client) return []
  // The write would not be there yet anyway, and no message that could have brought it has been lost.
  if (event.atUs > restUs && !hasStruckBetween(obstacle, write.invokedUs, restUs)) return []
  const later = applicationOf(node, write, run)?.event
  const message = later && deliveriesIn(run).get(later.index)
  const isStillBroken = (us: number): boolean =>
    obstacle.kind === 'dead'
      ? isKilled(obstacle.node, us)
      : obstacle.kind === 'dropped' || isSevered(obstacle.message.from, obstacle.message.to, us)
  return [
    effectAt(indexAt(atUs, run), lack),
    ...(message && isStillBroken(later.atUs)
      ? [effectAt(later.index, { kind: 'made up', impact: 'survival', message })]
      : []),
  ]
}

/** Only the first is told, because the machines that miss a write mostly do so for the same reason. */
export const missedWritesOf = (comparison: Comparison, restUs: number): readonly EffectFact[] => {
  const { run, other, start } = comparison
  const ofPeople = new Set<unknown>(
    other.view.history.flatMap(({ id, client }) => (hasWorkload(run.lab, client) ? [] : id)),
  )
  return (
    other
      .notesOf(NOTE_TEXTS.applied)
      .values()
      .filter(({ event, data }) => event.atUs >= start.atUs && ofPeople.has(data.op))
      .map(note => missedWriteOf(note, comparison, restUs))
      .find(({ length }) => length > 0) ?? []
  )
}

export const stepsSince = (us: number, { view }: Traffic): readonly ToldEvent[] =>
  view.story.filter(({ kind, atUs, end }) => kind === 'machine' && (end?.atUs ?? atUs) >= us).flatMap(eventsOfLine)

/** The steps of `ours` that have no match in `theirs`. One that differs only in a detail, such as a time, has one. */
export const stepsOnlyIn = (ours: readonly ToldEvent[], theirs: readonly ToldEvent[]): readonly ToldEvent[] => {
  const [own, known] = [ours, theirs].map(steps => groupBy(steps, ({ key }) => key))
  const countOf = (steps: readonly ToldEvent[] = []): number => sum(steps.map(({ times }) => times))
  return ours.filter(({ key, details }) => {
    const alike = known!.get(key)
    return countOf(alike) < countOf(own!.get(key)) && !alike?.some(step => `${[...step.details]}` === `${[...details]}`)
  })
}

/** The first note that the step tells. */
export const noteOfStep = ({ line, name, details }: ToldEvent, run: Traffic): NodeNote | undefined => {
  const { index, end = line, entry } = line
  const isShown = ({ node, data }: NodeNote): boolean =>
    [node, ...Object.values(data)].some(
      value => storyNameOf(run.lab, value as NodeId) === details.get(entry!.mergedPlaceholder!),
    )
  return run
    .notesOf(name)
    .find(
      note =>
        index <= note.event.index && note.event.index <= end.index && (!entry?.mergedPlaceholder || isShown(note)),
    )
}

/** The first step of the unbroken story that a fault prevents. */
export const missedStepOf = (comparison: Comparison, restUs: number, impact: Impact): EffectFact | undefined => {
  const { run, other, start, breakage, isKilled } = comparison
  const obstacleOf = ({ node, event }: NodeNote): OwnObstacle | undefined => {
    if (isKilled(node, event.atUs)) return { kind: 'dead', node }
    // A machine that waits for several others is held up by any of them, and not only by the one that answers last.
    const lost = run.flights.find(
      one =>
        one.from === node && one.sentUs <= event.atUs && !isBackgroundTraffic(one.info) && ownLossOf(one, comparison),
    )
    return obstacleBefore(event, comparison) ?? (lost && ownLossOf(lost, comparison))
  }
  const missed = stepsOnlyIn(stepsSince(start.atUs, other), stepsSince(start.atUs, run)).flatMap(step => {
    const note = noteOfStep(step, other)
    return note && note.event.atUs >= start.atUs ? { step, note, isOfDead: isKilled(note.node, note.event.atUs) } : []
  })
  // That a dead machine does nothing is the least of the news.
  for (const { step, note } of missed.sort((a, b) => Number(a.isOfDead) - Number(b.isOfDead))) {
    const obstacle = obstacleOf(note)
    const index = indexAt(Math.min(restUs, note.event.atUs), run)
    if (obstacle && hasStruckBetween(obstacle, 0, restUs))
      return effectAt(index, { kind: 'missed step', impact, step: lineOfEvents([step]), obstacle, breakage })
  }
  return undefined
}

/** The first machine that decides otherwise than in the unbroken run, and a message that it has not got. */
export const uninformedDecisionOf = (
  { run, other, obstacleTo }: Comparison,
  impact: Impact,
): EffectFact | undefined => {
  for (const { node, data, event } of run.notesOf(NOTE_TEXTS.decided)) {
    const usual = other.notesOf(NOTE_TEXTS.decided).find(note => note.node === node && note.data.about === data.about)
    if (!usual || usual.data.value === data.value) continue
    const message = other.flights.find(one => one.to === node && isHandledBy(one, usual.event.atUs) && obstacleTo(one))
    if (message) return effectAt(event.index, { kind: 'uninformed', impact, message, obstacle: obstacleTo(message)! })
  }
  return undefined
}
