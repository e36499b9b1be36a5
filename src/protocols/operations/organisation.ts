/**
 * A service that one organisation runs by its own rules: an administrative domain, `domain` in lab files. A request
 * passes through several organisations, such as a content delivery network, a shop, a partner and a vendor. Each has
 * its own time zone, maintenance window, certificate, trusted root CAs, support team and error dashboard. Nobody is in
 * charge of the whole path ("there is one administrator" is the sixth of Deutsch's fallacies; Rotem-Gal-Oz, "Fallacies
 * of Distributed Computing Explained", 2006).
 *
 * Organisations authenticate each other. For every call, the caller opens a connection with a ClientHello and the
 * callee presents its certificate. The caller validates it, presents its own and sends the call. The callee validates
 * that certificate, then executes the call or forwards it. A side that rejects a certificate sends an alert, and the
 * call fails there without being executed (TLS 1.3: RFC 8446, sections 2, 4.4.2 and 6.2). Both sides announce which
 * root CAs they accept (`certificate_authorities`, section 4.2.4).
 *
 * Rotating from an old root CA to a new one takes three changes: accept both roots, present the new certificate, accept
 * only the new root. With `plan: moment`, all three happen at once, so two neighbours that do not switch at the same
 * instant reject each other. Otherwise each organisation makes them one by one in its maintenance windows: on agreed
 * dates (`dates`), or when handshakes show that its neighbours are ready (`evidence`). This is parallel change, or
 * expand and contract (Sato, "ParallelChange", martinfowler.com, 2014).
 *
 * An organisation may also change a default setting (`newDefaultH`), after which it refuses writes. It does not count
 * these refusals as errors, and organisations downstream see nothing at all, so every dashboard stays green. When a
 * customer files a ticket, the support team eventually undoes the change, for all callers.
 *
 * `organisation-calls.ts` has the calls and their handshakes. This file has the dashboard and what happens on every
 * full hour: the rotation advances, and the support team works on its tickets.
 */

import { assertNever } from '../../kernel/assert-never.ts'
import { numberFact } from '../../kernel/facts.ts'
import type { NodeEvent, Protocol } from '../../kernel/protocol.ts'
import type { NodeView } from '../../kernel/view.ts'
import { callOf } from '../shared/call.ts'
import { keyCopiesOf } from '../shared/copies-of.ts'
import { afterUs, timerSuffix } from '../shared/timer.ts'
import {
  type CaRotationPhase,
  caRotationPhases,
  dueCaRotationPhase,
  isInMaintenanceWindow,
} from './certificate-rotation.ts'
import { COMPRESSED_HOUR_US, formatLocalTime, hoursSinceStart, isLocalHourBetween } from './local-time.ts'
import { describeOrganisationMessage, type OrganisationMessage } from './messages.ts'
import { handleCall, onDownstreamTimeout, receiveOrganisationMessage } from './organisation-calls.ts'
import { type OrganisationConfig, organisationOptions } from './organisation-config.ts'
import type {
  OrganisationDisk,
  OrganisationMemory,
  OrganisationOutbox,
  OrganisationState,
  OrganisationTimer,
} from './organisation-state.ts'

/** The local hours between which the organisation's support team works on customers' tickets. */
const [WORKDAY_START_H, WORKDAY_END_H] = [9, 17]
const DASHBOARD_WINDOW_US = 6 * COMPRESSED_HOUR_US

const enterRotationPhase = (
  { disk }: OrganisationState,
  phase: CaRotationPhase,
  now: number,
  out: OrganisationOutbox,
): void => {
  if (phase === disk.rotation.phase) return
  disk.rotation = { phase, enteredUs: now }
  out.sync()
  const { accepts, presents } = caRotationPhases[phase]
  out.note(`now ${phase}`, { trusts: accepts.join('+'), shows: presents })
}

/** Runs on every full hour. Resolves the support tickets that have been open for `replyH` working hours. */
const workOnTickets = ({ memory }: OrganisationState, now: number, out: OrganisationOutbox): void => {
  const { zoneH, replyH } = memory.config
  // Count the hour that has just passed only if its midpoint, half an hour ago, was within the working day.
  if (!isLocalHourBetween(zoneH, now - COMPRESSED_HOUR_US / 2, WORKDAY_START_H, WORKDAY_END_H)) return
  for (const ticket of memory.tickets) if (now - ticket.sinceUs >= COMPRESSED_HOUR_US) ticket.workedH += 1
  for (const { from, workedH } of memory.tickets) {
    if (workedH < replyH) continue
    memory.isWriteRefusalLifted = true
    out.send(from, { t: 'resolved' })
  }
  memory.tickets = memory.tickets.filter(({ workedH }) => workedH < replyH)
}

