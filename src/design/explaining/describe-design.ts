// What the learner needs to reason about a design before running it. The figures come from the design itself.
import { assertNever } from '#/engine/kernel/assert-never.ts'
import { joinWithAnd, joinWithOr } from '#/engine/kernel/join-words.ts'
import { formatCount, pluralOf } from '#/engine/kernel/plural.ts'
import { formatDuration } from '#/engine/kernel/time.ts'
import { capitalise } from '#/engine/lab/story/sentence.ts'
import { cacheTimeoutMsOf } from '../compiling/machine-setup.ts'
import { type Share, timedStepNameOf, withinMsOf } from '../judging/shares.ts'
import { type AimedFaultKind, type Day, type Demands, derivedFaultOf } from '../reading/demands.ts'
import type { Clients, Database, Part, Queue } from '../reading/parts.ts'
import { primaryWordOf, replicationOf, takeoverNeedsMajority } from '../reading/parts.ts'
import { type DesignPlan, partOf, patienceMsOf, requestOf } from '../reading/plan.ts'
import { planOf } from '../reading/resolve-plan.ts'
import type { Design } from '../reading/schema.ts'
import { carrierOf, type Step, stopsIfDone } from '../reading/steps.ts'

/** A part's capacity or latency, in a few words. */
export const describePart = (part: Part): string => {
  switch (part.kind) {
    case 'clients':
      return `timeout ${formatDuration(part.timeoutMs)}${part.retries ? `, ${formatCount(part.retries + 1, 'try', 'tries')}` : ''}`
    case 'balancer':
      return part.checkMs ? `checks health every ${formatDuration(part.checkMs)}` : 'no health checks'
    case 'app':
      return `${formatCount(part.workers, 'worker')}${part.machines.length > 1 ? ' each' : ''}`
    case 'cache':
      return `TTL ${formatDuration(part.ttlMs)}`
    case 'queue':
      return part.maxDeliveries === 1 ? 'delivers once' : `redelivers after ${formatDuration(part.redeliverMs)}`
    case 'provider':
      return `takes ${formatDuration(part.takesMs)}`
    case 'relay':
      return 'polls the outbox'
    case 'database':
      return part.capacity ? `${Number(part.capacity.perS.toFixed(1))} ${part.capacity.counts}/s` : 'any load'
    default:
      return assertNever(part)
  }
}

export const describePatience = (clients: Clients): string => `gives up after ${formatDuration(patienceMsOf(clients))}`

const describeReplication = (database: Database): string | null => {
  const { replication, primaryCalled, failoverMs, reads, merges } = database
  const vote = takeoverNeedsMajority(database) ? ', if a majority of the machines agrees' : ''
  const failover = `A replica takes over when it has not heard from the ${primaryCalled} for about ${formatDuration(failoverMs)}${vote}.`
  switch (replication) {
    case 'single':
      return null
    case 'asynchronous':
      return `The ${primaryCalled} confirms a write without waiting for its copies. ${failover}`
    case 'synchronous':
      return `${failover} A dead machine is never dropped: reads go on, but writes wait until it is back or replaced.`
    case 'semi-synchronous':
      return `The ${primaryCalled} confirms a write once one replica has it too. ${failover}`
    case 'majority':
      return `Without a majority it ${reads === 'latest' ? 'answers nobody' : 'confirms no write'}. An election begins ${formatDuration(failoverMs)} to ${formatDuration(1.5 * failoverMs)} after the leader was last heard.`
    case 'leaderless':
      return 'It has no leader. Any machine asks the others, and waits for a majority.'
    case 'split':
      return 'Its machines share nothing. An app server asks the nearest first, and another if that one is silent or sold out.'
    case 'multi-primary':
      return `The nearest machine confirms a write, and then tells the others. ${merges ? 'They merge concurrent writes.' : 'Of concurrent writes, the last wins.'}`
    default:
      return assertNever(replication)
  }
}

const describeBehaviour = (plan: DesignPlan, part: Part): string | null => {
  if (part.kind === 'clients' && part.retries)
    return `A client takes a late answer to any of its tries, and ${describePatience(part)}.`
  if (part.kind === 'app' && part.shedAbove)
    return `A machine refuses a request if ${part.shedAbove} already ${part.shedAbove === 1 ? 'waits' : 'wait'} for a worker.`
  if (part.kind === 'cache')
    return `It waits ${formatDuration(cacheTimeoutMsOf(plan, part))} for the database, and ignores a later answer.`
  if (part.kind === 'queue' && part.maxDeliveries)
    return `After ${formatCount(part.maxDeliveries, 'delivery', 'deliveries')} without an acknowledgement, it moves a job to a dead-letter queue.`
  if (part.kind === 'provider')
    return 'It does the work once for each key. It answers a repeat at once if that work is done; otherwise the repeat takes the full time too.'
  return part.kind === 'database' ? describeReplication(part) : null
}

