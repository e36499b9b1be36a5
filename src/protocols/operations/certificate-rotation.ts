import type { NodeId } from '../../kernel/ids.ts'
import { lookup } from '../../kernel/lookup.ts'
import type { RootCa } from './certificate.ts'
import { COMPRESSED_HOUR_US, hoursSinceStart, isLocalHourBetween, localHour } from './local-time.ts'
import type { OrganisationConfig } from './organisation-config.ts'

/**
 * The phases that an organisation goes through, in order, to replace the old root CA with the new one. In each phase it
 * `accepts` certificates from certain roots, and `presents` its own certificate from one root.
 */
export const caRotationPhases = {
  old: { accepts: ['old'], presents: 'old' },
  ready: { accepts: ['old', 'new'], presents: 'old' },
  moved: { accepts: ['old', 'new'], presents: 'new' },
  new: { accepts: ['new'], presents: 'new' },
} as const satisfies { readonly [phase: string]: { readonly accepts: readonly RootCa[]; readonly presents: RootCa } }

export type CaRotationPhase = keyof typeof caRotationPhases
const phaseOrder = Object.keys(caRotationPhases) as readonly CaRotationPhase[]

/**
 * How far an organisation has got with replacing the old root CA. `enteredUs` is when it entered `phase`, by its own
 * clock, or null in the first phase. This is kept on disk, because a restart must not undo a phase change.
 */
export type CaRotationProgress = { phase: CaRotationPhase; enteredUs: number | null }

/**
 * What TLS handshakes have revealed about the root CAs of a neighbour: an organisation that calls this one, or that
 * this one calls.
 */
type Neighbour = {
  /** The roots that the neighbour last said it accepts (`certificate_authorities`: RFC 8446, section 4.2.4). */
  acceptedRoots: readonly RootCa[]
  /** The root CA that issued the certificate that the neighbour last presented. */
  presentedRoot: RootCa | null
  /** When the neighbour last presented a certificate issued by the old root. */
  oldRootLastSeenUs: number | null
}
/** What an organisation knows about the root CAs of each organisation that it calls or is called by. */
export type NeighbourRoots = { [node: string]: Neighbour }

/**
 * Records what a TLS handshake revealed about a neighbour: which root CAs it `accepts`, or from which root it
 * `presents` a certificate. Until a neighbour says otherwise, it is assumed to accept only the old root.
 */
export const recordNeighbourRoots = (
  neighbours: NeighbourRoots,
  node: NodeId,
  { accepts, presents }: { readonly accepts?: readonly RootCa[]; readonly presents?: RootCa },
  now: number,
): void => {
  neighbours[node] ??= { acceptedRoots: ['old'], presentedRoot: null, oldRootLastSeenUs: null }
  const neighbour = neighbours[node]
  if (accepts !== undefined) neighbour.acceptedRoots = accepts
  if (presents !== undefined) neighbour.presentedRoot = presents
  if (presents === 'old') neighbour.oldRootLastSeenUs = now
}

/**
 * Whether the organisation's local time is within its maintenance window, the daily hours in which it makes changes.
 */
export const isInMaintenanceWindow = ({ zoneH, windowFromH, windowToH }: OrganisationConfig, now: number): boolean =>
  isLocalHourBetween(zoneH, now, windowFromH, windowToH)

/**
 * The phase under `plan: moment`, a flag-day cutover: the organisation jumps straight to the final phase at an agreed
 * hour. With the `onlyInWindow` option, it also waits for its maintenance window.
 */
const phaseInFlagDayCutover = (config: OrganisationConfig, phase: CaRotationPhase, now: number): CaRotationPhase => {
  const { localTime, zoneH, momentH, onlyInWindow } = config
  const hour = localTime ? localHour(zoneH, now) : hoursSinceStart(now)
  return hour >= momentH && (!onlyInWindow || isInMaintenanceWindow(config, now)) ? 'new' : phase
}

/**
 * Whether all the neighbours heard from accept the new root CA. There must be at least one, and the downstream
 * organisation (`next`), if there is one, must be among them.
 */
const allAcceptNewRoot = ({ next }: OrganisationConfig, neighbours: NeighbourRoots): boolean => {
  const known = Object.values(neighbours)
  if (known.length === 0 || (next !== '' && lookup(neighbours, next) === undefined)) return false
  return known.every(({ acceptedRoots }) => acceptedRoots.includes('new'))
}

/**
 * Whether all neighbours present certificates from the new root CA, and none has presented one from the old root for as
 * long as the `quietH` option requires.
 */
const isOldRootUnused = ({ quietH }: OrganisationConfig, neighbours: NeighbourRoots, now: number): boolean =>
  Object.values(neighbours).every(
    ({ presentedRoot, oldRootLastSeenUs }) =>
      presentedRoot === 'new' && (oldRootLastSeenUs === null || now - oldRootLastSeenUs >= quietH * COMPRESSED_HOUR_US),
  )

/** Ensures that a daily maintenance window has only one phase change, unless the window is longer than this. */
const MIN_HOURS_BETWEEN_PHASES = 12

/**
 * The phase in a gradual rotation of the root CA, which advances one phase at a time, in a maintenance window. With
 * `plan: dates`, each phase has an agreed date. With `plan: evidence`, the organisation:
 * - starts to accept both roots on an agreed date;
 * - presents its new certificate once all neighbours accept the new root;
 * - stops accepting the old root once no neighbour presents it any more.
 */
const phaseInGradualRotation = (
  config: OrganisationConfig,
  rotation: CaRotationProgress,
  neighbours: NeighbourRoots,
  now: number,
): CaRotationPhase => {
  const { phase, enteredUs } = rotation
  const hasWaitedSinceLastChange =
    enteredUs === null || now - enteredUs >= MIN_HOURS_BETWEEN_PHASES * COMPRESSED_HOUR_US
  if (phase === 'new' || !hasWaitedSinceLastChange || !isInMaintenanceWindow(config, now)) return phase
  const { plan, expandH, presentH, retireH } = config
  const dateH = { old: expandH, ready: presentH, moved: retireH }[phase]
  const isDue =
    phase === 'old' || plan === 'dates'
      ? hoursSinceStart(now) >= dateH
      : allAcceptNewRoot(config, neighbours) && (phase === 'ready' || isOldRootUnused(config, neighbours, now))
  return isDue ? (phaseOrder[phaseOrder.indexOf(phase) + 1] as CaRotationPhase) : phase
}

/** The phase of the root CA rotation that an organisation should be in now, according to its `plan` option. */
export const dueCaRotationPhase = (
  config: OrganisationConfig,
  rotation: CaRotationProgress,
  neighbours: NeighbourRoots,
  now: number,
): CaRotationPhase => {
  if (config.plan === 'none') return rotation.phase
  return config.plan === 'moment'
    ? phaseInFlagDayCutover(config, rotation.phase, now)
    : phaseInGradualRotation(config, rotation, neighbours, now)
}
