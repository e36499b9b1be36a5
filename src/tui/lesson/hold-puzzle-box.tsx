import { Box } from 'ink'
import type { ReactNode } from 'react'
import type { GoalPart } from '../../lab/definition/tasks.ts'
import { goalPartStates } from '../../lab/tasks/goal-parts.ts'
import { isPermanentlyFalse } from '../../lab/tasks/unreachable-goal.ts'
import { HangingIndent } from '../prose/prose.tsx'
import { withNoBreakSpaces } from '../prose/prose-lines.ts'
import { StyledText, useTheme } from '../prose/styled-text.tsx'
import type { StageRun } from '../stage/stage-run.ts'
import { isScenarioOver, type PuzzleTaskState } from './puzzle-state.ts'

/** A check mark if a condition holds, a cross if it fails, or a circle while it is undecided. */
export const ConditionMark = ({ holds }: { readonly holds: boolean | undefined }): ReactNode => {
  const { glyph } = useTheme()
  if (holds === undefined) return <StyledText>{`${glyph.open} `}</StyledText>
  return <StyledText style={holds ? 'ok' : 'bad'}>{`${holds ? glyph.ok : glyph.bad} `}</StyledText>
}

const isSolved = ({ fewestMoves: bestScore }: PuzzleTaskState): boolean => bestScore !== null

interface Props {
  readonly task: PuzzleTaskState
  readonly run: StageRun
}

/** Shows one of a puzzle's conditions, with a mark for whether the condition has passed or failed. */
const RequiredCondition = ({ task, run, part }: Props & { readonly part: GoalPart }): ReactNode => {
  const { puzzle, scenarioResults, scenarioIndex } = task
  const { session } = run
  const { glyph } = useTheme()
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
  const mark = <ConditionMark holds={holdsInAllItsScenarios || (isJudged ? conditionState?.holds : undefined)} />
  return (
    <HangingIndent marker={heldSoFar ? <StyledText style="ok">{`${glyph.half} `}</StyledText> : mark}>
      <StyledText>
        {withNoBreakSpaces(
          scenarioNumbers.length < puzzle.scenarios.length
            ? `${part.description} (day ${scenarioNumbers.join(', ')})`
            : part.description,
        )}
      </StyledText>
      {conditionState?.progressText ? <StyledText style="dim">{`: ${conditionState.progressText}`}</StyledText> : null}
    </HangingIndent>
  )
}

/**
 * The task box of a "make it hold" puzzle, in which the learner sets knobs until a guarantee holds. It lists the goal's
 * conditions, and the test scenarios with their results. The text on the screen calls a scenario a "day".
 */
export const HoldPuzzleBox = ({ task, run }: Props): ReactNode => (
  <Box flexDirection="column">
    <HangingIndent marker={<ConditionMark holds={isSolved(task) ? true : undefined} />}>
      <StyledText style="strong">{task.puzzle.description}</StyledText>
    </HangingIndent>
    <Box flexDirection="column" paddingLeft={2}>
      {task.puzzle.parts.map(part => (
        <RequiredCondition key={part.description} task={task} run={run} part={part} />
      ))}
    </Box>
    <StyledText style="dim">tested on these days:</StyledText>
    {task.puzzle.scenarios.map(({ description }, index) => (
      <HangingIndent
        key={description}
        marker={
          <>
            <StyledText style="key">{`${index + 1} `}</StyledText>
            <ConditionMark holds={task.scenarioResults[index]?.isReached} />
          </>
        }
      >
        <StyledText style={task.scenarioResults.length > 0 && index === task.scenarioIndex ? 'strong' : 'plain'}>
          {description}
        </StyledText>
      </HangingIndent>
    ))}
  </Box>
)
