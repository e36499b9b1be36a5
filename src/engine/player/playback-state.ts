import type { Schedule } from './schedule.ts'

/** What a run's playback is doing. */
export type Playback =
  /** At a stop, or wherever the learner has paused or stepped to. */
  | { readonly kind: 'paused' }
  /** Paused, and the latest `moves` wait for space. */
  | { readonly kind: 'lined-up'; readonly moves: number }
  /** About to play. The ticks compute the forecast, which tells where the next stop is. */
  | { readonly kind: 'computing' }
  /** On the way to the next stop. */
  | { readonly kind: 'scheduled'; readonly schedule: Schedule; readonly playedMs: number }
  /** The ticks compute the end of the run, which is then shown without being played, as after a switch. */
  | { readonly kind: 'computing-result' }
  /** Paused at that end. Space plays the run from its start. */
  | { readonly kind: 'result' }

export const PAUSED: Playback = { kind: 'paused' }

interface HasPlayback {
  readonly playback: Playback
}

/** Whether the run needs further ticks before it can show anything. They should come at once. */
export const isComputing = ({ playback: { kind } }: HasPlayback): boolean =>
  kind === 'computing' || kind === 'computing-result'

/** Whether the run needs ticks. */
export const isPlaying = (run: HasPlayback): boolean => run.playback.kind === 'scheduled' || isComputing(run)

export const showsResult = ({ playback: { kind } }: HasPlayback): boolean =>
  kind === 'computing-result' || kind === 'result'

export const countLinedUpMoves = ({ playback }: HasPlayback): number =>
  playback.kind === 'lined-up' ? playback.moves : 0

export const linedUp = (moves: number): Playback => (moves > 0 ? { kind: 'lined-up', moves } : PAUSED)
