import type { Lab } from './lab.ts'

export type TimeUnit = 'ms' | 'timeLapseMs'

export const countsHours = ({ panels }: Lab): boolean =>
  [...panels.values()].some(panel => panel.kind === 'timeline' && panel.axisUnit === 'h')

/** For the moments of a story and the lengths of its faults, so that they read as on the lab's timelines. */
export const timeUnitOf = (lab: Lab): TimeUnit => (countsHours(lab) ? 'timeLapseMs' : 'ms')
