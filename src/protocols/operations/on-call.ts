/**
 * The options of a service's on-call team. Customers reach the service through other organisations, such as a content
 * delivery network, and any of those can cause an outage.
 *
 * The team runs a probe: a synthetic customer that makes a small call every hour and checks the reply (black-box
 * monitoring: Beyer et al., "Site Reliability Engineering", 2016, chapter 6). `probes` is the node that the probe
 * calls. An internal probe calls the service directly. An external probe takes the customers' path, through the other
 * organisations.
 *
 * Two failed probes in a row raise the alarm. The team then takes `findH` hours to find the organisation at fault,
 * which the `owner` option names, and files a support ticket there. That organisation decides how soon the ticket is
 * resolved. A contract with a penalty turns hours of outage into money, but does not shorten the outage.
 */

import { assertNever } from '../../kernel/assert-never.ts'
import { numberFact, textFact } from '../../kernel/facts.ts'
import { type NodeId, requestId } from '../../kernel/ids.ts'
import type { NodeEvent, Outbox, Protocol, ProtocolState } from '../../kernel/protocol.ts'
import type { NodeView } from '../../kernel/view.ts'
import { type ConfigOf, defineOptions, nodeOption, numberOption } from '../options.ts'
import { callOf } from '../shared/call.ts'
import { afterMs } from '../shared/timer.ts'
import { COMPRESSED_HOUR_MS, COMPRESSED_HOUR_US } from './local-time.ts'
import { describeOrganisationMessage, type OrganisationMessage } from './messages.ts'

export const onCallTeamOptions = defineOptions({
  probes: nodeOption({ default: '', doc: 'The node that the probe asks; empty for no probe.' }),
  owner: nodeOption({ default: '', doc: 'The organisation whose service is failing; empty for none.' }),
  findH: numberOption({ min: 0, default: 0, doc: 'How many hours it takes to find out who that is.' }),
  penaltyUsd: numberOption({ min: 0, default: 0, doc: 'What the contract pays for an hour of outage, in US dollars.' }),
})

type Config = ConfigOf<typeof onCallTeamOptions>
type Memory = {
  readonly self: NodeId
  config: Config
  probesSent: number
  /** Whether the latest probe is still waiting for its reply. */
  isProbePending: boolean
  consecutiveFailures: number
  /** When the first probe of the current outage failed; null if there is no outage. */
  outageStartUs: number | null
  isAlarmOn: boolean
  ticket: 'none' | 'sent' | 'resolved'
  /** The total duration of past outages, each rounded to whole hours. The current outage is added only when it ends. */
  outageH: number
}
/**
 * `probe` sends the hourly probe, `timeout` counts an unanswered probe as failed, and `found` fires when the team has
 * found the organisation that causes the outage.
 */
type Timer = 'probe' | 'timeout' | 'found'
type Out = Outbox<OrganisationMessage, Timer>

const PROBE_TIMEOUT_MS = 500
/** This many failed probes in a row raise the alarm. */
const FAILURES_FOR_ALARM = 2

const sendProbe = (memory: Memory, out: Out): void => {
  const { self, config } = memory
  out.setTimer('probe', afterMs(COMPRESSED_HOUR_MS))
  if (config.probes === '') return
  memory.probesSent += 1
  memory.isProbePending = true
  const id = requestId(`${self}-probe` as NodeId, memory.probesSent)
  out.send(config.probes, callOf({ id, kind: 'add', key: 'probe', input: 1 }))
  out.setTimer('timeout', afterMs(PROBE_TIMEOUT_MS))
}

const onProbeFailed = (memory: Memory, now: number, out: Out): void => {
  const { probes, owner, findH } = memory.config
  memory.isProbePending = false
  memory.consecutiveFailures += 1
  memory.outageStartUs ??= now
  if (memory.consecutiveFailures < FAILURES_FOR_ALARM || memory.isAlarmOn) return
  memory.isAlarmOn = true
  out.note('alarm', { probe: probes })
  if (owner !== '') out.setTimer('found', afterMs(findH * COMPRESSED_HOUR_MS))
}

