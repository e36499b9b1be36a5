import { isLessonOrChapter } from '../../course/catalogue/course.ts'
import { DEFAULT_SHOW_LIST } from '../../course/lesson/show-list.ts'
import type { Miss } from '../../course/review/misses.ts'
import { initiallyHighlightedExerciseId } from '../screens/home/exercises.ts'
import { hasMoreText } from '../screens/lesson/page-more.ts'
import { whyWhatIfIsClosed } from '../screens/lesson/page-what-if.ts'
import { unplayedPredictionOf } from '../screens/lesson/tasks/kinds.ts'
import { missToLoad } from '../screens/progress/progress-state.ts'
import { onSandboxClick } from '../screens/sandbox/sandbox-click.ts'
import { demoOfGallery, initialSandboxState } from '../screens/sandbox/sandbox-state.ts'
import { savedTasksOf, tasksOf } from '../screens/sandbox/tasks.ts'
import { onShareKey } from '../screens/share/share-keys.ts'
import { onWorkshopKey } from '../screens/workshop/workshop-keys.ts'
import { resolveIntendedKey } from '../terminal/intended-key.ts'
import { ESCAPE_WITHDRAWN, MAX_QUEUED_REPEATS, type TerminalKey } from '../terminal/key.ts'
import { createTheme } from '../terminal/theme.ts'
import { editState } from '../widgets/edit-state.ts'
import { keyActionOf, type PressedKey } from '../widgets/keymap.ts'
import { isSameJsonIncludingKeyOrder } from '../widgets/same-json.ts'
import { isShortPane, layoutOf } from '../widgets/screen/layout.ts'
import type { AppMessage, AppMessageOf, AppUpdateResult } from './app-message.ts'
import { onBackgroundMessage, onExerciseOpened, onJudgingProgress, onProgressSaved } from './background-messages.ts'
import { isTooSmall, keyScopesOf, pendingSearchOf, pressedKeyOf, viewportOf } from './current-screen.ts'
import { goBack } from './go-back.ts'
import { helpOf } from './help-of.ts'
import { onReviewScheduled } from './home-cursor.ts'
import { applyLessonTransition, onLessonLoaded } from './lesson-transitions.ts'
import { onMenuChosen, onMenuHighlighted } from './menu-choices.ts'
import {
  type AppModel,
  currentScreen,
  pageOfScreen,
  popScreen,
  pushScreen,
  withCurrentState,
  withWorkshopChanges,
} from './model.ts'
import { effectsToLoadGlossary, openBrief, openGoToScreen, openOwnDesign } from './open.ts'
import { openWhatIfFrom } from './open-what-if.ts'
import { onOptionCursorKey, withValidOptionCursor } from './option-cursor.ts'
import { onPagingKey, withReadingOfTopScreen, withShownWordsRead } from './paging.ts'
import { definitionOf, openScreenOf } from './screens.ts'
import { asksForUnlockCode, onPaste, onTextFieldKey } from './text-fields.ts'
import { updateFocus } from './update-focus.ts'

const mustHold = (model: AppModel, { id }: TerminalKey): boolean => {
  const { mustHold: holds } = definitionOf(model).keys
  if (holds === undefined) return false
  const intended = resolveIntendedKey(id, candidate => isKeyBound(model, candidate))
  return holds(pressedKeyOf(model, 'id' in intended ? intended.id : id))
}

/** A second enter would skip what the first one brings up, so enter is held only once. */
const isSurplusRepeat = (heldKeys: readonly TerminalKey[], { id }: TerminalKey): boolean => {
  const max = id === 'enter' ? 1 : MAX_QUEUED_REPEATS
  return heldKeys.length >= max && heldKeys.slice(-max).every(held => held.id === id)
}

const mayOpenTextField = ({ id }: TerminalKey): boolean => !/^(?:[a-zA-Z]|space|left|right|up|down)$/.test(id)

/** Keys that have to wait are held in order, and each tick releases the oldest. Escape and quit discard them. */
export const updateApp = (model: AppModel, message: AppMessage): AppUpdateResult => {
  const { heldKeys = [] } = model
  const [oldest, ...later] = heldKeys
  if (message.type === 'key') {
    const action = keyActionOf(message.id, ['everywhere'])
    // In a text field q is a letter, so it waits behind any key that may open one.
    const mayBeTyped = message.id === 'q' && heldKeys.some(mayOpenTextField)
    if (action === 'leave' || (action === 'quit' && !mayBeTyped))
      return applyMessage({ ...model, heldKeys: [] }, message)
    if (isSurplusRepeat(heldKeys, message)) return [model, []]
    if (oldest || mustHold(model, message)) return [{ ...model, heldKeys: [...heldKeys, message] }, []]
  }
  if (message.type !== 'tick' || !oldest || mustHold(model, oldest)) return applyMessage(model, message)
  return applyMessage({ ...model, heldKeys: later }, { ...oldest, type: 'key' })
}

