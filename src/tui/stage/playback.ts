import type { KeyAction } from '../keymap.ts'

/**
 * The timers that control the speed of a playing run, in milliseconds of the viewer's time, not simulated time.
 * Starting playback resets them. All but `watchedMs` are scaled by the current speed-up.
 */
interface PlaybackTimers {
  /** Time since anything visible happened. Playback speeds up as it grows. */
  readonly quietMs: number
  /**
   * The real time since playback started or was restarted by a key press. Past `SPEEDUP_AFTER_MS`, playback gets faster
   * as this grows.
   */
  readonly watchedMs: number
  /** How much longer the simulation waits, so that the learner can read the newest story line. */
  readonly readingLeftMs: number
  /** How long messages have been travelling since the newest story line appeared. */
  readonly sinceStoryLineMs: number
}

/**
 * A run that is playing. `space` normally stops it. Just after one of the lab's keys was pressed, `spaceKeepsPlaying`
 * suspends that, because the learner wants to see the key's effect.
 */
export type PlayingRun<Run> = Run & PlaybackTimers & { readonly playing: true; readonly spaceKeepsPlaying: boolean }

/**
 * A run that is not playing. `autoStopped` means that it ran out of things to show, rather than being stopped by the
 * learner. Pressing one of the lab's keys resumes only such a run.
 */
export type StoppedRun<Run> = Run & { readonly playing: false; readonly autoStopped: boolean }

/** A run with its playback state. `Run` is what is being played: a live simulation, or a position in a recording. */
export type Playback<Run> = PlayingRun<Run> | StoppedRun<Run>

/** How far one tick may take a run. */
export interface TickBudget {
  /** The most simulated time that the tick may cover, in microseconds. */
  readonly us: number
  /**
   * Whether the tick skips ahead through idle time, and so should end at the next visible event. Set if no visible
   * message is in flight and the pace is not fixed.
   */
  readonly isFastForwarding: boolean
  /**
   * The current playback speed as a multiple of the initial speed. `us` already includes it. A recording uses it to
   * limit the steps in one tick.
   */
  readonly speedup: number
}

/** What playback needs from a kind of run: a live simulation or a recording. */
export interface PlaybackDriver<Run> {
  /** Copies the run without `playing`, `autoStopped` and the timers, so that none go stale when it starts or stops. */
  withoutPlaybackState(run: Run): Run
  /** How many lines the story has. Playback pauses for reading when this grows. */
  storyLineCount(run: Run): number
  showsBackgroundTraffic(run: Run): boolean
  /**
   * Simulated microseconds per second of the viewer's time. With 0, the pace adapts so that each message in flight is
   * slow enough to follow.
   */
  fixedPaceUsPerS(run: Run): number
  /** The latencies of the visible messages in flight. */
  latenciesUs(run: Run): readonly number[]
  /**
   * Advances the run by at most `budget.us` of simulated time. `isAtVisibleEvent` says that it has reached a new event
   * that shows on the screen, so playback should stop skipping ahead.
   */
  advance(run: Run, budget: TickBudget): { readonly run: Run; readonly isAtVisibleEvent: boolean }
  /** Whether there is nothing more to see. */
  isDone(run: PlayingRun<Run>): boolean
  /** Steps to the next or previous event that shows on the screen. */
  stepEvent(run: Run, direction: 1 | -1): Run
  /**
   * Steps to the next or previous story line. If there is none, it returns the same object, and playback stays as it
   * is.
   */
  stepStoryLine(run: Run, direction: 1 | -1): Run
}

const ZERO_TIMERS: PlaybackTimers = { quietMs: 0, watchedMs: 0, readingLeftMs: 0, sinceStoryLineMs: 0 }

/**
 * Sets a run playing at its initial speed. Pass `spaceKeepsPlaying` if one of the lab's keys started it: the learner
 * wants to see that key's effect, so for a moment `space` does not stop the run.
 */
export const startPlayback = <Run>(
  driver: PlaybackDriver<Run>,
  run: Run,
  spaceKeepsPlaying = false,
): PlayingRun<Run> => ({
  ...driver.withoutPlaybackState(run),
  ...ZERO_TIMERS,
  spaceKeepsPlaying,
  playing: true,
})

/** Stops a run. `autoStopped` says that it ran out of things to show, rather than being stopped by the learner. */
export const stopPlayback = <Run>(driver: PlaybackDriver<Run>, run: Run, autoStopped = false): StoppedRun<Run> => ({
  ...driver.withoutPlaybackState(run),
  playing: false,
  autoStopped,
})

/**
 * Applies a playback key to a run of any kind, or returns null for any other key.
 *
 * - `space` (the action `'run'`) toggles playback, except while `spaceKeepsPlaying` is set.
 * - Left and right step by one visible event, and up and down by one story line. A step stops playback.
 */
export const applyPlaybackAction = <Run>(
  driver: PlaybackDriver<Run>,
  run: Playback<Run>,
  action: KeyAction | undefined,
): Playback<Run> | null => {
  if (action === 'run')
    return !run.playing || run.spaceKeepsPlaying ? startPlayback<Run>(driver, run) : stopPlayback<Run>(driver, run)
  if (action === 'left' || action === 'right')
    return stopPlayback(driver, driver.stepEvent(run, action === 'left' ? -1 : 1))
  if (action !== 'up' && action !== 'down') return null
  const next = driver.stepStoryLine(run, action === 'up' ? -1 : 1)
  return next === run ? run : stopPlayback(driver, next)
}

/** The real seconds that a message should take to cross the screen, whatever its simulated latency. */
const MESSAGE_TRAVEL_S = 0.7
/**
 * The initial pace while nothing visible happens, in simulated microseconds per second. It doubles every half second,
 * up to 64 times this value.
 */
