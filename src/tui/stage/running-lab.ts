import { isOpen, type Operation } from '../../kernel/operation.ts'
import type { TraceEvent } from '../../kernel/trace.ts'
import type { KnobSettings, Lab } from '../../lab/definition/lab.ts'
import type { ScheduledCommand } from '../../lab/language/command.ts'
import type { RunInputs } from '../../lab/run/run-state.ts'
import type { RunView } from '../../lab/run/run-view.ts'
import { Session } from '../../lab/session/session.ts'
import { isBackgroundTraffic, isVisibleEvent } from '../../lab/story/background-traffic.ts'
import type { StoryLine } from '../../lab/story/story.ts'
import { areShallowEqual } from '../memoize-last.ts'
import {
  advancePlayback,
  type Playback,
  type PlaybackDriver,
  type PlayingRun,
  type StoppedRun,
  seemsToLoopForever,
  startPlayback,
  stopPlayback,
  type TickBudget,
  tickPlayback,
} from './playback.ts'

/** A lab's run as the learner sees it, without its playback state. */
interface DisplayedRun {
  /**
   * The simulated time at which the learner starts watching, in microseconds. Everything before it is set-up, and is
   * left out of the story.
   */
  readonly fromUs: number
  readonly session: Session
  /**
   * The commands that are scheduled whenever the run starts or restarts, such as those with which a page demonstrates
   * something.
   */
  readonly script: readonly ScheduledCommand[]
  readonly showsBackgroundTraffic: boolean
  /**
   * The story as far as the learner has seen it. After a step back, it still includes the lines about later events,
   * which are dimmed.
   */
  readonly story: readonly StoryLine[]
}

/** A lab on the stage: a run with its playback state. */
export type RunningLab = Playback<DisplayedRun>

/**
 * The fields of a running lab that are needed to draw it. The timers that control playback speed are left out, because
 * they change with every tick.
 */
export type DrawableLab = Pick<RunningLab, 'session' | 'playing' | 'showsBackgroundTraffic' | 'story' | 'fromUs'>

const withoutPlaybackState = ({
  session,
  script,
  showsBackgroundTraffic,
  story,
  fromUs,
}: DisplayedRun): DisplayedRun => ({
  session,
  script,
  showsBackgroundTraffic,
  story,
  fromUs,
})

/** Starts a lab's playback. See `startPlayback` for `spaceKeepsPlaying`. */
export const playLab = (run: DisplayedRun, spaceKeepsPlaying = false): PlayingRun<DisplayedRun> =>
  startPlayback(labPlaybackDriver, run, spaceKeepsPlaying)

/**
 * Stops a lab's playback. `autoStopped` says that the run had nothing more to show. It then resumes when the learner
 * presses one of the lab's keys.
 */
export const stopLab = (run: DisplayedRun, autoStopped = false): StoppedRun<DisplayedRun> =>
  stopPlayback(labPlaybackDriver, run, autoStopped)

/** Stops a lab's playback. A lab that is already stopped keeps its `autoStopped` flag, which `stopLab` would clear. */
export const stopLabIfPlaying = (running: RunningLab): StoppedRun<DisplayedRun> =>
  running.playing ? stopLab(running) : running

/** Whether playback stopped by itself because there was nothing more to see, rather than by a key. */
export const isAutoStopped = (running: RunningLab): boolean => !running.playing && running.autoStopped

/**
 * The simulated time at which a lab opens for the learner, in microseconds. By then every machine has started and the
 * lab's set-up has settled.
 */
export const openingUs = (lab: Lab): number => lab.openAtMs * 1000

/** The part of the story after `fromUs`. */
const storySince = ({ story }: Session, fromUs: number): readonly StoryLine[] =>
  fromUs === 0 ? story : story.filter(({ atUs }) => atUs > fromUs)

/**
 * Opens a lab on the stage, stopped at the simulated time `fromUs`. `choice` gives the seed, the knob settings and the
 * commands to schedule. Every restart schedules those commands again.
 */
export const createRunningLab = (
  lab: Lab,
  choice: RunInputs = {},
  showsBackgroundTraffic = false,
  fromUs = openingUs(lab),
): RunningLab => openSession(Session.create(lab, choice), choice.commands ?? [], showsBackgroundTraffic, fromUs)

/**
 * Restarts the lab with these knob settings, stopped at `fromUs`. Settings of knobs without a keyboard key are ignored:
 * only a scripted command can have changed them, and it will do so again.
 */