const awaitedMissOf = (model: AppModel): Miss | undefined => {
  const screen = currentScreen(model)
  return screen.kind === 'progress' ? missToLoad(screen.state, model) : undefined
}

const applyMessage = (model: AppModel, message: AppMessage): AppUpdateResult => {
  const [dispatched, effects] = dispatchMessage(model, message)
  const updated = withReadingOfTopScreen(model, withValidOptionCursor(model, dispatched))
  const viewport = viewportOf(updated)
  const next = editState(updated, ({ size }) => {
    Object.assign(size, viewport)
  })
  // A tall screen shows a page's glossary entries below its prose, so they have to be loaded.
  const needsGlossary =
    (message.type === 'lesson-loaded' || message.type === 'resize') &&
    layoutOf(next.size).isTall &&
    next.glossary.length === 0
  const miss = awaitedMissOf(next)
  // If loading failed, trying again brings back the notice that a key has cleared.
  const hasLostNotice = model.notice !== null && next.notice === null
  const needsMistake = miss !== undefined && (miss !== awaitedMissOf(model) || hasLostNotice)
  return [
    next === model ? model : updateFocus(model, next, message.type === 'tick'),
    [
      ...effects,
      ...(needsGlossary ? [{ type: 'load', content: 'glossary' } as const] : []),
      ...(needsMistake ? [{ type: 'load-mistakes', misses: [miss] } as const] : []),
    ],
  ]
}

const onLabOpened = (model: AppModel, { lab, run, atUs, notice }: AppMessageOf<'lab-opened'>): AppModel => {
  const saved = model.suspendedSandboxes[lab.id]
  // Key order counts, because knobs are displayed in that order.
  const isSame = saved !== undefined && isSameJsonIncludingKeyOrder(saved.run.session.lab.definition, lab.definition)
  // A lesson's goals and pictures make sense only on its pages.
  const isOfLesson = isLessonOrChapter(model.course, lab.id)
  const goals = isOfLesson ? [] : lab.goals
  const isOfCourse = model.labs.some(({ name, title }) => name === lab.id && title === lab.title)
  const tasks = isOfCourse ? savedTasksOf(lab, model.progress) : tasksOf(goals)
  const ofLesson = isOfLesson && { showList: DEFAULT_SHOW_LIST }
  const state = isSame ? saved : initialSandboxState(lab, run, { atUs, tasks, ...ofLesson })
  return { ...pushScreen(model, { kind: 'sandbox', state }), notice: notice ?? model.notice }
}

const onGalleryRunOpened = (model: AppModel, { demo, lab, run }: AppMessageOf<'gallery-run-opened'>): AppModel =>
  pushScreen(model, {
    kind: 'sandbox',
    state: initialSandboxState(lab, run, { demo: demoOfGallery(demo) }),
  })

/** A route's list stays below the recap, because the learner goes on there. */
const onTrackRecapReady = (model: AppModel, { state }: AppMessageOf<'track-recap-ready'>): AppModel => {
  const [home, ...others] = model.screens
  const below: AppModel = { ...model, screens: [home, ...others.filter(({ kind }) => kind === 'route-list')] }
  return pushScreen(below, { kind: 'track-recap', state })
}

const onKey = (model: AppModel, key: AppMessageOf<'key'>): AppUpdateResult => {
  if (key.id === ESCAPE_WITHDRAWN) return [{ ...model, screens: model.screensBeforeEscape ?? model.screens }, []]
  const screensBeforeEscape = key.id === 'escape' ? model.screens : undefined
  return interpretRawKey({ ...withShownWordsRead(model), notice: null, screensBeforeEscape }, key)
}

const onTick = (model: AppModel, { elapsedMs }: AppMessageOf<'tick'>): AppUpdateResult => {
  // A search keeps its result outside the model, so the model is copied to cause a redraw.
  if (pendingSearchOf(model)?.advance()) return [{ ...model }, []]
  return openScreenOf(model).onTick(elapsedMs * model.settings.speed) ?? [model, []]
}

