/**
 * An administrative domain, which is one owner's part of a request path: a content delivery network, a shop, a partner,
 * a vendor. Each owner has an office clock, a maintenance window, a certificate, a list of trusted roots, a support
 * desk and a dashboard. Nobody is in charge of the whole path ("there is one administrator" is the sixth of Deutsch's
 * fallacies; Rotem-Gal-Oz, "Fallacies of Distributed Computing Explained", 2006).
 *
 * Domains authenticate each other. For every call, the caller opens a connection with a ClientHello and the callee
 * presents its certificate. The caller validates it, presents its own and sends the call. The callee validates that
 * certificate, then executes the call or forwards it. A side that rejects a certificate sends an alert, and the call
 * fails there without being executed (TLS 1.3: RFC 8446, sections 2, 4.4.2 and 6.2). Both sides announce which roots
 * they accept (`certificate_authorities`, section 4.2.4).
 *
 * Rotating from an old root to a new one takes three steps: accept both roots, present the new certificate, accept only
 * the new root. The `moment` plan takes all three at once, so two neighbours that do not switch at the same instant
 * reject each other. With `dates`, each owner takes the steps in its own maintenance windows on agreed dates, and with
 * `evidence` when handshakes show that its neighbours are ready. This is parallel change, or expand and contract (Sato,
 * "ParallelChange", martinfowler.com, 2014).
 *
 * An owner may also change a default (`newDefaultH`), after which it rejects calls that write. The owner does not count
 * these as errors, and downstream domains see nothing at all, so every dashboard stays green. When a customer files a
 * ticket, support eventually lifts the new default, for all callers.
 *
 * `domain-calls.ts` has the calls and their handshakes. This file has the owner's hourly work and the dashboard.
 */

import { assertNever } from '../../kernel/assert-never.ts'
import { numberFact } from '../../kernel/facts.ts'
import type { NodeEvent, Protocol } from '../../kernel/protocol.ts'
import type { NodeView } from '../../kernel/view.ts'
import { callOf } from '../shared/call.ts'
import { keyCopiesOf } from '../shared/copies-of.ts'
import { afterUs, timerSuffix } from '../shared/timer.ts'
import {
  isInMaintenanceWindow,
  plannedRotationStage,
  type RotationStage,
  rotationStages,
} from './certificate-rotation.ts'
import { handleCall, onDownstreamTimeout, receiveDomainMessage } from './domain-calls.ts'
import { type DomainConfig, domainOptions } from './domain-config.ts'
import type { DomainDisk, DomainMemory, DomainOutbox, DomainState, DomainTimer } from './domain-state.ts'
import { type DomainMessage, describeDomainMessage } from './messages.ts'
import { formatOfficeTime, isLocalHourBetween, SCENARIO_HOUR_US, universalHour } from './office-clock.ts'

/** Support works from nine to five, by its office clock. */
const [SUPPORT_FROM_H, SUPPORT_TO_H] = [9, 17]
/** The dashboard shows the last six hours. */
const DASHBOARD_WINDOW_US = 6 * SCENARIO_HOUR_US

const moveToStage = ({ disk }: DomainState, stage: RotationStage, now: number, out: DomainOutbox): void => {
  if (stage === disk.rotation.stage) return
  disk.rotation = { stage, steppedUs: now }
  out.sync()
  const { accepts, shows } = rotationStages[stage]
  out.note(`now ${stage}`, { trusts: accepts.join('+'), shows })
}

/** Support resolves a ticket after `replyH` working hours. */
const workOnTickets = ({ memory }: DomainState, now: number, out: DomainOutbox): void => {
  const { zoneH, replyH } = memory.config
  // Count the hour that has just passed only if it was a working hour, judged by its midpoint.
  if (!isLocalHourBetween(zoneH, now - SCENARIO_HOUR_US / 2, SUPPORT_FROM_H, SUPPORT_TO_H)) return
  for (const ticket of memory.tickets) if (now - ticket.sinceUs >= SCENARIO_HOUR_US) ticket.workedH += 1
  for (const { from, workedH } of memory.tickets) {
    if (workedH < replyH) continue
    memory.exempt = true
    out.send(from, { t: 'resolved' })
  }
  memory.tickets = memory.tickets.filter(({ workedH }) => workedH < replyH)
}

