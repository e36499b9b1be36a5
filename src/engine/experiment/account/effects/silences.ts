// Why a machine takes over, gives another up for dead, or fails to.

import { missingMajorityAt } from '#/engine/faults/reasons/reach.ts'
import { silencesIn } from '#/engine/faults/reasons/silences.ts'
import type { Flight } from '#/engine/faults/reasons/traffic.ts'
import type { NodeId } from '#/engine/kernel/ids.ts'
import type { TraceEvent } from '#/engine/kernel/trace.ts'
import { NOTE_TEXTS, TAKEOVER_NOTES } from '#/engine/kernel/trace-texts.ts'
import { templateIn } from '#/engine/lab/run/narrate-run.ts'
import type { LabSession } from '#/engine/player/session/session.ts'
import { faultEventsIn } from '../fact.ts'
import { type Comparison, ownLossOf } from './comparison.ts'
import { type EffectFact, effectAt, type FaultEffect } from './effect.ts'
import { noteOfStep, stepsOnlyIn, stepsSince } from './missed.ts'

type Silence = Extract<FaultEffect, { kind: 'silence' }>

/** `last` is the last that its receiver has heard from its sender. Undefined unless a fault has come between them. */
const silenceAfter = (
  last: Flight,
  atUs: number,
  reaction: Silence['reaction'],
  comparison: Comparison,
): Silence | undefined => {
  const { run, isKilled } = comparison
  const { from: peer, to: node, sentAt, handled } = last
  const lostSince = (from: NodeId, to: NodeId): Flight | undefined =>
    run.flights.find(
      one =>
        one.from === from && one.to === to && one.sentAt > sentAt && one.sentUs <= atUs && ownLossOf(one, comparison),
    )
  const lost = lostSince(peer, node) ?? lostSince(node, peer)
  const obstacle = isKilled(peer, atUs) ? ({ kind: 'dead', node: peer } as const) : lost && ownLossOf(lost, comparison)
  if (!obstacle || (obstacle.kind === 'dead' && obstacle.node === node)) return undefined
  return {
    kind: 'silence',
    impact: 'takeover',
    node,
    peer,
    lengthUs: atUs - handled!.atUs,
    reaction,
    result: 'open',
    isPeerDown: run.statusAt(peer, atUs) === 'down',
    obstacle,
  }
}

/** The reason for each machine's first takeover, and for the first alarm or election that ends in none. */
export const silencesOf = (comparison: Comparison): readonly EffectFact[] => {
  const { run, other, start } = comparison
  const known = new Set(silencesIn(other).map(({ message, atUs }) => `${message.from} ${message.to} ${atUs}`))
  const silences = silencesIn(run).flatMap(({ message, atUs, reaction }) => {
    const isNew = atUs >= start.atUs && !known.has(`${message.from} ${message.to} ${atUs}`)
    const effect = isNew && silenceAfter(message, atUs, reaction, comparison)
    return effect ? { effect, atUs } : []
  })
  const takeovers = TAKEOVER_NOTES.flatMap(run.notesOf).sort((a, b) => a.event.index - b.event.index)
  const explained = takeovers.flatMap(({ node, event }, at) => {
    const since = silences.filter(({ atUs }) => atUs <= event.atUs && atUs > (takeovers[at - 1]?.event.atUs ?? 0))
    const silence = since.findLast(one => one.effect.node === node)
    const isFirst = takeovers.find(one => one.node === node && one.event.index > start.index)?.event === event
    if (!silence || !isFirst) return []
    const hasStoodAgain = run
      .notesOf(NOTE_TEXTS.startsElection)
      .some(note => note.node === node && note.event.atUs > silence.atUs && note.event.index < event.index)
    return effectAt(event.index, { ...silence.effect, result: hasStoodAgain ? 'later takeover' : 'takeover' })
  })
  const isTold = ({ node, reaction }: Silence): boolean => {
    const text = reaction === 'election' ? NOTE_TEXTS.startsElection : NOTE_TEXTS.suspect
    return Boolean(templateIn(run.lab, run.view.spec, text, node))
  }
  // A takeover after the next fault or repair has no bearing on what is said before it.
  const endIndexOf = (index: number): number => faultEventsIn(run).find(event => event.index > index)?.index ?? Infinity
  for (const { effect, atUs } of silences) {
    const { index } = run.notes.find(({ node, event }) => node === effect.node && event.atUs === atUs)!.event
    if (explained.some(takeover => takeover.index < endIndexOf(index))) break
    const isElection = effect.reaction === 'election'
    const isInVain = isElection && missingMajorityAt(effect.node, atUs, run) !== undefined
    // An election that somebody else wins is still the reason for that takeover.
    const isWon = isElection && takeovers.some(({ event }) => index < event.index && event.index < endIndexOf(index))
    if (isTold(effect) || isInVain || isWon)
      return [effectAt(index, { ...effect, result: isInVain ? 'no majority' : 'open' }), ...explained]
  }
  return explained
}

