import type { Replay } from '../../exercise/judge/verdict.ts'
import type { ClusterState, RecordedEnvelope, ReplayStep } from '../../exercise/run/recording.ts'
import { memoizeLast } from '../memoize-last.ts'
import { type Playback, type PlaybackDriver, startPlayback, stopPlayback } from '../stage/playback.ts'

/** A position in a recorded run. The run is a list of steps: events that the story can tell in a sentence each. */
export interface ReplayCursor {
  readonly replay: Replay
  /** The index of the latest step that has happened, shown or not. Several steps can have the same time. */
  readonly step: number
  readonly nowUs: number
  /** Whether the story is folded to a summary: minor steps are hidden, and one sentence may sum up many steps. */
  readonly isFolded: boolean
  /** Whether the last move was backwards. A screen reader reads only new lines, so it must then be told the step. */
  readonly hasSteppedBack: boolean
}

/** Playback skips the middle of a long stretch without steps, and plays only this much at each end. */
const IDLE_EDGE_US = 1e6

/** The indexes of the steps that the story shows: all, unless it is folded. The cursor stops only at these. */
export const visibleStepsOf = memoizeLast(({ steps }: Replay, isFolded: boolean): readonly number[] =>
  steps.flatMap(({ foldedText }, index) => (isFolded && foldedText === null ? [] : index)),
)

/** The cursor's position among the steps that the story shows, counting from 0. */
export const cursorPositionOf = ({ replay, isFolded, step }: ReplayCursor): number =>
  visibleStepsOf(replay, isFolded).findLastIndex(stepIndex => stepIndex <= step)

/** The latest step up to the cursor that the story shows and that passes `test`. */
export const latestVisibleStep = (
  cursor: ReplayCursor,
  test: (step: ReplayStep) => boolean = () => true,
): ReplayStep | undefined => {
  const { replay, isFolded } = cursor
  return replay.steps[
    visibleStepsOf(replay, isFolded).findLast(
      stepIndex => stepIndex <= cursor.step && test(replay.steps[stepIndex]!),
    ) ?? -1
  ]
}

export const isAtReplayEnd = ({ replay, step }: ReplayCursor): boolean => step >= replay.steps.length - 1

/** The messages on their way at the cursor's time, except lost ones. Folding also hides background traffic. */
export const envelopesInFlight = ({ replay, nowUs, isFolded }: ReplayCursor): readonly RecordedEnvelope[] =>
  replay.envelopes.filter(
    ({ sentUs, arrivesUs, isBackground }) => sentUs <= nowUs && nowUs < (arrivesUs ?? 0) && !(isFolded && isBackground),
  )

/**
 * The cluster's state after the replay's step with this index, at `nowUs` (default: the step's time). Not every change
 * is a step, so the time matters too. Later steps have no effect, even if they happen at the same time.
 */
export const clusterStateAt = (replay: Replay, step: number, nowUs = replay.steps[step]?.atUs ?? 0): ClusterState =>
  replay.clusterStates.findLast(({ atUs, stepCount }) => atUs <= nowUs && stepCount <= step + 1)!

const cursorAt = (replay: Replay, isFolded: boolean, position: number, hasSteppedBack = false): ReplayCursor => {
  const visibleSteps = visibleStepsOf(replay, isFolded)
  const step = visibleSteps[Math.max(0, Math.min(position, visibleSteps.length - 1))] ?? 0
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
    // Limit how many story lines one tick adds, so that the learner can see the code of each. The limit is one at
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

/** Plays from the last step at or before `step` that the story shows. Pass `Infinity` to stop at the end. */
export const playReplayFrom = (replay: Replay, step: number, isFolded: boolean): Playback<ReplayCursor> => {
  const position = visibleStepsOf(replay, isFolded).findLastIndex(stepIndex => stepIndex <= step)
  const cursor = cursorAt(replay, isFolded, position)
  return isAtReplayEnd(cursor) ? stopPlayback(replayDriver, cursor) : startPlayback(replayDriver, cursor)
}
