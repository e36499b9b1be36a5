import type { TraceEvent } from '../../kernel/trace.ts'
import { addCommand } from '../run/run-commands.ts'
import { copyRun, type RunState } from '../run/run-state.ts'
import { advanceRun, advanceRunClock, isAnythingDue } from '../run/scheduler.ts'
import type { IssuedCommand } from './undo-stack.ts'

/** The state of a run at one moment, and the last command that the learner had issued by then. */
interface Snapshot {
  readonly run: RunState
  readonly lastIssued: IssuedCommand | null
}

/**
 * A run that can be rewound. It is itself the snapshot at the playback position, the point up to which the run has been
 * played. Immutable: `seekRecording` returns a new recording, and copies the run state once per seek rather than once
 * per event.
 */
export interface RunRecording extends Snapshot {
  /** The events just before the playback position, oldest first; at most `MAX_EVENTS` of them. */
  readonly events: readonly TraceEvent[]
  /**
   * Snapshots taken at regular event counts, both before and after the playback position. Rewinding replays the run
   * from one of them.
   */
  readonly snapshots: readonly Snapshot[]
}

/**
 * Limits on the length of `RunRecording.events`. The maximum bounds memory use. A rewind discards the events after the
 * new position, and replays earlier ones if fewer than the minimum would remain.
 */
const MAX_EVENTS = 4096
const MIN_EVENTS = 256
/** The number of events between snapshots near the playback position. It is small, so that stepping back is cheap. */
const DENSE_SNAPSHOT_SPACING = 64
/** Snapshots are kept dense within this many events of the playback position, and sparse elsewhere. */
const DENSE_SNAPSHOT_RANGE = 1024
const MAX_SPARSE_SNAPSHOTS = 64

/** Starts a recording from the initial state of a run, before its first event. */
export const startRunRecording = (run: RunState): RunRecording => {
  const start = { run, lastIssued: null }
  return { ...start, events: [], snapshots: [start] }
}

const eventCountOf = ({ run }: Snapshot): number => run.world.nextIndex

const latest = (snapshots: readonly Snapshot[]): Snapshot =>
  snapshots.reduce((best, snapshot) => (eventCountOf(snapshot) >= eventCountOf(best) ? snapshot : best))

/**
 * The number of events between snapshots outside `DENSE_SNAPSHOT_RANGE`. It grows with the run, so that the number of
 * snapshots stays bounded.
 */
const sparseSnapshotSpacing = (events: number): number => {
  let distance = DENSE_SNAPSHOT_SPACING
  while (events / distance > MAX_SPARSE_SNAPSHOTS) distance *= 2
  return distance
}

const thinSnapshots = (snapshots: readonly Snapshot[], playbackIndex: number): readonly Snapshot[] => {
  const distance = sparseSnapshotSpacing(eventCountOf(latest(snapshots)))
  return snapshots.filter(
    snapshot =>
      eventCountOf(snapshot) % distance === 0 ||
      Math.abs(eventCountOf(snapshot) - playbackIndex) < DENSE_SNAPSHOT_RANGE,
  )
}

/**
 * Whether a run with these commands passes through the snapshot. That requires the snapshot to contain all the commands
 * issued before it was taken, and no others. An undo or a new command can invalidate later snapshots.
 */
const agreesWithCommands = (commands: readonly IssuedCommand[], { run, lastIssued }: Snapshot): boolean => {
  if (lastIssued !== null && commands[lastIssued.number - 1] !== lastIssued) return false
  const next = commands[lastIssued?.number ?? 0]
  return next === undefined || (next.atIndex >= run.world.nextIndex && next.atUs >= run.world.nowUs)
}

/**
 * Chooses where the replay for a seek starts: at the latest snapshot before the target that agrees with `commands`. The
 * current playback position counts as a snapshot. The recording must end up with `MIN_EVENTS` recent events, so if it
 * holds too few from before that snapshot, the replay starts earlier and regenerates them.
 */
