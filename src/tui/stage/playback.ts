import type { KeyAction } from '../keymap.ts'

/**
 * The timers that control the speed of a playing run. They are reset whenever playback starts.
 *
 * `watchedMs` counts real milliseconds. The other timers count real milliseconds multiplied by the current speed-up: at
 * double speed, they count 200 in 100 ms. None of them measures simulated time.
 */
interface PlaybackTimers {
  /** Time since anything visible happened. Playback speeds up as it grows. */
  readonly quietMs: number
  /** Real time since playback was last started. Past `SPEEDUP_AFTER_MS`, playback gets faster as this grows. */
  readonly watchedMs: number
  /** How much longer the simulation waits, so that the learner can read the newest story line. */
  readonly readingLeftMs: number
  /**
   * Real time since the newest story line, counted only while messages are in flight. Past `REPETITIVE_AFTER_MS`, the
   * traffic counts as repetitive.
   */
  readonly sinceStoryLineMs: number
}

export type ActivePlayback<Run> = Run &
  PlaybackTimers & {
    readonly playing: true
    /** True for a moment after a lab's key has started playback, when a learner who presses space means "play". */
    readonly spaceKeepsPlaying: boolean
  }

export type PausedPlayback<Run> = Run & {
  readonly playing: false
  /**
   * True if the run ran out of things to show, and false if the learner paused it. Only an auto-paused run resumes when
   * the learner presses a key that the lab defines.
   */
  readonly autoPaused: boolean
}

/** A run with its playback state. `Run` is what is being played: a live simulation, or a position in a replay. */
export type Playback<Run> = ActivePlayback<Run> | PausedPlayback<Run>

/** How far a run should advance in one tick (one frame of the animation). */
export interface PlaybackTickOptions {
  /** The simulated time to cover, in microseconds. */
  readonly us: number
  /** Whether playback is hurrying through a period with nothing to see, and should halt at the next visible event. */
  readonly isFastForwarding: boolean
  /** The most story lines that a replay may add, at least 1. A live simulation has no such limit. */
  readonly maxStoryLines: number
}

/** What playback needs from a kind of run: a live simulation, or the replay of an exercise. */
export interface PlaybackDriver<Run> {
  /** Copies the run without the fields that `Playback` adds, so that no old timer or flag survives a start or pause. */
  withoutPlaybackState(run: Run): Run
  /** How many lines the story has. Playback pauses for reading when this grows. */
  storyLineCount(run: Run): number
  showsBackgroundTraffic(run: Run): boolean
  /** Simulated microseconds per real second, or 0 to adapt the pace so that each message is slow enough to follow. */
  fixedPaceUsPerS(run: Run): number
  /** The latencies of the visible messages in flight. */
  latenciesUs(run: Run): readonly number[]
  /** Advances the run by one tick. `isAtVisibleEvent` says that the run reached a new event that is shown. */
  advance(run: Run, options: PlaybackTickOptions): { readonly run: Run; readonly isAtVisibleEvent: boolean }
  /** Whether there is nothing more to see. */
  isDone(run: ActivePlayback<Run>): boolean
  /** Steps to the next or previous event that shows on the screen. The caller then pauses playback. */
  stepEvent(run: Run, direction: 1 | -1): Run
  /**
   * Steps to the next or previous story line, and the caller then pauses playback. If there is no such line, a driver
   * can return `run` itself to leave playback as it is.
   */
  stepStoryLine(run: Run, direction: 1 | -1): Run
}

const ZERO_TIMERS: PlaybackTimers = { quietMs: 0, watchedMs: 0, readingLeftMs: 0, sinceStoryLineMs: 0 }

/** Sets a run playing at its initial speed. */
export const startPlayback = <Run>(
  driver: PlaybackDriver<Run>,
  run: Run,
  spaceKeepsPlaying = false,
): ActivePlayback<Run> => ({
  ...driver.withoutPlaybackState(run),
  ...ZERO_TIMERS,
  spaceKeepsPlaying,
  playing: true,
})

export const pausePlayback = <Run>(driver: PlaybackDriver<Run>, run: Run): PausedPlayback<Run> => ({
  ...driver.withoutPlaybackState(run),
  playing: false,
  autoPaused: false,
})

/**
 * Applies a playback key, or returns null for any other key. Space plays or pauses. Left and right move by
 * one visible event, and up and down by one story line. Moving pauses playback.
 */
export const applyPlaybackAction = <Run>(
  driver: PlaybackDriver<Run>,
  playback: Playback<Run>,
  action: KeyAction | undefined,
): Playback<Run> | null => {
  if (action === 'toggle-playback')
    return !playback.playing || playback.spaceKeepsPlaying
      ? startPlayback<Run>(driver, playback)
      : pausePlayback<Run>(driver, playback)
  if (action === 'left' || action === 'right')
    return pausePlayback(driver, driver.stepEvent(playback, action === 'left' ? -1 : 1))
  if (action !== 'up' && action !== 'down') return null
  const next = driver.stepStoryLine(playback, action === 'up' ? -1 : 1)
  return next === playback ? playback : pausePlayback(driver, next)
}

/** The real seconds that a message should take to cross the screen, whatever its simulated latency. */
const MESSAGE_TRAVEL_S = 0.7
/**
 * The pace at the start of a period in which nothing visible happens, in simulated µs per real second. The pace then
 * doubles with every 500 ms of playback, up to 64 times this value.
 */
const QUIET_US_PER_S = 400_000
/**
 * After this much playback without a new story line, the messages in flight no longer slow playback below real time.
 * The limit is long enough to follow one request from a client through the servers and back.
 */
const REPETITIVE_AFTER_MS = 3000
const REAL_TIME_US_PER_S = 1_000_000
/** The lowest latency that sets the pace, so that a nearly instant message does not bring playback to a halt. */
const MIN_PACED_LATENCY_US = 200

