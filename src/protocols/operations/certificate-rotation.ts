import type { NodeId } from '../../kernel/ids.ts'
import { lookup } from '../../kernel/lookup.ts'
import type { Root } from './certificate.ts'
import type { DomainConfig } from './domain-config.ts'
import { hourUs, isBetween, localH, universalH } from './office-clock.ts'

/** The steps of a rotation, in order: which roots a domain accepts, and under which root its own certificate is. */
export const stages = {
  old: { accepts: ['old'], shows: 'old' },
  ready: { accepts: ['old', 'new'], shows: 'old' },
  moved: { accepts: ['old', 'new'], shows: 'new' },
  new: { accepts: ['new'], shows: 'new' },
} as const satisfies { readonly [stage: string]: { readonly accepts: readonly Root[]; readonly shows: Root } }

export type Stage = keyof typeof stages
const inOrder = Object.keys(stages) as readonly Stage[]

/**
 * Where a domain is in the rotation, and when it last took a step, microseconds of its own clock. On disk, because a restart must not undo
 * it.
 */
export type Rotation = { stage: Stage; steppedUs: number | null }

/** What a domain has learned in handshakes with a neighbour. */
type Neighbour = {
  /** The roots that it last said it accepts (`certificate_authorities`: RFC 8446, section 4.2.4). */
  accepts: readonly Root[]
  /** The root of the certificate that it last showed. */
  shows: Root | null
  /** When it last showed one under the old root, microseconds. */
  oldSeenUs: number | null
}
export type Neighbours = { [node: string]: Neighbour }

/** Takes note of what a neighbour said in a handshake. */
export const learn = (
  neighbours: Neighbours,
  node: NodeId,
  { accepts, shows }: { readonly accepts?: readonly Root[]; readonly shows?: Root },
  now: number,
): void => {
  neighbours[node] ??= { accepts: ['old'], shows: null, oldSeenUs: null }
  const neighbour = neighbours[node]
  if (accepts !== undefined) neighbour.accepts = accepts
  if (shows !== undefined) neighbour.shows = shows
  if (shows === 'old') neighbour.oldSeenUs = now
}

export const windowIsOpen = ({ zoneH, windowFromH, windowToH }: DomainConfig, now: number): boolean =>
  isBetween(zoneH, now, windowFromH, windowToH)

/** At an agreed moment everything changes at once. */
const atMoment = (config: DomainConfig, stage: Stage, now: number): Stage => {
  const { localTime, zoneH, momentH, onlyInWindow } = config
  const hour = localTime ? localH(zoneH, now) : universalH(now)
  return hour >= momentH && (!onlyInWindow || windowIsOpen(config, now)) ? 'new' : stage
}

/** Whether all neighbours accept the new root. The domain behind must be among those that were heard. */
const allAccept = ({ next }: DomainConfig, neighbours: Neighbours): boolean => {
  const known = Object.values(neighbours)
  if (known.length === 0 || (next !== '' && lookup(neighbours, next) === undefined)) return false
  return known.every(({ accepts }) => accepts.includes('new'))
}

/** Whether all neighbours show the new root, and none has shown the old one for `quietH`. */
const nobodyShowsOld = ({ quietH }: DomainConfig, neighbours: Neighbours, now: number): boolean =>
  Object.values(neighbours).every(
    ({ shows, oldSeenUs }) => shows === 'new' && (oldSeenUs === null || now - oldSeenUs >= quietH * hourUs),
  )

/** At most one step in each window, when its date has come or the neighbours are ready for it. */
const stepByStep = (config: DomainConfig, rotation: Rotation, neighbours: Neighbours, now: number): Stage => {
  const { stage, steppedUs } = rotation
  const hasRested = steppedUs === null || now - steppedUs >= 12 * hourUs
  if (stage === 'new' || !hasRested || !windowIsOpen(config, now)) return stage
  const { plan, expandH, presentH, retireH } = config
  const dateH = { old: expandH, ready: presentH, moved: retireH }[stage]
  const isDue =
    stage === 'old' || plan === 'dates'
      ? universalH(now) >= dateH
      : allAccept(config, neighbours) && (stage === 'ready' || nobodyShowsOld(config, neighbours, now))
  return isDue ? (inOrder[inOrder.indexOf(stage) + 1] as Stage) : stage
}

/** Where the owner's plan wants the domain to be now. */
export const plannedStage = (config: DomainConfig, rotation: Rotation, neighbours: Neighbours, now: number): Stage => {
  if (config.plan === 'none') return rotation.stage
  return config.plan === 'moment'
    ? atMoment(config, rotation.stage, now)
    : stepByStep(config, rotation, neighbours, now)
}
