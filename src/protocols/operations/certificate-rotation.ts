import type { NodeId } from '../../kernel/ids.ts'
import { lookup } from '../../kernel/lookup.ts'
import type { RootCa } from './certificate.ts'
import type { CompanyServiceConfig } from './company-service-config.ts'
import { hoursSinceStart, isLocalHourBetween, localHour, SIMULATED_US_PER_HOUR } from './local-time.ts'

/**
 * The phases in which a company replaces its old root CA with the new one, in order. In each phase its service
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
 * How far a company has got with replacing the old root CA. `enteredUs` is when it entered `phase`, by its own clock,
 * or null in the first phase. This is kept on disk, because a restart must not undo a phase change.
 */
export type CaRotationProgress = { phase: CaRotationPhase; enteredUs: number | null }

/** What TLS handshakes have revealed about the root CAs of a peer: a service that calls this one or is called by it. */
type PeerRootCas = {
  /** The roots that the peer last said it accepts (`certificate_authorities`: RFC 8446, section 4.2.4). */
  acceptedRoots: readonly RootCa[]
  /** The root CA that issued the certificate that the peer last presented. */
  presentedRoot: RootCa | null
  /** When the peer last presented a certificate issued by the old root. */
  oldRootLastSeenUs: number | null
}
export type RootCasByPeer = { [node: string]: PeerRootCas }

/**
 * Records what a TLS handshake revealed about the peer `node`. `accepts` lists the root CAs that the peer trusts (until
 * it says so, only the old one). `presents` is the root CA that issued the peer's certificate.
 */
export const recordPeerRootCas = (
  peers: RootCasByPeer,
  node: NodeId,
  { accepts, presents }: { readonly accepts?: readonly RootCa[]; readonly presents?: RootCa },
  now: number,
): void => {
  peers[node] ??= { acceptedRoots: ['old'], presentedRoot: null, oldRootLastSeenUs: null }
  const peer = peers[node]
  if (accepts !== undefined) peer.acceptedRoots = accepts
  if (presents !== undefined) peer.presentedRoot = presents
  if (presents === 'old') peer.oldRootLastSeenUs = now
}

/** Whether the local time at a company's service is within the daily hours in which the company makes changes. */
export const isInMaintenanceWindow = ({ zoneH, windowFromH, windowToH }: CompanyServiceConfig, now: number): boolean =>
  isLocalHourBetween(zoneH, now, windowFromH, windowToH)

/**
 * The CA rotation phase under `plan: moment`, in which all companies agree to jump to the final phase at one moment,
 * the hour `momentH`. With the `onlyInWindow` option, a company also waits for its maintenance window.
 */
const phaseInFlagDayCutover = (config: CompanyServiceConfig, phase: CaRotationPhase, now: number): CaRotationPhase => {
  const { localTime, zoneH, momentH, onlyInWindow } = config
  const hour = localTime ? localHour(zoneH, now) : hoursSinceStart(now)
  return hour >= momentH && (!onlyInWindow || isInMaintenanceWindow(config, now)) ? 'new' : phase
}

/**
 * Whether all TLS peers accept the new root CA. False until at least one peer has been heard from, and until the
 * service that this one calls (`next`), if any, has been heard from.
 */
const allAcceptNewRoot = ({ next }: CompanyServiceConfig, peers: RootCasByPeer): boolean => {
  const known = Object.values(peers)
  if (known.length === 0 || (next !== '' && lookup(peers, next) === undefined)) return false
  return known.every(({ acceptedRoots }) => acceptedRoots.includes('new'))
}

/** Whether all TLS peers present certificates from the new root CA, and none has used the old for `quietH` hours. */
const isOldRootUnused = ({ quietH }: CompanyServiceConfig, peers: RootCasByPeer, now: number): boolean =>
  Object.values(peers).every(
    ({ presentedRoot, oldRootLastSeenUs }) =>
      presentedRoot === 'new' &&
      (oldRootLastSeenUs === null || now - oldRootLastSeenUs >= quietH * SIMULATED_US_PER_HOUR),
  )

/** Ensures that a daily maintenance window has only one phase change, unless the window is longer than this. */
const MIN_HOURS_BETWEEN_PHASES = 12

/**
 * The phase in a gradual rotation of the root CA, which advances one phase at a time, in a maintenance window. With
 * `plan: dates`, each phase has an agreed date. With `plan: evidence`, a service goes by what its TLS peers do. It:
 * - starts to accept both roots on an agreed date;
 * - presents its new certificate once all peers accept the new root;
 * - stops accepting the old root once no peer presents it any more.
 */
const phaseInGradualRotation = (
  config: CompanyServiceConfig,
  rotation: CaRotationProgress,
  peers: RootCasByPeer,
  now: number,
): CaRotationPhase => {
  const { phase, enteredUs } = rotation
  const hasWaitedSinceLastChange =
    enteredUs === null || now - enteredUs >= MIN_HOURS_BETWEEN_PHASES * SIMULATED_US_PER_HOUR
  if (phase === 'new' || !hasWaitedSinceLastChange || !isInMaintenanceWindow(config, now)) return phase
  const { plan, expandH, presentH, retireH } = config
  const dateH = { old: expandH, ready: presentH, moved: retireH }[phase]
  const isDue =
    phase === 'old' || plan === 'dates'
      ? hoursSinceStart(now) >= dateH
      : allAcceptNewRoot(config, peers) && (phase === 'ready' || isOldRootUnused(config, peers, now))
  return isDue ? (phaseOrder[phaseOrder.indexOf(phase) + 1] as CaRotationPhase) : phase
}

/**
 * The phase of the root CA rotation that a company's service should be in now, which may be its current phase. The
 * `plan` option selects no rotation, a flag day (`moment`) or a gradual rotation.
 */
export const targetCaRotationPhase = (
  config: CompanyServiceConfig,
  rotation: CaRotationProgress,
  peers: RootCasByPeer,
  now: number,
): CaRotationPhase => {
  if (config.plan === 'none') return rotation.phase
  return config.plan === 'moment'
    ? phaseInFlagDayCutover(config, rotation.phase, now)
    : phaseInGradualRotation(config, rotation, peers, now)
}