/** A timer makes a machine take a new step about another that has fallen silent, such as striking it off a list. */
export const expiryOf = (comparison: Comparison): EffectFact | undefined => {
  const { run, other, start } = comparison
  for (const step of stepsOnlyIn(stepsSince(start.atUs, run), stepsSince(start.atUs, other))) {
    const note = noteOfStep(step, run)
    if (note?.event.cause.type !== 'timer') continue
    const { node, data, event } = note
    const last = run.flights.findLast(
      ({ from, to, handled }) =>
        to === node && Object.values(data).includes(from) && handled && handled.index < event.index,
    )
    const silence = last && silenceAfter(last, event.atUs, 'other', comparison)
    if (silence) return effectAt(event.index, silence)
  }
  return undefined
}

/** A dead machine's entry does not expire, because another machine's message refreshes it. */
export const hearsayOf = (
  { run, start, breakage, isKilled }: Comparison,
  ahead: LabSession,
): EffectFact | undefined => {
  if (breakage.kind !== 'kill') return undefined
  const { node } = breakage
  const last = run.flights.findLast(({ from, handled }) => from === node && handled)
  if (!last || ahead.status(last.to) === 'down') return undefined
  const expiryUsIn = (session: LabSession): number =>
    session.details(last.to).ttlEntries?.find(({ name }) => name === node)?.untilUs ?? 0
  if (expiryUsIn(ahead) <= ahead.nowUs) return undefined
  const isRefresh = ({ index, atUs }: TraceEvent): boolean =>
    index > last.handled!.index &&
    isKilled(node, atUs) &&
    expiryUsIn(ahead.seek({ eventCount: index })) < expiryUsIn(ahead.seek({ eventCount: index + 1 }))
  const message = run.flights.find(({ to, handled }) => to === last.to && handled && isRefresh(handled))
  // Where the story has steps of its own to tell, a fault that changes those teaches more.
  const impact = stepsSince(start.atUs, run).length > 0 ? 'unneeded' : 'change'
  return message && effectAt(message.handled!.index, { kind: 'hearsay', impact, node, message })
}

/** Why the old leader carries on beside the new one. */
export const unawareLeaderOf = ({ run, start, isSevered }: Comparison): readonly EffectFact[] => {
  const finding = run.view.findingsOf('two-leaders').find(({ atIndex }) => atIndex > start.index)
  if (!finding || !run.view.story.some(({ entry }) => entry?.name === finding.name)) return []
  const { nodes, atIndex, atUs } = finding
  const successor = TAKEOVER_NOTES.flatMap(run.notesOf).findLast(
    ({ node, event }) => nodes.includes(node) && event.index <= atIndex,
  )?.node
  const node = nodes.find(one => one !== successor)
  return successor && node && isSevered(successor, node, atUs)
    ? [effectAt(atIndex, { kind: 'unaware', impact: 'harm', node, successor })]
    : []
}
