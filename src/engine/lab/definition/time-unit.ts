import type { Lab } from './lab.ts'

export type TimeUnit = 'ms' | 'timeLapseMs'

export const countsHours = ({ panels }: Lab): boolean =>
  [...panels.values()].some(panel => panel.kind === 'timeline' && panel.axisUnit === 'h')

/** For the moments of a story and the lengths of its faults, so that they read as on the lab's timelines. */
export const timeUnitOf = (lab: Lab): TimeUnit => (countsHours(lab) ? 'timeLapseMs' : 'ms')

/** Where a second stands for an hour, messages keep their real speed, so a fraction of an hour would mean nothing. */
export const formatWholeHours = (firstUs: number, lastUs = firstUs): string =>
  `${[...new Set([firstUs, lastUs].map(us => Math.floor(us / 1e6)))].join('–')} h`