export const restartLab = (
  { session, script, showsBackgroundTraffic, fromUs }: RunningLab,
  settings: KnobSettings,
): RunningLab => {
  const learnerSettings = session.lab.knobs.filter(({ key }) => key !== null).map(({ name }) => [name, settings[name]])
  return openSession(
    session.reset({ settings: Object.fromEntries(learnerSettings), commands: script }),
    script,
    showsBackgroundTraffic,
    fromUs,
  )
}

const openSession = (
  start: Session,
  script: RunningLab['script'],
  showsBackgroundTraffic: boolean,
  fromUs: number,
): RunningLab => {
  const session = start.advanceTo(fromUs)
  return stopLab({ session, script, showsBackgroundTraffic, fromUs, story: storySince(session, fromUs) })
}

/**
 * Replaces a run's session, for example after stepping or undoing. After a step back with the same commands, the longer
 * story is kept, so that the lines about later events stay visible.
 */
export const withSession = <Run extends DisplayedRun>(run: Run, session: Session): Run => {
  const story = storySince(session, run.fromUs)
  const isBefore = run.story.length > story.length && areShallowEqual(run.session.commands, session.commands)
  return { ...run, session, story: isBefore || areShallowEqual(run.story, story) ? run.story : story }
}

/** The maximum number of events in one tick, so that a busy lab never delays keyboard input. */
const MAX_EVENTS_PER_TICK = 400

/**
 * The fixed pace of a lab with a workload (clients that keep sending requests), in simulated microseconds per second of
 * the viewer's time, or 0 without one. Messages cannot set the pace there, because some are always in flight.
 */
const workloadPaceUsPerS = ({ lab, clients }: Session): number =>
  lab.workloads.some(load => load.clients.some(client => clients.includes(client))) ? lab.paceMsPerS * 1000 : 0

const latenciesUs = ({ session, showsBackgroundTraffic }: DisplayedRun): readonly number[] =>
  session.messagesInFlight.flatMap(({ message, arrivesUs }) =>
    arrivesUs === null || arrivesUs <= session.nowUs || (!showsBackgroundTraffic && isBackgroundTraffic(message.info))
      ? []
      : [arrivesUs - message.sentUs],
  )

/**
 * Playback stops by itself if no client is waiting for a reply and no visible event has happened for this much of the
 * viewer's time.
 */
const AUTO_STOP_MS = 2500

/**
 * How long playback goes on without a visible event if a scheduled command has yet to fire. This much of the viewer's
 * time covers about a minute of simulated time. A command whose trigger has not occurred by then is assumed to depend
 * on something that the learner does.
 */
const AUTO_STOP_WITH_PENDING_MS = 2 * AUTO_STOP_MS

/**
 * Whether nothing more will happen without the learner. Simulated time should then stop: otherwise cache entries and
 * the like would expire while the learner reads or thinks, and nobody needs to watch heartbeats.
 */
const shouldAutoStop = ({ session, quietMs }: PlayingRun<DisplayedRun>): boolean => {
  const waiting = session.commandLog.filter(({ state }) => state === 'waiting')
  // A script can press one of the lab's keys at a fixed time, and a key can have delayed commands. Play on until those
  // have fired, however long that takes.
  const timed = waiting.filter(({ command }) => command.when.type === 'at')
  if (timed.some(({ isScheduledByKeyPress, command }) => isScheduledByKeyPress || command.do.verb === 'key'))
    return false
  const isWaiting = waiting.length > 0
  // A paused client is waiting for the learner to resume it, not for a reply.
  const awaitsReply = (op: Operation): boolean => isOpen(op) && session.status(op.client) !== 'paused'
  return (
    session.isIdle ||
    (quietMs > (isWaiting ? AUTO_STOP_WITH_PENDING_MS : AUTO_STOP_MS) && !session.history.some(awaitsReply))
  )
}

/**
 * Whether the run has something to show even if the learner presses none of the lab's keys: a workload, a pending
 * request or a scheduled command. Messages in flight alone do not count.
 */
export const hasWorkAhead = ({ session }: RunningLab): boolean =>
  workloadPaceUsPerS(session) > 0 ||
  session.history.some(isOpen) ||
  session.commandLog.some(({ state }) => state === 'waiting')

/** A predicate that is checked after each event. The tick ends as soon as it holds. */
type TickEndCondition = (run: RunView) => boolean

