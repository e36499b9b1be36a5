import { allLessons } from '../../../../course/catalogue/course.ts'
import { showsRun } from '../../../../course/lesson/to-remember-page.ts'
import { currentPageOf, indexOfFirstAnswer, isFirstPage, isLastPage } from '../../../../course/play/page-position.ts'
import { pictureShowListOf } from '../../../../course/play/prediction-page.ts'
import { findRoute } from '../../../../course/route/route.ts'
import { canPause, replaysOnSpace } from '../../../../engine/player/lab-keys.ts'
import { isPlaying, showsResult } from '../../../../engine/player/playback-state.ts'
import { otherPaneOf, type TabDestination, tabKeyDestination } from '../../../stage/tab-cycle.ts'
import type { ScreenContext } from '../../../widgets/screen/context.ts'
import type { KeyHint } from '../../../widgets/screen/keys.tsx'
import { layoutOf } from '../../../widgets/screen/layout.ts'
import { ownsBackspace } from '../../question/answer-input.ts'
import { type NextActivity, shortLabelOfNextActivity } from '../../workshop/plan-order.ts'
import { faultGoalOf, faultHintsOf } from '../fault-keys.ts'
import { enterActionOf } from '../lesson-keys.ts'
import type { LessonState } from '../lesson-state.ts'
import { stagePlanOf } from '../page-frame.ts'
import { triesTableOf } from '../page-run.ts'
import { isPageDone } from '../page-status.ts'
import { whatIfHintOf, whyWhatIfIsClosed } from '../page-what-if.ts'
import { hasTimeBar, isPageLive } from '../run-status.ts'
import { kindOf, quizOfPage } from '../tasks/kinds.ts'
import { situationOnPage } from '../tasks/routine-state.ts'

export const tabKeyDestinationInLesson = (state: LessonState, context: ScreenContext): TabDestination | null => {
  const { stageMode, lesson, run } = state
  const page = currentPageOf(state)
  if (!showsRun(page)) return null
  // The map and the timeline would show what the learner's machine cannot know.
  if (situationOnPage(state)) return layoutOf(context.size).isSideBySide ? null : otherPaneOf(context.focus)
  const isStageShown = layoutOf(context.size).isSideBySide || context.focus === 'stage'
  const hidesTries =
    stageMode === 'default' && triesTableOf(state) !== null && stagePlanOf(state, context).triesRows === 0
  if (hidesTries && isStageShown && !context.theme.screenReader)
    return { stageMode: 'tries', focus: 'stage', label: 'tries' }
  const mode = stageMode === 'tries' ? 'default' : stageMode
  return tabKeyDestination(mode, pictureShowListOf(lesson, page), run.session.lab, context)
}

/** On a newcomer's first pages, it is still open whether the lesson or a route goes on. */
export const isBeforeChoiceOfRoute = ({ lesson }: LessonState, { offersWayOn }: ScreenContext): boolean =>
  offersWayOn === true && !lesson.isLookUp && lesson.route === undefined

const enterHint = (state: LessonState, context: ScreenContext, afterLesson: NextActivity | null): KeyHint => {
  const { does, label, short } = enterActionOf(state)
  const hint = { key: 'enter', priority: 8, label, isQuiet: does === 'skip', ...(short !== undefined && { short }) }
  if (does !== 'turn') return hint
  if (isBeforeChoiceOfRoute(state, context) && state.page >= indexOfFirstAnswer(state.lesson))
    return { ...hint, label: 'next: choose a route', short: 'choose a route' }
  const nextPage = state.lesson.pages[state.page + 1]
  if (nextPage?.task.kind === 'puzzle' && !nextPage.skipped && !isLastPage(state))
    return { ...hint, label: 'your turn: a puzzle', short: 'next page' }
  if (!isLastPage(state)) return hint
  return afterLesson === null
    ? { ...hint, label: 'home' }
    : { ...hint, label: `next: ${afterLesson.label}`, short: shortLabelOfNextActivity(context, afterLesson) }
}

const backHint = (state: LessonState, { course }: ScreenContext): KeyHint => {
  const route = findRoute(course, state.lesson.route)
  const isAtStart = isFirstPage(state) && (route === undefined || route.stops[0]?.lesson === state.lesson.id)
  const quiz = quizOfPage(state)
  const isHalfAnswered = quiz?.feedback === null && ownsBackspace(quiz.input)
  return isAtStart || isHalfAnswered
    ? { key: 'esc', label: 'leave', priority: 2 }
    : { key: 'backspace', label: 'back', priority: 2 }
}

const spaceLabelOf = ({ run }: LessonState): string => {
  if (showsResult(run) || replaysOnSpace(run)) return 'replay'
  if (!isPlaying(run)) return 'play'
  return canPause(run) ? 'pause' : 'skip'
}

