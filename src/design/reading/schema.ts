import * as z from 'zod'
import { HOUR_MS } from '../../engine/kernel/time.ts'
import type { DeepReadonly } from '../../engine/lab/definition/deep-readonly.ts'
import { DEFAULTS, MAX_MACHINES } from './defaults.ts'

const MAX_DATABASE_MACHINES = 9
const MAX_REQUESTS_PER_S = 100_000

const NAME = '[A-Za-z][A-Za-z0-9_]*(-[A-Za-z0-9_]+)*'

export const name = z
  .string()
  .max(40)
  .regex(
    new RegExp(`^${NAME}$`),
    'a name begins with a letter, and consists of letters, digits, dashes and underscores',
  )
export const text = z.string().min(1)
export const duration = z.number().min(0).max(HOUR_MS)
const timeoutMs = z.number().min(1).max(HOUR_MS)
const retries = z.number().int().min(0).max(25)
const perS = z.number().min(0).max(MAX_REQUESTS_PER_S)

const common = {
  called: text.exactOptional().describe('What sentences call the part, such as `the bank` (default: its name).'),
  price: z.number().min(0).exactOptional().describe('What each of its machines costs (default 0).'),
  in: z
    .array(name)
    .min(1)
    .exactOptional()
    .describe('The places in which it stands. Its machines take them in turn, and callers prefer the nearest.'),
}
const countUpTo = (max: number) =>
  z.number().int().min(1).max(max).exactOptional().describe('Its machines (default 1).')

const part = z.discriminatedUnion('kind', [
  z.strictObject({
    kind: z
      .literal('clients')
      .describe('The devices that send requests. In several places, they share the load equally.'),
    ...common,
    to: name.describe('The balancer or the app servers to which they send.'),
    timeoutMs: timeoutMs
      .exactOptional()
      .describe(`How long they wait for the answer to one attempt (default ${DEFAULTS.clients.timeoutMs}).`),
    retries: retries
      .exactOptional()
      .describe(
        'How often they try again (default 0). If there are places, each retry goes to the next nearest server.',
      ),
    backoff: z.boolean().exactOptional().describe('Whether they pause before a retry, with jitter (default false).'),
    keys: z.boolean().exactOptional().describe('Whether a retry carries the key of its request (default false).'),
  }),
  z.strictObject({
    kind: z.literal('balancer').describe('Passes each request to the app server with the fewest open requests.'),
    ...common,
    to: name.describe('The app servers behind it.'),
    checkMs: duration.exactOptional().describe('How often it checks their health (default: never).'),
  }),
  z.strictObject({
    kind: z.literal('app').describe('Servers that run the steps of requests.'),
    ...common,
    count: countUpTo(MAX_MACHINES),
    workers: z
      .number()
      .int()
      .min(1)
      .max(100_000)
      .exactOptional()
      .describe(`How many requests each machine works on at a time (default ${DEFAULTS.app.workers}).`),
    takesMs: duration
      .exactOptional()
      .describe(`How long a worker computes before the first step (default ${DEFAULTS.app.takesMs}).`),
    shedAbove: z
      .number()
      .int()
      .min(1)
      .exactOptional()
      .describe('How many requests may wait for a worker before further ones are refused (default: any number).'),
  }),
  z.strictObject({
    kind: z.literal('cache').describe('Answers reads from memory, and passes misses on.'),
    ...common,
    of: name.describe('The database behind it.'),
    ttlMs: duration.exactOptional().describe(`How long an entry lives (default ${DEFAULTS.cache.ttlMs}).`),
    coalesce: z.boolean().exactOptional().describe('Whether misses for one key share a read (default false).'),
    leases: z
      .boolean()
      .exactOptional()
      .describe(
        'A write through the cache deletes its entry. With leases, it also stops reads that are under way from filling the entry (default false).',
      ),
  }),
  z.strictObject({
    kind: z.literal('queue').describe('Keeps messages on disk until a worker has acknowledged them.'),
    ...common,
    to: z
      .union([name, z.array(name).min(1)])
      .describe('The app that takes its messages. With a list it is a topic, and each app gets every message.'),
    redeliverMs: timeoutMs
      .exactOptional()
      .describe(
        `How long it waits for an acknowledgement before it delivers a message again (default ${DEFAULTS.queue.redeliverMs}).`,
      ),
    maxDeliveries: z
      .number()
      .int()
      .min(1)
      .exactOptional()
      .describe(
        'After this many deliveries without an acknowledgement, a message moves to a dead-letter queue, and its steps stay undone (default: no limit).',
      ),
  }),
  z.strictObject({
    kind: z.literal('provider').describe('An outside service, such as a bank. It recognises idempotency keys.'),
    ...common,
    takesMs: duration.exactOptional().describe(`How long it takes to answer (default ${DEFAULTS.provider.takesMs}).`),
    declinesEvery: z
      .number()
      .int()
      .min(2)
      .exactOptional()
      .describe('With 20, it declines every 20th call of each name.'),
    verb: z
      .string()
      .regex(/^[a-z]{2,12}$/, 'write one word of lower-case letters, such as "sends"')
      .exactOptional()
      .describe('What it does with a call in a story, such as `sends` (default `makes`).'),
  }),
  z.strictObject({
    kind: z.literal('database').describe('Its first machine starts as the primary.'),
    ...common,
    count: countUpTo(MAX_DATABASE_MACHINES),
    replication: z
      .enum(['asynchronous', 'semi-synchronous', 'synchronous', 'majority', 'leaderless', 'multi-primary', 'split'])
      .exactOptional()
      .describe(
        'A write is confirmed by the primary alone (`asynchronous`, the default), by one replica too (`semi-synchronous`), by every machine (`synchronous`), by a majority under Raft (`majority`), by a majority without a primary (`leaderless`), or by the nearest machine, which tells the others later (`multi-primary`) or never (`split`).',
      ),
    primaryCalled: z
      .enum(['primary', 'leader'])
      .exactOptional()
      .describe('The word for its primary in stories and diagrams.'),
    failoverMs: z
      .number()
      .min(100)
      .max(HOUR_MS)
      .exactOptional()
      .describe(
        `How long the primary has to be silent before a replica takes over (default ${DEFAULTS.failoverMs}, or ${DEFAULTS.electionMs} for \`majority\`).`,
      ),
    conflicts: z
      .enum(['last-write', 'merge'])
      .exactOptional()
      .describe(
        'What a leaderless or multi-primary database does with concurrent writes: the later one wins (the default), or the items of both are kept. One that merges holds only what `add` and `take` change.',
      ),
    reads: z
      .enum(['latest', 'nearest', 'any'])
      .exactOptional()
      .describe(
        'Whether a read gets the latest confirmed value (the default), what the nearest machine has, or what `any` has, each in turn.',
      ),
    messagesPerS: z
      .number()
      .min(1)
      .exactOptional()
      .describe('How many messages each machine handles in a second, replication included (default: any number).'),
    queriesPerS: z
      .number()
      .min(1)
      .exactOptional()
      .describe(
        'Instead of `messagesPerS`: how many reads and writes each machine answers in a second, if replication is free. Only for a single machine, or a primary with replicas.',
      ),
  }),
])