/** `Europe to America 45 ms`, for each pair of places. */
export const describeDistances = ({ distances = {} }: Design): readonly string[] =>
  Object.entries(distances).map(([pair, ms]) => `${pair.split('|').map(capitalise).join(' to ')} ${formatDuration(ms)}`)

export const describePartInFull = (plan: DesignPlan, part: Part): string => {
  const declines =
    part.kind === 'provider' && part.declinesEvery ? `, and declines 1 request in ${part.declinesEvery}` : ''
  const computes = part.kind === 'app' ? `, which compute for ${formatDuration(part.takesMs)} on each request` : ''
  const used = [...new Set(part.machines.flatMap(({ place }) => place ?? []))]
  const places = used.length > 0 ? `; in ${joinWithAnd(used.map(capitalise))}` : ''
  const figures = `${describePart(part)}${declines}${computes}${places}${part.price ? `; $${part.price} a machine` : ''}`
  const behaviour = describeBehaviour(plan, part)
  return behaviour === null ? figures : `${figures}. ${behaviour}`
}

/** Whether any day or aimed fault brings about each kind of failure of a part. */
const testedFailuresOf = (plan: DesignPlan, { days, aimed }: Demands, { name, kind, machines }: Part) => {
  const faults = days.flatMap(day => day.faults ?? [])
  const crashes = faults.flatMap(fault => ('crash' in fault && fault.crash === name ? fault : []))
  const losesDisk =
    faults.some(fault => 'destroy' in fault && fault.destroy === name) ||
    (kind === 'database' && aimed.includes('failovers'))
  const hasCrash =
    losesDisk ||
    crashes.some(({ replica }) => !replica) ||
    faults.some(fault => 'outage' in fault && machines.some(({ place }) => place === fault.outage)) ||
    faults.some(fault => 'poison' in fault && (partOf(plan, fault.poison) as Queue).consumers.includes(name)) ||
    (kind === 'database' && machines.length > 1 && aimed.includes('partitions')) ||
    ((kind === 'app' || kind === 'queue' || kind === 'relay') && aimed.includes('crashes'))
  return { hasCrash, losesDisk, losesReplica: losesDisk || crashes.some(({ replica }) => replica) }
}

/** The failures that no day and no aimed fault brings about, so that a pass says nothing about them. */
export const describeUntested = (design: Design, demands: Demands): string => {
  const plan = planOf(design)
  const crash: string[] = []
  const disk: string[] = []
  for (const part of plan.parts.values()) {
    if (part.kind === 'clients') continue
    const { hasCrash, losesDisk, losesReplica } = testedFailuresOf(plan, demands, part)
    if (!hasCrash) crash.push(part.called)
    else if (!losesReplica && replicationOf(part) === 'synchronous') crash.push(`a replica of ${part.called}`)
    if (hasCrash && !losesDisk && (part.kind === 'queue' || part.kind === 'database')) disk.push(part.called)
  }
  return [
    ...(crash.length > 0 ? [`Nothing here crashes ${joinWithOr(crash)}.`] : []),
    ...(disk.length > 0 ? [`Nothing destroys the disk of ${joinWithOr(disk)}.`] : []),
  ].join(' ')
}

/** `20 pages, 4 orders and 1 update a second` */
export const describeLoad = (design: Design, { perS = {} }: Pick<Day, 'perS'> = {}): string => {
  const loads = Object.entries(design.requests).flatMap(([name, request]) => {
    const load = perS[name] ?? request.perS
    return load === 0 ? [] : formatCount(load, name)
  })
  return `${loads.length === 0 ? 'no requests' : joinWithAnd(loads)} a second`
}

/** `2 s for each alert's push` */
const describeLimitOf = (day: Day, request: string, ms: number): string => {
  const step = timedStepNameOf(day, request) ?? request
  return `${formatDuration(ms)} for ${step === request ? pluralOf(request) : `each ${request}'s ${step}`}`
}

const describeTimeLimit = (day: Day): readonly string[] => {
  const { withinMs } = day
  if (withinMs === undefined) return []
  if (typeof withinMs === 'number')
    return [`A request counts only if it is finished within ${formatDuration(withinMs)}.`]
  const limits = Object.entries(withinMs).map(([request, ms]) => describeLimitOf(day, request, ms))
  return [`The time limit is ${joinWithAnd(limits)}.`]
}

const describeTraffic = (design: Design, day: Day, tellsLength: boolean): readonly string[] => {
  const load = day.perS ? describeLoad(design, day) : null
  if (tellsLength) return [`Requests arrive for ${formatDuration(day.lastsMs)}${load === null ? '' : `: ${load}`}.`]
  return load === null ? [] : [`The load is ${load}.`]
}

