import { isOpen } from '../../kernel/operation.ts'
import type { TraceEvent } from '../../kernel/trace.ts'
import type { Lab } from '../definition/lab.ts'
import type { CommandTiming, RunPosition, ScheduledCommand } from '../language/command.ts'
import type { Picture } from '../panels/picture.ts'
import { panelSourcesOf } from '../panels/resolve-panels.ts'
import type { PanelViewpoint } from '../panels/source.ts'
import { isCommandHandled } from '../run/run-commands.ts'
import type { RunChoice, RunState } from '../run/run-state.ts'
import { RunView } from '../run/run-view.ts'
import { currentRunPosition, isAnythingDue } from '../run/scheduler.ts'
import { startRun } from '../run/start-run.ts'
import {
  type CommandTree,
  commandsUpTo,
  EMPTY_COMMAND_TREE,
  issueCommand,
  redoCommand,
  undoCommand,
} from './command-tree.ts'
import { type RunRecording, type SeekTarget, seekRecording, startRunRecording } from './recording.ts'
import { formatRunCode } from './run-code.ts'

// The layers of a run, from the inside out:
//
// - `World` (sim/world.ts): the nodes, the messages in flight and the time.
// - `RunState` (run/run-state.ts): a world, its commands, and everything derived from them so far. Mutable.
// - `RunView` (run/run-view.ts): read-only access to a `RunState`.
// - `RunRecording` (session/recording.ts): a `RunState`, plus earlier snapshots to rewind to.
// - `Session` (this file): a recording, plus the commands that the learner issued. An immutable `RunView`.
// - `RunningLab` (tui/stage/running-lab.ts): a session on the screen, with whether it is playing, how fast, and which
//   sentences have been seen.
//
// When the learner presses `p`, which in this example stands for `cut(left|right)`:
//
// 1. `session.press('p')` creates a command at the cursor, and advances the run until it has been executed.
// 2. `seekRecording` (recording.ts) copies the run, so that the old session is unchanged, and adds the command.
// 3. `advanceRun` (run/scheduler.ts) repeatedly performs whatever is due next, in this case the command.
// 4. `startCommand` (run/run-commands.ts) expands the key into its commands.
// 5. `resolveTargets` (run/resolve-targets.ts) determines which nodes `left` and `right` currently mean.
// 6. `applyAction` (sim/simulator.ts) cuts the links between them, which produces an event.
// 7. `recordEvent` (run/record-event.ts) updates the findings and goals.
//
// `runLab` (run/run-lab.ts) calls the same `advanceRun` in a loop until the run ends.

/**
 * An interactive run of a lab. Immutable: every method that changes something returns a new session. The lab, the seed,
 * the knobs and the commands determine the run, and the cursor marks how far it has been played.
 */
export class Session extends RunView {
  readonly #recording: RunRecording
  readonly #tree: CommandTree

  private constructor(recording: RunRecording, tree: CommandTree) {
    super(recording.run, recording.events)
    this.#recording = recording
    this.#tree = tree
  }

  /** Creates a session positioned before the first event. The run is open-ended unless `untilUs` is given. */
  static create(lab: Lab, choice: RunChoice = {}): Session {
    return new Session(startRunRecording(startRun(lab, choice, { narrating: true })), EMPTY_COMMAND_TREE)
  }

