// How the sentences about one customer's request name things.
import type { Json } from '#/engine/kernel/json.ts'
import type { Machine, Part } from '../reading/parts.ts'
import { behind, type DesignPlan } from '../reading/plan.ts'
import type { Step } from '../reading/steps.ts'
import { type Span, type Stamp, stampOf } from '../running/spans.ts'
import { blamedDistanceMsOf, type Excerpt, type Participant, versionOf } from './excerpt.ts'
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
export const momentAt = (stamp: Stamp | null | undefined, text: string | null): readonly StoryMoment[] =>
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

export const MESSAGE_NAMES = {
  call: { request: 'request', answer: 'answer' },
  delivery: { request: 'job', answer: 'acknowledgement' },
}

export const jobNameOf = ({ customer, excerpt }: Perspective): string =>
  excerpt.participants.length > 1 ? `${customer}'s job` : 'the job'

export const nounOf = ({ action, name, at, steps }: Step): string => {
  if (action === 'enqueue') return `the job for ${at.called}`
  if (action === 'parallel') return 'the parallel steps'
  const isChange = action === 'write' || (action !== 'invoke' && steps[0]?.action === 'write')
  return isChange ? `the change of the ${name}` : `the ${name}`
}

/** All tries of the same step, or all deliveries of the same job. */
export const triesOf = ({ trace }: Perspective, span: Span): readonly Span[] =>
  (span.parent?.children ?? trace.spans).filter(
    other => other.parent === span.parent && other.step === span.step && other.call.id === span.call.id,
  )

const ARTICLES = { missing: 'no', new: 'the new', old: 'the old', other: 'the' }

/** Null unless the story is about a stale read of this value, because only then does it matter which version it is. */
export const tellValue = (excerpt: Excerpt, step: Step, value: Json): string | null => {
  const { harm } = excerpt
  const isAboutValue = harm?.kind === 'stale-read' && harm.step.name === step.name
  return isAboutValue ? `${ARTICLES[versionOf(excerpt, step, value)]} ${step.name}` : null
}

/** `isPassedOn` says that the part is itself only waiting, for the database behind it. */
export const nameOfAwaited = (plan: DesignPlan, part: Part, isPassedOn: boolean): string =>
  part.kind === 'cache' && isPassedOn ? `${behind(plan, part).called}, behind ${part.called}` : part.called
