import { Box } from 'ink'
import type { ReactNode } from 'react'
import type { Goal } from '../../lab/definition/tasks.ts'
import { goalPartStates } from '../../lab/tasks/goal-parts.ts'
import { countPuzzleMoves } from '../../lab/tasks/puzzle.ts'
import { isPermanentlyFalse } from '../../lab/tasks/unreachable-goal.ts'
import { Choices } from '../prose/choices.tsx'
import { HangingIndent } from '../prose/prose.tsx'
import { withNoBreakSpaces } from '../prose/prose-lines.ts'
import { StyledText, useTheme } from '../prose/styled-text.tsx'
import { QuizScoreBox } from '../quiz/result.tsx'
import { ConditionMark, HoldPuzzleBox } from './hold-puzzle-box.tsx'
import { chosenOptionOf, type LessonState, type PageTaskState } from './lesson-state.ts'
import { currentPuzzleMoves } from './puzzle-keys.ts'

type Task<Kind extends PageTaskState['kind']> = Extract<PageTaskState, { readonly kind: Kind }>

/**
 * A goal and its checklist. A condition is ticked while it holds, and crossed once it can no longer hold in this run.
 */
const GoalBox = ({
  goal,
  isReached,
  state,
}: {
  readonly goal: Goal
  readonly isReached: boolean
  readonly state: LessonState
}): ReactNode => {
  const { glyph } = useTheme()
  const partStates = goalPartStates(goal, state.run.session)
  const isPartUnreachable = goal.parts.map(({ when }) => !isReached && isPermanentlyFalse(when, state.run.session))
  const symbol = isReached ? glyph.ok : partStates.some(({ holds }) => holds) ? glyph.half : glyph.open
  return (
    <Box flexDirection="column">
      <HangingIndent marker={<StyledText style={isReached ? 'ok' : 'plain'}>{`${symbol} `}</StyledText>}>
        <StyledText style="strong">{goal.description}</StyledText>
        {isReached && partStates.some(({ holds }) => !holds) ? (
          <StyledText style="dim"> (done before)</StyledText>
        ) : null}
      </HangingIndent>
      {partStates.map(({ description, holds, progressText }, index) => (
        <Box key={description} paddingLeft={2} flexDirection="column">
          <HangingIndent marker={<ConditionMark holds={holds || (isPartUnreachable[index] ? false : undefined)} />}>
            <StyledText>{withNoBreakSpaces(description)}</StyledText>
          </HangingIndent>
          {progressText === null || holds || isReached ? null : (
            <Box paddingLeft={2}>
              <StyledText style="dim">{progressText}</StyledText>
            </Box>
          )}
        </Box>
      ))}
    </Box>
  )
}

const Goals = ({ task, state }: { readonly task: Task<'goal'>; readonly state: LessonState }): ReactNode => (
  <Box flexDirection="column" rowGap={1}>
    {task.goals.map(goal => (
      <GoalBox key={goal.id} goal={goal} isReached={task.reached.includes(goal.id)} state={state} />
    ))}
  </Box>
)

/** The goal and the move count of a `break` puzzle, in which the learner has to make the system fail. */
const BreakPuzzleBox = ({ task, state }: { readonly task: Task<'puzzle'>; readonly state: LessonState }): ReactNode => {
  const { lab, puzzle, isShowingSolution } = task
  const moves = `Moves: ${countPuzzleMoves(lab, currentPuzzleMoves({ ...state, task }))}`
  const bestKnown = countPuzzleMoves(lab, puzzle.solution)
  return (
    <Box flexDirection="column" rowGap={1}>
      <GoalBox goal={puzzle} isReached={task.fewestMoves !== null} state={state} />
      <Box columnGap={2} flexWrap="wrap">
        <StyledText style="strong">{isShowingSolution ? 'The solution' : moves}</StyledText>
        <StyledText style="dim">{`best known: ${bestKnown}`}</StyledText>
        {task.fewestMoves === null ? null : <StyledText style="dim">{`your best: ${task.fewestMoves}`}</StyledText>}
      </Box>
    </Box>
  )
}

/** Lists the page's incidents. An incident's id is a digit, which the learner presses to open it. */
const Incidents = ({ task }: { readonly task: Task<'incidents'> }): ReactNode => (
  <Box flexDirection="column">
    {task.incidents.map(id => (
      <HangingIndent key={id} marker={<StyledText style="key">{`${id} `}</StyledText>}>
        {task.solved.includes(id) ? (
          <StyledText style="ok">{`Incident ${id} ✓ solved`}</StyledText>
        ) : (
          <StyledText>{`Take incident ${id}`}</StyledText>
        )}
      </HangingIndent>
    ))}
  </Box>
)

/** The page's task, shown below its prose: its goals, puzzle, incidents, prediction options or quiz score. */
export const TaskBox = ({
  state,
  isSideBySide,
}: {
  readonly state: LessonState
  readonly isSideBySide: boolean
}): ReactNode => {
  const { task } = state
  if (task.kind === 'goal') return <Goals task={task} state={state} />
  if (task.kind === 'questions' && task.results.length > 0) return <QuizScoreBox results={task.results} />
  if (task.kind === 'puzzle')
    return task.puzzle.kind === 'hold' ? (
      <HoldPuzzleBox task={task} run={state.run} />
    ) : (
      <BreakPuzzleBox task={task} state={state} />
    )
  if (task.kind === 'incidents') return <Incidents task={task} />
  if (task.kind !== 'predict') return null
  const { prediction, order, chosenIndex } = task
  const options = order.map(index => prediction.options[index]?.say ?? '')
  const chosen = chosenIndex === null ? [] : [order.indexOf(chosenIndex)]
  return <Choices compact={!isSideBySide} options={options} chosen={chosen} />
}

/** Repeats the learner's prediction after the run, with a tick or a cross. */
export const PredictionFeedback = ({ task }: { readonly task: Task<'answer'> }): ReactNode => {
  const { glyph } = useTheme()
  const option = chosenOptionOf(task)
  if (option === undefined) return null
  const isRight = task.chosenIndex === task.correctIndex
  return (
    <HangingIndent
      marker={<StyledText style={isRight ? 'ok' : 'bad'}>{`${isRight ? glyph.ok : glyph.bad} `}</StyledText>}
    >
      <StyledText>{withNoBreakSpaces(`You said: ${option.say}`)}</StyledText>
    </HangingIndent>
  )
}
