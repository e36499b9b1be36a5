import type { Page } from '../../course/lesson/page.ts'
import { inlinesOfBlock } from '../../course/lesson/prose.ts'
import { isFullWidthPage } from '../../course/lesson/to-remember-page.ts'
import { findRoute } from '../../course/route/route.ts'
import type { Lab } from '../../lab/definition/lab.ts'
import { isAnswerInputEmpty } from '../quiz/answer-input.ts'
import { keyHintsForSubmitting, questionKeyHints } from '../quiz/question-lines.ts'
import { QUIZ_RETRY_KEY } from '../quiz/quiz-keys.ts'
import { wronglyAnsweredQuestions } from '../quiz/result.ts'
import type { ScreenContext } from '../screen/context.ts'
import type { KeyHint } from '../screen/keys.tsx'
import { layoutOf } from '../screen/layout.ts'
import { hasLiveContent } from '../stage/requested-sections.ts'
import { type TabDestination, tabHints, tabKeyDestination } from '../stage/tab-cycle.ts'
import { type NextActivity, shortLabelOfNextActivity } from '../workshop/plan-order.ts'
import { currentPageOf, isFirstPage, isLastPage, type LessonState } from './lesson-state.ts'
import type { PuzzleTaskState } from './puzzle-state.ts'

/**
 * The footer hints for the lab's keys and knobs that are bound to these letters. A knob's hint includes its current
 * value.
 */
export const labKeyHints = (
  lab: Lab,
  letters: readonly string[],
  settings: { readonly [knob: string]: string },
): readonly KeyHint[] =>
  letters.flatMap((letter): KeyHint[] => {
    const key = lab.keys.find(candidate => candidate.letter === letter)
    if (key !== undefined) return [{ key: letter, label: key.label }]
    const knob = lab.knobs.find(candidate => candidate.key === letter)
    if (knob === undefined) return []
    const current = knob.values.find(({ name }) => name === settings[knob.name])?.label ?? ''
    return [{ key: letter, label: knob.label, current, values: knob.values.map(({ label }) => label) }]
  })

/** The footer hints for this page's own keys, which answer a question, open an incident or act on the lab. */
export const pageKeyHints = (state: LessonState, page: Page): readonly KeyHint[] => {
  const { task, run } = state
  if (task.kind === 'questions') {
    if (task.quiz !== null) return questionKeyHints(task.quiz)
    return wronglyAnsweredQuestions(task.results).length === 0
      ? []
      : [{ key: QUIZ_RETRY_KEY, label: 'try the wrong ones again' }]
  }
  if (task.kind === 'incidents') return [{ key: task.incidents.join(' '), label: 'take an incident' }]
  if (task.kind === 'predict') {
    const digits = task.prediction.options.map((_, index) => index + 1).join(' ')
    return task.chosenIndex === null && !task.hasRunStarted ? [{ key: digits, label: 'answer, and watch the run' }] : []
  }
  return labKeyHints(run.session.lab, page.offeredKeys, run.session.settings)
}

/**
 * Returns what pressing `tab` will show next in a lesson, or null if `tab` does nothing on this page. The key cycles
 * through the stage's modes, such as the sequence diagram. On a screen too small to show both the prose and the stage,
 * `tab` also switches between the two.
 */
export const tabKeyDestinationInLesson = (state: LessonState, context: ScreenContext): TabDestination | null =>
  state.task.kind === 'questions' || isFullWidthPage(currentPageOf(state))
    ? null
    : tabKeyDestination(state.stageMode, currentPageOf(state).showList, state.run.session.lab, context)

const HOME_LABEL = 'all lessons'
const PREVIOUS_PAGE_KEY: KeyHint = { key: 'backspace', label: 'previous page', short: 'back', priority: 2 }
const SEARCH_KEY: KeyHint = { key: '/', label: 'search', short: 'find', priority: 2 }

const mentionsSpace = ({ blocks }: Page): boolean =>
  blocks.flatMap(inlinesOfBlock).some(spans => spans.some(({ text, style }) => style === 'strong' && text === 'space'))

/**
 * The hints for the keys that leave a page, in two versions: with and without the hint for backspace. The second is for
 * a half-answered question, where backspace does not turn the page.
 */
const exitKeyHints = (
  state: LessonState,
  { course }: ScreenContext,
): Record<'withPreviousPage' | 'withoutPreviousPage', readonly KeyHint[]> => {
  const route = findRoute(course, state.lesson.route)
  const esc: KeyHint = { key: 'esc', label: route ? 'leave route' : 'leave lesson', short: 'leave' }
  const leave = [{ ...esc, priority: 2 }, SEARCH_KEY]
  const isAtStart = isFirstPage(state) && (route === undefined || route.stops[0]?.lesson === state.lesson.id)
  return { withoutPreviousPage: leave, withPreviousPage: isAtStart ? leave : [PREVIOUS_PAGE_KEY, esc, SEARCH_KEY] }
}

