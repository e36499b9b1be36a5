import { allLessons } from '../../course/catalogue/course.ts'
import { localDateOf } from '../../course/incidents/incident.ts'
import { findTopic } from '../../course/quiz/quiz-topic.ts'
import { routeToContinue } from '../../course/route/route-progress.ts'
import { simulateComparison } from '../atlas/atlas-state.ts'
import { initiallyHighlightedExerciseId } from '../home/exercises.ts'
import { lessonToContinue } from '../home/next-lesson.ts'
import { SKIP_OPTIONAL_PAGES_MENU_VALUE } from '../home/optional-pages.ts'
import { puzzleMenuEntries } from '../home/puzzles.ts'
import { pressLessonLabKey } from '../lesson/lesson-keys.ts'
import { pressSandboxLabKey } from '../sandbox/sandbox-keys.ts'
import type { AppUpdateResult } from './app-message.ts'
import { advanceAfterLesson, applyLessonTransition } from './lesson-transitions.ts'
import {
  type AppModel,
  type AppScreenOf,
  currentScreen,
  isMenu,
  popScreen,
  pushScreen,
  replaceCurrentScreen,
} from './model.ts'
import { openAtlasSystem, openGoToScreen, openIncident, openQuiz } from './open.ts'
import { onRouteEndChoice, openRoute } from './route-transitions.ts'

/** Remembers which entry of the current menu is highlighted. Does nothing if the current screen is not a menu. */
export const onMenuHighlighted = (model: AppModel, value: string): AppModel => {
  const screen = currentScreen(model)
  return isMenu(screen) ? replaceCurrentScreen(model, { ...screen, highlighted: value }) : model
}

/**
 * Acts on the menu entry that the learner has chosen. `value` is usually an id. In a menu with several kinds of entry,
 * it is a kind followed by an id, as in `route <id>`.
 */
export const onMenuChosen = (model: AppModel, value: string): AppUpdateResult => {
  const screen = currentScreen(model)
  switch (screen.kind) {
    case 'home':
      return onHomeChoice(model, screen, value)
    case 'exercises':
      return [model, [{ type: 'open-exercise', id: value }]]
    case 'labs':
      return [model, [{ type: 'open-lab', name: value }]]
    case 'puzzles': {
      const lesson = allLessons(model.course).find(({ id }) => id === value)
      // A lesson's puzzle is the last page of its main path.
      return [model, lesson === undefined ? [] : [{ type: 'open-lesson', id: value, page: lesson.mainPageCount }]]
    }
    case 'optional-pages':
      if (value === SKIP_OPTIONAL_PAGES_MENU_VALUE) return advanceAfterLesson(popScreen(model), screen.lesson)
      return [popScreen(model), [{ type: 'open-lesson', id: screen.lesson, page: Number(value) }]]
    case 'route-end':
      return onRouteEndChoice(model, screen.route, value)
    case 'gallery': {
      const demo = model.course.gallery.find(({ id }) => id === value)
      return [model, demo === undefined ? [] : [{ type: 'open-gallery-run', demo }]]
    }
    case 'systems':
      return [openAtlasSystem(model, value), []]
    case 'compare-with': {
      const system = model.atlas.find(({ id }) => id === value)
      return [
        system
          ? replaceCurrentScreen(model, { kind: 'comparison', state: simulateComparison(screen.first, system) })
          : model,
        [],
      ]
    }
    case 'topics': {
      const topic = findTopic(model.course, value)
      return topic === undefined ? [model, []] : openQuiz(model, topic)
    }
    case 'search': {
      const [kind, id = '', page] = value.split(' ')
      if (kind === 'page') return [popScreen(model), [{ type: 'open-lesson', id, page: Number(page) }]]
      if (kind === 'lesson') return [popScreen(model), [{ type: 'open-lesson', id }]]
      if (kind === 'system') return [openAtlasSystem(popScreen(model), id), []]
      return kind === 'glossary'
        ? [pushScreen(popScreen(model), { kind: 'glossary', highlighted: id }), []]
        : [model, []]
    }
    case 'help':
      return onHelpChoice(model, screen, value)
    default:
      return [model, []]
  }
}

