import type { GoalPart } from '../../lab/definition/tasks.ts'
import { goalPartStates } from '../../lab/tasks/goal-parts.ts'
import { isPermanentlyFalse } from '../../lab/tasks/unreachable-goal.ts'
import { type Line, line } from '../line.ts'
import { withNoBreakSpaces } from '../prose/prose-lines.ts'
import type { StageRun } from '../stage/stage-run.ts'
import type { Theme } from '../theme.ts'
import { indentLines, wrapAfterPrefix } from '../wrap-text.ts'
import { isScenarioOver, type PuzzleTaskState } from './puzzle-state.ts'

/** A check mark if a condition holds, a cross if it fails, or a circle while it is undecided. */
export const conditionMark = (holds: boolean | undefined, { glyph }: Theme): Line => {
  if (holds === undefined) return line(`${glyph.open} `)
  return holds ? line(`${glyph.ok} `, 'ok') : line(`${glyph.bad} `, 'bad')
}

const conditionLines = (
  part: GoalPart,
  task: PuzzleTaskState,
  run: StageRun,
  columns: number,
  theme: Theme,
): Line[] => {
  const { puzzle, scenarioResults, scenarioIndex } = task
  const { session } = run
  const scenarioNumbers = puzzle.scenarios.flatMap(({ goal }, index) => (goal.parts.includes(part) ? index + 1 : []))
  const [conditionState] =
    scenarioResults.length > 0 && scenarioNumbers.includes(scenarioIndex + 1)
      ? goalPartStates({ ...puzzle, parts: [part] }, session)
      : []
  const isJudged = isScenarioOver(task, run) && (session.ended || isPermanentlyFalse(part.when, session))
  const holdsInAllItsScenarios = scenarioNumbers.every(number => scenarioResults[number - 1]?.isReached)
  // A scenario stops as soon as one condition fails, which leaves the others undecided.
  const isLeftUndecided = isScenarioOver(task, run) && !isJudged && !holdsInAllItsScenarios
  const heldSoFar = isLeftUndecided && conditionState?.holds
  // Show a pass at once if the condition holds in every scenario that requires it. Otherwise wait until the learner has
  // watched the current scenario to its end, and show that scenario's result.
  const mark = heldSoFar
    ? line(`${theme.glyph.half} `, 'ok')
    : conditionMark(holdsInAllItsScenarios || (isJudged ? conditionState?.holds : undefined), theme)
  const days = scenarioNumbers.length < puzzle.scenarios.length ? ` (day ${scenarioNumbers.join(', ')})` : ''
  const progress = conditionState?.progressText ? line(`: ${conditionState.progressText}`, 'dim') : []
  return wrapAfterPrefix(mark, [...line(withNoBreakSpaces(part.description + days)), ...progress], columns)
}

/**
 * The task box of a "make it hold" puzzle, in which the learner sets knobs until a guarantee holds. It lists the goal's
 * conditions, and the test scenarios with their results. The text on the screen calls a scenario a "day".
 */
export const holdPuzzleLines = (task: PuzzleTaskState, run: StageRun, columns: number, theme: Theme): Line[] => {
  const { puzzle, scenarioResults, scenarioIndex, fewestMoves } = task
  const mark = conditionMark(fewestMoves === null ? undefined : true, theme)
  return [
    ...wrapAfterPrefix(mark, line(puzzle.description, 'strong'), columns),
    ...puzzle.parts.flatMap(part => indentLines(conditionLines(part, task, run, columns - 2, theme), 2)),
    line('tested on these days:', 'dim'),
    ...puzzle.scenarios.flatMap(({ description }, index) =>
      wrapAfterPrefix(
        [...line(`${index + 1} `, 'key'), ...conditionMark(scenarioResults[index]?.isReached, theme)],
        line(description, scenarioResults.length > 0 && index === scenarioIndex ? 'strong' : 'plain'),
        columns,
      ),
    ),
  ]
}
