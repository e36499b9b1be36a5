import type { JudgedRecording } from '../../exercise/judge/verdict.ts'
import type { RecordedClusterState, RecordedPacketFlight, ReplayStep } from '../../exercise/run/recording.ts'
import { memoizeLast } from '../memoize-last.ts'
import {
  type Playback,
  type PlaybackDriver,
  type PlaybackTickOptions,
  pausePlayback,
  startPlayback,
} from '../stage/playback.ts'

/**
 * A position in a replay, with the flags that affect how the story up to that position is told. A replay is the judge's
 * recording of one run. It is a list of steps, each of which is an event with one sentence in the story.
 */
export interface ReplayCursor {
  readonly replay: JudgedRecording
  /**
   * The index of the latest step that has happened, even if the story hides that step. Several steps can have the same
   * time.
   */
  readonly step: number
  readonly nowUs: number
  /** Whether the story is shortened to its summary: minor steps are hidden, and one sentence may sum up many steps. */
  readonly showsSummary: boolean
  /**
   * Whether the last move was backwards. A screen reader reads only new lines, and a step back adds none, so the story
   * then has to announce the current step.
   */
  readonly hasSteppedBack: boolean
}

/**
 * When two steps of the story are far apart, playback skips the middle of the gap. It plays only this much simulated
 * time after the first step, and as much before the second.
 */
const GAP_MARGIN_US = 1e6

/**
 * A step is visible unless the summary hides it. The story shows only visible steps, and the cursor stops only there.
 */
export const visibleStepIndexesOf = memoizeLast(
  ({ steps }: JudgedRecording, showsSummary: boolean): readonly number[] =>
    steps.flatMap(({ summaryText }, index) => (showsSummary && summaryText === null ? [] : index)),
)

/** The cursor's index into `visibleStepIndexesOf`, or -1 before the first visible step. */
export const positionAmongVisibleSteps = ({ replay, showsSummary, step }: ReplayCursor): number =>
  visibleStepIndexesOf(replay, showsSummary).findLastIndex(stepIndex => stepIndex <= step)

/**
 * Finds the latest step, at or before the cursor, that passes `test`. While the story is shortened to its summary,
 * steps that the summary omits are skipped.
 */
export const latestVisibleStep = (
  cursor: ReplayCursor,
  test: (step: ReplayStep) => boolean = () => true,
): ReplayStep | undefined => {
  const { replay, showsSummary } = cursor
  return replay.steps[
    visibleStepIndexesOf(replay, showsSummary).findLast(
      stepIndex => stepIndex <= cursor.step && test(replay.steps[stepIndex]!),
    ) ?? -1
  ]
}

export const isAtReplayEnd = ({ replay, step }: ReplayCursor): boolean => step >= replay.steps.length - 1

/**
 * The packets in flight at the cursor's time. Lost packets are left out. While the story is shortened to its summary,
 * so are those that the summary omits, such as heartbeats.
 */
export const visiblePacketsInFlight = ({
  replay,
  nowUs,
  showsSummary,
}: ReplayCursor): readonly RecordedPacketFlight[] =>
  replay.packetFlights.filter(({ sentUs, arrivesUs, isHiddenInSummary }) => {
    const isLost = arrivesUs === null
    return !isLost && sentUs <= nowUs && nowUs < arrivesUs && !(showsSummary && isHiddenInSummary)
  })

/**
 * Returns the cluster's state at the time `nowUs`, when the replay has been played up to and including index `step`.
 */
export const clusterStateAt = (
  replay: JudgedRecording,
  step: number,
  nowUs = replay.steps[step]?.atUs ?? 0,
): RecordedClusterState => {
  const stepsPlayed = step + 1
  // Check `stepCount` (the number of steps before a state) as well as the time, because several steps can have the same
  // time.
  return replay.clusterStates.findLast(({ atUs, stepCount }) => atUs <= nowUs && stepCount <= stepsPlayed)!
}

const cursorAt = (
  replay: JudgedRecording,
  showsSummary: boolean,
  position: number,
  hasSteppedBack = false,
): ReplayCursor => {
  const stepIndexes = visibleStepIndexesOf(replay, showsSummary)
  const step = stepIndexes[Math.max(0, Math.min(position, stepIndexes.length - 1))] ?? 0
  return { replay, step, nowUs: replay.steps[step]?.atUs ?? 0, showsSummary, hasSteppedBack }
}

