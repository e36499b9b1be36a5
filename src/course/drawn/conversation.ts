import { named } from '../../check/wording.ts'
import type { Lab } from '../../lab/definition/lab.ts'
import { type LaneEvent, laneEvents } from '../../lab/story/lane-events.ts'
import { labOf } from '../loading/laboratory.ts'
import type { Chance } from './chance.ts'
import { madeRun } from './made-run.ts'

export const PEOPLE = ['alice', 'bob', 'carol'] as const

export const LAMPORT = 'Lamport. Time, clocks, and the ordering of events in a distributed system. CACM 21(7), 1978'

/** Three people with wrong clocks, on a network that loses this share of their messages. */
export const phones = (chance: Chance, loss: number): Lab =>
  labOf({
    id: 'drawn/conversation',
    title: 'Three phones',
    nodes: Object.fromEntries(
      PEOPLE.map(id => [id, { role: 'client', clock: { offsetMs: 1000 * chance.between(10, 30) } }]),
    ),
    roles: { client: { protocol: 'logical-clocks' } },
    network: { latencyMs: { uniform: { min: 500, max: 4500 } }, loss },
    untilMs: 20_000,
  })

/** A run in which they write A, B, C and D and send three messages. Its events have the stamps of their wall clocks. */
export const conversation = (lab: Lab, chance: Chance): readonly LaneEvent[] => {
  let latest = chance.of(PEOPLE)
  // A dash is a message.
  const commands = [...chance.of(['AB---CD', 'A-B--CD', 'A-B-C-D', 'AB--C-D'])].map((step, at) => {
    // Whoever has just written or been told often goes next, which makes chains.
    const who = chance.next() < 0.5 ? latest : chance.of(PEOPLE)
    latest = step === '-' ? chance.of(PEOPLE.filter(other => other !== who)) : who
    const what = step === '-' ? `to ${latest}` : `note ${step}`
    return `write(${who} ${what})@${2000 * (at + 1)}`
  })
  return laneEvents(madeRun(lab, commands.join(' '), chance.between(1, 1e6), true).trace)
}

/** Two writes, the earlier one first. */
export interface Pair {
  readonly first: LaneEvent
  readonly second: LaneEvent
  /** The people through whom news of the first had reached the second, both included. Empty if the two are concurrent. */
  readonly path: readonly string[]
}

/** Every two writes of a run. It follows the news of each write from message to message. */
export const pairsOf = (events: readonly LaneEvent[]): readonly Pair[] =>
  events.flatMap((first, at) => {
    if (first.kind !== 'local') return []
    const pairs: Pair[] = []
    /** By the person or the message that has the news. */
    const paths = new Map<string, readonly string[]>([[first.node, [named(first.node)]]])
    for (const event of events.slice(at + 1)) {
      const path = paths.get(event.node)
      const brought = event.kind === 'received' && paths.get(event.message.id)
      if (event.kind === 'local') pairs.push({ first, second: event, path: path ?? [] })
      if (event.kind === 'sent' && path) paths.set(event.message.id, path)
      if (brought && !path) paths.set(event.node, [...brought, named(event.node)])
    }
    return pairs
  })

/** Why two writes are in order, or are not. */
export const reasonOf = ({ first: { name: a }, second: { name: b }, path }: Pair): string => {
  if (path.length === 0) return `No chain of messages leads from ${a} to ${b}, or back.`
  if (path.length === 1) return `${path[0]} did both, so ${a} happened before ${b}.`
  return `News of ${a} went from ${path.join(' to ')}, and arrived before ${b}.`
}
