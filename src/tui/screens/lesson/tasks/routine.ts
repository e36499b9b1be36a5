import { lessonProgress } from '../../../../course/learner/progress.ts'
import { namesInShowList } from '../../../../course/lesson/show-list.ts'
import { runOfTrial, runOfTriedCase } from '../../../../course/play/machine-run.ts'
import { currentPageOf } from '../../../../course/play/page-position.ts'
import { joinWithOr } from '../../../../engine/kernel/join-words.ts'
import { isWait } from '../../../../engine/lab/run/situation.ts'
import { firstTrialOf, resultOf, type Trial, trialsOfSolution } from '../../../../engine/lab/tasks/trial.ts'
import { jumpToStop, playStageRun, showResult } from '../../../../engine/player/playback.ts'
import { isPlaying } from '../../../../engine/player/playback-state.ts'
import { keptStepsOf, numberedChoicesOf, verdictOnCase, whyOfTrial } from '../../../../engine/player/routine-verdict.ts'
import type { Verdict } from '../../../../engine/player/verdict.ts'
import { ARROWS, DIGITS, stepOf, UP_DOWN } from '../../../widgets/key-names.ts'
import { type KeyTable, within } from '../../../widgets/screen/key-table.ts'
import { type PageState, withTaskChanges } from '../page-state.ts'
import { eventOfFailedTry, failedTryOfTrial } from './failed-try.ts'
import { GOAL_IS_OPEN, GOAL_IS_REACHED, solvedPaneOf } from './goal.ts'
import { nextTrialOf, prepareNextTrials } from './next-trials.ts'
import {
  describeSinceLastChoice,
  headingOfControls,
  numberedControls,
  routineGoalWords,
  routineHeadline,
  situationPanel,
} from './routine-lines.ts'
import {
  type ChoosingTask,
  casesToWatchOf,
  type JudgedTask,
  type OpenedRoutineTask,
  type RoutineState,
  type RoutineTask,
  taskAtTrial,
  whyRunIsHidden,
} from './routine-state.ts'
import {
  stayOnEnter,
  TASK_PRIORITY,
  type TaskKind,
  type TaskTransition,
  tryAgainOnEnter,
  turnPageOnEnter,
} from './task-kind.ts'
import { showTipOrSolution, tipLabelOf } from './tip-key.ts'

// The page of a goal in which the learner operates a machine. Until the verdict, the stage shows only the machine's own
// view and its choices. After it, the stage plays the cases as they really went.

const NO_RUNS: readonly never[] = []

type Transition = TaskTransition<RoutineTask>

/** The page once its first trial is known. */
type Opened = PageState<OpenedRoutineTask>

const openedOf = ({ task, ...page }: RoutineState): Opened | null =>
  task.phase === 'opening' ? null : { ...page, task }

const hasFoundDilemma = ({ goal, keptSteps }: RoutineTask): boolean =>
  goal.machine.isDilemma && keptSteps.length === goal.parts.length

const verdictOn = (task: OpenedRoutineTask): Verdict | null => {
  const { goal, trial } = task
  if (task.phase === 'choosing') {
    const text = describeSinceLastChoice(trial)
    return text === null ? null : { kind: 'open', text }
  }
  const verdict = verdictOnCase(trial, task.shownCase)
  if (hasFoundDilemma(task)) {
    const reason = verdict.kind === 'lost' ? verdict.text : ''
    return { kind: 'solved', text: `${reason} ${whyOfTrial(trial)}`.trim() }
  }
  if (verdict.kind !== 'lost') return verdict
  if (!goal.machine.isDilemma) return { ...verdict, text: `${verdict.text} Press u to go back, or ! to start again.` }
  // To keep one step of a dilemma is progress, and the other must not sound within reach.
  if (keptStepsOf(trial).length === 0) return { ...verdict, text: `${verdict.text} Press ! and choose again.` }
  return { ...verdict, kind: 'open', text: `${verdict.text} Press ! to see how another choice fares.` }
}

/** The reason waits until the case has been played. */
const withVerdict = <State extends RoutineState>(state: State): State => {
  const { task, run } = state
  return { ...state, verdict: task.phase === 'opening' || isPlaying(run) ? null : verdictOn(task) }
}

