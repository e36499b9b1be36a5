import type { ClockState } from './world.ts'

const rateFactor = (clock: ClockState): number => 1 + clock.ratePpm / 1e6

/** `atUs` is global simulation time. The monotonic clock drifts, but is not affected by jumps of the wall clock. */
export const monotonicClockUs = (clock: ClockState, atUs: number): number => {
  const elapsed = atUs - clock.simulationUs
  return clock.monotonicUs + (clock.ratePpm === 0 ? elapsed : Math.floor(elapsed * rateFactor(clock)))
}

/** The clock that protocols see. It can jump, even backwards. */
export const wallClockUs = (clock: ClockState, atUs: number): number => monotonicClockUs(clock, atUs) + clock.offsetUs

/**
 * The global simulation time at which a node's monotonic clock first reaches `dueUs`. As in operating systems (POSIX
 * CLOCK_MONOTONIC), timers run on the monotonic clock. They are therefore affected by drift, but not by a jump of the
 * wall clock.
 */
export const monotonicToSimulationUs = (clock: ClockState, dueUs: number): number => {
  const elapsedUs = dueUs - clock.monotonicUs
  return clock.simulationUs + (clock.ratePpm === 0 ? elapsedUs : Math.ceil(elapsedUs / rateFactor(clock)))
}