const QUIET_US_PER_S = 400_000
/**
 * Traffic counts as repetitive once it has played for this much of the viewer's time without adding a line to the
 * story. That is long enough to follow a request through a store and back.
 */
const REPETITIVE_AFTER_MS = 3000
const REAL_TIME_US_PER_S = 1_000_000

/**
 * Simulated microseconds per second of the viewer's time, or null if the pace is not fixed and no visible message is in
 * flight. Without a fixed pace, the fastest message takes about `MESSAGE_TRAVEL_S` to arrive. Repetitive traffic plays
 * at least as fast as real time, unless the learner has chosen to see background messages.
 */
const paceUsPerS = <Run>(driver: PlaybackDriver<Run>, run: PlayingRun<Run>): number | null => {
  const fixed = driver.fixedPaceUsPerS(run)
  if (fixed > 0) return fixed
  const latencies = driver.latenciesUs(run)
  if (latencies.length === 0) return null
  const followablePace = Math.max(200, Math.min(...latencies)) / MESSAGE_TRAVEL_S
  return run.sinceStoryLineMs > REPETITIVE_AFTER_MS && !driver.showsBackgroundTraffic(run)
    ? Math.max(followablePace, REAL_TIME_US_PER_S)
    : followablePace
}

const advanceAtPace = <Run>(
  driver: PlaybackDriver<Run>,
  run: PlayingRun<Run>,
  elapsedMs: number,
  speedup: number,
): PlayingRun<Run> => {
  const pace = paceUsPerS(driver, run)
  if (pace !== null) {
    const next = driver.advance(run, {
      us: Math.max(1, Math.round((pace * elapsedMs) / 1000)),
      isFastForwarding: false,
      speedup,
    })
    return { ...run, ...next.run, quietMs: 0, sinceStoryLineMs: run.sinceStoryLineMs + elapsedMs }
  }
  const us = Math.round((QUIET_US_PER_S * 2 ** Math.min(6, run.quietMs / 500) * elapsedMs) / 1000)
  const next = driver.advance(run, { us, isFastForwarding: true, speedup })
  return { ...run, ...next.run, quietMs: next.isAtVisibleEvent ? 0 : run.quietMs + elapsedMs }
}

/** How long playback waits, at its initial speed, for the learner to read a new story line. */
const READING_MS = 900
/**
 * For this long after one of the lab's keys, `space` does not stop the run, so that the learner sees the key's effect.
 */
const SPACE_KEEPS_PLAYING_MS = 1500
/**
 * After playing for this long without a key press, a run starts to speed up. Its speed then doubles every
 * `SPEED_DOUBLING_MS`.
 */
const SPEEDUP_AFTER_MS = 6000
const SPEED_DOUBLING_MS = 1000
/**
 * How many times the playback speed can double. That is fast enough to finish a loop of a thousand calls before the
 * viewer loses interest.
 */
const MAX_SPEED_DOUBLINGS = 10
/** Playback speeds up less while heartbeats are shown, because they never end and so there is no end to hurry to. */
const MAX_SPEED_DOUBLINGS_WITH_BACKGROUND_TRAFFIC = 4

/**
 * Advances a playing run by `elapsedMs` of the viewer's time. Unlike `tickPlayback`, this does not stop a run that has
 * nothing more to show.
 *
 * Unless the pace is fixed, playback waits for each new story line to be read, and skips ahead while there is nothing
 * to see.
 */
export const advancePlayback = <Run>(
  driver: PlaybackDriver<Run>,
  run: PlayingRun<Run>,
  elapsedMs: number,
): PlayingRun<Run> => {
  const watchedMs = run.watchedMs + elapsedMs
  const spaceKeepsPlaying = run.spaceKeepsPlaying && watchedMs <= SPACE_KEEPS_PLAYING_MS
  const maxDoublings = driver.showsBackgroundTraffic(run)
    ? MAX_SPEED_DOUBLINGS_WITH_BACKGROUND_TRAFFIC
    : MAX_SPEED_DOUBLINGS
  const speedup = 2 ** Math.min(maxDoublings, Math.max(0, (watchedMs - SPEEDUP_AFTER_MS) / SPEED_DOUBLING_MS))
  if (run.readingLeftMs > 0)
    return { ...run, watchedMs, spaceKeepsPlaying, readingLeftMs: run.readingLeftMs - elapsedMs * speedup }
  const next = { ...advanceAtPace(driver, run, elapsedMs * speedup, speedup), watchedMs, spaceKeepsPlaying }
  const hasNewStoryLine = driver.storyLineCount(next) > driver.storyLineCount(run) && driver.fixedPaceUsPerS(run) === 0
  return hasNewStoryLine ? { ...next, readingLeftMs: READING_MS, sinceStoryLineMs: 0 } : { ...next, readingLeftMs: 0 }
}

/**
 * Whether a run seems to be in an endless loop. Playback has already sped up as far as it can, and messages still
 * travel without adding anything to the story.
 */
export const seemsToLoopForever = ({ watchedMs, sinceStoryLineMs }: PlaybackTimers): boolean =>
  watchedMs > SPEEDUP_AFTER_MS + MAX_SPEED_DOUBLINGS * SPEED_DOUBLING_MS && sinceStoryLineMs > REPETITIVE_AFTER_MS

/** Advances a run if it is playing, and stops it once there is nothing more to see or read. */
export const tickPlayback = <Run>(
  driver: PlaybackDriver<Run>,
  run: Playback<Run>,
  elapsedMs: number,
): Playback<Run> => {
  if (!run.playing) return run
  const next = advancePlayback<Run>(driver, run, elapsedMs)
  return run.readingLeftMs <= 0 && driver.isDone(next) ? stopPlayback<Run>(driver, next, true) : next
}