const runHints = (state: LessonState): readonly KeyHint[] => {
  const { task, run, controls } = state
  if (!isPageLive(state)) return []
  const { switches, moves } = controls
  const { direction } = run
  const isAboutItsEnd = direction.kind === 'try' || (direction.kind === 'prediction' && direction.playsToEnd)
  const goal = kindOf(state).openGoal?.(state)
  // A goal's first try is the setting with which its page opens.
  const hasFailedTry = state.tries.length > (task.kind === 'puzzle' ? 0 : 1)
  const change = { key: switches.length > 1 ? '↑↓←→' : '← →', label: 'change', priority: 7.2 }
  // The labels are equally long, so that the row holds still.
  const play = { key: 'space', label: spaceLabelOf(state).padEnd('replay'.length), priority: isAboutItsEnd ? 4.8 : 7 }
  return [
    ...(switches.length > 0 ? [change] : []),
    ...(hasTimeBar(state) || !(showsResult(run) || isPageDone(state)) ? [play] : []),
    ...(hasTimeBar(state) && switches.length === 0 ? [{ key: '← →', label: 'step', priority: 3 }] : []),
    ...(moves.length > 0 && run.session.moves.length > 0 && !faultGoalOf(state)
      ? [{ key: 'u', label: 'undo', priority: 4 }]
      : []),
    ...(goal
      ? [{ key: 't', label: goal.tips.length > 0 ? 'tip' : 'solution', priority: hasFailedTry ? 5.5 : 4.5 }]
      : []),
  ]
}

const whatIfHints = (state: LessonState): readonly KeyHint[] =>
  kindOf(state).isFinished(state) && whyWhatIfIsClosed(state) === null && whatIfHintOf(state) === null
    ? [{ key: '&', label: 'what if?', priority: 4.2 }]
    : []

/** A newcomer's very first page has one thing to do. */
const isFirstGoal = (state: LessonState, { course }: ScreenContext): boolean =>
  state.page === 0 && state.lesson.id === allLessons(course)[0]?.id && !kindOf(state).isFinished(state)

/** One quiet hint for the fault keys that the picture does not name. It never displaces what an open goal needs. */
const breakItHints = (state: LessonState, context: ScreenContext): readonly KeyHint[] => {
  const hints = isFirstGoal(state, context) || faultGoalOf(state) ? [] : faultHintsOf(state)
  const priority = kindOf(state).openGoal?.(state) ? 3.5 : 7.1
  const key = hints.map(hint => hint.key).join(' ')
  const [first, ...others] = hints
  if (first === undefined || others.length === 0) return hints.map(hint => ({ ...hint, priority, isQuiet: true }))
  const spelledOut = { ...first, label: [first.label, ...others.map(hint => `${hint.key} ${hint.label}`)].join(', ') }
  return [{ key, label: 'break it', short: 'break', spelledOut, priority, isQuiet: true }]
}

const taskHints = (state: LessonState, enter: KeyHint, { progress }: ScreenContext): readonly KeyHint[] => {
  const own = kindOf(state).keyHints?.(state, enter, progress)
  if (own) return own.map(hint => ({ priority: 8, ...hint }))
  const ofRun = runHints(state).filter(({ key, label }) => key !== 'space' || label.trim() !== enter.label)
  return [...ofRun, ...whatIfHints(state), enter]
}

/** `extra` are keys that the screen adds, and `own` replaces those of the page's task. */
export const lessonKeyHints = (
  state: LessonState,
  context: ScreenContext,
  afterLesson: NextActivity | null,
  extra: readonly KeyHint[],
  own?: readonly KeyHint[],
): readonly KeyHint[] => {
  const tab = tabKeyDestinationInLesson(state, context)
  const isTabEssential =
    !layoutOf(context.size).isSideBySide || state.stageMode !== 'default' || tab?.stageMode === 'tries'
  const ofTask = own === undefined ? taskHints(state, enterHint(state, context, afterLesson), context) : []
  // The cursor in a list of options takes enter before the page does.
  const isChoosing = context.optionCursor !== undefined && ofTask.length > 0 && state.task.kind !== 'questions'
  return [
    ...[...extra, ...(own ?? [])].map(hint => ({ priority: 8, ...hint })),
    ...(isChoosing
      ? [...ofTask.filter(({ key }) => key !== 'enter'), { key: 'enter', label: 'choose', priority: 8 }]
      : ofTask),
    ...(own === undefined ? breakItHints(state, context) : []),
    ...(tab === null ? [] : [{ key: 'tab', label: tab.label, priority: isTabEssential ? 7.5 : 0 }]),
    backHint(state, context),
  ]
}