const advance = (
  lab: DisplayedRun,
  { us, isFastForwarding }: TickBudget,
  shouldEndTick?: TickEndCondition,
): ReturnType<PlaybackDriver<DisplayedRun>['advance']> => {
  const { session, showsBackgroundTraffic } = lab
  const next = session.advanceTo(session.nowUs + us, {
    events: MAX_EVENTS_PER_TICK,
    isAt: (event, run) =>
      (isFastForwarding && isVisibleEvent(event, showsBackgroundTraffic)) || (shouldEndTick?.(run) ?? false),
  })
  const isAtVisibleEvent =
    next.event !== session.event && next.event !== null && isVisibleEvent(next.event, showsBackgroundTraffic)
  return { run: withSession(lab, next), isAtVisibleEvent }
}

/** Advances a playing lab. Unlike `tickLab`, it never stops the run. */
export const advanceWithoutStopping = (lab: PlayingRun<DisplayedRun>, elapsedMs: number): PlayingRun<DisplayedRun> =>
  advancePlayback(labPlaybackDriver, lab, elapsedMs)

/** Advances a playing lab by `elapsedMs` of real time, and stops it once there is nothing more to see. */
export const tickLab = (lab: RunningLab, elapsedMs: number, shouldEndTick?: TickEndCondition): RunningLab =>
  tickPlayback<DisplayedRun>(
    { ...labPlaybackDriver, advance: (run, budget) => advance(run, budget, shouldEndTick) },
    lab,
    elapsedMs,
  )

/** How many events one press of the right arrow may simulate in search of an event that shows on the map. */
const MAX_EVENTS_PER_STEP = 5000

/**
 * Steps to the next or previous event that shows on the map, and stops playback. If neither such an event nor the end
 * of the run comes within `MAX_EVENTS_PER_STEP` events, the run does not move.
 */
export const stepLab = (run: DisplayedRun, direction: 1 | -1): RunningLab => {
  const isVisible = (event: TraceEvent): boolean => isVisibleEvent(event, run.showsBackgroundTraffic)
  if (direction === 1) {
    const next = run.session.advanceTo(Number.POSITIVE_INFINITY, { events: MAX_EVENTS_PER_STEP, isAt: isVisible })
    const hasArrived = next.ended || (next.event !== null && isVisible(next.event))
    return stopLab(hasArrived ? withSession(run, next) : run)
  }
  // Step back. An event counts if it shows on the map or has a story line. The latest is on the screen now, so go to
  // the one before it.
  const [, before] = [...run.session.trace.filter(isVisible), ...run.session.story]
    .map(({ index }) => index)
    .filter((index, at, all) => all.indexOf(index) === at)
    .sort((a, b) => b - a)
  return stopLab(withSession(run, run.session.seek({ index: before === undefined ? 0 : before + 1 })))
}

/** Moves the run to the moment that a story line describes. */
const goToStoryLine = (run: DisplayedRun, line: StoryLine): RunningLab =>
  stopLab(withSession(run, run.session.seek({ index: line.index + 1 })))

/**
 * The position in `story` of the latest line that has happened by the session's current moment, or -1 if none has.
 *
 * A line's own `index` field is that of its event. A knob change is not an event, so its line borrows the index of the
 * next event, and is compared by time.
 */
export const currentStoryLineIndex = ({ story, session }: Pick<RunningLab, 'story' | 'session'>): number =>
  story.findLastIndex(({ index, atUs }) => index < session.index || (index === session.index && atUs < session.nowUs))

/** Steps to the next or previous story line. Several lines about the same event count as one step. */
const stepStoryLine = (run: DisplayedRun, direction: 1 | -1): DisplayedRun => {
  const { story } = run
  const currentEventIndex = story[currentStoryLineIndex(run)]?.index ?? -1
  const line =
    direction === 1
      ? story.find(({ index }) => index > currentEventIndex)
      : story.findLast(({ index }) => index < currentEventIndex)
  return line === undefined ? run : goToStoryLine(run, line)
}

/** Lets the generic playback functions play a live simulation. */
export const labPlaybackDriver: PlaybackDriver<DisplayedRun> = {
  withoutPlaybackState,
  storyLineCount: ({ story }) => story.length,
  showsBackgroundTraffic: ({ showsBackgroundTraffic }) => showsBackgroundTraffic,
  fixedPaceUsPerS: ({ session }) => workloadPaceUsPerS(session),
  latenciesUs,
  advance,
  isDone: lab => lab.session.ended || shouldAutoStop(lab) || seemsToLoopForever(lab),
  stepEvent: stepLab,
  stepStoryLine,
}