const puzzleKeyHints = (
  { puzzle, scenarioResults, fewestMoves, tipsShown }: PuzzleTaskState,
  isPlaying: boolean,
): readonly KeyHint[] => {
  const { scenarios, tips } = puzzle
  const runLabel = scenarios.length > 0 && scenarioResults.length === 0 ? 'try every day' : 'run'
  return [
    { key: 'enter', priority: 5, label: fewestMoves === null ? 'skip' : 'next' },
    { key: 'space', priority: 3, label: isPlaying ? 'stop' : runLabel, short: isPlaying ? 'stop' : 'run' },
    { key: 't', priority: 3, label: tipsShown < tips.length ? 'tip' : 'solution' },
    ...(scenarios.length > 0
      ? [{ key: `1-${scenarios.length}`, label: 'watch a day' }]
      : [
          { key: 'u', label: 'undo' },
          { key: '!', label: 'again' },
        ]),
    isPlaying ? { key: '+', label: 'faster' } : { key: '← →', label: 'step' },
  ]
}

/** The long and the short label for turning the page with enter. */
const enterLabelsOf = (
  state: LessonState,
  context: ScreenContext,
  afterLesson: NextActivity | null,
): { readonly label: string; readonly short: string } => {
  const isAsking = state.task.kind === 'questions' && state.task.quiz !== null
  if (isLastPage(state) && !isAsking)
    return afterLesson === null
      ? { label: HOME_LABEL, short: HOME_LABEL }
      : { label: `next: ${afterLesson.label}`, short: shortLabelOfNextActivity(context, afterLesson) }
  const nextPage = state.lesson.pages[state.page + 1]
  return {
    label: nextPage?.task.kind === 'puzzle' && !nextPage.skipped ? 'your turn: a puzzle' : 'next',
    short: 'next',
  }
}

/** Whether the learner is expected to play the run on this page, and so needs the playback keys in the footer. */
const invitesPlayback = (state: LessonState): boolean => {
  if (state.task.kind === 'goal') return true
  const page = currentPageOf(state)
  const showsRun = hasLiveContent(page.showList, state.lab)
  const startsNewRun = page.startScript !== null || state.page === 0
  const opensAtStartOfRun = startsNewRun && page.jumpToCondition === null
  return showsRun && (page.offeredKeys.length > 0 || opensAtStartOfRun || mentionsSpace(page))
}

/**
 * Returns the footer hints for the keys that are common to all lessons, such as enter and space. `pageKeyHints` covers
 * the keys that a page defines itself. `afterLesson` is where enter leads from the last page, or null for the home
 * screen.
 */
export const lessonCommonKeyHints = (
  state: LessonState,
  context: ScreenContext,
  afterLesson: NextActivity | null,
): readonly KeyHint[] => {
  const { task, run, stageMode } = state
  const page = currentPageOf(state)
  const enter = enterLabelsOf(state, context, afterLesson)
  const showsPlaybackHints = invitesPlayback(state)
  const canRestart = showsPlaybackHints && run.session.commands.length > 0
  const hasTip = task.kind === 'goal'
  // The footer has no room for "more about this" beside the hint for a tip or a restart.
  const hasRoomForLongLabel = !hasTip && !canRestart
  const tab = tabHints(tabKeyDestinationInLesson(state, context), stageMode, layoutOf(context.size).isSideBySide)
  const more: KeyHint = {
    key: '?',
    short: 'more',
    label: page.more.length > 0 && hasRoomForLongLabel ? 'more about this' : 'more',
  }
  const { withPreviousPage, withoutPreviousPage } = exitKeyHints(state, context)
  if (task.kind === 'questions' && task.quiz !== null && task.quiz.feedback === null)
    return [
      ...keyHintsForSubmitting(task.quiz),
      ...(isAnswerInputEmpty(task.quiz.input) ? withPreviousPage : withoutPreviousPage),
      more,
    ]
  if (task.kind === 'predict' && !task.hasRunStarted) return [...tab, ...withPreviousPage, more]
  if (task.kind === 'puzzle') return [...puzzleKeyHints(task, run.playing), ...tab, ...withPreviousPage, more]
  if (isFullWidthPage(page)) return [{ key: 'enter', priority: 5, label: enter.label }, ...withPreviousPage, more]
  return [
    {
      key: 'enter',
      priority: 5,
      ...(task.kind === 'predict' ? { label: 'to the end' } : enter),
    },
    ...(showsPlaybackHints && !run.session.ended
      ? [{ key: 'space', priority: 3, label: run.playing ? 'stop' : 'run' }]
      : []),
    ...(run.playing
      ? [{ key: '+', label: 'faster' }]
      : hasLiveContent(page.showList, state.lab) && task.kind !== 'questions'
        ? [{ key: '← →', label: 'step' }]
        : []),
    ...(showsPlaybackHints ? [{ key: 'u', label: 'undo' }] : []),
    ...(canRestart ? [{ key: '!', label: 'again' }] : []),
    ...(hasTip ? [{ key: 't', priority: 3, label: 'tip' }] : []),
    ...tab,
    ...withPreviousPage,
    more,
  ]
}