type StepList = readonly StepDefinition[]

/** Written out, because a type cannot be inferred from a schema that refers to itself. */
export type StepDefinition = {
  readonly timeoutMs?: number
  readonly retries?: number
  readonly breaker?: boolean
  readonly optional?: boolean
  readonly otherwise?: StepList
  readonly steps?: StepList | { readonly [app: string]: StepList }
  readonly undo?: string
  readonly stopIfDone?: boolean
} & (
  | { readonly read: string; readonly at: string; readonly primary?: boolean }
  | { readonly write: string; readonly at: string }
  | { readonly save: string; readonly at: string; readonly unique?: boolean }
  | { readonly add: string; readonly at: string; readonly atomic?: boolean }
  | { readonly take: string; readonly at: string; readonly stock: number; readonly atomic?: boolean }
  | { readonly call: string; readonly at: string; readonly key?: boolean }
  | { readonly enqueue: string; readonly outbox?: boolean }
  | { readonly parallel: StepList }
  | { readonly transaction: StepList }
)

const steps: z.ZodType<StepList> = z.lazy(() => z.array(stepSchema).min(1))

const fallbackOptions = {
  optional: z.boolean().exactOptional().describe('Whether the request goes on if this step fails (default false).'),
  otherwise: steps.exactOptional().describe('The steps to run instead if this one fails.'),
}
const stepOptions = {
  timeoutMs: timeoutMs
    .exactOptional()
    .describe(
      `How long the app server waits for one attempt (default ${DEFAULTS.step.timeoutMs}, or longer if the step needs it).`,
    ),
  retries: retries
    .exactOptional()
    .describe(`How often it tries again (default ${DEFAULTS.step.retries}, but 0 for \`call\` and \`enqueue\`).`),
  breaker: z
    .boolean()
    .exactOptional()
    .describe('Whether five errors or timeouts in a row make the step fail at once for 1 s (default false).'),
  ...fallbackOptions,
}
const undo = name
  .exactOptional()
  .describe('What takes this step back if a later one fails or is declined, such as `refund` (default: nothing).')
