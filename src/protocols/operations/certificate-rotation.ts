import type { NodeId } from '../../kernel/ids.ts'
import { lookup } from '../../kernel/lookup.ts'
import type { AdministrativeDomainConfig } from './admin-domain-config.ts'
import type { RootCa } from './certificate.ts'
import {
  compressedHoursSinceStart,
  isLocalHourBetween,
  localTimeInCompressedHours,
  US_PER_COMPRESSED_HOUR,
} from './local-time.ts'

/**
 * The phases that a service goes through, in order, to replace the old root CA with the new one. `accepts` lists the
 * roots whose certificates the service trusts in that phase. `presents` is the root that issued the certificate that it
 * shows to its peers.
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
 * How far a service has got with replacing the old root CA. `enteredUs` is when it entered `phase`, by its own clock,
 * or null in the first phase. The progress is kept on disk, because a restart must not undo a phase change.
 */
export type CaRotationProgress = { phase: CaRotationPhase; enteredUs: number | null }

/**
 * What TLS handshakes have revealed about a peer's root CAs. A peer is a service that calls this one or is called by
 * it.
 */
type PeerTlsRoots = {
  /** The roots that the peer last said it accepts (`certificate_authorities`: RFC 8446, section 4.2.4). */
  acceptedRoots: readonly RootCa[]
  /** The root CA that issued the certificate that the peer last presented. */
  presentedRoot: RootCa | null
  /** When the peer last presented a certificate issued by the old root. */
  oldRootLastSeenUs: number | null
}
export type TlsRootsByPeer = { [node: string]: PeerTlsRoots }

/**
 * Records in `peers` what a TLS handshake revealed about the peer `node`. `accepts` lists the root CAs that the peer
 * says it trusts. Until a peer has sent that list, it is assumed to trust only the old root. `presents` is the root CA
 * that issued the peer's certificate.
 */
export const recordPeerTlsRoots = (
  peers: TlsRootsByPeer,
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

/**
 * Whether a service is in its maintenance window, the hours of each local day in which the company that runs it makes
 * changes.
 */
export const isInMaintenanceWindow = (
  { zoneH, windowFromH, windowToH }: AdministrativeDomainConfig,
  nowUs: number,
): boolean => isLocalHourBetween(zoneH, nowUs, windowFromH, windowToH)

/**
 * Returns `new` once a service should switch to the new root CA in a single step, and its current `phase` until then.
 * The switch is due at hour `momentH`, in the service's time zone if `localTime` is set, and otherwise in UTC.
 */
const phaseInOneStepRotation = (
  config: AdministrativeDomainConfig,
  phase: CaRotationPhase,
  now: number,
): CaRotationPhase => {
  const { localTime, zoneH, momentH, onlyInWindow } = config
  const utcOffsetH = localTime ? zoneH : 0
  const hour = localTimeInCompressedHours(utcOffsetH, now)
  return hour >= momentH && (!onlyInWindow || isInMaintenanceWindow(config, now)) ? 'new' : phase
}

/**
 * Whether all TLS peers accept the new root CA. It is false if no peer has been heard from yet. It is also false if
 * this service calls another (`next`) and has not yet heard from that one.
 */
const allAcceptNewRoot = ({ next }: AdministrativeDomainConfig, peers: TlsRootsByPeer): boolean => {
  const known = Object.values(peers)
  if (known.length === 0 || (next !== '' && lookup(peers, next) === undefined)) return false
  return known.every(({ acceptedRoots }) => acceptedRoots.includes('new'))
}

/** Whether all TLS peers present certificates from the new root CA, and none has used the old for `quietH` hours. */
const isOldRootUnused = ({ quietH }: AdministrativeDomainConfig, peers: TlsRootsByPeer, now: number): boolean =>
  Object.values(peers).every(
    ({ presentedRoot, oldRootLastSeenUs }) =>
      presentedRoot === 'new' &&
      (oldRootLastSeenUs === null || now - oldRootLastSeenUs >= quietH * US_PER_COMPRESSED_HOUR),
  )

/**
 * The minimum time between two phase changes while a service gradually replaces its root CA. Phases change only in a
 * daily maintenance window of a few hours, so this limits a service to one phase change per window.
 */
const MIN_HOURS_BETWEEN_PHASES = 12

/**
 * Returns the phase that a service should be in during a gradual rotation of the root CA. The service advances one
 * phase at a time, and only in its maintenance window. With `plan: dates`, each phase has an agreed date. With `plan:
 * evidence`, the service:
 * - starts to accept both roots on an agreed date;
 * - presents its new certificate once all peers accept the new root;
 * - stops accepting the old root once all peers present the new one, and none has presented the old for `quietH` hours.
 */
const phaseInGradualRotation = (
  config: AdministrativeDomainConfig,
  rotation: CaRotationProgress,
  peers: TlsRootsByPeer,
  now: number,
): CaRotationPhase => {
  const { phase, enteredUs } = rotation
  const hasWaitedSinceLastChange =
    enteredUs === null || now - enteredUs >= MIN_HOURS_BETWEEN_PHASES * US_PER_COMPRESSED_HOUR
  if (phase === 'new' || !hasWaitedSinceLastChange || !isInMaintenanceWindow(config, now)) return phase
  const { plan, expandH, presentH, retireH } = config
  const dateH = { old: expandH, ready: presentH, moved: retireH }[phase]
  const isDue =
    phase === 'old' || plan === 'dates'
      ? compressedHoursSinceStart(now) >= dateH
      : allAcceptNewRoot(config, peers) && (phase === 'ready' || isOldRootUnused(config, peers, now))
  return isDue ? (phaseOrder[phaseOrder.indexOf(phase) + 1] as CaRotationPhase) : phase
}

/**
 * The phase of the root CA rotation that a service should be in now, which may be its current phase. The `plan` option
 * selects no rotation, a switch at one agreed moment, or a gradual rotation.
 */
export const dueCaRotationPhase = (
  config: AdministrativeDomainConfig,
  rotation: CaRotationProgress,
  peers: TlsRootsByPeer,
  now: number,
): CaRotationPhase => {
  if (config.plan === 'none') return rotation.phase
  return config.plan === 'moment'
    ? phaseInOneStepRotation(config, rotation.phase, now)
    : phaseInGradualRotation(config, rotation, peers, now)
}
