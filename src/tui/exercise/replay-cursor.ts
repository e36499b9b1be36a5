import type { JudgedRecording } from '../../exercise/judge/verdict.ts'
import type { RecordedClusterState, RecordedPacketFlight, ReplayStep } from '../../exercise/run/recording.ts'
import { memoizeLast } from '../memoize-last.ts'
import { type Playback, type PlaybackDriver, pausePlayback, startPlayback } from '../stage/playback.ts'

/**
 * A position in a `JudgedRecording`, with the flags that affect how the story up to that position is told. A replay is
 * a list of steps, each of which is an event with one sentence in the story.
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
 * Playback skips the middle of a long stretch in which the story has no events, and plays only this much simulated time
 * at each end.
 */
const IDLE_EDGE_US = 1e6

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

/** Finds the latest visible step, at or before the cursor, that passes `test`. */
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

/** The messages in flight at the cursor's time, except those that are lost or currently hidden. */
export const recordedMessagesInFlight = ({
  replay,
  nowUs,
  showsSummary,
}: ReplayCursor): readonly RecordedPacketFlight[] =>
  replay.messages.filter(
    ({ sentUs, arrivesUs, isHiddenInSummary }) =>
      sentUs <= nowUs && nowUs < (arrivesUs ?? 0) && !(showsSummary && isHiddenInSummary),
  )

/**
 * The cluster's latest state up to `nowUs`, ignoring the replay's steps after index `step`. Both limits matter: the
 * state can change between two steps, and several steps can have the same time.
 */
export const clusterStateAt = (
  replay: JudgedRecording,
  step: number,
  nowUs = replay.steps[step]?.atUs ?? 0,
): RecordedClusterState =>
  replay.clusterStates.findLast(({ atUs, stepCount }) => atUs <= nowUs && stepCount <= step + 1)!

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

const toStep = (cursor: ReplayCursor, direction: 1 | -1): ReplayCursor =>
  cursorAt(cursor.replay, cursor.showsSummary, positionAmongVisibleSteps(cursor) + direction, direction < 0)

/** Lets the stage's playback controls move through an exercise's replay. */
export const replayPlaybackDriver: PlaybackDriver<ReplayCursor> = {
  withoutPlaybackState: ({ replay, step, nowUs, showsSummary, hasSteppedBack }) => ({
    replay,
    step,
    nowUs,
    showsSummary,
    hasSteppedBack,
  }),
  storyLineCount: cursor => positionAmongVisibleSteps(cursor) + 1,
  showsBackgroundTraffic: () => false,
  fixedPaceUsPerS: () => 0,
  latenciesUs: cursor =>
    recordedMessagesInFlight(cursor).map(({ sentUs, arrivesUs }) => (arrivesUs ?? sentUs) - sentUs),
  advance: (cursor, { us, maxStoryLines }) => {
    const { replay, nowUs, showsSummary } = cursor
    const position = positionAmongVisibleSteps(cursor)
    const at = (offset: number): ReplayCursor => cursorAt(replay, showsSummary, position + offset)
    const isIdle = nowUs - at(0).nowUs >= IDLE_EDGE_US
    const targetUs = Math.max(nowUs + us, isIdle ? at(1).nowUs - IDLE_EDGE_US : 0)
    // One call adds at most `maxStoryLines` to the story, so that the code panel has time to show each one's source.
    const limit = at(maxStoryLines)
    const run =
      limit.nowUs <= targetUs
        ? limit
        : { ...limit, step: replay.steps.findLastIndex(({ atUs }) => atUs <= targetUs), nowUs: targetUs }
    return { run, isAtVisibleEvent: positionAmongVisibleSteps(run) > position }
  },
  isDone: isAtReplayEnd,
  stepEvent: toStep,
  stepStoryLine: toStep,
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

export const playbackAtReplayEnd = (replay: JudgedRecording, showsSummary: boolean): Playback<ReplayCursor> =>
  playReplayFrom(replay, replay.steps.length - 1, showsSummary)