const onProbeSucceeded = (memory: Memory, now: number, out: Out): void => {
  memory.isProbePending = false
  memory.consecutiveFailures = 0
  if (memory.outageStartUs !== null) memory.outageH += Math.round((now - memory.outageStartUs) / COMPRESSED_HOUR_US)
  if (memory.isAlarmOn) out.note('alarm over', { outageH: memory.outageH })
  memory.outageStartUs = null
  memory.isAlarmOn = false
  out.cancelTimer('found')
}

const receive = (memory: Memory, m: OrganisationMessage, now: number, out: Out): void => {
  if (m.t === 'resolved') memory.ticket = 'resolved'
  // Only the reply to the latest probe counts. A probe's operation id ends in its number.
  else if (m.t === 'answer' && memory.isProbePending && m.op.endsWith(`#${memory.probesSent}`)) {
    out.cancelTimer('timeout')
    if (m.result.outcome === 'ok') onProbeSucceeded(memory, now, out)
    else onProbeFailed(memory, now, out)
  }
}

const onTimer = (memory: Memory, timer: Timer, now: number, out: Out): void => {
  const { owner } = memory.config
  if (timer === 'probe') sendProbe(memory, out)
  else if (timer === 'timeout') onProbeFailed(memory, now, out)
  else if (owner !== '') {
    memory.ticket = 'sent'
    out.note('calls', { owner })
    out.send(owner, { t: 'ticket' })
  }
}

const on = (
  { memory }: ProtocolState<null, Memory>,
  event: NodeEvent<OrganisationMessage, Timer, Partial<Config>>,
  out: Out,
): void => {
  switch (event.type) {
    case 'started':
      // Send the hourly probes at 36 minutes past, because the monitored organisations change their certificates and
      // settings on the hour.
      out.setTimer('probe', afterMs(0.6 * COMPRESSED_HOUR_MS))
      break
    case 'message':
      receive(memory, event.message, event.now, out)
      break
    case 'timer':
      onTimer(memory, event.timer, event.now, out)
      break
    case 'request':
      out.complete(event.request.id, { outcome: 'fail', reason: 'it only watches' })
      break
    case 'configured':
      memory.config = onCallTeamOptions.withDefaults(event.config)
      break
    case 'synced':
      break
    default:
      assertNever(event)
  }
}

const view = ({ memory }: ProtocolState<null, Memory>): NodeView => {
  const { config, consecutiveFailures, isAlarmOn, ticket, outageH } = memory
  const { probes, penaltyUsd } = config
  return {
    role: isAlarmOn ? (ticket === 'sent' ? 'waiting' : 'ringing') : 'quiet',
    values: {},
    facts: [
      textFact('probe', probes === '' ? 'none' : `${probes} ${consecutiveFailures === 0 ? 'ok' : 'fails'}`),
      { label: 'alarm', value: isAlarmOn ? 'ringing' : 'quiet' },
      textFact('ticket', ticket),
      numberFact('outage h', outageH),
      ...(penaltyUsd === 0 ? [] : [numberFact('credit usd', outageH * penaltyUsd)]),
    ],
  }
}

/** A service's on-call team, which probes the service every hour, raises the alarm and files support tickets. */
export const onCallTeam: Protocol<null, Memory, OrganisationMessage, Timer, Partial<Config>> = {
  name: 'on-call',
  revision: 2,
  boot: (self, _peers, _disk, config) => ({
    disk: null,
    memory: {
      self,
      config: onCallTeamOptions.withDefaults(config),
      probesSent: 0,
      isProbePending: false,
      consecutiveFailures: 0,
      outageStartUs: null,
      isAlarmOn: false,
      ticket: 'none',
      outageH: 0,
    },
  }),
  on,
  view,
  describe: describeOrganisationMessage,
}
