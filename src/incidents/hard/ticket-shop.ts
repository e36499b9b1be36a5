import { appStepsOf } from '#/design/compiling/app-steps.ts'
import { setupOf } from '#/design/compiling/machine-setup.ts'
import { distantLinksOf, LOCAL_LATENCY_MS } from '#/design/compiling/timing.ts'
import type { Machine } from '#/design/reading/parts.ts'
import { type DesignPlan, partOf, requestOf } from '#/design/reading/plan.ts'
import { planOf } from '#/design/reading/resolve-plan.ts'
import type { Design } from '#/design/reading/schema.ts'
import type { Json } from '#/engine/kernel/json.ts'
import { sum } from '#/engine/kernel/sum.ts'
import type { LabDefinition } from '#/engine/lab/definition/lab-schema.ts'

export const REQUEST_KINDS = ['page', 'order'] as const
export type RequestKind = (typeof REQUEST_KINDS)[number]

const RATES_PER_S: { readonly [kind in RequestKind]: number } = { page: 9, order: 2 }

/** What differs between the shops of two incidents. */
export interface ShopSettings {
  /** Of two small services that the shop's diagram leaves out, every request reads one, and none the other. */
  readonly needed: string
  readonly idle: string
  /** How many messages a second each of the two can handle. */
  readonly smallCapacityPerS: number
  /** The provider that sends the tickets. */
  readonly courier: string
}

/** Reads that no customer waits for. */
export interface BackgroundLoad {
  readonly client: string
  readonly at: string
  readonly perS: number
  readonly startMs: number
}

export const APPS: readonly string[] = ['app1', 'app2', 'app3']
/** These are down until the learner adds them. */
export const SPARE_APPS: readonly string[] = ['app4', 'app5']
export const CUSTOMERS = 'phones'
/** The client through which the learner removes jobs from the queue. */
export const OPERATOR = 'operator'
/** A kind of request whose job always fails at once, because the service that it calls no longer exists. */
export const REMINDER = 'reminder'
export const SLOW_REQUEST_MS = 1000
/** Enough for the 11 requests of a second, but not for their retries. */
export const TIGHT_CAPACITY_PER_S = 20

export const SMALL_SERVICES: readonly string[] = ['flags', 'geo', 'rates']

/** The first customer waits until the cache is warm. */
export const OPENING_MS = 1000

const PARTS_BY_NODE = new Map([
  ...[...APPS, ...SPARE_APPS].map(app => [app, 'app'] as const),
  ...['db1', 'db2'].map(db => [db, 'db'] as const),
  ...['catalog', ...SMALL_SERVICES].map(part => [`${part}1`, part] as const),
])

export const partNameOf = (node: string): string => PARTS_BY_NODE.get(node) ?? node

const isLoneDatabase = (part: string): boolean => part === 'catalog' || SMALL_SERVICES.includes(part)

/** A design numbers the machines of every database. Monitoring leaves the number out where there is only one. */
export const nodeOf = (machine: string): string => (isLoneDatabase(machine) ? `${machine}1` : machine)
export const machineOf = (node: string): string => (isLoneDatabase(partNameOf(node)) ? partNameOf(node) : node)

