import { Box } from 'ink'
import type { ReactNode } from 'react'
import type { GoalStep } from '../../lab/definition/lab.ts'
import { goalStepStates } from '../../lab/tasks/goal-steps.ts'
import { isOutOfReach } from '../../lab/tasks/unreachable-goal.ts'
import { HangingIndent } from '../prose/prose.tsx'
import { withNoBreakSpaces } from '../prose/prose-lines.ts'
import { StyledText, useTheme } from '../prose/styled-text.tsx'
import type { RunningLab } from '../stage/running-lab.ts'
import { isScenarioOver, type PuzzleTask } from './puzzle-state.ts'

/** A tick or a cross, or a circle while `holds` is undefined because the outcome is still open. */
export const OutcomeMark = ({ holds }: { readonly holds: boolean | undefined }): ReactNode => {
  const { glyph } = useTheme()
  if (holds === undefined) return <StyledText>{`${glyph.open} `}</StyledText>
  return <StyledText style={holds ? 'ok' : 'bad'}>{`${holds ? glyph.ok : glyph.bad} `}</StyledText>
}

interface Props {
  readonly task: PuzzleTask
  readonly running: RunningLab
}

/**
 * One condition that the learner's knob settings must meet in a "make it hold" puzzle, with its value in the scenario
 * that is on the stage. The condition is judged once that scenario's run is over.
 */
const PuzzleCondition = ({ task, running, step }: Props & { readonly step: GoalStep }): ReactNode => {
  const { puzzle, scenarioResults, scenarioIndex } = task
  const { session } = running
  const { glyph } = useTheme()
  const scenarioNumbers = puzzle.scenarios.flatMap(({ goal }, index) => (goal.steps.includes(step) ? index + 1 : []))
  const [state] =
    scenarioResults.length > 0 && scenarioNumbers.includes(scenarioIndex + 1)
      ? goalStepStates({ ...puzzle, steps: [step] }, session)
      : []
  const isJudged = isScenarioOver(task, running) && (session.ended || isOutOfReach(step.when, session))
  const holdsEverywhere = scenarioNumbers.every(number => scenarioResults[number - 1]?.isReached)
  // A scenario's run stops as soon as one condition fails, which leaves the others undecided. A condition that held
  // until then is marked with a half-filled circle.
  const heldSoFar = !holdsEverywhere && !isJudged && isScenarioOver(task, running) && state?.done
  const mark = <OutcomeMark holds={holdsEverywhere || (isJudged ? state?.done : undefined)} />
  return (
    <HangingIndent marker={heldSoFar ? <StyledText style="ok">{`${glyph.half} `}</StyledText> : mark}>
      <StyledText>
        {withNoBreakSpaces(
          scenarioNumbers.length < puzzle.scenarios.length
            ? `${step.description} (day ${scenarioNumbers.join(', ')})`
            : step.description,
        )}
      </StyledText>
      {state?.progressText ? <StyledText style="dim">{`: ${state.progressText}`}</StyledText> : null}
    </HangingIndent>
  )
}

/**
 * The task box of a "make it hold" puzzle: the goal, its conditions, and the scenarios that test the learner's knob
 * settings, with their results. The screen calls the scenarios "days". Pressing a scenario's number plays it.
 */
export const HoldPuzzleBox = ({ task, running }: Props): ReactNode => (
  <Box flexDirection="column">
    <HangingIndent marker={<OutcomeMark holds={task.best === null ? undefined : true} />}>
      <StyledText style="strong">{task.puzzle.description}</StyledText>
    </HangingIndent>
    <Box flexDirection="column" paddingLeft={2}>
      {task.puzzle.steps.map(step => (
        <PuzzleCondition key={step.description} task={task} running={running} step={step} />
      ))}
    </Box>
    <StyledText style="dim">tested on these days:</StyledText>
    {task.puzzle.scenarios.map(({ description }, index) => (
      <HangingIndent
        key={description}
        marker={
          <>
            <StyledText style="key">{`${index + 1} `}</StyledText>
            <OutcomeMark holds={task.scenarioResults[index]?.isReached} />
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
