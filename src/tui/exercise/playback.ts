import type { Replay } from '../../exercise/judge/verdict.ts'

/** A recorded run, and how far it has been watched. */
export interface Playback {
  readonly replay: Replay
  /** The index of the current step, plus the fraction of the way to the next one. */
  readonly position: number
  readonly isPlaying: boolean
}

/** A short story plays at reading speed. A long one plays faster, so that its end does not keep the learner waiting. */
const STEP_MS = 700
const LONGEST_MS = 12_000

const lastStep = ({ steps }: Replay): number => steps.length - 1

export const isAtEnd = ({ replay, position }: Playback): boolean => position >= lastStep(replay)

export const playFrom = (replay: Replay, position: number): Playback => ({
  replay,
  position: Math.max(0, Math.min(position, lastStep(replay))),
  isPlaying: position < lastStep(replay),
})

export const stepBy = ({ replay, position }: Playback, steps: number): Playback => ({
  ...playFrom(replay, Math.floor(position) + steps),
  isPlaying: false,
})

export const toggle = (playback: Playback): Playback =>
  isAtEnd(playback) ? playFrom(playback.replay, 0) : { ...playback, isPlaying: !playback.isPlaying }

export const advance = (playback: Playback, elapsedMs: number): Playback => {
  const { replay, position, isPlaying } = playback
  return isPlaying
    ? playFrom(replay, position + elapsedMs / Math.min(STEP_MS, LONGEST_MS / replay.steps.length))
    : playback
}

/** The simulated time on the screen. */
export const timeUs = ({ replay: { steps }, position }: Playback): number => {
  const fromUs = steps[Math.floor(position)]?.atUs ?? 0
  const toUs = steps[Math.ceil(position)]?.atUs ?? fromUs
  return fromUs + (toUs - fromUs) * (position % 1)
}