/**
 * The driver's fixed pace, if it has one. Otherwise the fastest visible message takes `MESSAGE_TRAVEL_S`, but
 * repetitive traffic plays at least in real time. Null if there is no fixed pace and no visible message.
 */
const paceUsPerS = <Run>(driver: PlaybackDriver<Run>, run: ActivePlayback<Run>): number | null => {
  const fixed = driver.fixedPaceUsPerS(run)
  if (fixed > 0) return fixed
  const latencies = driver.latenciesUs(run)
  if (latencies.length === 0) return null
  const followablePace = Math.max(MIN_PACED_LATENCY_US, Math.min(...latencies)) / MESSAGE_TRAVEL_S
  // Background traffic never adds story lines. It is not hurried, because the learner has asked to see it.
  const isRepetitive = run.sinceStoryLineMs > REPETITIVE_AFTER_MS && !driver.showsBackgroundTraffic(run)
  return isRepetitive ? Math.max(followablePace, REAL_TIME_US_PER_S) : followablePace
}

const advanceAtPace = <Run>(
  driver: PlaybackDriver<Run>,
  run: ActivePlayback<Run>,
  realMs: number,
  speedup: number,
): ActivePlayback<Run> => {
  const elapsedMs = realMs * speedup
  const maxStoryLines = Math.floor(speedup)
  const pace = paceUsPerS(driver, run)
  if (pace !== null) {
    const us = Math.max(1, Math.round((pace * elapsedMs) / 1000))
    const next = driver.advance(run, { us, isFastForwarding: false, maxStoryLines })
    return { ...run, ...next.run, quietMs: 0, sinceStoryLineMs: run.sinceStoryLineMs + elapsedMs }
  }
  const us = Math.round((QUIET_US_PER_S * 2 ** Math.min(6, run.quietMs / 500) * elapsedMs) / 1000)
  const next = driver.advance(run, { us, isFastForwarding: true, maxStoryLines })
  return { ...run, ...next.run, quietMs: next.isAtVisibleEvent ? 0 : run.quietMs + elapsedMs }
}

/** How long playback waits, at its initial speed, for the learner to read a new story line. */
const READING_MS = 900
/** How long `spaceKeepsPlaying` stays true. */
const SPACE_KEEPS_PLAYING_MS = 1500
/** After playing for this long without a key press, a run starts to double its speed every `SPEED_DOUBLING_MS`. */
const SPEEDUP_AFTER_MS = 6000
const SPEED_DOUBLING_MS = 1000
/**
 * The most times that the automatic speed-up doubles the initial speed. This is enough to play the thousand calls of
 * the lesson on latency in about fifteen seconds.
 */
const MAX_SPEED_DOUBLINGS = 10
/**
 * Replaces `MAX_SPEED_DOUBLINGS` while background traffic is shown. Heartbeats go on for ever, so top speed would reach
 * no end, and only make them too fast to follow.
 */
const MAX_SPEED_DOUBLINGS_WITH_BACKGROUND_TRAFFIC = 4

/**
 * Advances a playing run by `elapsedMs` of real time, and leaves it playing even if nothing is left to show. Unless the
 * driver sets a fixed pace, playback waits `READING_MS` after each new story line, and hurries while there is nothing
 * to see.
 */
export const tickPlaybackWithoutAutoPause = <Run>(
  driver: PlaybackDriver<Run>,
  run: ActivePlayback<Run>,
  elapsedMs: number,
): ActivePlayback<Run> => {
  const watchedMs = run.watchedMs + elapsedMs
  const spaceKeepsPlaying = run.spaceKeepsPlaying && watchedMs <= SPACE_KEEPS_PLAYING_MS
  const maxDoublings = driver.showsBackgroundTraffic(run)
    ? MAX_SPEED_DOUBLINGS_WITH_BACKGROUND_TRAFFIC
    : MAX_SPEED_DOUBLINGS
  const speedup = 2 ** Math.min(maxDoublings, Math.max(0, (watchedMs - SPEEDUP_AFTER_MS) / SPEED_DOUBLING_MS))
  if (run.readingLeftMs > 0)
    return { ...run, watchedMs, spaceKeepsPlaying, readingLeftMs: run.readingLeftMs - elapsedMs * speedup }
  const next = { ...advanceAtPace(driver, run, elapsedMs, speedup), watchedMs, spaceKeepsPlaying }
  const hasNewStoryLine = driver.storyLineCount(next) > driver.storyLineCount(run) && driver.fixedPaceUsPerS(run) === 0
  return hasNewStoryLine ? { ...next, readingLeftMs: READING_MS, sinceStoryLineMs: 0 } : { ...next, readingLeftMs: 0 }
}

/** Whether playback is at top speed, and has shown messages for `REPETITIVE_AFTER_MS` without a new story line. */
export const hasPlaybackBecomeRepetitive = ({ watchedMs, sinceStoryLineMs }: PlaybackTimers): boolean =>
  watchedMs > SPEEDUP_AFTER_MS + MAX_SPEED_DOUBLINGS * SPEED_DOUBLING_MS && sinceStoryLineMs > REPETITIVE_AFTER_MS

/** Advances a run if it is playing, and pauses it once there is nothing more to see or read. */
export const tickPlayback = <Run>(
  driver: PlaybackDriver<Run>,
  run: Playback<Run>,
  elapsedMs: number,
): Playback<Run> => {
  if (!run.playing) return run
  const next = tickPlaybackWithoutAutoPause<Run>(driver, run, elapsedMs)
  return run.readingLeftMs <= 0 && driver.isDone(next)
    ? { ...pausePlayback<Run>(driver, next), autoPaused: true }
    : next
}
