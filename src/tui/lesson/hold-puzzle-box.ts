import type { GoalPart } from '../../lab/definition/tasks.ts'
import { goalPartStates } from '../../lab/tasks/goal-parts.ts'
import { isPermanentlyFalse } from '../../lab/tasks/unreachable-goal.ts'
import { type Line, line } from '../line.ts'
import { isAtFinalMoment } from '../stage/playback.ts'
import type { StageRun } from '../stage/stage-run.ts'
import type { Theme } from '../theme.ts'
import { wrapAfterPrefix } from '../wrap-text.ts'
import { conditionMark, stepLines, type TaskRoom } from './checklist.ts'
import type { PuzzleTaskState } from './puzzle-state.ts'

const conditionLines = (
  part: GoalPart,
  task: PuzzleTaskState,
  run: StageRun,
  room: TaskRoom,
  theme: Theme,
): readonly Line[] => {
  const { puzzle, scenarioResults, scenarioIndex } = task
  const { session } = run
  const scenarioNumbers = puzzle.scenarios.flatMap(({ goal }, index) => (goal.parts.includes(part) ? index + 1 : []))
  const [conditionState] =
    scenarioResults.length > 0 && scenarioNumbers.includes(scenarioIndex + 1)
      ? goalPartStates({ ...puzzle, parts: [part] }, session)
      : []
  const isJudged = isAtFinalMoment(run) && (session.ended || isPermanentlyFalse(part.when, session))
  const holdsInAllItsScenarios =
    task.isJudged && scenarioNumbers.every(number => scenarioResults[number - 1]?.isReached)
  // A scenario stops as soon as one condition fails, which leaves the others undecided.
  const isLeftUndecided = isAtFinalMoment(run) && !isJudged && !holdsInAllItsScenarios
  const heldSoFar = isLeftUndecided && conditionState?.holds
  const mark = heldSoFar
    ? line(`${theme.glyph.half} `, 'ok')
    : conditionMark(holdsInAllItsScenarios || (isJudged ? conditionState?.holds : undefined), theme)
  const days = scenarioNumbers.length < puzzle.scenarios.length ? ` (day ${scenarioNumbers.join(', ')})` : ''
  const progressText = conditionState?.progressText ?? null
  return stepLines(mark, { ...part, description: part.description + days, progressText }, room)
}

/** The screen calls a test scenario a "day". */
export const holdPuzzleLines = (task: PuzzleTaskState, run: StageRun, room: TaskRoom, theme: Theme): Line[] => {
  const { puzzle, scenarioResults, scenarioIndex, fewestMoves } = task
  const { columns } = room
  const mark = conditionMark(fewestMoves === null ? undefined : true, theme)
  return [
    ...wrapAfterPrefix(mark, line(puzzle.description, 'strong'), columns),
    ...puzzle.parts.flatMap(part => conditionLines(part, task, run, room, theme)),
    line('one test run for each day:', 'dim'),
    ...puzzle.scenarios.flatMap(({ description }, index) =>
      wrapAfterPrefix(
        [
          ...line(`${index + 1} `, 'key'),
          ...conditionMark(task.isJudged ? scenarioResults[index]?.isReached : undefined, theme),
        ],
        line(description, scenarioResults.length > 0 && index === scenarioIndex ? 'strong' : 'plain'),
        columns,
      ),
    ),
  ]
}