const dispatchMessage = (model: AppModel, message: AppMessage): AppUpdateResult => {
  switch (message.type) {
    case 'key':
      return onKey(model, message)
    case 'paste':
      return onPaste(model, message.text)
    case 'click':
      return [onClick(model, message), []]
    case 'resize':
      return [{ ...withShownWordsRead(model), terminalSize: message.size }, []]
    case 'background':
      return [{ ...model, theme: createTheme({ ...model.theme, background: message.background }) }, []]
    case 'tick':
      return onTick(model, message)
    case 'highlighted':
      return [onMenuHighlighted(model, message.value), []]
    case 'chosen':
      return onMenuChosen({ ...model, notice: null }, message.value)
    case 'recorded':
      return onProgressSaved(model, message)
    case 'review-scheduled':
      return onReviewScheduled({ ...model, schedule: message.schedule, areCountsPending: false }, message.startsReview)
    case 'track-recap-ready':
      return [onTrackRecapReady(model, message), []]
    case 'lesson-loaded':
      return onLessonLoaded(model, message)
    case 'lab-opened':
      return [onLabOpened(model, message), []]
    case 'gallery-run-opened':
      return [onGalleryRunOpened(model, message), []]
    case 'example-design-opened':
      return [openOwnDesign(model, message.own, message.name), []]
    case 'brief-opened':
      return [openBrief(model, message.brief), []]
    case 'existing-solution-found':
      return [pushScreen(model, { kind: 'existing-solution', state: message.state }), []]
    case 'exercise-opened':
      return onExerciseOpened(model, message)
    case 'judging-progress':
      return onJudgingProgress(model, message)
    case 'notice':
      return [{ ...model, notice: message.sentence }, []]
    default:
      return [onBackgroundMessage(model, message), []]
  }
}

/** An unbound key may be the result of caps lock or of another keyboard layout (see `resolveIntendedKey`). */
const isKeyBound = (model: AppModel, id: string): boolean => {
  // While the learner types a numeric unlock code, treat no key as a command, so that we can warn about the keyboard
  // layout. For example, AZERTY's 6 key types `-` without shift, and the learner should be told to hold shift.
  if (asksForUnlockCode(model)) return false
  return keyActionOf(id, keyScopesOf(model)) !== undefined || (definitionOf(model).keys.isBound?.(id) ?? false)
}

const interpretRawKey = (model: AppModel, key: AppMessageOf<'key'>): AppUpdateResult => {
  const edited = onTextFieldKey(model, key)
  if (edited !== null) return [edited, []]
  const intended = resolveIntendedKey(key.id, id => isKeyBound(model, id))
  if ('id' in intended) return dispatchKey(model, intended)
  // The share dialogue and a workshop's banner need the key press in order to close, so they get it instead of a hint.
  const closesOnAnyKey = model.sharedRunCode !== null || model.workshop.banner !== null
  return closesOnAnyKey ? dispatchKey(model, key) : [{ ...model, notice: intended.hint }, []]
}

/** Offers the key to each handler in order of precedence. A handler returns null to pass the key on. */
const dispatchKey = (model: AppModel, { id }: TerminalKey): AppUpdateResult => {
  const key = pressedKeyOf(model, id)
  return (
    offerKeyToQuit(model, key) ??
    offerKeyToOverlays(model, key) ??
    offerKeyToPager(model, key) ??
    offerKeyToOptionCursor(model, key) ??
    dispatchKeyToScreen(model, key)
  )
}

const dispatchKeyToScreen = (model: AppModel, key: PressedKey): AppUpdateResult =>
  offerKeyToWorkshop(model, key) ?? offerKeyToGlobalActions(model, key) ?? openScreenOf(model).onKey(key)

/** On a workshop's banner and in its unlock code, q is an ordinary key. The other keys for quitting always work. */
const offerKeyToQuit = (model: AppModel, { id, action }: PressedKey): AppUpdateResult | null => {
  const isTaken = id === 'q' && ((model.workshop.banner !== null && !isTooSmall(model)) || asksForUnlockCode(model))
  return action === 'quit' && !isTaken ? [model, [{ type: 'quit' }]] : null
}

/** Exercises fit in a short pane, so there the request for a larger terminal offers e to open their menu. */
const onKeyWhileTooSmall = (model: AppModel, id: string): AppModel => {
  const uncovered = withWorkshopChanges({ ...model, sharedRunCode: null }, { banner: null })
  if (id === 'escape') return goBack(uncovered)
  if (id !== 'e' || !isShortPane(model) || model.course.exercises.length === 0) return model
  return pushScreen(uncovered, { kind: 'exercises', highlighted: initiallyHighlightedExerciseId(model) })
}

const onKeyOnWelcome = (model: AppModel, id: string): AppModel => {
  const begun = withWorkshopChanges(model, { joinCommand: null })
  return id === '@' ? openGoToScreen(begun) : id === 'enter' ? begun : model
}

/** The request for a larger terminal, the welcome and the share dialogue each cover the screen, and take every key. */
const offerKeyToOverlays = (model: AppModel, { id }: PressedKey): AppUpdateResult | null => {
  if (isTooSmall(model)) return [onKeyWhileTooSmall(model, id), []]
  if (model.workshop.joinCommand !== null) return [onKeyOnWelcome(model, id), []]
  if (model.sharedRunCode === null) return null
  const { lab, showList = [] } = definitionOf(model).keys.exportedRun?.() ?? {}
  const { state, notice = null, effects = [] } = onShareKey(model.sharedRunCode, id, model, lab, showList)
  return [{ ...model, sharedRunCode: state, notice }, effects]
}

