/**
 * How many milliseconds of a run stand for one hour, in labs whose events span days, such as those on certificate
 * rotation.
 */
export const SIMULATED_MS_PER_HOUR = 1000
/** How many microseconds of a run stand for one hour, in labs whose events span days. */
export const SIMULATED_US_PER_HOUR = SIMULATED_MS_PER_HOUR * 1000

/**
 * Converts a node's clock reading to fractional hours since the start of the run, which is at midnight UTC. One
 * simulated second counts as an hour, so that a run can span days.
 */
export const hoursSinceStart = (now: number): number => now / SIMULATED_US_PER_HOUR

/**
 * The local time in a time zone, in hours since local midnight on the run's first day. The result may be negative or
 * exceed 24.
 */
export const localHour = (utcOffsetH: number, now: number): number => hoursSinceStart(now) + utcOffsetH

const modulo = (value: number, divisor: number): number => ((value % divisor) + divisor) % divisor

/** Whether the time of day in a time zone is in [`fromH`, `toH`). The range may wrap around midnight. */
export const isLocalHourBetween = (utcOffsetH: number, now: number, fromH: number, toH: number): boolean => {
  const hour = modulo(localHour(utcOffsetH, now), 24)
  return fromH <= toH ? hour >= fromH && hour < toH : hour >= fromH || hour < toH
}

const DAYS = ['Sat', 'Sun', 'Mon', 'Tue', 'Wed', 'Thu', 'Fri']

/**
 * Formats the local time in a time zone, such as `Sun 2am`. A run starts on a Saturday. Minutes are left out: `now` is
 * only updated when the node handles an event, so they would be stale.
 */
export const formatLocalTime = (utcOffsetH: number, now: number): string => {
  const hours = Math.floor(localHour(utcOffsetH, now))
  const day = DAYS[modulo(Math.floor(hours / 24), DAYS.length)]
  const hour = modulo(hours, 24)
  return `${day} ${hour % 12 === 0 ? 12 : hour % 12}${hour < 12 ? 'am' : 'pm'}`
}