/** Sets the `hour` timer for the next full hour by this node's clock. */
const scheduleNextHour = (now: number, out: OrganisationOutbox): void =>
  out.setTimer(
    'hour',
    afterUs(COMPRESSED_HOUR_US - (((now % COMPRESSED_HOUR_US) + COMPRESSED_HOUR_US) % COMPRESSED_HOUR_US)),
  )

const on = (
  state: OrganisationState,
  event: NodeEvent<OrganisationMessage, OrganisationTimer, Partial<OrganisationConfig>>,
  out: OrganisationOutbox,
): void => {
  const { disk, memory } = state
  const { now } = event
  memory.nowUs = now
  switch (event.type) {
    case 'started':
      scheduleNextHour(now, out)
      break
    case 'message':
      receiveOrganisationMessage(state, event.from, event.message, now, out)
      break
    case 'request':
      handleCall(
        state,
        { from: memory.self, handshake: null, call: callOf(event.request), isSentDownstream: false },
        now,
        out,
      )
      break
    case 'timer':
      if (event.timer !== 'hour') {
        onDownstreamTimeout(state, timerSuffix(event.timer), now, out)
        break
      }
      memory.results = memory.results.filter(({ atUs }) => atUs > now - DASHBOARD_WINDOW_US)
      enterRotationPhase(state, dueCaRotationPhase(memory.config, disk.rotation, memory.neighbours, now), now, out)
      workOnTickets(state, now, out)
      scheduleNextHour(now, out)
      break
    case 'configured':
      memory.config = organisationOptions.withDefaults(event.config)
      scheduleNextHour(now, out)
      break
    case 'synced':
      break
    default:
      assertNever(event)
  }
}

const view = ({ disk, memory }: OrganisationState): NodeView => {
  const { config, results, nowUs, isWriteRefusalLifted, tickets } = memory
  const { newDefaultH, zoneH } = config
  const { phase } = disk.rotation
  const failed = results.filter(({ ok }) => !ok).length
  const hasChangedSetting = newDefaultH !== null && hoursSinceStart(nowUs) >= newDefaultH
  return {
    role: phase,
    values: keyCopiesOf(disk.values, ({ index }) => `#${index}`),
    facts: [
      { label: 'time', value: formatLocalTime(zoneH, nowUs) },
      numberFact('errors', failed === 0 ? 0 : Math.round((100 * failed) / results.length), ' %'),
      ...(hasChangedSetting ? [{ label: 'default', value: isWriteRefusalLifted ? 'not for us' : 'strict' }] : []),
      { label: 'dashboard', value: failed === 0 ? 'green' : 'red' },
      { label: 'shows', value: caRotationPhases[phase].presents },
      { label: 'trusts', value: caRotationPhases[phase].accepts.join('+') },
      numberFact('calls', results.length),
      { label: 'window', value: isInMaintenanceWindow(config, nowUs) ? 'open' : 'shut' },
      ...(tickets.length === 0 ? [] : [numberFact('tickets', tickets.length)]),
    ],
  }
}

/**
 * One organisation's service on a request's path through several organisations. It forwards calls over mutual TLS,
 * rotates its root CA on its own schedule, and resolves its customers' support tickets.
 */
export const organisationService: Protocol<
  OrganisationDisk,
  OrganisationMemory,
  OrganisationMessage,
  OrganisationTimer,
  Partial<OrganisationConfig>
> = {
  name: 'domain',
  revision: 2,
  boot: (self, _peers, disk, config) => ({
    disk: disk ?? { rotation: { phase: 'old', enteredUs: null }, handshakes: 0, values: {}, applied: 0 },
    memory: {
      self,
      config: organisationOptions.withDefaults(config),
      nowUs: 0,
      pendingCalls: {},
      inbound: {},
      neighbours: {},
      results: [],
      tickets: [],
      isWriteRefusalLifted: false,
    },
  }),
  on,
  view,
  describe: describeOrganisationMessage,
}