const stopIfDone = z
  .boolean()
  .exactOptional()
  .describe(
    "Whether the enclosing call or job ends with an OK if the request's record is there already (default false).",
  )
const store = name.describe('A database or a cache.')

const database = name.describe('A database.')
export const stock = z.number().int().min(1).max(1_000_000_000)
const atomic = z
  .boolean()
  .exactOptional()
  .describe(
    'Whether the database makes the change in one operation (the default). Otherwise the app server reads the value and writes it back, as it must with a leaderless database, and with a multi-primary one unless that merges an `add`.',
  )

export const stepSchema = z.union([
  z.strictObject({
    read: name.describe('Reads this value, which all requests share, or this record.'),
    at: store,
    stopIfDone,
    primary: z
      .boolean()
      .exactOptional()
      .describe('Whether only the primary of this database may answer, whatever its `reads` are (default false).'),
    ...stepOptions,
  }),
  z.strictObject({ write: name.describe('Overwrites this shared value.'), at: store, ...stepOptions }),
  z.strictObject({
    save: name.describe("Saves a record of this name under the request's id."),
    at: store,
    unique: z
      .boolean()
      .exactOptional()
      .describe('Whether a unique constraint keeps a repeat from leaving a second record (default true).'),
    stopIfDone,
    undo,
    ...stepOptions,
  }),
  z.strictObject({
    add: name.describe('Adds an item to this shared list, such as `cart`.'),
    at: database,
    atomic,
    undo,
    ...stepOptions,
  }),
  z.strictObject({
    take: name.describe('Takes one of these from a limited stock, such as `item`. If none is left, the request ends.'),
    at: database,
    stock: stock.describe(
      'How many there are when a day begins. Each machine of a `split` database has an equal share, and an app server asks one after another.',
    ),
    atomic,
    undo,
    ...stepOptions,
  }),
  z.strictObject({
    call: name.describe('Has a provider or another app do this, such as `charge`. If it declines, the request ends.'),
    at: name.describe('A provider, an app, or the balancer of an app.'),
    steps: steps.exactOptional().describe('What that app does, on a worker of its own.'),
    undo,
    key: z.boolean().exactOptional().describe("Whether the request's id goes along as a key (default false)."),
    ...stepOptions,
  }),
  z.strictObject({
    enqueue: name.describe("Hands a job to this queue's workers."),
    steps: z
      .union([steps, z.record(name, steps)])
      .exactOptional()
      .describe(
        'The job, or for a topic that of each app. By default, the remaining steps are the job, and the caller is answered.',
      ),
    outbox: z
      .boolean()
      .exactOptional()
      .describe(
        'In a transaction: whether the job is stored with its writes, and sent by a relay afterwards (default false).',
      ),
    ...stepOptions,
  }),
  z.strictObject({ parallel: steps.describe('Runs these steps all at once, and waits for all.'), ...fallbackOptions }),
  z.strictObject({
    transaction: steps.describe(
      'Its writes to one database take effect together or not at all. Its other steps come first.',
    ),
    undo,
    ...stepOptions,
  }),
])

const request = z.strictObject({
  from: name.describe('The clients that send it.'),
  perS: perS.describe('How many they send in a second on an ordinary day.'),
  steps: steps.describe('What the app server does, in order.'),
})

/** Checks only the shape. `validateDesign` checks that the parts fit together. */
export const designSchema = z.strictObject({
  format: z.literal([1, 2]).exactOptional().describe('Has no effect, and can be left out.'),
  parts: z.record(name, part).describe('The parts of the system, by name.'),
  distances: z
    .record(z.string().regex(new RegExp(`^${NAME}\\|${NAME}$`), 'write two places, as in eu|us'), duration)
    .exactOptional()
    .describe('How long a message takes between two places, in ms: `{eu|us: 45}`. Within a place it takes 1 to 2 ms.'),
  requests: z.record(name, request).describe('The kinds of request, by name.'),
})

export type ScaledTimes = {
  readonly restMs?: number
  readonly queryMs?: number
}

export type Design = DeepReadonly<Omit<z.infer<typeof designSchema>, 'requests'>> & {
  /** Only in a design whose load has been scaled: what keeps the times of each part as they were. */
  readonly scaled?: { readonly [part: string]: ScaledTimes }
  readonly requests: {
    readonly [name: string]: { readonly from: string; readonly perS: number; readonly steps: StepList }
  }
}
export type PartDefinition = Design['parts'][string]
