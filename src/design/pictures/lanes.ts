// The order and the captions of a sequence diagram's lanes.
import type { SequenceLane } from '#/engine/pictures/shapes/sequence.ts'
import type { Excerpt } from '../explaining/excerpt.ts'
import { placeNameOf } from '../explaining/names.ts'
import { failsOver, type Machine, primaryWordOf } from '../reading/parts.ts'
import { primaryAt } from '../running/observations.ts'
import { type Actor, actorsOf, type UnplacedRow } from './unplaced-row.ts'

const machineOf = ({ run }: Excerpt, actor: Actor): Machine =>
  'customer' in actor ? (run.plan.machines.get(actor.trace.op.client) as Machine) : actor

/** The customers, and then the machines of each part. The parts are in the order in which `actors` has them. */
const sortedByPart = (actors: readonly Actor[]): readonly Actor[] => {
  const parts = new Set(actors.flatMap(actor => ('customer' in actor ? [] : actor.part)))
  const machines = [...parts].flatMap(part => part.machines.filter(machine => actors.includes(machine)))
  return [...actors.filter(actor => 'customer' in actor), ...machines]
}

/** The lanes to draw from the right edge: a second customer, if they have their own place or server, and those. */
const mirroredAmong = (excerpt: Excerpt, actors: readonly Actor[], calls: readonly UnplacedRow[]): readonly Actor[] => {
  const [first, second] = actors.filter(actor => 'customer' in actor)
  if (first === undefined || second === undefined) return []
  const placeOf = (actor: Actor): string | undefined => machineOf(excerpt, actor).place
  if (placeOf(first) !== placeOf(second)) return actors.filter(actor => placeOf(actor) === placeOf(second))
  const usedBy = (customer: Actor): readonly Actor[] =>
    calls.filter(row => row.about !== 'fault' && row.participant === customer).flatMap(actorsOf)
  const [, server] = usedBy(second)
  if (server && usedBy(first).includes(server)) return []
  return server && machineOf(excerpt, server).part.kind === 'app' ? [second, server] : [second]
}

/** From left to right, so that calls lead to the right. */
export const lanesOf = (
  excerpt: Excerpt,
  rows: readonly UnplacedRow[],
  extra: readonly Actor[],
): ReadonlyMap<Actor, SequenceLane> => {
  const calls = rows.filter(({ kind }) => kind === 'call')
  const actors = sortedByPart([...new Set([...calls.flatMap(actorsOf), ...rows.flatMap(actorsOf), ...extra])])
  const mirrored = mirroredAmong(excerpt, actors, calls)
  const hasPlaces = new Set(actors.flatMap(actor => machineOf(excerpt, actor).place ?? [])).size > 1
  const startUs = rows[0]?.stamp.atUs ?? 0
  const captionOf = (machine: Machine): string | undefined => {
    const { part, place } = machine
    if (hasPlaces && place !== undefined) return placeNameOf(place)
    if (!failsOver(part)) return undefined
    return primaryAt(excerpt.run, part, startUs - 1) === machine ? primaryWordOf(part) : 'replica'
  }
  return new Map(
    [...actors.filter(actor => !mirrored.includes(actor)), ...mirrored.toReversed()].map((actor, position) => {
      // A machine can have the name of a customer, so names cannot serve as ids.
      const lane = { id: String(position), caption: captionOf(machineOf(excerpt, actor)) }
      const names = 'customer' in actor ? { name: actor.customer, request: actor.customer } : { name: actor.id }
      return [actor, { ...lane, ...names }]
    }),
  )
}
