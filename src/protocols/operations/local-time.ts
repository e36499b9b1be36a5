/** Labs whose events span days, such as those on certificate rotation, let one second of a run stand for an hour. */
export const MS_PER_FICTIONAL_HOUR = 1000
export const US_PER_FICTIONAL_HOUR = MS_PER_FICTIONAL_HOUR * 1000

/** Converts a node's clock reading to the hours since the run began, which is Saturday 00:00 UTC. */
export const fictionalHoursSinceStart = (nowUs: number): number => nowUs / US_PER_FICTIONAL_HOUR

/**
 * The local time, in hours from 00:00 on Saturday, the day on which every run starts. An hour lasts one second of the
 * run. West of Greenwich (a negative `utcOffsetH`), the run starts on Friday, and the result is negative until
 * midnight.
 */
export const localTimeInFictionalHours = (utcOffsetH: number, nowUs: number): number =>
  fictionalHoursSinceStart(nowUs) + utcOffsetH

const modulo = (value: number, divisor: number): number => ((value % divisor) + divisor) % divisor

/** Whether the fictional time of day in a time zone is in [`fromH`, `toH`). The range may wrap around midnight. */
export const isFictionalLocalHourBetween = (utcOffsetH: number, nowUs: number, fromH: number, toH: number): boolean => {
  const hour = modulo(localTimeInFictionalHours(utcOffsetH, nowUs), 24)
  return fromH <= toH ? hour >= fromH && hour < toH : hour >= fromH || hour < toH
}

const DAYS = ['Sat', 'Sun', 'Mon', 'Tue', 'Wed', 'Thu', 'Fri']

/**
 * Formats the local time in a time zone, such as `Sun 2am`. Minutes are left out: `nowUs` is only updated when the node
 * handles an event, so they would be stale.
 */
export const formatLocalTime = (utcOffsetH: number, nowUs: number): string => {
  const hours = Math.floor(localTimeInFictionalHours(utcOffsetH, nowUs))
  const day = DAYS[modulo(Math.floor(hours / 24), DAYS.length)]
  const hour = modulo(hours, 24)
  return `${day} ${hour % 12 === 0 ? 12 : hour % 12}${hour < 12 ? 'am' : 'pm'}`
}
