// How the sentences about one customer's request name things.
import type { Machine } from '../reading/parts.ts'
import { type Stamp, stampOf } from '../running/spans.ts'
import { blamedDistanceMsOf, type Excerpt, type Participant } from './excerpt.ts'
import { machineNameOf, placeNameOf } from './names.ts'

/** A participant, within the story that is being told. */
export interface Perspective extends Participant {
  readonly excerpt: Excerpt
}

/** A sentence of a story. */
export interface StoryMoment extends Stamp {
  readonly text: string
}

/** Gives no moment if the event never happened, or if there is nothing to say about it. */
export const at = (stamp: Stamp | null | undefined, text: string | null): readonly StoryMoment[] =>
  stamp && text !== null ? [{ ...stampOf(stamp), text }] : []

export const nameOf = ({ customer }: Perspective, machine: Machine): string =>
  machine.part.kind === 'clients' ? customer : machineNameOf(machine)

/** Such as `db1 in Europe`, or only the name if the design has fewer than two places. */
export const withPlace = ({ excerpt }: Perspective, { place }: Machine, name: string): string =>
  place === undefined || excerpt.run.plan.places.length < 2 ? name : `${name} in ${placeNameOf(place)}`

export const nameAndPlaceOf = (perspective: Perspective, machine: Machine): string =>
  withPlace(perspective, machine, nameOf(perspective, machine))

export const tellJourney = (perspective: Perspective, from: Machine, verb: string, to: Machine): string | null => {
  const ms = blamedDistanceMsOf(perspective.excerpt, from, to)
  return ms === null ? null : `${nameOf(perspective, from)} ${verb} ${nameAndPlaceOf(perspective, to)}, ${ms} ms away`
}
