// Thousands of requests a second are too many to simulate, and one a minute could miss every fault. So the load is
// brought into range, and each capacity with it, so that every part stays about as busy as it was.
import { sum } from '#/engine/kernel/sum.ts'
import { LabError } from '#/engine/lab/definition/lab-error.ts'
import { missRateOf, offeredLoadsOf } from './offered-load.ts'
import type { App, Database, Part } from './parts.ts'
import { type DesignPlan, partOf, partsOfKind } from './plan.ts'
import { planOf } from './resolve-plan.ts'
import type { Design, PartDefinition } from './schema.ts'
import { isGroup, withAction, withAncestors } from './steps.ts'

export interface ScaledDesign {
  readonly design: Design
  /** By how much the loads were divided; 1 if they were not. */
  readonly factor: number
  /** The kinds of request whose rate was raised to `MIN_PER_S`, so that every fault meets some. */
  readonly rare: readonly string[]
}

export const MIN_PER_S = 1
/** The highest rates, per second, that are simulated without scaling. */
const LIMITS = { requests: 100, calls: 400, peakAttempts: 1000 }
/** A load that has to be scaled is brought down to this share of the limits, or as near as its parts allow. */
const TARGET_SHARE = 0.4
/** If no smaller load keeps the parts as busy as they were, the load may be this many times the limits. */
const MAX_SHARE = 2
/** The ratio between one factor that is tried and the next. */
const FACTOR_STEP = 1.15
/** How far a part's busy share or a cache's hit rate may move. */
export const SCALING_TOLERANCE = 0.1

/** The ratio of the load to its limit. Above 1, the load has to be scaled down. */
const excessOfRequests = (plan: DesignPlan, peak: number): number => {
  const requests = [...plan.requests.values()]
  return Math.max(
    sum(requests.map(({ perS }) => perS)) / LIMITS.requests,
    (peak * sum(requests.map(({ perS, clients }) => perS * (1 + clients.retries)))) / LIMITS.peakAttempts,
  )
}

const excessOfCalls = (plan: DesignPlan): number =>
  sum([...offeredLoadsOf(plan)].map(([{ kind }, { perS }]) => (kind === 'clients' ? 0 : perS))) / LIMITS.calls

const busyOf = (plan: DesignPlan, { name }: Part): number => offeredLoadsOf(plan).get(partOf(plan, name))?.busy ?? 0

/** Whether one request can queue behind its own calls at a part. More capacity there would hide that. */
const isBottleneck = ({ requests }: DesignPlan, part: Part): boolean =>
  [...requests.values()].some(request => {
    const calls = request.allSteps.filter(step => step.target.name === part.name && !isGroup(step))
    const callsItself = calls.flatMap(withAncestors).some(({ runner }) => runner.name === part.name)
    if (part.kind === 'app') return calls.length + Number(callsItself) > part.workers
    return calls.filter(step => withAncestors(step).some(({ action }) => action === 'parallel')).length > 1
  })

const withParts = (design: Design, change: (part: Part) => Partial<PartDefinition>): Design => ({
  ...design,
  parts: Object.fromEntries(
    [...planOf(design).parts.values()]
      .filter(({ kind }) => kind !== 'relay')
      .map(part => [part.name, { ...design.parts[part.name], ...change(part) } as PartDefinition]),
  ),
})

const withColdCaches = (design: Design): DesignPlan =>
  planOf(withParts(design, ({ kind }) => (kind === 'cache' ? { ttlMs: 0 } : {})))

/**
 * Scales the capacity by as much as the load with empty caches, so that a cold start stays as hard as it was. It keeps
 * more capacity if the database would otherwise be too busy with warm caches.
 */
const scaleDatabase = (real: Design, scaled: Design, part: Database): Partial<PartDefinition> => {
  const [busy, scaledBusy] = [busyOf(planOf(real), part), busyOf(planOf(scaled), part)]
  if (part.capacity === null || busy === 0) return {}
  const [cold, scaledCold] = [busyOf(withColdCaches(real), part), busyOf(withColdCaches(scaled), part)]
  const busiest = busy + Math.min(SCALING_TOLERANCE / 2, busy)
  const share = Math.min(scaledBusy / busy, Math.max(scaledCold / cold, scaledBusy / busiest))
  if (share > 1 && isBottleneck(planOf(real), part)) return {}
  return { [part.capacity.counts === 'queries' ? 'queriesPerS' : 'messagesPerS']: share * part.capacity.perS }
}

/** With `rests`, the number of workers is rounded up, and each rests after a request to make up for the surplus. */
const scaleApp = (
  real: DesignPlan,
  scaled: DesignPlan,
  app: App,
  rests: boolean,
): { readonly set: Partial<PartDefinition>; readonly restMs: number } => {
  const [busy, scaledBusy] = [busyOf(real, app), busyOf(scaled, app)]
  if (busy === 0 || (scaledBusy > busy && isBottleneck(real, app))) return { set: {}, restMs: 0 }
  const ideal = (app.workers * scaledBusy) / busy
  // With a single worker no two requests would overlap, which hides every race.
  const workers = Math.max(Math.min(2, app.workers), (rests ? Math.ceil : Math.round)(ideal))
  const perS = offeredLoadsOf(scaled).get(app)?.perS ?? 1
  const isOff = busy - (busy * ideal) / workers > SCALING_TOLERANCE / 2
  return {
    set: {
      workers,
      ...(app.shedAbove !== null && { shedAbove: Math.max(1, Math.round((app.shedAbove * workers) / app.workers)) }),
    },
    restMs: rests && isOff ? Math.floor((1000 * busy * (workers - ideal) * app.machines.length) / perS) : 0,
  }
}

