import { formatWithCommas } from '../../../kernel/format-number.ts'
import type { Meter } from '../../code/meter.ts'
import type { Simulation } from '../simulation.ts'

/**
 * What a `Quota` counts. `messages` leaves out replies, `logs` are calls of the console, and `characters` is the length
 * of the JSON that is sent or stored.
 */
export type QuotaResource = 'messages' | 'logs' | 'timers' | 'syncs' | 'characters'

/**
 * For each resource, how much a solution may use per period (ten simulated seconds) of a run, and the error message for
 * exceeding that, in which `#` stands for the limit.
 */
const LIMITS: Readonly<Record<QuotaResource, readonly [number, string]>> = {
  messages: [30_000, 'The code floods the network with over # messages in one run; wait between attempts.'],
  logs: [10_000, 'The code floods the log with over # lines in one run; print less.'],
  timers: [200_000, 'The code sets over # timers in one run; wait longer each time.'],
  syncs: [30_000, 'The code syncs the disk over # times in one run; sync only after a change.'],
  characters: [
    50e6,
    'The code sends and stores over # characters of JSON in one run; look for data that keeps growing.',
  ],
}

/** Limits the combined resource usage of all machines that run the solution. */
export class Quota {
  readonly used: Record<QuotaResource, number> = { messages: 0, logs: 0, timers: 0, syncs: 0, characters: 0 }
  readonly #meter: Meter
  readonly #simulation: Simulation

  constructor(meter: Meter, simulation: Simulation) {
    this.#meter = meter
    this.#simulation = simulation
  }

  /** Adds `amount` to what has been used. Returns an error message if that exceeds the limit, and otherwise null. */
  spend(resource: QuotaResource, amount: number): string | null {
    this.used[resource] += amount
    // Show that the judge is alive, so that a flood that is slow to record hits its quota instead of being reported as
    // a hang.
    if (resource !== 'characters' && this.used[resource] % 1000 === 0) this.#meter.heartbeat()
    const [limit, message] = LIMITS[resource]
    const max = limit * this.#simulation.periods
    return this.used[resource] > max ? message.replace('#', formatWithCommas(max)) : null
  }
}
