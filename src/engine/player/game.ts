import { runToCompletion, type Sliced } from '../kernel/sliced.ts'
import type { Knob } from '../lab/definition/lab.ts'
import type { Goal, Puzzle } from '../lab/definition/tasks.ts'
import type { PageControls } from './controls.ts'
import { hasMoves, isOutOfReach, linesUpSwitches } from './direction.ts'
import { makeMove, onSpace, replaysOnSpace, restartWithTurnedKnob, turnSwitch } from './lab-keys.ts'
import { isAtFinalMoment, jumpToStop, tickStageRun } from './playback.ts'
import { countLinedUpMoves, isComputing, showsResult } from './playback-state.ts'
import { seekToCondition } from './seek-to-condition.ts'
import { restartStageRun, type StageRun, stageRunWithSession, stepToVisibleEvent } from './stage-run.ts'

// A position is a page's run at a stop. A step, which is a move, a switch or waiting, leads to the next position.

/** The rules of one page. */
export interface Game {
  /** Undefined on a page that only invites play. */
  readonly goal: Goal | undefined
  /** The same as `goal` on the page of a puzzle. */
  readonly puzzle: Puzzle | null
  readonly controls: PageControls
  readonly opening: StageRun
  /** The condition at which the learner's moves begin after a restart. Null means at the start. */
  readonly movesBeginAt: string | null
}

/** Steps are named by their keys. The others are the letters of the page's controls. */
export const WAIT = 'space'
export const NEXT_EVENT = 'right'

const returnToOpening = ({ movesBeginAt }: Game, restarted: StageRun): StageRun => {
  if (!hasMoves(restarted.direction)) return restarted
  const session = runToCompletion(seekToCondition(restarted.session, movesBeginAt, restarted.session.lab.untilUs))
  return session === null ? restarted : stageRunWithSession(restarted, session)
}

/** Keeps the switches, and takes back all moves, including those that have turned a knob. */
export const restartGame = (game: Game, run: StageRun): StageRun =>
  returnToOpening(game, restartStageRun(run, run.session.initialSettings))

/** Where one has to think first, as in a puzzle, a switch only restarts the attempt. */
export const pressSwitch = (game: Game, run: StageRun, knob: Knob, delta: 1 | -1): StageRun => {
  if (game.puzzle !== null || linesUpSwitches(run.direction)) return restartWithTurnedKnob(run, knob, delta)
  const turned = turnSwitch(run, knob, delta)
  return run.session.moves.length === 0 ? returnToOpening(game, turned) : turned
}

/** A lost puzzle takes no further moves. On any other page the learner may play on. */
export const takesMoves = ({ puzzle }: Game, { session, direction }: StageRun): boolean =>
  puzzle === null || !(session.ended || isOutOfReach(direction, session))

/** Like `jumpToStop`, in slices. */
export function* arrive(playing: StageRun): Sliced<StageRun> {
  let run = playing
  for (; isComputing(run); run = tickStageRun(run, 0)) yield
  return jumpToStop(run)
}

/** Null if the step is refused, or would only replay the run. The result may still have to `arrive`. */
export const startStep = (game: Game, run: StageRun, step: string): StageRun | null => {
  if (step === WAIT) return replaysOnSpace(run) ? null : onSpace(run)
  if (step === NEXT_EVENT) return stepToVisibleEvent(run, 1)
  const knob = game.controls.switches.find(({ key }) => key === step)
  if (knob !== undefined) return pressSwitch(game, run, knob, 1)
  if (!takesMoves(game, run)) return null
  const moved = makeMove(run, step)
  return moved.notice === undefined ? moved.run : null
}

/** Equal for two runs of a page exactly if they are at the same position. */
export const positionKeyOf = (run: StageRun): string =>
  [run.session.runCode(), run.session.eventCount, countLinedUpMoves(run), showsResult(run), isAtFinalMoment(run)].join()
