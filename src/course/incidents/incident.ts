import { DAY_MS } from '../../kernel/time.ts'
import { SeededRandom } from '../generated/seeded-random.ts'
import { INCIDENT_CAUSES, type IncidentCause } from './causes.ts'
import { changeForDb, FALSE_LEADS, REMEDIES, type ShopChange, substituteDb } from './shop.ts'

/**
 * An incident of the simulated shop, including what the learner has to find out. It is derived from the id alone, so
 * everybody gets the same incident.
 */
export interface Incident {
  /**
   * The incident's number (the position of its cause in `INCIDENT_CAUSES`, from 1), or the date of a daily incident:
   * `3`, `2027-01-31`.
   */
  readonly id: string
  readonly seed: number
  readonly cause: IncidentCause
  /** The names of the shop's database nodes. */
  readonly dbs: readonly string[]
  /** The db that `$db` stands for in the cause. It is set even if the cause affects no db. */
  readonly db: string
  readonly faultStartMs: number
  /** The intervals between cart requests, and between payments. */
  readonly cartIntervalMs: number
  readonly paymentIntervalMs: number
  /** Harmless changes that are made shortly before the fault, to mislead the learner. */
  readonly falseLeads: readonly (ShopChange & { readonly atMs: number })[]
  /**
   * The causes that the learner chooses from, shuffled: all that affect the same part of the shop, including the true
   * one.
   */
  readonly suspects: readonly IncidentCause[]
}

/** Whether `id` is the number of an incident, from 1 to the number of causes. */
export const isIncidentNumber = (id: string): boolean => /^[1-9]\d*$/.test(id) && Number(id) <= INCIDENT_CAUSES.length

/** Whether `id` is a valid date such as `2027-01-31`, which names that day's incident. */
export const isIncidentDate = (id: string): boolean =>
  /^2\d{3}-\d\d-\d\d$/.test(id) && new Date(id).toJSON()?.startsWith(id)

/** The date in the learner's time zone, as `2027-01-31`. */
export const localDateOf = (nowMs: number): string =>
  new Date(nowMs - new Date(nowMs).getTimezoneOffset() * 60_000).toISOString().slice(0, 10)

/** `variant`, from 0 to 3, determines the affected db and the interval between payments. */
const generateIncident = (id: string, seed: number, cause: IncidentCause | undefined, variant: number): Incident => {
  if (cause === undefined) throw new Error(`there is no incident ${id}`)
  const random = new SeededRandom(seed, 'incident')
  const dbs = ['db1', 'db2', 'db3', 'db4'].slice(0, Math.max(variant + 1, random.between(3, 4)))
  const db = `db${variant + 1}`
  const faultStartMs = random.between(40, 55) * 100
  const leads = random.shuffle(FALSE_LEADS).filter(({ say }) => say !== cause.changeLogEntry)
  const falseLeads = leads.slice(0, 2).map(lead => {
    // A false lead never involves the affected db, because it would be a fair suspect that no evidence could rule out.
    const where = random.choose(dbs.filter(other => other !== db))
    return { atMs: faultStartMs - random.between(1, 20) * 100, ...changeForDb(lead, where) }
  })
  return {
    id,
    seed,
    cause,
    dbs,
    db,
    faultStartMs,
    cartIntervalMs: random.between(18, 22) * 10,
    paymentIntervalMs: 470 + 20 * variant,
    falseLeads,
    suspects: random.shuffle(INCIDENT_CAUSES).filter(({ affects }) => affects === cause.affects),
  }
}

/**
 * The incident for a date. The days cycle through all causes in rounds. The first five causes and the rest are shuffled
 * separately in each round, so a cause does not recur for at least five days. It then returns in the next of its four
 * variants, so the same cause and variant recur only after more than a month.
 */
const dailyIncident = (date: string): Incident => {
  const day = Date.parse(date) / DAY_MS
  const round = Math.floor(day / INCIDENT_CAUSES.length)
  const random = new SeededRandom(round, 'causes')
  const all = [...INCIDENT_CAUSES.keys()]
  const index = [all.slice(0, 5), all.slice(5)].flatMap(half => random.shuffle(half))[day % INCIDENT_CAUSES.length] ?? 0
  return generateIncident(date, day, INCIDENT_CAUSES[index], (round + index) % 4)
}

/** The incident with this number or date. Throws if there is none. */
export const incidentOf = (id: string): Incident =>
  isIncidentDate(id)
    ? dailyIncident(id)
    : generateIncident(id, Number(id), INCIDENT_CAUSES[Number(id) - 1], Number(id) % 3)

/** The command that opens this incident, such as `netsplit incident 3`. */
export const incidentCommandLine = ({ id }: Incident): string =>
  `netsplit ${isIncidentDate(id) ? 'today' : 'incident'} ${id}`

/** An incident's hints, each more revealing than the last. The final one names the cause and the remedy. */
export const incidentHints = ({ cause, db }: Incident): readonly string[] =>
  [...cause.hints, `${cause.say}. ${REMEDIES[cause.remedy].say}.`].map(hint => substituteDb(hint, db))
