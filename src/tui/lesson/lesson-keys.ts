import { lessonProgress, type Progress } from '../../course/learner/progress.ts'
import type { NewProgressEvent } from '../../course/learner/progress-event.ts'
import { CERTAINTY_FAIRLY_SURE } from '../../course/quiz/grade.ts'
import { RETRY_QUIZ_ID } from '../../course/quiz/scores.ts'
import type { Goal } from '../../lab/definition/tasks.ts'
import type { RunView } from '../../lab/run/run-view.ts'
import { isGoalReached } from '../../lab/tasks/goal-parts.ts'
import { whyGoalIsUnreachable } from '../../lab/tasks/unreachable-goal.ts'
import type { PressedKey } from '../keymap.ts'
import { areShallowEqual } from '../memoize-last.ts'
import { isAnswerInputEmpty, isKeyBoundInAnswerInput } from '../quiz/answer-input.ts'
import { onCurrentQuestionKey, QUIZ_RETRY_KEY } from '../quiz/quiz-keys.ts'
import { advanceQuiz, includesAnswerBeingSaved, startQuiz, withGradedAnswer } from '../quiz/quiz-state.ts'
import { wronglyAnsweredQuestions } from '../quiz/result.ts'
import { applyRunControlAction, onLabKey, type RunAfterKeyPress } from '../stage/lab-keys.ts'
import {
  createStageRun,
  hasUpcomingActivity,
  isAutoPaused,
  pauseStageRunIfPlaying,
  playStageRun,
  type StageRun,
  tickStageRun,
} from '../stage/stage-run.ts'
import type { WorkshopState } from '../workshop/workshop.ts'
import { currentPageOf, type LessonState, withTaskChanges } from './lesson-state.ts'
import { createPredictionRun } from './opening-run.ts'
import { onLabKeyOrDigitInPuzzle, onPuzzleKeyAction, tickPuzzle } from './puzzle-keys.ts'
import { goalTipText, unreachedGoalNotice } from './tips.ts'
import { type PageTurnResult, turnPage } from './turn-page.ts'

/** The lesson screen's response to a key press or a timer tick. */
export interface LessonScreenTransition extends PageTurnResult {
  /** Changes to apply to the app's workshop state. */
  readonly workshop?: Partial<WorkshopState>
  /** The id of an incident for the app to open. */
  readonly incident?: string
}

/** The first goal of the page that has not been reached yet. */
export const firstOpenGoal = ({ task }: LessonState): Goal | undefined =>
  task.kind === 'goal' ? task.goals.find(({ id }) => !task.reached.includes(id)) : undefined

/** Updates the text of the current tip, so that it does not ask for something that has already been done. */
const refreshTip = (state: LessonState): LessonState => {
  const { task, run } = state
  const goal = firstOpenGoal(state)
  if (task.kind !== 'goal' || task.tipsShown === 0 || goal === undefined) return state
  return withTaskChanges(state, task, {
    tipText: goalTipText(goal, task.tipsShown, run.session, currentPageOf(state).offeredKeys, state.openingSettings),
  })
}

const isSameRun = ({ session }: StageRun, { session: otherSession }: StageRun): boolean =>
  session.settings === otherSession.settings && areShallowEqual(session.commands, otherSession.commands)

/** Whether the page has goals left to reach, and this run can no longer reach any of them. */
const areGoalsUnreachable = ({ task }: LessonState, run: RunView): boolean => {
  const remaining = task.kind === 'goal' ? task.goals.filter(({ id }) => !task.reached.includes(id)) : []
  return remaining.length > 0 && remaining.every(goal => whyGoalIsUnreachable(goal, run) !== null)
}

/**
 * Handles a change in the run. If the run has just reached a goal, the goal is recorded and playback pauses so that the
 * learner can see why. Playback also pauses at the moment when all remaining goals become unreachable.
 */