export const describeDay = (design: Design, day: Day, tellsLength = true): string =>
  [
    day.about,
    ...describeTraffic(design, day, tellsLength),
    ...(day.burst
      ? [`In the first instant, ${formatCount(day.burst.count, day.burst.request)} arrive on top of that load.`]
      : []),
    ...(day.stock ? [`On this day the stock is ${day.stock}.`] : []),
    ...describeTimeLimit(day),
    ...Object.entries(day.served ?? {}).map(([request, percent]) =>
      percent === 0 ? `${capitalise(pluralOf(request))} may fail.` : `Serve ${percent} % of the ${pluralOf(request)}.`,
    ),
  ].join(' ')

const describeAction = (step: Step): string => {
  const { action, name, at, steps } = step
  const part = at.called
  switch (action) {
    case 'enqueue':
      return `put a job into ${carrierOf(step) === step ? '' : 'the outbox for '}${part}${steps.length > 0 ? ` (${describeList(steps)})` : ''}`
    case 'add':
      return step.atomic
        ? `add an item to the ${name} in ${part}`
        : `read the ${name} from ${part}, and write it back with one more item`
    case 'take':
      return step.atomic
        ? `have ${part} take one ${name}, if one is left of the usual stock of ${step.stock}`
        : `read from ${part} whether one ${name} is left of the usual stock of ${step.stock}, and if so write that it is taken`
    case 'call':
    case 'invoke':
      return `${name} at ${part}${steps.length > 0 ? ` (${describeList(steps)})` : ''}`
    case 'invalidate':
      return `delete its entry in ${part}`
    case 'commit':
      return `commit (${steps.map(describeStep).join('; ')})`
    case 'sequence':
      return steps.map(describeStep).join(' and ')
    case 'parallel':
      return `all at once (${steps.map(describeStep).join('; ')})`
    case 'read':
      return `read the ${name} from ${step.primary ? `the ${primaryWordOf(at)} of ` : ''}${part}`
    case 'write':
    case 'save':
      return `${action} the ${name} in ${part}`
    default:
      return assertNever(action)
  }
}

const describeStep = (step: Step): string => {
  let text = describeAction(step)
  if (step.otherwise.length > 0) text += `, or else (${describeList(step.otherwise)})`
  if (step.optional) text += ' if possible'
  if (stopsIfDone(step)) text += ', and stop if it was there'
  if (step.undo) text += ` (undo: ${step.undo.undoes?.called})`
  return text
}

const describeList = (steps: readonly Step[]): string => steps.map(describeStep).join(', then ')

/** `charge at the bank, then save the order in the database`. The steps of a job stand in brackets. */
export const describeSteps = (design: Design, request: string): string =>
  describeList(requestOf(planOf(design), request).steps)

const AIMED_FAULTS: { readonly [kind in AimedFaultKind]: string } = {
  'lost-answers': 'each answer is lost',
  crashes: 'a server crashes after each step, whether or not the customer retries',
  failovers: 'a machine is lost with its disk as it confirms a write',
  races: 'two customers act at the same moment',
  'stale-reads': 'a write meets replicas that lag by 0.4 s, or overtakes a read that is about to fill a cache',
  declines: 'each step that can be declined is declined',
  errors: 'each step gets an error',
  delays: 'a request is delayed until its retry arrives',
  'later-reads': 'a write meets each of these faults, and is read afterwards',
  'long-faults': 'a fault outlasts each limit on time, retries and deliveries, or a server thaws with an old value',
  partitions: 'two customers act on either side of a partition, or before and after a failover',
}

export const describeAimedFaults = (kinds: readonly AimedFaultKind[]): string =>
  `${kinds.some(kind => ['races', 'partitions', 'stale-reads'].includes(kind)) ? 'Single requests are' : 'One request is'} run again and again: ${kinds.map(kind => AIMED_FAULTS[kind]).join('; ')}.`

export const describeShare = ({ request, sent, served, percent }: Share, day: Day): string => {
  if (sent === 0) return `No ${request}s on this day`
  const withinMs = withinMsOf(day, request)
  const gap = derivedFaultOf(day)?.gap
  const estimate = gap
    ? `, with an estimate for ${formatDuration(gap.toMs - gap.fromMs)} in the middle of the fault`
    : ''
  const step = timedStepNameOf(day, request) ?? request
  const outcome = withinMs && step !== request ? `got their ${step}` : 'served'
  return `${served} of ${formatCount(sent, request)} ${outcome}${withinMs ? ` within ${formatDuration(withinMs)}` : ''} (${percent} %${estimate})`
}
