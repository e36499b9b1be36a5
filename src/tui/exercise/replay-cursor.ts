import type { Replay } from '../../exercise/judge/verdict.ts'
import type { ClusterState, RecordedEnvelope, ReplayStep } from '../../exercise/run/recording.ts'
import { memoizeLast } from '../memoize-last.ts'
import { type Playback, type PlaybackDriver, startPlayback, stopPlayback } from '../stage/playback.ts'

/** A position in a recorded run. */
export interface ReplayCursor {
  readonly replay: Replay
  /**
   * The index of the latest step that has happened, whether or not it is shown. Several steps can have the same time.
   */
  readonly step: number
  readonly nowUs: number
  /** Whether the story is folded (condensed): minor steps are hidden, and one sentence may sum up many steps. */
  readonly isFolded: boolean
  /**
   * Whether the cursor got here by stepping backwards. That adds no story line for a screen reader to read out, so the
   * current step is announced separately.
   */
  readonly hasSteppedBack: boolean
}

/** Playback skips the middle of a long stretch without steps, and plays only this much at each end. */
const IDLE_EDGE_US = 1e6

/**
 * The indexes of the steps that the story shows, which are where the cursor can stop. The folded (condensed) story
 * shows only the steps that have a `foldedText`.
 */
export const visibleStepsOf = memoizeLast(({ steps }: Replay, isFolded: boolean): readonly number[] =>
  steps.flatMap(({ foldedText }, index) => (isFolded && foldedText === null ? [] : index)),
)

/** The cursor's position as an index into `visibleStepsOf`. */
export const cursorPositionOf = ({ replay, isFolded, step }: ReplayCursor): number =>
  visibleStepsOf(replay, isFolded).findLastIndex(stop => stop <= step)

/** The latest step up to the cursor that passes `test`, ignoring the steps that the folded (condensed) story hides. */
export const latestVisibleStep = (
  cursor: ReplayCursor,
  test: (step: ReplayStep) => boolean = () => true,
): ReplayStep | undefined => {
  const { replay, isFolded } = cursor
  return replay.steps[
    visibleStepsOf(replay, isFolded).findLast(stop => stop <= cursor.step && test(replay.steps[stop]!)) ?? -1
  ]
}

export const isAtReplayEnd = ({ replay, step }: ReplayCursor): boolean => step >= replay.steps.length - 1

/**
 * The messages that are on their way at the cursor's time, without the lost ones. The folded (condensed) story also
 * leaves out background traffic.
 */
export const envelopesInFlight = ({ replay, nowUs, isFolded }: ReplayCursor): readonly RecordedEnvelope[] =>
  replay.envelopes.filter(
    ({ sentUs, arrivesUs, isBackground }) => sentUs <= nowUs && nowUs < (arrivesUs ?? 0) && !(isFolded && isBackground),
  )

/**
 * The state of the cluster at `nowUs`, which defaults to the time of `step`. The time matters because the state can
 * also change between steps. The effects of later steps are excluded, even if they happen at the same time.
 */
export const clusterStateAt = (replay: Replay, step: number, nowUs = replay.steps[step]?.atUs ?? 0): ClusterState =>
  replay.clusterStates.findLast(({ atUs, stepCount }) => atUs <= nowUs && stepCount <= step + 1)!

const cursorAt = (replay: Replay, isFolded: boolean, position: number, hasSteppedBack = false): ReplayCursor => {
  const stops = visibleStepsOf(replay, isFolded)
  const step = stops[Math.max(0, Math.min(position, stops.length - 1))] ?? 0
  return { replay, step, nowUs: replay.steps[step]?.atUs ?? 0, isFolded, hasSteppedBack }
}

const toStep = (cursor: ReplayCursor, direction: 1 | -1): ReplayCursor =>
  cursorAt(cursor.replay, cursor.isFolded, cursorPositionOf(cursor) + direction, direction < 0)

/** Lets the shared playback code play and step through an exercise's recorded run. */
export const replayDriver: PlaybackDriver<ReplayCursor> = {
  withoutPlaybackState: ({ replay, step, nowUs, isFolded, hasSteppedBack }) => ({
    replay,
    step,
    nowUs,
    isFolded,
    hasSteppedBack,
  }),
  storyLineCount: cursor => cursorPositionOf(cursor) + 1,
  showsBackgroundTraffic: () => false,
  fixedPaceUsPerS: () => 0,
  latenciesUs: cursor => envelopesInFlight(cursor).map(({ sentUs, arrivesUs }) => (arrivesUs ?? sentUs) - sentUs),
  advance: (cursor, { us, speedup }) => {
    const { replay, nowUs, isFolded } = cursor
    const position = cursorPositionOf(cursor)
    const at = (offset: number): ReplayCursor => cursorAt(replay, isFolded, position + offset)
    const isIdle = nowUs - at(0).nowUs >= IDLE_EDGE_US
    const targetUs = Math.max(nowUs + us, isIdle ? at(1).nowUs - IDLE_EDGE_US : 0)
    // Limit the visible steps per tick, so that the learner can see each step's line of code. The limit is one step at
    // first, and grows as playback speeds up.
    const limit = at(Math.floor(speedup))
    const run =
      limit.nowUs <= targetUs
        ? limit
        : { ...limit, step: replay.steps.findLastIndex(({ atUs }) => atUs <= targetUs), nowUs: targetUs }
    return { run, isAtVisibleEvent: cursorPositionOf(run) > position }
  },
  isDone: isAtReplayEnd,
  stepEvent: toStep,
  stepStoryLine: toStep,
}

/** Plays from `step`, or from the last visible step before it. `Infinity` gives the end, where playback is stopped. */
export const playReplayFrom = (replay: Replay, step: number, isFolded: boolean): Playback<ReplayCursor> => {
  const position = visibleStepsOf(replay, isFolded).findLastIndex(stop => stop <= step)
  const cursor = cursorAt(replay, isFolded, position)
  return isAtReplayEnd(cursor) ? stopPlayback(replayDriver, cursor) : startPlayback(replayDriver, cursor)
}
