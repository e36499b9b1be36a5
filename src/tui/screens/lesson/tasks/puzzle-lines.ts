import { currentPageOf } from '../../../../course/play/page-position.ts'
import type { Goal, GoalPart, PuzzleExplanation } from '../../../../engine/lab/definition/tasks.ts'
import { goalPartStates } from '../../../../engine/lab/tasks/goal-parts.ts'
import { countPuzzleMoves } from '../../../../engine/lab/tasks/puzzle.ts'
import type { StageRun } from '../../../../engine/player/stage-run.ts'
import { type Line, line, lineWidth } from '../../../terminal/line.ts'
import type { Theme } from '../../../terminal/theme.ts'
import { indentLines, wrapAfterPrefix, wrapToWidth, wrapWidthOf } from '../../../terminal/wrap-text.ts'
import { firstFormThatFits, joinWithBlankRows } from '../../../widgets/prose/line-blocks.ts'
import { proseLines, withNoBreakSpaces } from '../../../widgets/prose/prose-lines.ts'
import { type Layout, rowsAboveKeys } from '../../../widgets/screen/layout.ts'
import { conditionMark, stepLines, type TaskRoom } from '../checklist.ts'
import { goalLines } from './goal-lines.ts'
import { currentPuzzleMoves, dayResultsOf, type PuzzleState, type PuzzleTask } from './puzzle-state.ts'

const solvedPuzzleLines = ({ description, parts }: Goal, columns: number, theme: Theme): readonly Line[][] => [
  wrapAfterPrefix(conditionMark(true, theme), line(description, 'strong'), columns),
  ...parts.map(part =>
    indentLines(wrapAfterPrefix(conditionMark(true, theme), line(withNoBreakSpaces(part.description)), columns - 2), 2),
  ),
]

export const breakPuzzleLines = (state: PuzzleState, room: TaskRoom, theme: Theme): readonly Line[] => {
  const { task } = state
  const { columns } = room
  const { lab, puzzle, solution, fewestMoves } = task
  const moves = countPuzzleMoves(lab, currentPuzzleMoves(state))
  const score = [
    ...line(solution === 'showing' ? 'The solution' : `Moves: ${moves}`, 'strong'),
    ...line(`  best known: ${countPuzzleMoves(lab, puzzle.solution)}`, 'dim'),
  ]
  const scoreWithBest = [...score, ...line(`  your best: ${fewestMoves}`, 'dim')]
  const best = lineWidth(scoreWithBest) <= columns ? [scoreWithBest] : [score, line(`your best: ${fewestMoves}`, 'dim')]
  // The verdict has the score of a puzzle that has just been solved.
  const showsBest = fewestMoves !== null && task.phase === 'open' && !room.isTight
  return [...goalLines(puzzle, fewestMoves !== null, state, room, theme), ...(showsBest ? best : [score])]
}

const dayNumbersOf = (part: GoalPart, { puzzle }: PuzzleTask): readonly number[] =>
  puzzle.scenarios.flatMap(({ goal }, index) => (goal.parts.includes(part) ? index + 1 : []))

/** A day stops as soon as one step fails, which may leave others neither met nor failed. */
const isUndecided = (part: GoalPart, task: PuzzleTask): boolean => {
  const days = dayNumbersOf(part, task).map(number => dayResultsOf(task)[number - 1])
  return !days.some(day => day?.failed.has(part)) && !days.every(day => day?.met.includes(part))
}

