// One day for each thing that can go wrong with a design.

import { groupBy } from '#/engine/kernel/group-by.ts'
import { joinWithAnd } from '#/engine/kernel/join-words.ts'
import { formatCount } from '#/engine/kernel/plural.ts'
import { sum } from '#/engine/kernel/sum.ts'
import { formatDuration } from '#/engine/kernel/time.ts'
import { ELECTION_SHARE, heartbeatMsOf } from '../compiling/machine-setup.ts'
import type { Day, DayFault } from '../reading/demands.ts'
import { failsOver, longestCheckMsOf, type Part, servesStaleReads } from '../reading/parts.ts'
import { type DesignPlan, machinesIn, partsOfKind, patienceMsOf, requestOf, type Wire } from '../reading/plan.ts'
import { carrierOf, withAction } from '../reading/steps.ts'
import { type DayVerb, dayIdOf } from './scenario.ts'
import { SLOWDOWN } from './slow-acts.ts'

export const CALM_DAY_ID = 'calm'
export const PEAK_DAY_ID = 'peak'

export const BEFORE_FAULT_MS = 2000
/** A crash this short loses what a machine has in memory, and nothing else. */
export const INSTANT_RESTART_MS = 1
export const FAULT_MS = 4000
export const AFTER_FAULT_MS = 4000
const MIN_SLOW_MS = 50
const LOST_PERCENT = 20
const LAG_MS = 1000
/** A balancer needs two failed checks, and the fault may begin just after one that passed. */
export const CHECKS_TO_NOTICE = 3
const RECOVERY_MS = 30_000
/** In a longer fault, requests are sent only during its first and its last stretch. */
const MAX_LOADED_MS = { first: 45_000, last: 15_000 }

/** The longest that it can take to notice that one of a part's machines is gone, and to do without it. */
export const detectionMsOf = (plan: DesignPlan, part: Part): number => {
  if (part.kind === 'database' && failsOver(part))
    return part.replication === 'majority'
      ? ELECTION_SHARE.max * part.failoverMs
      : part.failoverMs + heartbeatMsOf(part)
  const balancers = partsOfKind(plan, 'balancer').filter(({ to }) => to === part.name)
  return CHECKS_TO_NOTICE * longestCheckMsOf(balancers)
}

/** Waits are assumed to grow by at least this many seconds a second. Without a minimum, a day could be endless. */
const MIN_GROWTH = 0.25
/** Once no worker is left, a hang goes on for this many times as long as it takes until clients give up. */
const STARVED_FACTOR = 1.5

/**
 * How long a machine of a part has to hang until callers with long timeouts have no worker left, and the clients behind
 * them give up. 0 if the timeouts free the workers in time.
 */
const starvationMsOf = (plan: DesignPlan, part: Part): number => {
  const waits = [...plan.requests.values()].flatMap(({ allSteps, perS }) =>
    allSteps
      .filter(step => step.target === part && step.runner !== part && step.isAwaited && !step.isFallback)
      .filter(step => carrierOf(step) === step && patienceMsOf(step) > FAULT_MS)
      .map(step => ({ step, perMs: perS / 1000 / part.machines.length })),
  )
  const timesMs = [...groupBy(waits, ({ step }) => step.runner)].flatMap(([app, own]) => {
    const workers = app.workers * app.machines.length
    const needed = sum(own.map(({ step, perMs }) => perMs * patienceMsOf(step)))
    if (needed <= workers) return []
    // Timeouts still free some workers, so waits grow more slowly than time passes.
    const growth = Math.max(MIN_GROWTH, 1 - workers / needed)
    const patienceMs = Math.max(...partsOfKind(plan, 'clients').map(patienceMsOf))
    return workers / sum(own.map(({ perMs }) => perMs)) + (STARVED_FACTOR * patienceMs) / growth
  })
  return Math.max(0, ...timesMs)
}

/** A fault outlasts the failover or the health check that it tests, and `otherMs` too. */
export const faultMsOf = (plan: DesignPlan, tested: readonly Part[], otherMs = 0): number => {
  const detectionMs = Math.max(otherMs, ...tested.map(part => detectionMsOf(plan, part)))
  return detectionMs <= FAULT_MS / 2 ? FAULT_MS : Math.ceil(detectionMs / 1000) * 1000 + FAULT_MS
}

/** A derived day, before its length is known. */
interface DayOutline {
  readonly title: string
  /** The day's description, given the length of the fault in words. */
  readonly about: (length: string) => string
  readonly fault: DayFault
  readonly part?: Part
  /** The parts whose failover or health check it tests. */
  readonly tests?: readonly Part[]
}

/** Extra items for each stock that would run out. A request that finds none skips its later steps, untested. */
const topUpsOf = (plan: DesignPlan, forMs: number): readonly (readonly [item: string, count: number])[] => {
  const takes = withAction(plan.steps.values(), 'take').filter(({ undoes }) => undoes === null)
  return [...groupBy(takes, ({ name }) => name)].flatMap(([item, steps]) => {
    const perMs = sum(steps.map(({ request }) => requestOf(plan, request).perS)) / 1000
    const runsOut = steps[0].stock < perMs * (BEFORE_FAULT_MS + forMs)
    return runsOut ? [[item, Math.ceil(perMs * BEFORE_FAULT_MS)] as const] : []
  })
}