const scaleBy = (design: Design, factor: number, rests: boolean, minPerS: number): Design => {
  const requests = Object.entries(design.requests).map(([name, request]) => [
    name,
    { ...request, perS: Math.max(minPerS, Number((request.perS / factor).toPrecision(3))) },
  ])
  const queryTimes = Object.fromEntries(
    partsOfKind(planOf(design), 'database').flatMap(({ name, capacity }) =>
      capacity ? [[name, { queryMs: capacity.queryMs }]] : [],
    ),
  )
  const lighter: Design = { ...design, requests: Object.fromEntries(requests), scaled: queryTimes }
  const scaled = withParts(lighter, part => (part.kind === 'database' ? scaleDatabase(design, lighter, part) : {}))
  const apps = new Map(
    partsOfKind(planOf(scaled), 'app').map(app => [app.name, scaleApp(planOf(design), planOf(scaled), app, rests)]),
  )
  return {
    ...withParts(scaled, ({ name }) => apps.get(name)?.set ?? {}),
    scaled: { ...queryTimes, ...Object.fromEntries([...apps].map(([name, { restMs }]) => [name, { restMs }])) },
  }
}

type Distortion = { readonly part: Part; readonly how: string }

/** The first part whose behaviour scaling would change too much, if there is one. */
const distortionOf = (real: DesignPlan, scaled: DesignPlan, peak: number): Distortion | undefined => {
  const unlike = [...partsOfKind(real, 'app'), ...partsOfKind(real, 'database')].find(part => {
    const [busy, scaledBusy] = [busyOf(real, part), busyOf(scaled, part)]
    const changesOverload = [1, peak].some(times => times * busy > 1 !== times * scaledBusy > 1)
    return changesOverload || Math.abs(busy - scaledBusy) > SCALING_TOLERANCE * Math.max(1, busy)
  })
  if (unlike) return { part: unlike, how: 'it would not stay as busy as it is' }
  const scaledReads = withAction(scaled.steps.values(), 'read')
  for (const read of withAction(real.steps.values(), 'read')) {
    const twin = scaledReads.find(({ id }) => id === read.id) ?? read
    if (Math.abs(missRateOf(real, {}, read) - missRateOf(scaled, {}, twin)) > SCALING_TOLERANCE)
      return { part: read.at, how: 'its hit rate would change' }
  }
  return undefined
}

/** The factors to try for a load that is `excess` times its limit, the largest first. */
const factorsFor = (excess: number): readonly number[] => {
  const factors = [excess <= 1 ? 1 : Math.ceil(excess / TARGET_SHARE)]
  while (factors.at(-1)! > Math.max(1, excess / MAX_SHARE)) factors.push(Math.floor(factors.at(-1)! / FACTOR_STEP))
  return factors
}

const scaleDown = (design: Design, peak: number, excess: number): ScaledDesign | LabError => {
  const plan = planOf(design)
  const rareAt = (factor: number): readonly string[] =>
    [...plan.requests.values()].flatMap(({ name, perS }) => (perS / factor < MIN_PER_S ? name : []))
  if (excess <= 1 && rareAt(1).length === 0) return { design, factor: 1, rare: [] }
  // A bottleneck cannot grow with the load, so rare requests may have to stay rare.
  const hasBottleneck = plan.parts.values().some(part => isBottleneck(plan, part))
  let distortion: Distortion | undefined
  for (const minPerS of hasBottleneck ? [MIN_PER_S, 0] : [MIN_PER_S])
    for (const rests of [false, true])
      for (const factor of factorsFor(excess).filter(each => rests || each >= excess)) {
        const scaled = scaleBy(design, factor, rests, minPerS)
        distortion = distortionOf(plan, planOf(scaled), peak)
        if (!distortion) return { design: scaled, factor, rare: minPerS === MIN_PER_S ? rareAt(factor) : [] }
      }
  const { part, how } = distortion!
  return new LabError(
    ['parts', part.name],
    `the load has to be scaled to be simulated, and "${part.name}" cannot be scaled with it, because ${how}; describe a smaller share of the system, with at most ${LIMITS.requests} requests a second and at least ${MIN_PER_S} of each kind.`,
  )
}

/** Throws LabError if some part cannot be scaled. Too many calls never cause that: they only slow the review. */
export const scaleLoad = (design: Design, peak: number): ScaledDesign => {
  const plan = planOf(design)
  const excess = excessOfRequests(plan, peak)
  const lightest = scaleDown(design, peak, Math.max(excess, excessOfCalls(plan)))
  const scaled = lightest instanceof LabError ? scaleDown(design, peak, excess) : lightest
  if (scaled instanceof LabError) throw scaled
  return scaled
}
