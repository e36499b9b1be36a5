import { formatCount } from '../../../../engine/kernel/plural.ts'
import type { GoalPart } from '../../../../engine/lab/definition/tasks.ts'
import { labelOfChoice, type Situation } from '../../../../engine/lab/run/situation.ts'
import { capitalise } from '../../../../engine/lab/story/sentence.ts'
import { breaksStep, isStepKept, openSituationOf, resultOf, type Trial } from '../../../../engine/lab/tasks/trial.ts'
import { numberedChoicesOf } from '../../../../engine/player/routine-verdict.ts'
import type { Panel } from '../../../stage/panel.ts'
import { drawPanelHeading } from '../../../stage/story-rows.ts'
import { type Line, line } from '../../../terminal/line.ts'
import { sanitizeLine } from '../../../terminal/sanitize.ts'
import type { Theme } from '../../../terminal/theme.ts'
import { stringWidth } from '../../../terminal/width.ts'
import { wrapAfterPrefix } from '../../../terminal/wrap-text.ts'
import { stacked, type Words, wrapped } from '../../../widgets/prose/forms.ts'
import { hasNumericOption } from '../../../widgets/prose/numbered-options.ts'
import { textLine } from '../../../widgets/prose/prose-lines.ts'
import { conditionMark, stepWords, unbroken } from '../checklist.ts'
import { casesToWatchOf, type JudgedTask, type RoutineState, showsFoundDilemma } from './routine-state.ts'
import type { NumberedControl } from './task-kind.ts'

const labelIn = (trial: Trial, choice: string): string =>
  sanitizeLine(labelOfChoice(trial.goal.machine, choice, resultOf(trial).session))

const MAX_RECALLED_STEPS = 3
export const DILEMMA_FOUND = 'You have found a dilemma'
const TITLE = 'what you know'
const RECALL_HEADING = 'so far'

const byHandIn = (trial: Trial) => resultOf(trial).session.world.nodes[trial.goal.machine.node]?.byHand

/**
 * Only those since the machine last started, because a crash wipes its memory. None before the first choice, when they
 * would read as the learner's.
 */
const stepsTakenIn = (trial: Trial): readonly string[] => {
  if (trial.previous === null) return []
  const { taken = [], hasCrashed } = byHandIn(trial) ?? {}
  const starts = [...taken.keys()].filter(index => taken[index] !== taken[index - 1])
  const steps = starts.map((start, index) => {
    const times = (starts[index + 1] ?? taken.length) - start
    return `${labelIn(trial, taken[start]!)}${times > 1 ? ` (${times} times)` : ''}`
  })
  return hasCrashed ? ['restart after a crash', ...steps] : steps
}

const ruledStepsIn = (trial: Trial): number => resultOf(trial).session.operator!.ruledStepCount

/** What has happened between the learner's last choice and the open one. Null if that needs no explanation. */
export const describeSinceLastChoice = (trial: Trial): string | null => {
  const { previous, caseIndex, results, goal } = trial
  if (previous === null) return null
  const ended = previous.caseIndex
  if (ended === caseIndex) {
    const repeats = ruledStepsIn(trial) - ruledStepsIn(previous) - 1
    if (repeats === 0) return null
    return `Where things looked as before, your choice was repeated for you: ${formatCount(repeats, 'more step')}.`
  }
  const outcome = results[ended]!.kind === 'passed' ? 'went well' : 'failed'
  const past = `Case ${ended + 1} ${outcome}: ${goal.machine.cases[ended]!.description}.`
  const now = `In case ${caseIndex + 1}, you`
  if (byHandIn(trial)?.hasCrashed) return `${past} ${now} have crashed and restarted.`
  return ruledStepsIn(trial) === 0 ? `${past} ${now} start afresh.` : `${past} ${now} have done the same so far.`
}

