import type { Goal } from '../../lab/definition/tasks.ts'
import { goalPartStates } from '../../lab/tasks/goal-parts.ts'
import { countPuzzleMoves } from '../../lab/tasks/puzzle.ts'
import { isPermanentlyFalse } from '../../lab/tasks/unreachable-goal.ts'
import { type Line, line, lineWidth } from '../line.ts'
import { choiceLines } from '../prose/choices.ts'
import { joinWithBlankRows } from '../prose/line-blocks.ts'
import { withNoBreakSpaces } from '../prose/prose-lines.ts'
import { quizScoreLines } from '../quiz/result.ts'
import type { Theme } from '../theme.ts'
import { indentLines, wrapAfterPrefix } from '../wrap-text.ts'
import { conditionMark, holdPuzzleLines } from './hold-puzzle-box.ts'
import { chosenOptionOf, type LessonState, type PageTaskState } from './lesson-state.ts'
import { currentPuzzleMoves } from './puzzle-keys.ts'

type Task<Kind extends PageTaskState['kind']> = Extract<PageTaskState, { readonly kind: Kind }>

/**
 * A goal and its checklist. A condition is ticked while it holds, and crossed once it can no longer hold in this run.
 */
const goalLines = (goal: Goal, isReached: boolean, { run }: LessonState, columns: number, theme: Theme): Line[] => {
  const { glyph } = theme
  const parts = goalPartStates(goal, run.session)
  const isPartUnreachable = goal.parts.map(({ when }) => !isReached && isPermanentlyFalse(when, run.session))
  const mark = isReached
    ? conditionMark(true, theme)
    : line(`${parts.some(({ holds }) => holds) ? glyph.half : glyph.open} `)
  const doneBefore = isReached && parts.some(({ holds }) => !holds) ? line(' (done before)', 'dim') : []
  const checklist = parts.flatMap(({ description, holds, progressText }, index) => [
    ...wrapAfterPrefix(
      conditionMark(holds || (isPartUnreachable[index] ? false : undefined), theme),
      line(withNoBreakSpaces(description)),
      columns - 2,
    ),
    ...(progressText === null || holds || isReached
      ? []
      : wrapAfterPrefix(line('  '), line(progressText, 'dim'), columns - 2)),
  ])
  return [
    ...wrapAfterPrefix(mark, [...line(goal.description, 'strong'), ...doneBefore], columns),
    ...indentLines(checklist, 2),
  ]
}

/** The goal and the move count of a `break` puzzle, in which the learner has to make the system fail. */
const breakPuzzleLines = (task: Task<'puzzle'>, state: LessonState, columns: number, theme: Theme): readonly Line[] => {
  const { lab, puzzle, isShowingSolution, fewestMoves } = task
  const moves = countPuzzleMoves(lab, currentPuzzleMoves({ ...state, task }))
  const score = [
    ...line(isShowingSolution ? 'The solution' : `Moves: ${moves}`, 'strong'),
    ...line(`  best known: ${countPuzzleMoves(lab, puzzle.solution)}`, 'dim'),
  ]
  const scoreWithBest = [...score, ...line(`  your best: ${fewestMoves}`, 'dim')]
  const withBest =
    lineWidth(scoreWithBest) <= columns ? [scoreWithBest] : [score, line(`your best: ${fewestMoves}`, 'dim')]
  return joinWithBlankRows([
    goalLines(puzzle, fewestMoves !== null, state, columns, theme),
    fewestMoves === null ? [score] : withBest,
  ])
}

/** An incident's id is a digit, which the learner presses to open it. */
const incidentLines = ({ incidents, solved }: Task<'incidents'>): Line[] =>
  incidents.map(id => [
    ...line(`${id} `, 'key'),
    ...(solved.includes(id) ? line(`Incident ${id} ✓ solved`, 'ok') : line(`Take incident ${id}`)),
  ])

const predictionLines = (task: Task<'predict'>, columns: number, compact: boolean): readonly Line[] => {
  const { prediction, order, chosenIndex } = task
  const options = order.map(index => prediction.options[index]?.say ?? '')
  return choiceLines({ options, chosen: chosenIndex === null ? [] : [order.indexOf(chosenIndex)], compact }, columns)
}

/**
 * The page's task, shown below its prose: its goals, puzzle, incidents, prediction options or quiz score. `compact`
 * leaves out the blank rows between options.
 */
export const taskLines = (state: LessonState, columns: number, theme: Theme, compact = false): readonly Line[] => {
  const { task } = state
  switch (task.kind) {
    case 'goal':
      return joinWithBlankRows(
        task.goals.map(goal => goalLines(goal, task.reached.includes(goal.id), state, columns, theme)),
      )
    case 'questions':
      return task.results.length > 0 ? quizScoreLines(task.results, columns) : []
    case 'puzzle':
      return task.puzzle.kind === 'hold'
        ? holdPuzzleLines(task, state.run, columns, theme)
        : breakPuzzleLines(task, state, columns, theme)
    case 'incidents':
      return incidentLines(task)
    case 'predict':
      return predictionLines(task, columns, compact)
    default:
      return []
  }
}

/** Repeats the learner's prediction after the run, with a tick or a cross. */
export const predictionFeedbackLines = (task: Task<'answer'>, columns: number, theme: Theme): Line[] => {
  const option = chosenOptionOf(task)
  if (option === undefined) return []
  const mark = conditionMark(task.chosenIndex === task.correctIndex, theme)
  return wrapAfterPrefix(mark, line(withNoBreakSpaces(`You said: ${option.say}`)), columns)
}