const offerKeyToPager = (model: AppModel, key: PressedKey): AppUpdateResult | null => {
  const paged = onPagingKey(model, key)
  return paged && [paged, []]
}

const offerKeyToOptionCursor = (model: AppModel, { id }: PressedKey): AppUpdateResult | null => {
  const result = onOptionCursorKey(model, id)
  if (typeof result !== 'string') return result && [{ ...result, focus: 'prose' }, []]
  const digit = pressedKeyOf(model, result)
  return offerKeyToPager(model, digit) ?? dispatchKeyToScreen(model, digit)
}

const offerKeyToWorkshop = (model: AppModel, key: PressedKey): AppUpdateResult | null => {
  if (key.id === '@' && model.workshop.role !== 'alone') return [openGoToScreen(model), []]
  const { banner } = model.workshop
  if (key.action === 'status-banner' && (banner === null || banner === 'done'))
    return [withWorkshopChanges(model, { banner: banner === null ? 'done' : 'help' }), []]
  const screen = currentScreen(model)
  if (screen.kind !== 'lesson') return banner === null ? null : [withWorkshopChanges(model, { banner: null }), []]
  const transition = onWorkshopKey(screen.state, key, model)
  return transition === null ? null : applyLessonTransition(model, transition)
}

/** Multiples of the default speed. */
const SPEEDS: readonly number[] = [0.25, 0.5, 1, 2, 4, 8]

const changeSpeed = (model: AppModel, action: 'faster' | 'slower'): AppUpdateResult => {
  const { speed } = model.settings
  const next = action === 'faster' ? SPEEDS.find(option => option > speed) : SPEEDS.findLast(option => option < speed)
  if (next === undefined) return [{ ...model, notice: `Runs cannot play ${action}.` }, []]
  const notice = next === 1 ? 'Runs play at normal speed.' : `Runs play at ${next} times normal speed.`
  const changed = editState({ ...model, notice }, ({ settings }) => {
    settings.speed = next
  })
  return [changed, [{ type: 'save-speed', speed: next }]]
}

/** Null if the screen has only one view, and all of it is in sight. */
const withNextView = (model: AppModel): AppModel | null => {
  const next = definitionOf(model).keys.nextView?.()
  if (next) return withCurrentState({ ...model, focus: next.focus }, next.state)
  return layoutOf(model.size).isSideBySide ? null : { ...model, focus: model.focus === 'prose' ? 'stage' : 'prose' }
}

const offerKeyToGlobalActions = (model: AppModel, { action }: PressedKey): AppUpdateResult | null => {
  const screen = currentScreen(model)
  if (action === 'help')
    return [screen.kind === 'help' ? popScreen(model) : pushScreen(model, { kind: 'help', state: helpOf(model) }), []]
  if (action === 'search')
    return [
      pushScreen(model, { kind: 'search', query: '', highlighted: '' }),
      [{ type: 'load', content: 'search' }, ...effectsToLoadGlossary(model), { type: 'load', content: 'atlas' }],
    ]
  const page = pageOfScreen(screen)
  if (action === 'read-more' && page) {
    const openText = hasMoreText(page) ? 'further-reading' : null
    return [pushScreen(model, { kind: 'more', highlighted: '', openText }), [{ type: 'load', content: 'atlas' }]]
  }
  // On AZERTY the 1 key types & without shift, so the learner may have meant to answer the prediction.
  if (action === 'what-if' && screen.kind === 'lesson' && unplayedPredictionOf(screen.state))
    return [{ ...model, notice: `${whyWhatIfIsClosed(screen.state)} If you meant 1, hold shift.` }, []]
  // A what-if and an experiment handle & themselves.
  if (action === 'what-if' && screen.kind !== 'what-if' && screen.kind !== 'experiment')
    return [openWhatIfFrom(model), []]
  const { handlesTab, handlesEscape } = definitionOf(model).keys
  const tabbed = action === 'next-mode' && !handlesTab?.() ? withNextView(model) : null
  if (tabbed !== null) return [tabbed, []]
  if (action === 'faster' || action === 'slower') return changeSpeed(model, action)
  return action === 'leave' && !handlesEscape?.() ? [goBack(model), []] : null
}

const onClick = (model: AppModel, { column, row }: AppMessageOf<'click'>): AppModel => {
  const screen = currentScreen(model)
  if (model.sharedRunCode !== null || screen.kind !== 'sandbox') return model
  const state = onSandboxClick(screen.state, column, row, model)
  // A small terminal switches to the pane with the menu of the clicked item.
  const focus = state !== screen.state && state.selection !== null ? 'prose' : model.focus
  return { ...withCurrentState(model, state), focus }
}