const onHomeChoice = (model: AppModel, screen: AppScreenOf<'home'>, value: string): AppUpdateResult => {
  const [kind, name = ''] = value.split(' ')
  if (kind === 'track')
    return [
      replaceCurrentScreen(model, {
        ...screen,
        highlighted: value,
        expandedTrack: screen.expandedTrack === name ? null : name,
      }),
      [],
    ]
  if (kind === 'route') return openRoute(model, name)
  if (kind === 'exercise') return [model, [{ type: 'open-exercise', id: name }]]
  const track = model.course.tracks.find(({ id }) => id === name)
  if (kind === 'track-recap' && track !== undefined)
    return [model, [{ type: 'load-track-recap', track, progress: model.progress, next: null }]]
  if (value === 'review') return [model, [{ type: 'schedule-review', progress: model.progress, startsReview: true }]]
  if (value === 'today') return [openIncident(model, localDateOf(model.nowMs)), []]
  if (value === 'sandbox') return [pushScreen(model, { kind: 'labs', highlighted: model.labs[0]?.name ?? '' }), []]
  if (value === 'puzzles')
    return [pushScreen(model, { kind: 'puzzles', highlighted: puzzleMenuEntries(model)[0]?.value ?? '' }), []]
  if (value === 'exercises')
    return [pushScreen(model, { kind: 'exercises', highlighted: initiallyHighlightedExerciseId(model) }), []]
  if (value === 'gallery')
    return [pushScreen(model, { kind: 'gallery', highlighted: model.course.gallery[0]?.id ?? '' }), []]
  if (value === 'systems') return [pushScreen(model, { kind: 'systems', highlighted: '' }), [{ type: 'load-atlas' }]]
  if (value === 'quiz') return [pushScreen(model, { kind: 'topics', highlighted: 'runs' }), []]
  if (value === 'glossary')
    return [pushScreen(model, { kind: 'glossary', highlighted: '' }), [{ type: 'load-glossary' }]]
  const route = value === 'continue' ? routeToContinue(model.course, model.progress) : undefined
  if (route !== undefined) return openRoute(model, route.id)
  const id = value === 'continue' ? lessonToContinue(model.course, model.progress)?.id : value
  if (id === undefined) return [model, []]
  if (model.lastLesson?.lesson.id === id && model.lastLesson.lesson.route === undefined)
    return [pushScreen(model, { kind: 'lesson', state: model.lastLesson }), []]
  return [model, [{ type: 'open-lesson', id }]]
}

/**
 * Handles a choice in the help menu (`?`). Some entries stand for one of the lab's letter keys. Choosing such an entry
 * presses that key in the lesson or sandbox from which the menu was opened.
 */
const onHelpChoice = (model: AppModel, screen: AppScreenOf<'help'>, value: string): AppUpdateResult => {
  if (value === 'further-reading' || value === 'sources')
    return [replaceCurrentScreen(model, { ...screen, openText: value, scrolledRows: 0 }), []]
  if (value === 'glossary')
    return [pushScreen(popScreen(model), { kind: 'glossary', highlighted: '' }), [{ type: 'load-glossary' }]]
  const back = popScreen(model)
  if (value === 'go-to') return [openGoToScreen(back), []]
  const below = currentScreen(back)
  const [kind, name = ''] = value.split(' ')
  if (kind === 'system') return [openAtlasSystem(back, name), []]
  if (kind === 'letter' && below.kind === 'lesson')
    return applyLessonTransition(back, pressLessonLabKey(below.state, name))
  if (kind === 'letter' && below.kind === 'sandbox')
    return [replaceCurrentScreen(back, { kind: 'sandbox', state: pressSandboxLabKey(below.state, name).state }), []]
  return [model, []]
}
