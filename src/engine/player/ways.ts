import { memoizeWeakly } from '../kernel/memoize-last.ts'
import { SharedWork, type Sliced } from '../kernel/sliced.ts'
import { pressesBetween } from './controls.ts'
import { tryDays } from './days.ts'
import { type Game, NEXT_EVENT, positionKeyOf, restartGame, WAIT } from './game.ts'
import { type RunAfterKeyPress, rewindTo, undo } from './lab-keys.ts'
import { isPlaying } from './playback-state.ts'
import { extendPath, keysOf, type Path, pathAt, Search } from './search.ts'
import type { StageRun } from './stage-run.ts'
import { standingOf } from './verdict.ts'

// The three questions that are put to the search: how a page is won from its opening, how from where the learner
// stands, and where undo leads after a loss.

export const UNDO = 'u'
export const RESTART = '!'

const MAX_STEPS = { solution: 600, tip: 100, timings: 40 } as const
const MAX_STEPS_BACK = 4

/** Turns the switches as the solution does, and plays that setting. */
function* winBySwitches(game: Game): Sliced<Path | null> {
  const { goal, puzzle, opening: run } = game
  const search = new Search(game)
  const path = yield* search.setSwitches(pathAt(run), goal!.solution.settings)
  if (puzzle?.kind !== 'hold') return yield* search.winByWaiting(path)
  const days = yield* tryDays(run.session.lab, puzzle, puzzle.solution.settings)
  return days.every(({ isPassed }) => isPassed) ? extendPath(path, WAIT, path.run) : null
}

function* solve(game: Game): Sliced<Path | null> {
  const { goal, opening, controls } = game
  if (goal === undefined || goal.takesFaults) return null
  if (controls.moves.length === 0) return yield* winBySwitches(game)
  const search = new Search(game)
  // The run that a page inherits may already be spoilt.
  const restarts = opening.session.canUndo ? [extendPath(pathAt(opening), RESTART, restartGame(game, opening))] : []
  for (const start of [pathAt(opening), ...restarts]) {
    const win = yield* search.playSolution(yield* search.setSwitches(start, goal.solution.settings), MAX_STEPS.solution)
    if (win !== null) return win
  }
  return null
}

/** The author's solution, as steps from the page's opening. Null if it cannot be made to win on the screen. */
export const solutionOf = memoizeWeakly((game: Game) => new SharedWork(solve(game)))

/** The solution's moves and waits, without its switches. */
export function* solutionStepsOf(game: Game): Sliced<readonly string[]> {
  const path = yield* solutionOf(game).wait()
  return (path ? keysOf(path) : []).filter(key => [WAIT, NEXT_EVENT, ...game.controls.moves].includes(key))
}

const hasSolutionSettings = ({ controls, goal }: Game, { session }: StageRun): boolean =>
  pressesBetween(controls.switches, session.initialSettings, goal!.solution.settings).length === 0

function* finish(game: Game, search: Search, path: Path): Sliced<Path | null> {
  const win = yield* search.finishSolution(path, [yield* solutionStepsOf(game)])
  return win ?? (yield* search.finishAtOtherTimes(path, MAX_STEPS.timings))
}

function* findWayBack(game: Game, run: StageRun): Sliced<StageRun> {
  const search = new Search(game)
  const earlier = run.checkpoints
    .map(session => rewindTo(run, session))
    .filter(back => search.standingOf(back) !== 'lost')
  for (const back of earlier.toReversed()) if (yield* finish(game, search, pathAt(back))) return back
  // If the setting is at fault, the moves are worth keeping.
  const beforeLastMove = earlier.findLast(({ session }) => session.moves.length < run.session.moves.length)
  return beforeLastMove && !hasSolutionSettings(game, run) ? beforeLastMove : restartGame(game, run)
}

const forEachPosition = <Result>(find: (game: Game, run: StageRun) => Sliced<Result>) => {
  const workOf = memoizeWeakly((game: Game) => memoizeWeakly((run: StageRun) => new SharedWork(find(game, run))))
  return (game: Game, run: StageRun): SharedWork<Result> => workOf(game)(run)
}

const wayBackOf = forEachPosition(findWayBack)

/** After a loss, undo returns to the latest stop from which a win is found. Null where it only takes back a move. */
export const searchForUndo = (game: Game, run: StageRun): SharedWork<StageRun> | null =>
  !isPlaying(run) && game.controls.moves.length > 0 && standingOf(game, run) === 'lost' ? wayBackOf(game, run) : null

export function* goBack(game: Game, run: StageRun): Sliced<RunAfterKeyPress> {
  const search = searchForUndo(game, run)
  if (search === null) return undo(run)
  const back = yield* search.wait()
  const undone = run.session.moves.length - back.session.moves.length
  return { run: back, ...(undone > 1 && { notice: `That took back ${undone} moves.` }) }
}

function* winByMoves(game: Game, run: StageRun): Sliced<Path | null> {
  const solutions = [yield* solutionStepsOf(game)]
  const search = new Search(game)
  let path = pathAt(run)
  if (!hasSolutionSettings(game, run)) {
    const winAsItIs = yield* search.finishSolution(path, solutions)
    if (winAsItIs !== null) return winAsItIs
    path = yield* search.setSwitches(path, game.goal!.solution.settings)
  }
  let win = yield* search.limitedTo(MAX_STEPS.tip).findWin(path, solutions)
  win ??= yield* search.finishAtOtherTimes(path, MAX_STEPS.timings)
  const restarted = extendPath(path, RESTART, restartGame(game, path.run))
  for (let stepsBack = 0; win === null && stepsBack < MAX_STEPS_BACK; stepsBack++) {
    const back = yield* goBack(game, path.run)
    if (back.run === path.run) break
    path = extendPath(path, UNDO, back.run)
    win = yield* finish(game, search, path)
  }
  return win ?? (yield* search.playSolution(restarted, MAX_STEPS.solution))
}

const knownWaysOf = memoizeWeakly((_: Game) => new Map<string, readonly string[]>())

/** A learner who follows a tip stays on its way, because a new search at each step could lead in a circle. */
function* knownWayOr(game: Game, run: StageRun, search: Sliced<Path | null>): Sliced<readonly string[] | null> {
  const ways = knownWaysOf(game)
  const known = ways.get(positionKeyOf(run))
  if (known !== undefined) return known
  const path = yield* search
  if (path === null) return null
  const keys = keysOf(path)
  for (const [index, { from }] of path.steps.entries()) ways.set(positionKeyOf(from), keys.slice(index))
  return keys
}

function* findWayOn(game: Game, run: StageRun): Sliced<readonly string[] | null> {
  const { controls, goal, puzzle } = game
  if (controls.moves.length === 0) {
    // A setting has the same result from every position, so the solution's is played only once.
    if ((yield* solutionOf(game).wait()) === null) return null
    const presses = pressesBetween(controls.switches, run.session.initialSettings, goal!.solution.settings)
    return puzzle !== null || presses.length === 0 ? [...presses, WAIT] : presses
  }
  // At the opening, the projector has to name the keys that the leader's notes print.
  return yield* knownWayOr(game, run, run === game.opening ? solutionOf(game).wait() : winByMoves(game, run))
}

/** The keys of a win from this position, which may begin by going back. Null if none is found. */
export const wayOnOf = forEachPosition(findWayOn)
