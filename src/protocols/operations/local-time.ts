/**
 * How many milliseconds of a run stand for one hour. Labs whose events span days speed up time by this scale, so that a
 * day passes in 24 seconds.
 */
export const MS_PER_COMPRESSED_HOUR = 1000
/** How many microseconds of a run stand for one hour, in labs that speed up time so that a day passes in 24 seconds. */
export const US_PER_COMPRESSED_HOUR = MS_PER_COMPRESSED_HOUR * 1000

/**
 * How many hours have passed according to a node's clock, in labs where one second of the run stands for an hour. For
 * example, a reading of 3 s gives 3.
 */
export const compressedHoursSinceStart = (nowUs: number): number => nowUs / US_PER_COMPRESSED_HOUR

/**
 * The time in a time zone, as hours since its midnight on day 0. A run starts at 00:00 UTC on day 0, and each of its
 * seconds stands for an hour. For example, 3 s into a run it is hour 4 at UTC+1, and hour -5 (the evening before) at
 * UTC-8.
 */
export const localTimeInCompressedHours = (utcOffsetH: number, nowUs: number): number =>
  compressedHoursSinceStart(nowUs) + utcOffsetH

const modulo = (value: number, divisor: number): number => ((value % divisor) + divisor) % divisor

/**
 * Whether the time of day in a time zone is in [`fromH`, `toH`). The range may wrap around midnight. A run starts at
 * 00:00 UTC, and each of its seconds stands for an hour.
 */
export const isLocalHourBetween = (utcOffsetH: number, nowUs: number, fromH: number, toH: number): boolean => {
  const hour = modulo(localTimeInCompressedHours(utcOffsetH, nowUs), 24)
  return fromH <= toH ? hour >= fromH && hour < toH : hour >= fromH || hour < toH
}

/** The weekdays, listed from Saturday because every run starts on a Saturday in UTC. */
const DAYS = ['Sat', 'Sun', 'Mon', 'Tue', 'Wed', 'Thu', 'Fri']

/**
 * Formats a time as a weekday and an hour in a time zone. A run starts on Saturday at 00:00 UTC, and each second of the
 * run stands for an hour. For example, 3 s into a run is `Sat 4am` at UTC+1.
 */
export const formatLocalDayAndHour = (utcOffsetH: number, nowUs: number): string => {
  const hours = Math.floor(localTimeInCompressedHours(utcOffsetH, nowUs))
  const day = DAYS[modulo(Math.floor(hours / 24), DAYS.length)]
  const hour = modulo(hours, 24)
  return `${day} ${hour % 12 === 0 ? 12 : hour % 12}${hour < 12 ? 'am' : 'pm'}`
}