/** Sets the `hour` timer for the next full hour by this node's clock. */
const scheduleNextHour = (now: number, out: DomainOutbox): void =>
  out.setTimer('hour', afterUs(SCENARIO_HOUR_US - (((now % SCENARIO_HOUR_US) + SCENARIO_HOUR_US) % SCENARIO_HOUR_US)))

const on = (
  state: DomainState,
  event: NodeEvent<DomainMessage, DomainTimer, Partial<DomainConfig>>,
  out: DomainOutbox,
): void => {
  const { disk, memory } = state
  const { now } = event
  memory.nowUs = now
  switch (event.type) {
    case 'started':
      scheduleNextHour(now, out)
      break
    case 'message':
      receiveDomainMessage(state, event.from, event.message, now, out)
      break
    case 'request':
      handleCall(state, { from: memory.self, handshake: null, call: callOf(event.request), sent: false }, now, out)
      break
    case 'timer':
      if (event.timer !== 'hour') {
        onDownstreamTimeout(state, timerSuffix(event.timer), now, out)
        break
      }
      memory.results = memory.results.filter(({ atUs }) => atUs > now - DASHBOARD_WINDOW_US)
      moveToStage(state, plannedRotationStage(memory.config, disk.rotation, memory.neighbours, now), now, out)
      workOnTickets(state, now, out)
      scheduleNextHour(now, out)
      break
    case 'configured':
      memory.config = domainOptions.withDefaults(event.config)
      scheduleNextHour(now, out)
      break
    case 'synced':
      break
    default:
      assertNever(event)
  }
}

const view = ({ disk, memory }: DomainState): NodeView => {
  const { config, results, nowUs, exempt, tickets } = memory
  const { newDefaultH, zoneH } = config
  const { stage } = disk.rotation
  const failed = results.filter(({ ok }) => !ok).length
  const hasNewDefault = newDefaultH !== null && universalHour(nowUs) >= newDefaultH
  return {
    role: stage,
    values: keyCopiesOf(disk.values, ({ index }) => `#${index}`),
    facts: [
      { label: 'time', value: formatOfficeTime(zoneH, nowUs) },
      numberFact('errors', failed === 0 ? 0 : Math.round((100 * failed) / results.length), ' %'),
      ...(hasNewDefault ? [{ label: 'default', value: exempt ? 'not for us' : 'strict' }] : []),
      { label: 'dashboard', value: failed === 0 ? 'green' : 'red' },
      { label: 'shows', value: rotationStages[stage].shows },
      { label: 'trusts', value: rotationStages[stage].accepts.join('+') },
      numberFact('calls', results.length),
      { label: 'window', value: isInMaintenanceWindow(config, nowUs) ? 'open' : 'shut' },
      ...(tickets.length === 0 ? [] : [numberFact('tickets', tickets.length)]),
    ],
  }
}

/** An administrative domain: one owner's part of a request path, with its own clock, certificate and support desk. */
export const domain: Protocol<DomainDisk, DomainMemory, DomainMessage, DomainTimer, Partial<DomainConfig>> = {
  name: 'domain',
  revision: 2,
  boot: (self, _peers, disk, config) => ({
    disk: disk ?? { rotation: { stage: 'old', steppedUs: null }, handshakes: 0, values: {}, applied: 0 },
    memory: {
      self,
      config: domainOptions.withDefaults(config),
      nowUs: 0,
      tasks: {},
      inbound: {},
      neighbours: {},
      results: [],
      tickets: [],
      exempt: false,
    },
  }),
  on,
  view,
  describe: describeDomainMessage,
}
