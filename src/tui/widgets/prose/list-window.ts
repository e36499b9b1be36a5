/** The entries in view are those from `first` up to, but not including, `end`. */
export interface ListWindow {
  readonly first: number
  readonly end: number
}

export interface Scrolling {
  /** How many entries stay in view after the cursor (default 0). */
  readonly ahead?: number
  /** How many entries the cursor passes before the list scrolls (default: all that fit). */
  readonly behind?: number
  /** Whether `behind` also holds at the end of the list, where it leaves rows empty. */
  readonly scrollsPastEnd?: boolean
}

/**
 * The part of a scrolling list that is in view, which always includes the cursor. `room` is a number of entries or,
 * if they differ in height, a test of whether a window fits.
 */
export const windowOfList = (
  length: number,
  cursor: number,
  room: number | ((first: number, end: number) => boolean),
  { ahead = 0, behind = Number.POSITIVE_INFINITY, scrollsPastEnd = false }: Scrolling = {},
): ListWindow => {
  const fits = typeof room === 'number' ? (from: number, to: number): boolean => to - from <= room : room
  const chosen = Math.max(0, Math.min(cursor, length - 1))
  let [first, end] = [chosen, chosen + 1]
  const growUp = (max: number): void => {
    while (first > Math.max(0, chosen - max) && fits(first - 1, end)) first--
  }
  const growDown = (max: number): void => {
    while (end < Math.min(length, chosen + 1 + max) && fits(first, end + 1)) end++
  }
  growDown(ahead)
  growUp(behind)
  growDown(length)
  if (!scrollsPastEnd) growUp(length)
  return { first, end }
}

/** The window that keeps the cursor in its middle, except near the ends of the list. */
export const centredWindowOfList = (length: number, cursor: number, room: number): ListWindow =>
  windowOfList(length, cursor, room, { behind: room >> 1 })

/** Such as "↑ 2 more   ↓ 5 more". */
export const describeHiddenEntries = (length: number, { first, end }: ListWindow): string =>
  [first > 0 && `↑ ${first} more`, end < length && `↓ ${length - end} more`].filter(Boolean).join('   ')
