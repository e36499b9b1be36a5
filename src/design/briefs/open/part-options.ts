// The changes that an open brief offers for a part.
import type { DesignChange, Settings } from '#/design/changing/apply-changes.ts'
import type { App, Cache, Clients, Database, Part, Queue } from '#/design/reading/parts.ts'
import type { PartDefinition } from '#/design/reading/schema.ts'
import type { BriefOffer } from './offer-schema.ts'
import { amounts, asCount, asDuration, priceTagOf, yesOrNo } from './option-values.ts'
import type { ChangeableRow, PART_ROWS, RefusedRow } from './subject.ts'

type Options = { readonly [kind in keyof typeof PART_ROWS]?: ChangeableRow | RefusedRow }

const set = ({ name }: Part, settings: Settings): readonly DesignChange[] => [{ part: name, set: settings }]

/** Every part has these three rows on the board, so each needs a reason if it cannot be changed. */
const refuseAll = (whyNot: string): Options => ({ machines: { whyNot }, workers: { whyNot }, replication: { whyNot } })

const machinesOf = (part: App | Database, offer: BriefOffer, about: string): ChangeableRow => ({
  about,
  ...amounts(offer.machines, part.machines.length, count => ({ ...asCount(count), changes: set(part, { count }) })),
  ...priceTagOf(part.price, amount => `${amount} each`),
})

const appOptions = (part: App, offer: BriefOffer): Options => ({
  machines: machinesOf(
    part,
    offer,
    'Its machines share the work. If one refuses a connection, the caller tries another.',
  ),
  workers: {
    about: `The thread pool of each machine. A request keeps its worker until its last step has ended. Each further worker costs $${offer.prices.worker} a machine.`,
    ...amounts(offer.workers, part.workers, workers => ({
      ...asCount(workers),
      changes: set(part, { workers, price: Math.max(0, part.price + (workers - part.workers) * offer.prices.worker) }),
    })),
  },
  replication: { whyNot: 'An app server is stateless, so it has no data to replicate.' },
})

const REPLICATIONS = [
  {
    id: 'asynchronous',
    about: 'The primary confirms a write alone, and sends it to the replicas without waiting.',
    drawback: 'With asynchronous replication, a failover can lose confirmed writes.',
  },
  {
    id: 'semi-synchronous',
    about: 'The primary confirms a write once one replica has it too.',
    drawback: 'With semi-synchronous replication, writes stop while no replica answers.',
  },
  {
    id: 'synchronous',
    about: 'The primary confirms a write once every machine has it, and waits even for a dead one.',
    drawback: 'With synchronous replication, writes stop while any machine is missing.',
  },
  {
    id: 'majority',
    about: 'More than half of the machines have to agree (Raft). Their messages to each other use up capacity too.',
    drawback: 'Without a majority of its machines, the database answers nobody.',
  },
] as const

/** `definition` has the replication that the database would get with more machines. */
const databaseOptions = (part: Database, definition: PartDefinition, offer: BriefOffer): Options => {
  const { replication = 'asynchronous', queriesPerS } = definition as Extract<PartDefinition, { kind: 'database' }>
  const { reads } = part
  if (!REPLICATIONS.some(({ id }) => id === replication) || reads === 'nearest')
    return refuseAll('The board cannot change a database of this kind.')
  // With Raft, a capacity can only be given in messages.
  const raftCapacity = queriesPerS === undefined ? {} : { queriesPerS: null, messagesPerS: queriesPerS }
  return {
    machines: machinesOf(
      part,
      offer,
      'The first machine is the primary, and takes every write. The others are its replicas.',
    ),
    workers: { whyNot: 'A database has no pool of workers here. Its box shows how much each machine can handle.' },
    replication: {
      about: 'Which machines must have a write before it is confirmed.',
      values: REPLICATIONS.map(value => ({
        ...value,
        changes: set(part, { replication: value.id, ...(value.id === 'majority' && raftCapacity) }),
      })),
      start: replication,
    },
    reads: {
      about: 'Whether only the primary answers reads, or all machines take turns (read replicas).',
      values: [
        { id: 'primary', changes: set(part, { reads: 'latest' }) },
        {
          id: 'any',
          drawback: 'A read from a replica can miss a write that has just been confirmed.',
          changes: set(part, { reads: 'any' }),
        },
      ],
      start: reads === 'any' ? 'any' : 'primary',
    },
  }
}

const clientOptions = (part: Clients, offer: BriefOffer): Options => ({
  ...refuseAll("These are the customers' own devices. You can change only how they call you."),
  retries: {
    about: 'How often a client sends its request again after an error or a timeout.',
    ...amounts(offer.retries, part.retries, retries => ({
      ...asCount(retries),
      changes: set(part, { retries }),
      ...(retries === 0 && {
        drawback:
          'If the client does not retry, one lost message leaves the customer guessing. One who tries again makes a second request, which no key ties to the first.',
      }),
    })),
  },
  key: {
    about:
      "Whether the client makes up the request's id, and sends it with each try as an idempotency key. Otherwise each try gets a new id.",
    ...yesOrNo(part.keys, keys => set(part, { keys }), {
      price: offer.prices.key,
      drawback: 'A key covers one tap. A customer who gives up and taps again makes a second request.',
    }),
  },
})

const queueOptions = (part: Queue, offer: BriefOffer): Options => ({
  ...refuseAll('The queue is a managed service, which takes any load and keeps its jobs on disk.'),
  redelivery: {
    about:
      'The visibility timeout: how long the queue waits for a worker to acknowledge a job before it delivers the job again.',
    ...amounts(offer.redeliverMs, part.redeliverMs, redeliverMs => ({
      ...asDuration(redeliverMs),
      changes: set(part, { redeliverMs }),
    })),
  },
  deliveries: {
    about:
      'After this many deliveries without an acknowledgement, a job moves to a dead-letter queue, and stays unfinished.',
    ...amounts([...offer.maxDeliveries, Infinity], part.maxDeliveries ?? Infinity, count =>
      count === Infinity
        ? {
            id: 'any',
            drawback:
              'Without a limit on deliveries, the calls go on for as long as an outage lasts, and for ever if the job cannot succeed.',
            changes: set(part, { maxDeliveries: null }),
          }
        : {
            ...asCount(count),
            drawback:
              'An outage that outlasts the deliveries moves healthy jobs to the dead-letter queue, where somebody has to finish them.',
            changes: set(part, { maxDeliveries: count }),
          },
    ),
  },
})

const cacheOptions = (part: Cache, offer: BriefOffer): Options => ({
  ...refuseAll('One machine holds the whole cache, and answers any load from memory.'),
  ttl: {
    about: 'The time to live: for how long the cache serves an entry that nobody has deleted.',
    ...amounts(offer.ttlMs, part.ttlMs, ttlMs => ({ ...asDuration(ttlMs), changes: set(part, { ttlMs }) })),
  },
})

export const partOptionsOf = (part: Part, definition: PartDefinition, offer: BriefOffer): Options => {
  if (part.kind === 'provider' || offer.fixed.includes(part.name))
    return refuseAll(`Somebody else runs ${part.called}. You can change only the steps that call it.`)
  switch (part.kind) {
    case 'app':
      return appOptions(part, offer)
    case 'database':
      return databaseOptions(part, definition, offer)
    case 'clients':
      return clientOptions(part, offer)
    case 'queue':
      return queueOptions(part, offer)
    case 'cache':
      return cacheOptions(part, offer)
    default:
      return refuseAll('The balancer only passes requests on, and takes any load.')
  }
}