const onRunChanged = (state: LessonState, run: StageRun, notice?: string): LessonScreenTransition => {
  const next: LessonState = { ...state, run }
  const noticeField = notice === undefined ? {} : { notice }
  const { task } = state
  if (task.kind !== 'goal') return { state: next, ...noticeField }
  const { session } = run
  const newlyReached = task.goals.filter(goal => !task.reached.includes(goal.id) && isGoalReached(goal, session))
  const goal = firstOpenGoal(state)
  // Pause only on the change that leaves no goal reachable. Pausing on later ticks too would stop the learner from
  // playing on to see what follows.
  if (
    newlyReached.length === 0 &&
    goal !== undefined &&
    areGoalsUnreachable(state, session) &&
    !areGoalsUnreachable(state, state.run.session)
  )
    return {
      state: refreshTip({ ...next, run: pauseStageRunIfPlaying(run) }),
      notice: unreachedGoalNotice(goal, session, currentPageOf(state).offeredKeys),
    }
  if (newlyReached.length === 0) return { state: isSameRun(run, state.run) ? next : refreshTip(next), ...noticeField }
  const reached = [...task.reached, ...newlyReached.map(({ id }) => id)]
  return {
    // A goal's `successExplanation` is shown in the same row as notices. Drop any notice, because it would hide the
    // explanation.
    notice: newlyReached.some(({ successExplanation }) => successExplanation !== null)
      ? null
      : (noticeField.notice ?? null),
    state: withTaskChanges({ ...next, run: pauseStageRunIfPlaying(run) }, task, {
      reached,
      tipsShown: 0,
      tipText: null,
    }),
    events: newlyReached.map(({ id }) => ({
      kind: 'goal-reached',
      lesson: state.lesson.id,
      goal: id,
      code: session.runCode(),
    })),
  }
}

/**
 * Advances playback of the current page's run by `elapsedMs` of real time, and handles the consequences, such as a goal
 * being reached.
 */
export const tickLesson = (state: LessonState, elapsedMs: number, progress: Progress): LessonScreenTransition => {
  if (state.task.kind === 'puzzle') return tickPuzzle({ ...state, task: state.task }, elapsedMs)
  const wereUnreachable = areGoalsUnreachable(state, state.run.session)
  // End the tick at the very event that puts the goals out of reach, so that `onRunChanged` pauses there.
  const shouldEndTick = (view: RunView): boolean => !wereUnreachable && areGoalsUnreachable(state, view)
  const run = tickStageRun(state.run, elapsedMs, shouldEndTick)
  // Once the learner has made a prediction and watched the run, turn to the page that reveals the answer.
  // The learner cannot pause on a prediction's page, so a run that has stopped has finished.
  const hasPredictionRunEnded = state.task.kind === 'predict' && state.task.hasRunStarted && !run.playing
  if (hasPredictionRunEnded) return turnPage({ ...state, run }, 1, progress)
  const transition = onRunChanged(state, run)
  const hasJustPausedByItself = run !== state.run && isAutoPaused(run)
  const goal = hasJustPausedByItself ? firstOpenGoal(transition.state) : undefined
  if (goal === undefined) return transition
  // Playback ran out of things to show before `goal` was reached, so tell the learner what to do next.
  return {
    ...transition,
    state: refreshTip(transition.state),
    notice: unreachedGoalNotice(goal, run.session, currentPageOf(state).offeredKeys),
  }
}

const SKIP_WARNINGS = {
  incidents: 'An incident is still open. Press its number, or enter again to skip it.',
  goal: 'The goal is still open. Press enter again to skip it, or t for a tip.',
  questions: 'Choose an answer, or press enter again to skip the questions.',
  puzzle: 'Press enter again to skip the puzzle. It will wait for you on the home screen.',
  predict: 'What do you expect? Press its number, or enter again to skip this.',
} as const