  #goTo(target: SeekTarget, tree: CommandTree = this.#tree): Session {
    return new Session(seekRecording(this.#recording, commandsUpTo(tree.last), target), tree)
  }

  /**
   * Whether nothing more can happen without a command: the run has no end time, nothing is due, and no client is
   * waiting for a reply.
   */
  get isIdle(): boolean {
    if (this.run.setup.untilUs !== null) return false
    return !this.history.some(isOpen) && !isAnythingDue(this.run, Number.MAX_SAFE_INTEGER)
  }

  /** What the lab's panel of this name shows now; undefined if the lab has no such panel. */
  picture(panel: string, viewpoint: PanelViewpoint): Picture | undefined {
    return panelSourcesOf(this.lab).get(panel)?.picture(this, viewpoint, this.run.panelStates.get(panel))
  }

  /** One event forward. */
  step(): Session {
    return this.seek({ index: this.index + 1 })
  }

  /** One event back. */
  back(): Session {
    return this.seek({ index: this.index - 1 })
  }

  /** Moves the cursor to just after the first `to.index` events, or to the time `to.us`. */
  seek(to: { readonly index: number } | { readonly us: number }): Session {
    return this.#goTo('us' in to ? to : { us: Number.POSITIVE_INFINITY, index: to.index })
  }

  /**
   * Moves the cursor to a time, forwards or backwards. Stops early after `stop.events` events, or at the next event for
   * which `stop.isAt` is true.
   */
  advanceTo(
    us: number,
    stop: { readonly events?: number; isAt?(event: TraceEvent, view: RunView): boolean } = {},
  ): Session {
    const { events = Number.POSITIVE_INFINITY, isAt = () => false } = stop
    const shouldStop = (run: RunState): boolean =>
      run.world.nextIndex > this.index && run.event !== null && isAt(run.event, new RunView(run))
    return this.#goTo({ us, index: this.index + events, shouldStop })
  }

  /**
   * Issues a command at the cursor. It is executed immediately, unless it waits for a condition or is scheduled for a
   * later time. If the session was rewound, the commands that had been issued after the cursor are dropped.
   */
  command({ do: action, when }: ScheduledCommand): Session {
    const { nowUs, index } = this
    const command = { do: action, when: scheduleFrom(when, currentRunPosition(this.run)) }
    const previous = this.#recording.lastIssued
    const tree = issueCommand({ command, atUs: nowUs, atIndex: index, previous })
    return this.#goTo({ us: nowUs, shouldStop: run => isCommandHandled(run, command) }, tree)
  }

  /** Presses one of the lab's keys, or the key of a knob that can change during a run. */
  press(key: string): Session {
    return this.command({ do: { verb: 'key', key }, when: { type: 'soon' } })
  }

  /** Removes the last command, and replays the run to the cursor's time without it. */
  undo(): Session {
    return this.#goTo({ us: this.nowUs }, undoCommand(this.#tree))
  }
  /** Restores the command that was last undone, and replays the run to the cursor's time with it. */
  redo(): Session {
    return this.#goTo({ us: this.nowUs }, redoCommand(this.#tree))
  }
  get canUndo(): boolean {
    return this.#tree.last !== null
  }
  get canRedo(): boolean {
    return this.#tree.undone.length > 0
  }

  /**
   * Restarts the lab without the commands that the learner issued. `settings` override individual knobs, `seed`
   * replaces the seed, and `commands` replaces those that were scheduled when the session was created.
   */
  reset({
    settings,
    seed = this.seed,
    commands = this.run.setup.commands,
  }: Pick<RunChoice, 'settings' | 'seed' | 'commands'> = {}): Session {
    const { untilUs } = this.run.setup
    return Session.create(this.lab, { seed, settings: { ...this.initialSettings, ...settings }, commands, untilUs })
  }

  /**
   * All commands that have not been undone, including those after the cursor: first those that the session was created
   * with, then those that the learner issued. The lab's own script is not included.
   */
  get commands(): readonly ScheduledCommand[] {
    return [...this.run.setup.commands, ...commandsUpTo(this.#tree.last).map(({ command }) => command)]
  }

  /**
   * The run code for this session, including the cursor's time. The run ends at the lab's end time or at the cursor,
   * whichever is later.
   */
  code(): string {
    const { lab, seed, initialSettings: settings, commands, nowUs } = this
    return formatRunCode(lab, { seed, settings, commands, endUs: nowUs > lab.untilUs ? nowUs : null, atUs: nowUs })
  }
}

/**
 * The timing of a command that is issued at this position in the run. A condition is watched from here, a future time
 * is kept, and anything else is executed here, so that a replay executes it at the same point.
 */
const scheduleFrom = (when: CommandTiming, position: RunPosition): CommandTiming => {
  switch (when.type) {
    case 'when':
      return { ...when, from: position }
    case 'at':
      return when.atUs > position.atUs ? when : { type: 'at', ...position }
    default:
      return { type: 'at', ...position }
  }
}
