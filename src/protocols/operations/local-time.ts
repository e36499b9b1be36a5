/**
 * Labs about organisations span days, so they compress time: one second of simulated time stands for an hour. A run
 * starts at midnight UTC.
 */
export const COMPRESSED_HOUR_MS = 1000
export const COMPRESSED_HOUR_US = COMPRESSED_HOUR_MS * 1000

/**
 * Converts `now`, a reading of the node's clock in µs, to hours since the start of the run, at one hour per simulated
 * second. The result is not rounded, and does not wrap at 24.
 */
export const hoursSinceStart = (now: number): number => now / COMPRESSED_HOUR_US

/**
 * The local time in a time zone, in hours since its midnight on the run's first day. It does not wrap at 24, and may be
 * negative.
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
