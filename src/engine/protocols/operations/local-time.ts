/** Labs whose events span days speed up time, so that a day passes in 24 seconds. */
export const MS_PER_COMPRESSED_HOUR = 1000
export const US_PER_COMPRESSED_HOUR = MS_PER_COMPRESSED_HOUR * 1000

export const compressedHoursSinceStart = (nowUs: number): number => nowUs / US_PER_COMPRESSED_HOUR

/**
 * Hours since local midnight on day 0. A run starts at 00:00 UTC, so the result is negative at first in western zones.
 */
export const localTimeInCompressedHours = (utcOffsetH: number, nowUs: number): number =>
  compressedHoursSinceStart(nowUs) + utcOffsetH

export const modulo = (value: number, divisor: number): number => ((value % divisor) + divisor) % divisor

/** Whether the local time of day is in [`fromH`, `toH`). The range may wrap around midnight. */
export const isLocalHourBetween = (utcOffsetH: number, nowUs: number, fromH: number, toH: number): boolean => {
  const hour = modulo(localTimeInCompressedHours(utcOffsetH, nowUs), 24)
  return fromH <= toH ? hour >= fromH && hour < toH : hour >= fromH || hour < toH
}

/** Every run starts on a Saturday in UTC. */
const DAYS = ['Sat', 'Sun', 'Mon', 'Tue', 'Wed', 'Thu', 'Fri']

/** 3 s into a run is `Sat 4am` at UTC+1. */
export const formatLocalDayAndHour = (utcOffsetH: number, nowUs: number): string => {
  const hours = Math.floor(localTimeInCompressedHours(utcOffsetH, nowUs))
  const day = DAYS[modulo(Math.floor(hours / 24), DAYS.length)]
  const hour = modulo(hours, 24)
  return `${day} ${hour % 12 === 0 ? 12 : hour % 12}${hour < 12 ? 'am' : 'pm'}`
}
