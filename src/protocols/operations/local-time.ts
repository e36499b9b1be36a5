/**
 * How many milliseconds of a run stand for one hour, in labs whose events span days, such as those on certificate
 * rotation.
 */
export const SIMULATED_MS_PER_HOUR = 1000
/** How many microseconds of a run stand for one hour, in labs whose events span days. */
export const SIMULATED_US_PER_HOUR = SIMULATED_MS_PER_HOUR * 1000

/**
 * Converts a node's clock reading to the hours that the story has lasted, at one per simulated second. The story starts
 * at midnight UTC.
 */
export const storyHoursSinceStart = (nowUs: number): number => nowUs / SIMULATED_US_PER_HOUR

export const localHoursSinceFirstMidnight = (utcOffsetH: number, nowUs: number): number =>
  storyHoursSinceStart(nowUs) + utcOffsetH

const modulo = (value: number, divisor: number): number => ((value % divisor) + divisor) % divisor

/** Whether the time of day in a time zone is in [`fromH`, `toH`). The range may wrap around midnight. */
export const isLocalHourBetween = (utcOffsetH: number, nowUs: number, fromH: number, toH: number): boolean => {
  const hour = modulo(localHoursSinceFirstMidnight(utcOffsetH, nowUs), 24)
  return fromH <= toH ? hour >= fromH && hour < toH : hour >= fromH || hour < toH
}

const DAYS = ['Sat', 'Sun', 'Mon', 'Tue', 'Wed', 'Thu', 'Fri']

/**
 * Formats the local time in a time zone, such as `Sun 2am`. A run starts on a Saturday. Minutes are left out: `nowUs`
 * is only updated when the node handles an event, so they would be stale.
 */
export const formatLocalTime = (utcOffsetH: number, nowUs: number): string => {
  const hours = Math.floor(localHoursSinceFirstMidnight(utcOffsetH, nowUs))
  const day = DAYS[modulo(Math.floor(hours / 24), DAYS.length)]
  const hour = modulo(hours, 24)
  return `${day} ${hour % 12 === 0 ? 12 : hour % 12}${hour < 12 ? 'am' : 'pm'}`
}
