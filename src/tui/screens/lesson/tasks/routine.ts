import { lessonProgress } from '../../../../course/learner/progress.ts'
import { runOfTrial, runOfTriedCase } from '../../../../course/play/machine-run.ts'
import { currentPageOf } from '../../../../course/play/page-position.ts'
import { joinWithOr } from '../../../../engine/kernel/join-words.ts'
import { isWait } from '../../../../engine/lab/run/situation.ts'
import {
  firstTrialOf,
  openSituationOf,
  resultOf,
  type Trial,
  trialsOfSolution,
} from '../../../../engine/lab/tasks/trial.ts'
import { jumpToStop, playStageRun, showResult } from '../../../../engine/player/playback.ts'
import { isPlaying } from '../../../../engine/player/playback-state.ts'
import { keptStepsOf, numberedChoicesOf, verdictOnCase } from '../../../../engine/player/routine-verdict.ts'
import type { Verdict } from '../../../../engine/player/verdict.ts'
import { isDigitKey, type KeyAction, type PressedKey } from '../../../widgets/keymap.ts'
import { resetSkipWarning, withTaskChanges } from '../page-state.ts'
import { GOAL_IS_OPEN, solvedPaneOf } from './goal.ts'
import { nextTrialOf } from './next-trials.ts'
import {
  describeSinceLastChoice,
  headingOfControls,
  numberedControls,
  routineGoalLines,
  routineHeadline,
  situationPanel,
} from './routine-lines.ts'
import {
  casesToWatchOf,
  type RoutineState,
  type RoutineTask,
  situationOnPage,
  whyRunIsHidden,
} from './routine-state.ts'
import { skipOnEnter, type TaskKind, type TaskTransition, turnPageOnEnter } from './task-kind.ts'
import { showTipOrSolution } from './tip-key.ts'

// The page of a goal in which the learner operates a machine. Until the verdict, the stage shows only the machine's own
// view and its choices. After it, the stage plays the cases as they really went.

const NO_RUNS: readonly never[] = []

type Transition = TaskTransition<RoutineTask>

const hasFoundDilemma = ({ goal, keptSteps }: RoutineTask): boolean =>
  goal.machine.isDilemma && keptSteps.length === goal.parts.length

const verdictOn = (task: RoutineTask, trial: Trial): Verdict | null => {
  const { goal, shownCase } = task
  if (openSituationOf(trial) !== null) {
    const text = describeSinceLastChoice(trial)
    return text === null ? null : { kind: 'open', text }
  }
  const verdict = verdictOnCase(trial, shownCase)
  if (hasFoundDilemma(task)) {
    const reason = verdict.kind === 'lost' ? verdict.text : ''
    return { kind: 'solved', text: `${reason} ${goal.successExplanation ?? ''}`.trim() }
  }
  if (verdict.kind !== 'lost') return verdict
  if (!goal.machine.isDilemma) return { ...verdict, text: `${verdict.text} Press u to go back, or ! to start again.` }
  // To keep one step of a dilemma is progress, and the other must not sound within reach.
  if (keptStepsOf(trial).length === 0) return { ...verdict, text: `${verdict.text} Press ! and choose again.` }
  return { ...verdict, kind: 'open', text: `${verdict.text} Press ! to see how another choice fares.` }
}

/** The reason waits until the case has been played. */
const judge = (state: RoutineState): Transition => {
  const { task, run } = state
  return { state: { ...state, verdict: task.trial === null || isPlaying(run) ? null : verdictOn(task, task.trial) } }
}

/** The verdict's case is played, unless the learner has just won that very case by hand. */
const withTrial = (state: RoutineState, trial: Trial): RoutineState => {
  const run = runOfTrial(trial, currentPageOf(state))
  const { kind } = resultOf(trial)
  const keptSteps = [...new Set([...state.task.keptSteps, ...(kind === 'asks' ? [] : keptStepsOf(trial))])]
  const isWonByHand = kind === 'passed' && trial.previous?.caseIndex === trial.caseIndex
  const shown = kind === 'asks' ? run : isWonByHand ? jumpToStop(showResult(run)) : playStageRun(run)
  const next = { ...resetSkipWarning(state), run: shown, stageMode: 'default' } as const
  return judge(withTaskChanges(next, { trial: Object.freeze(trial), shownCase: trial.caseIndex, keptSteps })).state
}

const isWon = ({ task }: RoutineState): boolean => hasFoundDilemma(task) || resultOf(task.trial!).kind === 'passed'

const withCredit = (state: RoutineState): Transition => {
  const { task, lesson, run } = state
  if (task.isReached || !isWon(state)) return { state }
  return {
    state: withTaskChanges(state, { isReached: true, tipsShown: 0 }),
    events: [{ kind: 'goal-reached', lesson: lesson.id, goal: task.goal.id, code: run.session.runCode() }],
  }
}

const showSolution = (state: RoutineState): RoutineState =>
  trialsOfSolution(state.lab, state.task.goal).reduce(withTrial, state)

const playCaseBeside = (state: RoutineState, step: 1 | -1): Transition => {
  const { trial, shownCase } = state.task
  const index = (shownCase + step + trial!.results.length) % trial!.results.length
  const run = playStageRun(runOfTriedCase(trial!, index, currentPageOf(state)))
  return { state: withTaskChanges({ ...state, run, verdict: null }, { shownCase: index }), focus: 'stage' }
}

const digitsOf = (trial: Trial): readonly number[] => numberedChoicesOf(trial).map(({ digit }) => digit)