/** The app servers also consume the queue, with the same workers that serve the customers. */
export const ticketShopOf = ({ needed, idle, smallCapacityPerS, courier }: ShopSettings): Design => {
  const home = { in: ['east'] }
  const lookUp = { read: 'setting', at: needed, timeoutMs: 150 }
  return {
    parts: {
      [CUSTOMERS]: { kind: 'clients', called: 'the phones', to: 'lb', timeoutMs: 2000, ...home },
      lb: { kind: 'balancer', called: 'the balancer', to: 'app', checkMs: 500, ...home },
      app: { kind: 'app', called: 'the app servers', count: 3, workers: 6, takesMs: 20, shedAbove: 6, ...home },
      cache: { kind: 'cache', called: 'the cache', of: 'catalog', ttlMs: 60_000, ...home },
      catalog: { kind: 'database', called: 'the catalog', messagesPerS: 4.5, ...home },
      db: { kind: 'database', called: 'the database', count: 2, failoverMs: 800, in: ['east', 'west'] },
      queue: { kind: 'queue', called: 'the queue', to: 'app', redeliverMs: 1000, ...home },
      ...Object.fromEntries(
        [needed, idle].sort().map(name => [name, { kind: 'database', messagesPerS: smallCapacityPerS, ...home }]),
      ),
      bank: { kind: 'provider', called: 'the bank', takesMs: 250, declinesEvery: 13, ...home },
      [courier]: { kind: 'provider', takesMs: 150, ...home },
    },
    distances: { 'east|west': 120 },
    requests: {
      page: {
        from: CUSTOMERS,
        perS: RATES_PER_S.page,
        steps: [lookUp, { read: 'concert', at: 'cache', timeoutMs: 1500, retries: 0 }],
      },
      order: {
        from: CUSTOMERS,
        perS: RATES_PER_S.order,
        steps: [
          lookUp,
          { read: 'seats', at: 'db' },
          { save: 'order', at: 'db' },
          { call: 'charge', at: 'bank', key: true, timeoutMs: 1000 },
          { write: 'seats', at: 'db' },
          { save: 'payment', at: 'db' },
          { enqueue: 'queue' },
          { call: 'ticket', at: courier, key: true, timeoutMs: 60_000 },
        ],
      },
    },
  }
}

const CONCERTS = Array.from({ length: 30 }, (_, index) => `concert${index + 1}`)
const FOR_EVER_MS = 1e9

const toggle = (set: { readonly [option: string]: Json }) => ({ values: { off: {}, on: { set } } })

const paces = (provider: string, timesMs: { readonly [pace: string]: number }) => ({
  values: {
    usual: {},
    ...Object.fromEntries(
      Object.entries(timesMs).map(([pace, ms]) => [pace, { set: { [`${provider}.processingMs`]: ms } }]),
    ),
  },
})

/** The shop with its spare servers. */
export const ticketShopPlanOf = (settings: ShopSettings, isReplicaFar: boolean): DesignPlan => {
  const shop = ticketShopOf(settings)
  return planOf({
    ...shop,
    parts: { ...shop.parts, app: { ...shop.parts.app, count: APPS.length + SPARE_APPS.length } },
    ...(!isReplicaFar && { distances: { 'east|west': 1 } }),
  } as Design)
}

/** Each concert has a page of its own, with its own entry in the cache. */
const shopStepsOf = (plan: DesignPlan): readonly object[] => {
  const steps = appStepsOf(plan, partOf(plan, 'app').machines[0] as Machine, {})
  const pageSteps = CONCERTS.flatMap(request =>
    steps
      .filter(step => step.request === 'page')
      .map(({ id: _id, ...step }) => ({ ...step, request, ...(step.at === 'cache' && { name: request }) })),
  )
  const reminderSteps = [
    { request: REMINDER, do: 'enqueue', at: 'queue', name: REMINDER },
    { request: REMINDER, do: 'call', at: 'fax', name: REMINDER },
  ]
  return [...steps.filter(({ request }) => request !== 'page'), ...pageSteps, ...reminderSteps]
}

const workloadOf = (plan: DesignPlan, request: string, kind: string, keys: readonly string[]): object => ({
  clients: [CUSTOMERS],
  ratePerS: requestOf(plan, request).perS,
  every: 'even',
  mix: { [kind]: 1 },
  keys,
  startMs: OPENING_MS,
})

/** A forgotten script keeps the idle service as busy as the needed one, so the metrics do not tell them apart. */
export const backgroundLoadsOf = (
  { idle }: ShopSettings,
  others: readonly BackgroundLoad[],
): readonly BackgroundLoad[] => [
  { client: 'poller', at: idle, perS: sum(Object.values(RATES_PER_S)), startMs: OPENING_MS },
  ...others,
]