/** The warning to give before the page is left with its task unfinished. Null if it needs none. */
const skipWarningOf = (state: LessonState): string | null => {
  const { task } = state
  const isUnfinished =
    task.kind === 'predict' ||
    (task.kind === 'goal' && firstOpenGoal(state) !== undefined) ||
    (task.kind === 'puzzle' && task.fewestMoves === null) ||
    (task.kind === 'incidents' && task.incidents.some(id => !task.solved.includes(id)))
  return isUnfinished ? SKIP_WARNINGS[task.kind] : null
}

const warnOrSkip = (state: LessonState, warning: string, progress: Progress): LessonScreenTransition =>
  state.hasWarnedAboutSkipping
    ? turnPage(state, 1, progress)
    : { state: { ...state, hasWarnedAboutSkipping: true }, notice: warning }

/**
 * Forgets that the learner was warned about skipping the task. Call it when they go on with the task, so that their
 * next attempt to skip it gets a new warning.
 */
const resetSkipWarning = (state: LessonState): LessonState => ({ ...state, hasWarnedAboutSkipping: false })

/**
 * Handles the enter key, which moves to the next question or page. If the page's task is unfinished, the learner gets a
 * warning, and must press enter again to skip the task.
 */
export const onEnterKeyInLesson = (state: LessonState, progress: Progress): LessonScreenTransition => {
  const { task } = state
  if (task.kind === 'questions' && task.quiz !== null) {
    // Keep the results on the task, because `quiz` becomes null after the last question.
    const { results } = task.quiz
    return { state: withTaskChanges(state, task, { quiz: advanceQuiz(task.quiz) ?? null, results }) }
  }
  // Let the learner skip the rest of a prediction's run without a warning. The next page shows how the run ends.
  if (task.kind === 'predict' && task.hasRunStarted) return turnPage(state, 1, progress)
  // Ignore enter between the learner's answer and the start of the run, which waits for the answer to be saved.
  // Otherwise the page could turn before the learner sees the run. A vote starts no run, so there is nothing to wait
  // for.
  const isSavingAnswer = task.kind === 'predict' && task.chosenIndex !== null && !task.hasRunStarted && !task.isVoting
  if (isSavingAnswer) return { state }
  const warning = skipWarningOf(state)
  return warning === null ? turnPage(state, 1, progress) : warnOrSkip(state, warning, progress)
}

/**
 * Records the learner's answer to the page's prediction. `digit` is the number shown beside the chosen option on the
 * screen. The run starts later, in `onLessonProgressSaved`, so that the learner cannot see the outcome before the
 * answer is recorded.
 *
 * Pass `voteRound` for a workshop vote, which is a provisional answer. A vote replaces any earlier vote, and does not
 * start the run.
 */
export const answerPrediction = (state: LessonState, digit: number, voteRound?: number): LessonScreenTransition => {
  const { task, lesson } = state
  const isVote = voteRound !== undefined
  if (task.kind !== 'predict' || (task.chosenIndex !== null && !isVote)) return { state }
  const chosenIndex = task.order[digit - 1]
  const option = chosenIndex === undefined ? undefined : task.prediction.options[chosenIndex]
  if (chosenIndex === undefined || option === undefined) return { state }
  const event: NewProgressEvent = {
    kind: 'predicted',
    lesson: lesson.id,
    prediction: task.prediction.id,
    option: option.id,
    // Fill in a placeholder, because the progress file's format requires this field and we do not ask learners how sure
    // they are of a prediction. The statistics on certainty ignore `predicted` events.
    certainty: CERTAINTY_FAIRLY_SURE,
    ...(isVote && { vote: voteRound }),
  }
  const vote = isVote && { isVoting: true, lastVoteRound: voteRound }
  return { state: withTaskChanges(state, task, { chosenIndex, ...vote }), events: [event] }
}