/** The verdict's case is played, unless the learner has just won that very case by hand. */
const withTrial = (state: RoutineState, trial: Trial): Opened => {
  const run = runOfTrial(trial, currentPageOf(state))
  const { kind } = resultOf(trial)
  const keptSteps = [...new Set([...state.task.keptSteps, ...(kind === 'asks' ? [] : keptStepsOf(trial))])]
  const isWonByHand = kind === 'passed' && trial.previous?.caseIndex === trial.caseIndex
  const shown = kind === 'asks' ? run : isWonByHand ? jumpToStop(showResult(run)) : playStageRun(run)
  const task = taskAtTrial({ ...state.task, keptSteps }, trial)
  return withVerdict({ ...state, task, run: shown, stageMode: 'default' })
}

const isWon = ({ task }: RoutineState): boolean =>
  task.phase !== 'opening' && (hasFoundDilemma(task) || resultOf(task.trial).kind === 'passed')

const withCredit = (state: RoutineState): Transition => {
  const { task, lesson, run } = state
  if (task.isReached) return { state }
  const failed = task.trial && failedTryOfTrial(task.trial)
  if (!isWon(state)) return { state, ...(failed && { events: [eventOfFailedTry(state, failed)] }) }
  return {
    state: withTaskChanges(state, { isReached: true, tipsShown: 0 }),
    events: [{ kind: 'goal-reached', lesson: lesson.id, goal: task.goal.id, code: run.session.runCode() }],
  }
}

const showSolution = (state: RoutineState): RoutineState =>
  trialsOfSolution(state.lab, state.task.goal).reduce<RoutineState>(withTrial, state)

const playCaseBeside = (state: PageState<JudgedTask>, step: 1 | -1): Transition => {
  const { trial, shownCase } = state.task
  const index = (shownCase + step + trial.results.length) % trial.results.length
  const run = playStageRun(runOfTriedCase(trial, index, currentPageOf(state)))
  return { state: withTaskChanges({ ...state, run, verdict: null }, { shownCase: index }), focus: 'stage' }
}

const digitsOf = (trial: Trial): readonly number[] => numberedChoicesOf(trial).map(({ digit }) => digit)

const describeDigits = (trial: Trial): string => joinWithOr(digitsOf(trial).map(String))

const choose = (state: PageState<ChoosingTask>, key: string): Transition => {
  const { trial } = state.task
  const chosen = numberedChoicesOf(trial).find(({ digit }) => digit === Number(key))
  if (chosen === undefined) return { state, notice: `You cannot choose ${key} now. Press ${describeDigits(trial)}.` }
  return { ...withCredit(withTrial(state, nextTrialOf(trial, chosen.choice))), focus: 'stage' }
}

const describeWayToChoose = (trial: Trial): string => {
  const wait = numberedChoicesOf(trial).find(({ choice }) => isWait(choice))
  return `Time stands still until you choose. Press ${wait ? `${wait.digit} to wait` : describeDigits(trial)}.`
}

const showNextTip = (state: RoutineState): Transition => {
  const shown = showTipOrSolution(state, state.task.goal, showSolution)
  const credited = isWon(shown.state) ? withCredit(shown.state) : { state: shown.state }
  return { ...credited, events: [...(shown.events ?? []), ...(credited.events ?? [])] }
}

/** While the learner chooses, and after a failure. */
const hasOwnFooter = (state: RoutineState): boolean =>
  state.task.phase === 'choosing' || (state.task.phase === 'judged' && !isPlaying(state.run) && !isWon(state))

const whyNoWayBack = ({ task }: Opened): string | false => !task.trial.previous && 'You have not chosen anything yet.'

const startAgain = (state: Opened): Transition => ({ state: withTrial(state, firstTrialOf(state.task.trial)) })

const CHOOSING_KEYS: KeyTable<PageState<ChoosingTask>, Transition> = [
  {
    keys: ['0', ...DIGITS],
    footer: ({ task }) => ({
      key: digitsOf(task.trial).join(' '),
      label: 'choose',
      isWayOn: true,
      priority: TASK_PRIORITY,
    }),
    press: (state, _, digit) => choose(state, digit),
  },
  { keys: ['space', ...ARROWS, '.'], whyNot: ({ task }) => describeWayToChoose(task.trial) },
  { keys: ['y'], whyNot: whyRunIsHidden },
]

const JUDGED_KEYS: KeyTable<PageState<JudgedTask>, Transition> = [
  {
    keys: ['0', ...DIGITS],
    whyNot: state => `Your choices are made. Press ${isWon(state) ? '! to try others' : 'u to choose again'}.`,
  },
  {
    keys: UP_DOWN,
    label: 'watch another case',
    when: ({ task }) => casesToWatchOf(task.trial).length > 0,
    footer: state => hasOwnFooter(state) && { key: '↑↓', label: 'watch a case', short: 'cases', priority: 4.2 },
    press: (state, _, arrow) => playCaseBeside(state, stepOf(arrow)),
  },
]