const findReplayStart = (
  recording: RunRecording,
  commands: readonly IssuedCommand[],
  isBeforeTarget: (snapshot: Snapshot) => boolean,
): RunRecording => {
  const snapshots = recording.snapshots.filter(snapshot => agreesWithCommands(commands, snapshot))
  const candidates = agreesWithCommands(commands, recording) ? [...snapshots, recording] : snapshots
  // The first snapshot is the start of the run, so it always qualifies.
  const start = latest(candidates.filter((snapshot, i) => i === 0 || isBeforeTarget(snapshot)))
  if (start === recording) return { ...recording, snapshots }
  const index = eventCountOf(start)
  const events = recording.events.filter(event => event.index < index)
  const hasEnoughEvents =
    events.length >= Math.min(MIN_EVENTS, index) && (index === 0 || events.at(-1)?.index === index - 1)
  if (hasEnoughEvents) return { ...start, events, snapshots }
  const earlier = snapshots.filter((snapshot, i) => i === 0 || eventCountOf(snapshot) <= index - MIN_EVENTS)
  return { ...latest(earlier), events: [], snapshots }
}

/**
 * Where a seek stops: at the time `us`, after `index` events in all, or when `shouldStop` returns true, whichever comes
 * first. With `us: Infinity`, it also stops when no events are left.
 */
export interface SeekTarget {
  readonly us: number
  readonly index?: number
  shouldStop?(run: RunState): boolean
}

/**
 * Returns the recording with its playback position moved forwards or backwards to the target. `commands` are all that
 * the learner has issued and not undone. Each is added to the run at the event index where it was issued.
 */
export const seekRecording = (
  recording: RunRecording,
  commands: readonly IssuedCommand[],
  { index = Number.POSITIVE_INFINITY, shouldStop = () => false, ...target }: SeekTarget,
): RunRecording => {
  const us = Math.max(0, target.us)
  const isBeforeTarget = (snapshot: Snapshot): boolean =>
    snapshot.run.world.nowUs <= us && eventCountOf(snapshot) <= index
  const start = findReplayStart(recording, commands, isBeforeTarget)
  const events = [...start.events]
  const snapshots = [...start.snapshots]
  const untilUs = Math.min(us, start.run.setup.untilUs ?? us)
  let { lastIssued } = start
  // During playback, most frames fall between two events. Only the time changes then, so a shallow copy is enough.
  const onlyTimeChanges = commands[lastIssued?.number ?? 0] === undefined && !isAnythingDue(start.run, untilUs)
  const run = onlyTimeChanges ? { ...start.run, world: { ...start.run.world } } : copyRun(start.run)
  while (run.world.nextIndex < index && !shouldStop(run)) {
    const next = commands[lastIssued?.number ?? 0]
    if (next !== undefined && next.atIndex === run.world.nextIndex && next.atUs <= untilUs) {
      addCommand(run, next.command)
      lastIssued = next
    }
    const event = advanceRun(run, untilUs)
    if (event === undefined) {
      if (us !== Number.POSITIVE_INFINITY) advanceRunClock(run, untilUs)
      break
    }
    if (event === null) continue
    events.push(event)
    const eventCount = run.world.nextIndex
    // Snapshots are sparse, because copying a large run takes longer than replaying its events. They are dense only
    // just before a target `index`. A seek to a time cannot tell how many events remain.
    const spacing =
      index - eventCount < DENSE_SNAPSHOT_RANGE ? DENSE_SNAPSHOT_SPACING : sparseSnapshotSpacing(eventCount)
    if (eventCount % spacing === 0 && !snapshots.some(snapshot => eventCountOf(snapshot) === eventCount))
      snapshots.push({ run: copyRun(run), lastIssued })
  }
  return {
    run,
    lastIssued,
    events: events.slice(-MAX_EVENTS),
    snapshots: thinSnapshots(snapshots, run.world.nextIndex),
  }
}