const answerQuestion = (state: LessonState, key: string, progress: Progress): LessonScreenTransition => {
  const { task, lesson } = state
  if (task.kind !== 'questions' || task.quiz === null) return { state }
  const { quiz, events } = onCurrentQuestionKey(task.quiz, key, lesson.id, progress)
  const isMissing = key === 'enter' && quiz.input.phase === 'answer'
  return {
    state: withTaskChanges(state, task, { quiz }),
    events,
    ...(isMissing
      ? { notice: isAnswerInputEmpty(quiz.input) ? 'Choose an answer first.' : 'Finish your answer first.' }
      : {}),
  }
}

/**
 * Handles a key on a page of questions. Such a page hides the run, so no key acts on the run. The questions can be
 * skipped only in a lesson that is already finished.
 */
const onQuestionsPageKey = (
  state: LessonState,
  { id, action }: PressedKey,
  progress: Progress,
): LessonScreenTransition => {
  const { task } = state
  if (task.kind !== 'questions') return { state }
  const isAsking = task.quiz !== null && task.quiz.feedback === null
  const isBack = action === 'previous' && (!isAsking || (task.quiz !== null && isAnswerInputEmpty(task.quiz.input)))
  if (isBack) return turnPage(state, -1, progress)
  const isFinished = lessonProgress(progress, state.lesson.id).status === 'finished'
  if (isAsking && isFinished && action === 'next' && task.quiz !== null && isAnswerInputEmpty(task.quiz.input))
    return warnOrSkip(state, SKIP_WARNINGS.questions, progress)
  if (isAsking) return answerQuestion(resetSkipWarning(state), id, progress)
  if (action === 'next') return onEnterKeyInLesson(state, progress)
  const again =
    task.quiz === null && id === QUIZ_RETRY_KEY
      ? startQuiz(wronglyAnsweredQuestions(task.results), { id: RETRY_QUIZ_ID })
      : undefined
  return again === undefined ? { state } : { state: withTaskChanges(state, task, { quiz: again }) }
}

/** Shows the next, stronger tip. After the last tip it plays the goal's solution. */
const showNextTip = (state: LessonState): LessonScreenTransition => {
  const { task, lesson, lab } = state
  if (task.kind !== 'goal') return { state, notice: 'This page has no goal, so there is no tip.' }
  const goal = firstOpenGoal(state)
  if (goal === undefined) return { state, notice: 'The goal is reached. Press enter to go on.' }
  const level = task.tipsShown + 1
  const tipUsed: NewProgressEvent = {
    kind: 'tip-used',
    lesson: lesson.id,
    goal: goal.id,
    level: Math.min(level, goal.tips.length + 1),
  }
  if (level <= goal.tips.length)
    return { state: refreshTip(withTaskChanges(state, task, { tipsShown: level })), events: [tipUsed] }
  const { settings, seed, commands } = goal.solution
  const run = createStageRun(lab, { settings, seed, commands }, state.run.showsBackgroundTraffic)
  return { state: { ...state, run: playStageRun(run) }, events: [tipUsed] }
}

const applyRunAfterKeyPress = (state: LessonState, transition: RunAfterKeyPress): LessonScreenTransition =>
  onRunChanged(resetSkipWarning(state), transition.run, transition.notice)

/** Handles a key in a lesson, according to the page's task. */
export const onLessonKey = (state: LessonState, key: PressedKey, progress: Progress): LessonScreenTransition => {
  const { action } = key
  const { task } = state
  if (task.kind === 'questions') return onQuestionsPageKey(state, key, progress)
  // Ignore `tab`, which the caller has already handled if the stage has another view to switch to.
  if (action === 'next-mode') return { state }
  if (action === 'next') return onEnterKeyInLesson(state, progress)
  if (action === 'previous') return turnPage(state, -1, progress)
  if (task.kind === 'puzzle' && action !== undefined && action !== 'share')
    return onPuzzleKeyAction({ ...resetSkipWarning(state), task }, action)
  if (action === 'tip') return showNextTip(state)
  // An incident's id is a digit, and pressing that digit opens the incident.
  if (task.kind === 'incidents' && task.incidents.includes(key.id)) return { state, incident: key.id }
  if (task.kind === 'predict') return /^[1-9]$/.test(key.id) ? answerPrediction(state, Number(key.id)) : { state }
  if (action === 'share') return { state, runCodeToShare: state.run.session.runCode() }
  if (action !== undefined) {
    const keyPressResult = applyRunControlAction(state.run, action)
    return applyRunAfterKeyPress(state, keyPressResult)
  }
  const letter = offeredKeyFor(state, key.id)
  if (task.kind === 'puzzle') return onLabKeyOrDigitInPuzzle({ ...resetSkipWarning(state), task }, letter ?? key.id)
  return letter === undefined ? { state } : pressLessonLabKey(state, letter)
}