const OPENED_KEYS: KeyTable<Opened, Transition> = [
  within(
    ({ task, ...page }) => task.phase === 'choosing' && { ...page, task },
    CHOOSING_KEYS,
    result => result,
  ),
  within(
    ({ task, ...page }) => task.phase === 'judged' && { ...page, task },
    JUDGED_KEYS,
    result => result,
  ),
  {
    keys: ['!'],
    label: 'choose again from the start',
    whyNot: whyNoWayBack,
    // Until the goal is reached, enter does the same.
    footer: state =>
      state.task.phase === 'judged' &&
      state.task.isReached &&
      hasOwnFooter(state) && { label: 'start again', isWayOn: true, priority: TASK_PRIORITY },
    press: startAgain,
  },
  {
    keys: ['u'],
    label: 'undo your last choice',
    whyNot: whyNoWayBack,
    footer: state => hasOwnFooter(state) && { label: 'undo', priority: 6 },
    press: state => ({ state: withTrial(state, state.task.trial.previous ?? state.task.trial) }),
  },
  { keys: ['U'], whyNot: () => 'To redo a choice, make it again.' },
  { keys: ['t'], whyNot: ({ task }) => task.isReached && GOAL_IS_REACHED, press: showNextTip },
  {
    keys: ['t'],
    footer: state =>
      hasOwnFooter(state) && !state.task.isReached && { label: tipLabelOf(state.task.goal), priority: 5.5 },
  },
]

const openGoal = ({ task }: RoutineState): RoutineTask['goal'] | undefined => (task.isReached ? undefined : task.goal)

export const routineKind: TaskKind<RoutineTask> = {
  start({ trial, ...task }, lessonId, progress) {
    const isReached = lessonProgress(progress, lessonId).goals.has(task.goal.id)
    const fresh = { ...task, isReached, keptSteps: [], tipsShown: 0 }
    return trial ? taskAtTrial(fresh, trial) : { ...fresh, phase: 'opening', trial }
  },
  isFinished: ({ task }) => task.isReached,
  isTryingAgain: state => state.task.phase !== 'opening' && !isWon(state),
  goalInPlay: ({ task }) => task.goal,
  openGoal,
  skippable: ({ task }) => (task.isReached ? null : 'goal'),
  enter({ task }) {
    if (task.isReached) return turnPageOnEnter()
    return task.phase === 'judged'
      ? tryAgainOnEnter(state => startAgain({ ...state, task }))
      : stayOnEnter('choose', GOAL_IS_OPEN)
  },
  onOpened(state) {
    if (state.lesson.pageShownSolved !== currentPageOf(state).id) return { state }
    const solved = showSolution(state)
    return { state: withVerdict(withTaskChanges({ ...solved, run: jumpToStop(solved.run) }, { isReached: true })) }
  },
  keys: [within(openedOf, OPENED_KEYS, result => result)],
  hasOwnFooter,
  hasOptionsOnStage: true,
  workAhead: ({ task }) => task.phase !== 'opening' && prepareNextTrials(task.trial),
  judge: state => ({ state: withVerdict(state) }),
  words: routineGoalWords,
  wholePane: (state, layout, theme) =>
    solvedPaneOf(state, routineHeadline(state, theme), routineGoalWords(state, theme), layout),
  stage({ task }, usual) {
    const viewpoint = { machine: task.goal.machine, isOpen: task.phase !== 'judged' }
    if (task.phase !== 'choosing') return { ...usual, viewpoint }
    const { trial, goal, situation } = task
    const { picture, fog } = goal.machine
    const panels = picture === null ? (fog ? namesInShowList(usual.showList, 'panel') : []) : [picture]
    return {
      ...usual,
      viewpoint,
      showList: panels.map(name => `panel=${name}` as const),
      ownPanel: situationPanel(trial, situation),
      sampleRuns: NO_RUNS,
      isLive: false,
    }
  },
  // The clock runs on to the end of the case, which must not read as the time that the goal took.
  status: ({ run }, { text }) => (text === 'done' && run.session.ended ? 'done: case over' : null),
  controls: numberedControls,
  headingOfControls,
  options({ task, lesson, page }) {
    if (task.phase !== 'choosing') return null
    return { id: `${lesson.id} ${page} ${task.trial.routine.length}`, digits: digitsOf(task.trial) }
  },
}