/** The machine's own view. What has changed since the learner's last choice stands out. */
export const situationPanel = (trial: Trial, { rows }: Situation): Panel => {
  const { previous, goal, caseIndex, results } = trial
  const place = results.length > 1 ? `case ${caseIndex + 1} of ${results.length}` : ''
  const before = previous && openSituationOf(previous)?.rows
  const headings = [RECALL_HEADING, ...goal.machine.knows.map(({ heading }) => sanitizeLine(heading))]
  const headingColumns = Math.max(...headings.map(heading => stringWidth(heading)))
  const rowOf = (heading: string, text: Line, columns: number): readonly Line[] =>
    wrapAfterPrefix(line(`  ${heading}${' '.repeat(headingColumns - stringWidth(heading))}  `, 'dim'), text, columns)
  const rowLines = (columns: number): readonly Line[] =>
    rows.flatMap(({ heading, text }) => {
      const isNew = before && !before.some(row => row.heading === heading && row.text === text)
      const value = textLine(text, isNew ? 'accent' : 'strong')
      return rowOf(sanitizeLine(heading), value, columns)
    })
  const taken = stepsTakenIn(trial)
  /** The latest steps that fit. */
  const recallLines = (count: number, columns: number, room: number): readonly Line[] => {
    if (count === 0) return []
    const lines = taken.slice(-count).flatMap((step, index) => {
      const text = index === 0 && count < taken.length ? `... ${step}` : step
      return rowOf(index === 0 ? RECALL_HEADING : '', line(text, 'dim'), columns)
    })
    return lines.length <= room ? lines : recallLines(count - 1, columns, room)
  }
  return {
    heightRange: columns => {
      const min = 1 + Math.max(goal.machine.knows.length, rowLines(columns).length)
      return { min, ideal: min + MAX_RECALLED_STEPS, max: min + MAX_RECALLED_STEPS }
    },
    draw: (columns, height, theme) => {
      const known = [drawPanelHeading(TITLE, place, columns, theme), ...rowLines(columns)].slice(0, height)
      return [...known, ...recallLines(taken.length, columns, height - known.length)]
    },
    describe: () => [
      line(`${capitalise(TITLE)}: ${rows.map(({ heading, text }) => sanitizeLine(`${heading}: ${text}`)).join('; ')}.`),
      ...(taken.length === 0 ? [] : [line(`${capitalise(RECALL_HEADING)}: ${taken.join('; ')}.`)]),
    ],
  }
}

const CASE_RESULTS = { passed: true, failed: false, asks: undefined } as const

/** Without it, the cases would read as marks on the choices, whose place they take. */
export const headingOfControls = ({ task }: RoutineState): string | null =>
  task.phase === 'judged' && casesToWatchOf(task.trial).length > 0 ? 'your choices in each case (↑↓):' : null

/** The choices while the learner operates the machine, and after the verdict the cases. */
export const numberedControls = ({ task }: RoutineState, theme: Theme): NumberedControl[] => {
  if (task.phase === 'opening') return []
  const { trial, goal } = task
  if (task.phase === 'choosing') {
    const choices = numberedChoicesOf(trial)
    const labels = choices.map(({ choice }) => labelIn(trial, choice))
    return choices.map(({ digit }, index) => ({
      key: `${digit}${hasNumericOption(labels) ? ')' : ''}`,
      text: line(labels[index]!),
    }))
  }
  const { shownCase } = task
  return casesToWatchOf(trial).map(({ kind }, index) => {
    const description = sanitizeLine(goal.machine.cases[index]!.description)
    const text = theme.screenReader
      ? line(`${description}: ${kind === 'asks' ? 'undecided' : kind}${index === shownCase ? ', shown' : ''}`)
      : [...conditionMark(CASE_RESULTS[kind], theme), ...line(description, index === shownCase ? 'selected' : 'plain')]
    return { key: index === shownCase && !theme.screenReader ? theme.glyph.now : ' ', text }
  })
}

/** A cross that another case has earned would look false beside the picture, so it says so. */
const describeStep = (step: GoalPart, { trial, shownCase }: JudgedTask): string => {
  const breaks = trial.results.map(result => breaksStep(result, step))
  return breaks.includes(true) && !breaks[shownCase] ? `${step.description} (other\u00a0case)` : step.description
}

/**
 * No step has a mark before the verdict, because that would tell what the machine cannot know. A dilemma is found by
 * failing, so it gets a headline of its own instead of a tick beside the damage.
 */
const checklistOf = (state: RoutineState, theme: Theme) => {
  const { task } = state
  const { goal, isReached } = task
  if (showsFoundDilemma(state))
    return {
      mark: line(`${theme.glyph.note} `, 'accent'),
      headline: DILEMMA_FOUND,
      steps: goal.parts.map(({ description }, index) => ({
        mark: line(index ? 'or ' : 'either ', 'dim'),
        description,
      })),
    }
  const judged = task.phase === 'judged' ? task : null
  const hasFailed = judged !== null && resultOf(judged.trial).kind === 'failed'
  return {
    mark: conditionMark((isReached && !hasFailed) || undefined, theme),
    headline: goal.description,
    steps: goal.parts.map(part => ({
      mark: conditionMark(judged ? isStepKept(judged.trial, part) : undefined, theme),
      description: judged ? describeStep(part, judged) : part.description,
    })),
  }
}

export const routineHeadline = (state: RoutineState, theme: Theme): Words => {
  const { mark, headline } = checklistOf(state, theme)
  return wrapped(line(headline, 'strong'), mark)
}

export const routineGoalWords = (state: RoutineState, theme: Theme): Words =>
  stacked(
    routineHeadline(state, theme),
    ...checklistOf(state, theme).steps.map(step => stepWords(step.mark, step, true)),
  )

export const routineChecklistLine = (state: RoutineState, theme: Theme): Line => {
  const { mark, headline, steps } = checklistOf(state, theme)
  return [
    ...mark,
    ...line(headline, 'strong'),
    ...steps.flatMap(step => [...line('\u00a0 '), ...unbroken([...step.mark, ...line(step.description)])]),
  ]
}