const moveByOneVisibleStep = (cursor: ReplayCursor, direction: 1 | -1): ReplayCursor =>
  cursorAt(cursor.replay, cursor.showsSummary, positionAmongVisibleSteps(cursor) + direction, direction < 0)

/**
 * Advances the cursor by about `simulatedUs`, for one tick of playback. Skips most of any long idle period, and stops
 * early after `maxStoryLines` lines of the story.
 */
const advanceCursor = (cursor: ReplayCursor, { simulatedUs, maxStoryLines }: PlaybackTickOptions): ReplayCursor => {
  const { replay, nowUs, showsSummary } = cursor
  const position = positionAmongVisibleSteps(cursor)
  const gapStartUs = cursorAt(replay, showsSummary, position).nowUs
  const gapEndUs = cursorAt(replay, showsSummary, position + 1).nowUs
  const skipsMiddleOfGap = nowUs - gapStartUs >= GAP_MARGIN_US
  const targetUs = Math.max(nowUs + simulatedUs, skipsMiddleOfGap ? gapEndUs - GAP_MARGIN_US : 0)
  // Limit how far one tick can advance, so that the learner can follow their code as it runs.
  const furthest = cursorAt(replay, showsSummary, position + maxStoryLines)
  if (furthest.nowUs <= targetUs) return furthest
  return { ...furthest, step: replay.steps.findLastIndex(({ atUs }) => atUs <= targetUs), nowUs: targetUs }
}

const NO_FIXED_PACE = 0

/** Adapts an exercise's replay to the shared playback controls: play, pause and step. */
export const replayPlaybackDriver: PlaybackDriver<ReplayCursor> = {
  // Keep only the fields of `ReplayCursor`, and drop the fields that `Playback` adds, such as `playing`.
  withoutPlaybackState: ({ replay, step, nowUs, showsSummary, hasSteppedBack }) => ({
    replay,
    step,
    nowUs,
    showsSummary,
    hasSteppedBack,
  }),
  storyLineCount: cursor => positionAmongVisibleSteps(cursor) + 1,
  // Playback uses this flag only to slow down, which replays do not need.
  showsBackgroundTraffic: () => false,
  // Let playback choose its own pace from `latenciesUs`, so that each packet is slow enough to follow.
  fixedPaceUsPerS: () => NO_FIXED_PACE,
  latenciesUs: cursor => visiblePacketsInFlight(cursor).map(({ sentUs, arrivesUs }) => (arrivesUs ?? sentUs) - sentUs),
  advance: (cursor, options) => {
    const next = advanceCursor(cursor, options)
    return { run: next, isAtVisibleEvent: positionAmongVisibleSteps(next) > positionAmongVisibleSteps(cursor) }
  },
  shouldAutoPause: isAtReplayEnd,
  // Both kinds of stepping are the same here, because each visible event of a replay has its own story line.
  stepEvent: moveByOneVisibleStep,
  stepStoryLine: moveByOneVisibleStep,
}

/** Starts playback at the last visible step at or before `step`. At the end of the replay, it stays paused. */
export const playReplayFrom = (
  replay: JudgedRecording,
  step: number,
  showsSummary: boolean,
): Playback<ReplayCursor> => {
  const position = visibleStepIndexesOf(replay, showsSummary).findLastIndex(stepIndex => stepIndex <= step)
  const cursor = cursorAt(replay, showsSummary, position)
  return isAtReplayEnd(cursor)
    ? pausePlayback(replayPlaybackDriver, cursor)
    : startPlayback(replayPlaybackDriver, cursor)
}

/** Playback that is paused at the replay's last step. `showsSummary` shortens the story to its main steps. */
export const playbackAtReplayEnd = (replay: JudgedRecording, showsSummary: boolean): Playback<ReplayCursor> => {
  const lastPosition = visibleStepIndexesOf(replay, showsSummary).length - 1
  return pausePlayback(replayPlaybackDriver, cursorAt(replay, showsSummary, lastPosition))
}