const dayOf = (plan: DesignPlan, { title, about, fault, part, tests = [] }: DayOutline): Day => {
  const forMs = faultMsOf(plan, tests, part && 'freeze' in fault ? starvationMsOf(plan, part) : 0)
  const gap = { fromMs: BEFORE_FAULT_MS + MAX_LOADED_MS.first, toMs: BEFORE_FAULT_MS + forMs - MAX_LOADED_MS.last }
  const checksMs = CHECKS_TO_NOTICE * longestCheckMsOf(plan.parts.values())
  const topUps = topUpsOf(plan, forMs)
  const added = joinWithAnd(topUps.map(([item, count]) => formatCount(count, item)))
  const restocking =
    topUps.length > 0 ? ` The stock gets ${added} on top, so that it is still full when this begins.` : ''
  return {
    title,
    about: `${about(formatDuration(forMs))}.${restocking}`,
    lastsMs: BEFORE_FAULT_MS + forMs + AFTER_FAULT_MS,
    faults: [{ atMs: BEFORE_FAULT_MS, forMs, ...fault }],
    origin: {
      kind: 'fault',
      part: part?.name ?? null,
      recoveryMs: RECOVERY_MS + checksMs,
      gap: gap.fromMs < gap.toMs ? gap : null,
      topUps: Object.fromEntries(topUps),
    },
  }
}

const workMsOf = (part: Part): number => {
  if ('takesMs' in part) return part.takesMs
  return part.kind === 'database' ? (part.capacity?.queryMs ?? 0) : 0
}

const outlinesForPart = (part: Part): readonly DayOutline[] => {
  const { name, called, kind, machines } = part
  const one = machines.length === 1 ? called : `one of the ${machines.length} machines of ${called}`
  const takesMs = Math.max(MIN_SLOW_MS, Math.round(SLOWDOWN * workMsOf(part)))
  const slowness = `Each ${'takesMs' in part ? 'request' : 'message'} takes ${formatDuration(takesMs)} at ${called}`
  const lag = `The replicas of ${called} fall ${formatDuration(LAG_MS)} behind`
  const outline = (verb: DayVerb, fault: DayFault, about: DayOutline['about']): DayOutline => {
    const stopsMachine = verb === 'crash' || verb === 'destroy' || verb === 'freeze'
    return { title: dayIdOf(verb, part), about, fault, part, tests: stopsMachine ? [part] : [] }
  }
  return [
    outline('crash', { crash: name }, time => `A crash takes down ${one} for ${time}`),
    kind === 'database' &&
      outline('destroy', { destroy: name }, time => `Loss of ${one} with its disk, replaced after ${time}`),
    outline('freeze', { freeze: name }, time => `A freeze stops ${one} for ${time}`),
    outline('slow', { slow: name, takesMs }, time => `${slowness}, for ${time}`),
    kind !== 'relay' && outline('error', { error: name }, time => `Every call to ${called} gets an error for ${time}`),
    kind === 'cache' &&
      outline('cold', { crash: name, forMs: INSTANT_RESTART_MS }, () => `A restart empties ${called}`),
    servesStaleReads(part) && outline('lag', { lag: name, takesMs: LAG_MS }, time => `${lag} for ${time}`),
  ].filter(each => each !== false)
}

const outlinesForWire = ({ from, to }: Wire): readonly DayOutline[] => [
  {
    title: dayIdOf('cut', from, to),
    about: time => `Nothing passes between ${from.called} and ${to.called} for ${time}`,
    fault: { cut: [from.name, to.name] },
    part: to,
    tests: from.kind === 'balancer' ? [to] : [],
  },
  {
    title: dayIdOf('lossy', from, to),
    about: time => `${LOST_PERCENT} % of the answers from ${to.called} to ${from.called} are lost for ${time}`,
    fault: { loses: [to.name, from.name], percent: LOST_PERCENT },
    part: to,
  },
]

/** A design with only two places gets no `isolate` day, because that would be the same as the cut between them. */
const outlinesForPlaces = (plan: DesignPlan): readonly DayOutline[] => {
  const { places } = plan
  const partsIn = (...some: readonly string[]): readonly Part[] =>
    some.flatMap(place => machinesIn(plan, place).map(({ part }) => part))
  const cuts = places.flatMap((a, index) =>
    places.slice(index + 1).map(
      (b): DayOutline => ({
        title: dayIdOf('cut', a, b),
        about: time => `Nothing passes between ${a} and ${b} for ${time}`,
        fault: { cut: [a, b] },
        tests: partsIn(a, b),
      }),
    ),
  )
  const ofPlace = (place: string): readonly DayOutline[] =>
    [
      places.length > 2 && {
        title: dayIdOf('isolate', place),
        about: (time: string) => `Nothing reaches or leaves ${place} for ${time}`,
        fault: { isolate: place },
      },
      places.length > 1 && {
        title: dayIdOf('outage', place),
        about: (time: string) => `All servers in ${place} are down for ${time}`,
        fault: { outage: place },
      },
    ].flatMap(each => (each ? { ...each, tests: partsIn(place) } : []))
  return [...cuts, ...places.flatMap(ofPlace)]
}

/** A day's title is its id, such as `crash:db`. */
export const deriveDays = (plan: DesignPlan, peak: number): readonly Day[] => {
  const lastsMs = BEFORE_FAULT_MS + FAULT_MS + AFTER_FAULT_MS
  const perS = Object.fromEntries([...plan.requests.values()].map(({ name, perS }) => [name, peak * perS]))
  const peakAbout = `The load is ${peak} times as high all day.`
  const outlines = [
    ...[...plan.parts.values()].flatMap(part => (part.kind === 'clients' ? [] : outlinesForPart(part))),
    ...plan.wires.flatMap(outlinesForWire),
    ...outlinesForPlaces(plan),
  ]
  return [
    { title: CALM_DAY_ID, about: 'Nothing goes wrong.', lastsMs, origin: { kind: 'calm' } },
    { title: PEAK_DAY_ID, about: peakAbout, lastsMs, perS, origin: { kind: 'peak' } },
    ...outlines.map(outline => dayOf(plan, outline)),
  ]
}