const describeDigits = (trial: Trial): string => joinWithOr(digitsOf(trial).map(String))

const onDigit = (state: RoutineState, { id }: PressedKey): Transition | null => {
  if (!isDigitKey(id)) return null
  const trial = state.task.trial!
  if (openSituationOf(trial) === null)
    return { state, notice: `Your choices are made. Press ${isWon(state) ? '! to try others' : 'u to choose again'}.` }
  const chosen = numberedChoicesOf(trial).find(({ digit }) => digit === Number(id))
  if (chosen === undefined) return { state, notice: `You cannot choose ${id} now. Press ${describeDigits(trial)}.` }
  return { ...withCredit(withTrial(state, nextTrialOf(trial, chosen.choice))), focus: 'stage' }
}

const describeWayToChoose = (trial: Trial): string => {
  const wait = numberedChoicesOf(trial).find(({ choice }) => isWait(choice))
  return `Time stands still until you choose. Press ${wait ? `${wait.digit} to wait` : describeDigits(trial)}.`
}

const showNextTip = (state: RoutineState): Transition => {
  if (state.task.isReached) return { state, notice: 'The goal is reached. Press enter to go on.' }
  const shown = showTipOrSolution(state, state.task.goal, showSolution)
  const credited = withCredit(shown.state)
  return { ...credited, events: [...(shown.events ?? []), ...(credited.events ?? [])] }
}

const onRunAction = (state: RoutineState, action: KeyAction): Transition | null => {
  const trial = state.task.trial!
  if (action === 'tip') return showNextTip(state)
  if (action === 'redo') return { state, notice: 'To redo a choice, make it again.' }
  if (action === 'undo' || action === 'restart') {
    if (trial.previous === null) return { state, notice: 'You have not chosen anything yet.' }
    return { state: withTrial(state, action === 'undo' ? trial.previous : firstTrialOf(trial)) }
  }
  if (openSituationOf(trial) !== null) return { state, notice: describeWayToChoose(trial) }
  const choosesCase = (action === 'up' || action === 'down') && casesToWatchOf(trial).length > 0
  return choosesCase ? playCaseBeside(state, action === 'down' ? 1 : -1) : null
}

const openGoal = ({ task }: RoutineState): RoutineTask['goal'] | undefined => (task.isReached ? undefined : task.goal)

export const routineKind: TaskKind<RoutineTask> = {
  start: (task, lessonId, progress) => ({
    ...task,
    isReached: lessonProgress(progress, lessonId).goals.has(task.goal.id),
    shownCase: task.trial?.caseIndex ?? 0,
    keptSteps: [],
    tipsShown: 0,
  }),
  isFinished: ({ task }) => task.isReached,
  isTryingAgain: state => state.task.trial !== null && !isWon(state),
  goalInPlay: ({ task }) => task.goal,
  openGoal,
  enter: ({ task }) =>
    task.isReached ? turnPageOnEnter() : skipOnEnter({ label: 'skip the goal', short: 'skip goal' }, GOAL_IS_OPEN),
  onOpened(state) {
    if (state.lesson.pageShownSolved !== currentPageOf(state).id) return { state }
    const solved = showSolution(state)
    return judge(withTaskChanges({ ...solved, run: jumpToStop(solved.run) }, { isReached: true }))
  },
  onKey(state, key) {
    const notice = key.action === 'share' ? whyRunIsHidden(state) : null
    return notice === null ? onDigit(state, key) : { state, notice }
  },
  onRunAction,
  judge,
  lines: routineGoalLines,
  wholePane: (state, layout, theme) =>
    solvedPaneOf(
      state,
      columns => routineHeadline(state, columns, theme),
      columns => routineGoalLines(state, { columns, isTight: true }, theme),
      layout,
      theme,
    ),
  stage(state, usual) {
    const { trial, goal } = state.task
    const situation = situationOnPage(state)
    if (trial === null || situation === null) return usual
    const { picture } = goal.machine
    return {
      ...usual,
      showList: picture === null ? [] : [`panel=${picture}`],
      ownPanel: situationPanel(trial, situation),
      sampleRuns: NO_RUNS,
      isLive: false,
    }
  },
  // The clock runs on to the end of the case, which must not read as the time that the goal took.
  status: ({ run }, { text }) => (text === 'done' && run.session.ended ? 'done: case over' : null),
  controls: numberedControls,
  headingOfControls,
  options(state) {
    const situation = situationOnPage(state)
    const id = `${currentPageOf(state).id} ${state.task.trial?.routine.length}`
    return situation && { id, digits: digitsOf(state.task.trial!) }
  },
  keyHints(state, enter) {
    const { trial, isReached, goal } = state.task
    const isOperating = situationOnPage(state) !== null
    if (trial === null || isPlaying(state.run) || (!isOperating && isWon(state))) return null
    const digits = digitsOf(trial).join(' ')
    const hasCases = !isOperating && casesToWatchOf(trial).length > 0
    return [
      isOperating ? { key: digits, label: 'choose', isWayOn: true } : { key: '!', label: 'start again', isWayOn: true },
      ...(hasCases ? [{ key: '↑↓', label: 'watch a case', short: 'cases', priority: 4.2 }] : []),
      ...(trial.previous === null ? [] : [{ key: 'u', label: 'undo', priority: 6 }]),
      ...(isReached ? [] : [{ key: 't', label: goal.tips.length > 0 ? 'tip' : 'solution', priority: 5.5 }]),
      enter,
    ]
  },
}