const conditionLines = (
  part: GoalPart,
  task: PuzzleTask,
  run: StageRun,
  room: TaskRoom,
  theme: Theme,
): readonly Line[] => {
  const { puzzle, scenarioIndex } = task
  const scenarioResults = dayResultsOf(task)
  const { session } = run
  const scenarioNumbers = dayNumbersOf(part, task)
  const [conditionState] =
    scenarioResults.length > 0 && scenarioNumbers.includes(scenarioIndex + 1)
      ? goalPartStates({ ...puzzle, parts: [part] }, session)
      : []
  const isForAllDays = scenarioNumbers.length === puzzle.scenarios.length
  const linesWith = (
    mark: Line,
    days = isForAllDays ? [] : scenarioNumbers,
    progressText = conditionState?.progressText ?? null,
  ): readonly Line[] => {
    const description = days.length === 0 ? part.description : `${part.description} (day ${days.join(', ')})`
    return stepLines(mark, { ...part, description, progressText }, room)
  }
  if (task.days.kind !== 'judged') return linesWith(conditionMark(undefined, theme))
  // Beside a cross stand the day and the number that failed, which need not be those in the picture.
  const cross = conditionMark(false, theme)
  const failedDays = scenarioNumbers.filter(number => scenarioResults[number - 1]?.failed.has(part))
  if (failedDays.includes(scenarioIndex + 1))
    return linesWith(cross, isForAllDays ? [] : failedDays, conditionState?.holds ? null : conditionState?.progressText)
  const [otherDay] = failedDays
  if (otherDay !== undefined) return linesWith(cross, [otherDay], scenarioResults[otherDay - 1]!.failed.get(part))
  return linesWith(conditionMark(isUndecided(part, task) ? undefined : true, theme))
}

/** The screen calls a test scenario a "day". */
export const holdPuzzleLines = ({ task, run }: PuzzleState, room: TaskRoom, theme: Theme): Line[] => {
  const { puzzle, scenarioIndex, fewestMoves } = task
  const scenarioResults = dayResultsOf(task)
  const isJudged = task.days.kind === 'judged'
  const { columns } = room
  const hasFailed = isJudged && scenarioResults.some(({ isPassed }) => !isPassed)
  const hasUndecidedStep = isJudged && puzzle.parts.some(part => isUndecided(part, task))
  const mark = conditionMark(fewestMoves === null || hasFailed ? undefined : true, theme)
  return [
    ...wrapAfterPrefix(mark, line(puzzle.description, 'strong'), columns),
    ...puzzle.parts.flatMap(part => conditionLines(part, task, run, room, theme)),
    line(hasUndecidedStep ? 'each day runs until it fails:' : 'one test run for each day:', 'dim'),
    ...puzzle.scenarios.flatMap(({ description }, index) =>
      wrapAfterPrefix(
        [
          ...line(`${index + 1} `, 'key'),
          ...conditionMark(isJudged ? scenarioResults[index]?.isPassed : undefined, theme),
        ],
        line(description, scenarioResults.length > 0 && index === scenarioIndex ? 'strong' : 'plain'),
        columns,
      ),
    ),
  ]
}

const explanationParagraphs = (why: PuzzleExplanation, columns: number): readonly (readonly Line[])[] =>
  [
    ['Why it works: ', why.works],
    ['The trap: ', why.tempting],
    ['In production: ', why.production],
  ].map(([label = '', text = '']) => wrapToWidth([...line(label, 'title'), ...line(text)], columns))

/** What an author has to fit into the pane. */
export const countExplanationRows = (why: PuzzleExplanation, columns: number): number =>
  explanationParagraphs(why, columns).flat().length

/** The fullest form that fits. */
export const explainedPuzzleLines = (
  state: PuzzleState,
  explanation: PuzzleExplanation,
  layout: Layout,
  theme: Theme,
): readonly Line[] => {
  const page = currentPageOf(state)
  const columns = wrapWidthOf(layout.proseColumns, theme)
  const title = wrapToWidth(line(page.title, 'title'), columns)
  const why = explanationParagraphs(explanation, columns)
  const [goal = [], ...steps] = solvedPuzzleLines(state.task.puzzle, columns, theme)
  const ticked = [goal, ...steps].flat()
  const forms = [
    [title, proseLines(page.blocks, columns, theme.screenReader), ticked, ...why],
    [title, ticked, ...why],
    [[...title, ...ticked], ...why],
    [[...title, ...goal], ...why],
    [title, ...why],
    [[...title, ...why[0]!], ...why.slice(1)],
    [[title, ...why].flat()],
  ].map(joinWithBlankRows)
  return firstFormThatFits(forms, layout.rows, rowsAboveKeys(layout)) ?? joinWithBlankRows([title, ...why])
}
