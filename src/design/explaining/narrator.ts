import { distanceMsOf, type Machine, type Step } from '../reading/plan.ts'
import type { Stamp } from '../running/spans.ts'
import type { StampedSentence } from './diagnosis.ts'
import type { RequestScene, Role } from './scene.ts'
import { machineNameOf, placeNameOf } from './tell-faults.ts'

export interface Narrator extends Role {
  readonly scene: RequestScene
  /** The ids that app servers gave the requests of the story, which calls them A, B and so on. */
  readonly ids: readonly string[]
}

export const letterOf = ({ ids }: Narrator, id: string | undefined): string =>
  String.fromCharCode(65 + (Math.max(0, ids.indexOf(id ?? '')) % 26))

export const nameOf = ({ customer }: Narrator, machine: Machine): string =>
  machine.part.kind === 'clients' ? customer : machineNameOf(machine)

/** `in Europe`, with a leading space; empty if the design has no distances. */
export const whereIs = ({ scene }: Narrator, { place }: Machine): string =>
  place === undefined || scene.run.plan.places.length < 2 ? '' : ` in ${placeNameOf(place)}`

export const at = (stamp: Stamp | null | undefined, text: string | null | false): readonly StampedSentence[] =>
  stamp && text ? [{ atUs: stamp.atUs, index: stamp.index, text }] : []

export const membersOf = (step: Step): readonly Step[] => (step.action === 'commit' ? step.steps : [step])

export const tellJourney = (narrator: Narrator, from: Machine, verb: string, to: Machine): string | false => {
  const ms = distanceMsOf(narrator.scene.run.plan, from, to)
  const isTold = ms > 0 && narrator.scene.harm.mechanism === 'too-far'
  return isTold && `${nameOf(narrator, from)} ${verb} ${nameOf(narrator, to)}${whereIs(narrator, to)}, ${ms} ms away`
}