/** The compiled design, open for ever, with a warm cache and the knobs that faults and actions turn. */
export const ticketShopLabOf = (
  settings: ShopSettings,
  { isReplicaFar, loads }: { readonly isReplicaFar: boolean; readonly loads: readonly BackgroundLoad[] },
): LabDefinition => {
  const plan = ticketShopPlanOf(settings, isReplicaFar)
  const tuning: { readonly [role: string]: object } = {
    lb: { policy: 'round-robin', backends: APPS },
    app: { steps: shopStepsOf(plan) },
    cache: { ttlMs: null, timeoutMs: 750 },
    catalog: { queueLimit: 8 },
    db: { heartbeatMs: 400, electMs: 1000 },
    // With a longer queue or less capacity, the queue may not drain while load is shed, and a retry storm comes back.
    [settings.needed]: { queueLimit: 24 },
    [settings.idle]: { queueLimit: 32, processingMs: 1000 / TIGHT_CAPACITY_PER_S },
  }
  const warmUp = CONCERTS.map(key => `read(warmer ${key})@20`).join(' ')
  return {
    id: 'design',
    title: 'on call',
    network: { latencyMs: LOCAL_LATENCY_MS, links: distantLinksOf(plan) },
    verdicts: [],
    deadlineMs: FOR_EVER_MS,
    untilMs: FOR_EVER_MS,
    // The machines of each part are set up nearly alike. A knob can change the options of a role, but not those of a
    // node.
    nodes: {
      ...Object.fromEntries(
        [...plan.machines.values()].map(machine => {
          const { firstCall } = setupOf(plan, machine).config
          return [machine.id, { role: machine.part.name, config: firstCall ? { firstCall } : {} }]
        }),
      ),
      ...Object.fromEntries(
        [{ client: 'warmer', at: 'cache' }, ...loads, { client: OPERATOR, at: 'queue' }].map(({ client, at }) => [
          client,
          { role: CUSTOMERS, config: { servers: [nodeOf(at)] } },
        ]),
      ),
    },
    roles: Object.fromEntries(
      [...plan.parts.values()].map(({ name, kind, machines }) => {
        const { protocol, config } = setupOf(plan, machines[0] as Machine)
        return [
          name,
          { protocol, config: { ...config, ...tuning[name] }, ...(kind === 'clients' && { kind: 'client' }) },
        ]
      }),
    ),
    workloads: {
      page: workloadOf(plan, 'page', 'read', CONCERTS),
      order: workloadOf(plan, 'order', 'write', ['order']),
      ...Object.fromEntries(
        loads.map(({ client, perS, startMs }) => [
          client,
          { clients: [client], ratePerS: perS, every: 'even', mix: { read: 1 }, keys: ['row'], startMs },
        ]),
      ),
    },
    knobs: {
      warmUp: toggle({ 'catalog.processingMs': 0 }),
      shedding: toggle({ 'app.workers': 1, 'app.queueLimit': 1 }),
      spares: toggle({ 'lb.backends': [...APPS, ...SPARE_APPS] }),
      paused: toggle({ 'app.broker': '' }),
      bank: paces('bank', { slow: 320 }),
      courier: paces(settings.courier, { slow: 450, stuck: 50_000 }),
      takeovers: { values: { on: {}, off: { set: { 'db.failover': 'manual' } } } },
      primary: {
        values: { automatic: {}, db1: { set: { 'db.primary': 'db1' } }, db2: { set: { 'db.primary': 'db2' } } },
      },
    },
    script: `crash(${SPARE_APPS})@1 link(${[...APPS, ...SPARE_APPS]}>${nodeOf(settings.needed)} loss=0.02)@1 set(warmUp=on)@10 ${warmUp} set(warmUp=off)@100`,
  } as LabDefinition
}