/**
 * Whether the current lesson page has its own command for this key, in addition to the global commands in `keymap.ts`.
 * The app checks this before it treats a key as a typing slip, such as a letter typed with caps lock on.
 */
export const isKeyBoundInLesson = (state: LessonState, id: string): boolean => {
  const { task } = state
  if (task.kind !== 'questions') return currentPageOf(state).offeredKeys.includes(id)
  const { quiz } = task
  const isQuizOver = quiz === null
  return isQuizOver ? id === QUIZ_RETRY_KEY : isKeyBoundInAnswerInput(quiz.input, id)
}

/**
 * Finds the typed letter among those that the page offers. Shift is optional: typing `k` finds `K`, unless the page
 * offers both.
 */
const offeredKeyFor = (state: LessonState, typed: string): string | undefined =>
  [typed, typed.toUpperCase()].find(letter => currentPageOf(state).offeredKeys.includes(letter))

const PAUSED_NOTICE = 'The run is paused. Make your moves, then press space.'

/** Presses a key that the lab defines, even one that the page does not list (the help menu offers those). */
export const pressLessonLabKey = (state: LessonState, letter: string): LessonScreenTransition => {
  const pressed = onLabKey(state.run, letter)
  // A paused run stays paused, so that the learner can press several keys at one simulated moment. Say so, because a
  // panel may show no effect of the key until the run plays.
  const needsSpace = !pressed.run.playing && hasUpcomingActivity(pressed.run)
  return applyRunAfterKeyPress(state, needsSpace ? { notice: PAUSED_NOTICE, ...pressed } : pressed)
}

/**
 * Plays the run that the page's prediction is about. Call it once the learner's choice has been saved, or when a
 * workshop's voting is over. Does nothing on other pages.
 */
export const startPredictionRun = (state: LessonState): LessonState => {
  const { task } = state
  if (task.kind !== 'predict') return state
  const run = createPredictionRun(state.lab, task.prediction, currentPageOf(state).showsBackgroundTraffic)
  return withTaskChanges({ ...state, run: playStageRun(run) }, task, { hasRunStarted: true })
}

/**
 * Shows the outcome of the learner's action once its progress events have been saved: marks an incident as solved,
 * shows the feedback on a quiz answer, or starts a prediction's run. We wait for the save so that the learner never
 * sees an outcome before their answer is recorded.
 */
export const onLessonProgressSaved = (state: LessonState, events: readonly NewProgressEvent[]): LessonState => {
  const { task } = state
  if (task.kind === 'incidents') {
    const solved = events.flatMap(event => (event.kind === 'incident-solved' ? [event.incident] : []))
    return withTaskChanges(state, task, { solved: [...task.solved, ...solved] })
  }
  if (task.kind === 'predict' && task.chosenIndex !== null && !task.hasRunStarted) {
    const isThisPrediction = events.some(event => event.kind === 'predicted' && event.prediction === task.prediction.id)
    // Do not start the run during a workshop's vote, because participants discuss and vote again before they watch.
    return isThisPrediction && !task.isVoting ? startPredictionRun(state) : state
  }
  if (task.kind === 'questions' && task.quiz !== null && includesAnswerBeingSaved(events, task.quiz))
    return withTaskChanges(state, task, { quiz: withGradedAnswer(task.quiz) })
  return state
}
