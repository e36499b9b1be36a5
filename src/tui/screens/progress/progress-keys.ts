import { IDEA_QUIZ_ID, type KnownIdea, knowledgeOf } from '../../../course/ideas/knowledge.ts'
import { type QuestionOnIdea, questionOnIdea } from '../../../course/ideas/question-on-idea.ts'
import { statusInCourse } from '../../../course/learner/completion.ts'
import { QUESTIONS_PER_ROUND, type QuestionRef } from '../../../course/quiz/quiz-topic.ts'
import { RETRY_QUIZ_ID } from '../../../course/quiz/scores.ts'
import { formatReviewDay } from '../../../course/review/due.ts'
import type { Miss } from '../../../course/review/misses.ts'
import { MAX_PROSE_COLUMNS } from '../../terminal/wrap-text.ts'
import { isDigitKey, type PressedKey } from '../../widgets/keymap.ts'
import { cursorAfterKey, withViKeys } from '../../widgets/prose/list.ts'
import type { ScreenContext } from '../../widgets/screen/context.ts'
import { effectToExplain, type OpenLessonEffect } from '../../widgets/screen/effect.ts'
import { bodyColumnsOf } from '../../widgets/screen/layout.ts'
import { type ScrollWindow, scrollWindowOf } from '../../widgets/screen/scroll.ts'
import type { ScreenTransition } from '../../widgets/screen/transition.ts'
import { effectsToLoadQuestion, initialTopicQuizState, type TopicQuizState } from '../quiz/topic-quiz.ts'
import { ideaAfterKey } from './idea-grid.ts'
import { gridOf, NEXT_KEY, TEST_KEY } from './idea-lines.ts'
import { drawWholeMistake } from './mistake-lines.ts'
import { litIdeaOf, missesOnOffer, openMistakeOf, type ProgressScreenState } from './progress-state.ts'
import { drawRecord } from './record-lines.ts'
import { type ThingToDo, thingsToDo } from './things-to-do.ts'

export interface ProgressTransition
  extends ScreenTransition<ProgressScreenState, { readonly kind: 'quiz'; readonly state: TopicQuizState }> {
  /** One of the things to do next, for the app to open. */
  readonly leadsTo?: Exclude<ThingToDo, { readonly kind: 'retry' }>
}

export const TRY_AGAIN_KEY = 'r'

const MAX_SNIPPET_COLUMNS = 84

export const scrollWindowOfMistake = (state: ProgressScreenState, context: ScreenContext): ScrollWindow => {
  const mistake = openMistakeOf(state, context)?.mistake
  const columns = Math.min(bodyColumnsOf(context.size), mistake?.fix ? MAX_SNIPPET_COLUMNS : MAX_PROSE_COLUMNS)
  const lines = mistake === undefined ? [] : drawWholeMistake(mistake, columns, context.theme)
  return scrollWindowOf(lines, context, state.openMistake?.scrolledRows)
}

export const scrollWindowOfRecord = ({ record }: ProgressScreenState, context: ScreenContext): ScrollWindow =>
  scrollWindowOf(drawRecord(context), context, record?.scrolledRows)

const ask = (
  state: ProgressScreenState,
  name: { readonly id: string; readonly title: string },
  refs: readonly QuestionRef[],
  { progress }: ScreenContext,
): ProgressTransition => {
  const quiz = initialTopicQuizState({ ...name, about: '', handWrittenSets: [], generatedKinds: [] }, progress, refs)
  return {
    state: { ...state, openMistake: null },
    opens: { kind: 'quiz', state: quiz },
    effects: effectsToLoadQuestion(quiz),
  }
}

const tryAgain = (state: ProgressScreenState, misses: readonly Miss[], context: ScreenContext): ProgressTransition => {
  const refs = misses.flatMap(({ status, ref }) => (status === 'open' ? ref : [])).slice(0, QUESTIONS_PER_ROUND)
  if (refs.length === 0) return { state, notice: 'You have no mistake to put right.' }
  return ask(state, { id: RETRY_QUIZ_ID, title: 'Your mistakes again' }, refs, context)
}

const whyNoQuestion = (question: Exclude<QuestionOnIdea, { kind: 'ready' }>): string => {
  if (question.kind === 'none') return 'There is no question on this idea.'
  if (question.kind === 'needs-reading') return 'The questions that are left need more of its lesson.'
  return `You have seen all its answers. It can be tested again ${formatReviewDay(question.daysToWait)}.`
}

const test = (state: ProgressScreenState, idea: KnownIdea, context: ScreenContext): ProgressTransition => {
  const question = questionOnIdea(idea, context)
  if (question.kind !== 'ready') return { state, notice: whyNoQuestion(question) }
  return ask(state, { id: IDEA_QUIZ_ID, title: idea.name }, [question.ref], context)
}

/** An unfinished lesson goes on where it was left. A finished one opens at the idea. */
const effectToOpen = ({ lesson, pages }: KnownIdea, { progress }: ScreenContext): OpenLessonEffect => {
  if (statusInCourse(lesson, progress) !== 'finished') return { type: 'open-lesson', id: lesson.id }
  const page = pages.find(place => place.lesson === lesson)?.page.position ?? 1
  return { type: 'open-lesson', id: lesson.id, page, isLookUp: true }
}

const onMistakeKey = (
  state: ProgressScreenState,
  { id, action }: PressedKey,
  context: ScreenContext,
): ProgressTransition => {
  const index = state.openMistake?.index ?? 0
  const misses = missesOnOffer(state, context)
  if (id === TRY_AGAIN_KEY) return tryAgain(state, misses.slice(index, index + 1), context)
  if (action === 'leave' || action === 'previous') return { state: { ...state, openMistake: null } }
  if (id === 'left' || id === 'right') {
    const next = index + (id === 'left' ? -1 : 1)
    return { state: next in misses ? { ...state, openMistake: { index: next, scrolledRows: 0 } } : state }
  }
  if (action !== 'next') {
    const scrolledRows = scrollWindowOfMistake(state, context).topAfterKey(id)
    return { state: { ...state, openMistake: { index, scrolledRows } } }
  }
  const page = openMistakeOf(state, context)?.mistake?.page
  if (page === null) return { state, notice: 'No page of this course explains it.' }
  return { state, effects: page ? [effectToExplain(page)] : [] }
}

const onIdeaKey = (
  state: ProgressScreenState,
  idea: KnownIdea,
  { id, action }: PressedKey,
  context: ScreenContext,
): ProgressTransition => {
  if (action === 'next-mode') return { state: { ...state, record: { scrolledRows: 0 } } }
  if (action === 'next') return { state, effects: [effectToOpen(idea, context)] }
  if (id === TEST_KEY) return test(state, idea, context)
  const { ideas } = knowledgeOf(context.course, context.progress)
  // A screen reader has a list in place of the grid.
  const cursor = context.theme.screenReader
    ? (cursorAfterKey(withViKeys(id), state.cursor, ideas.length) ?? state.cursor)
    : ideas.indexOf(ideaAfterKey(id, idea, gridOf(context)))
  return { state: { ...state, cursor } }
}

export const hasIdeas = ({ course, progress }: ScreenContext): boolean => knowledgeOf(course, progress).ideas.length > 0

export const onProgressKey = (
  state: ProgressScreenState,
  key: PressedKey,
  context: ScreenContext,
): ProgressTransition => {
  if (openMistakeOf(state, context) !== undefined) return onMistakeKey(state, key, context)
  const { id, action } = key
  const number = id === NEXT_KEY ? 1 : state.record !== null && isDigitKey(id) ? Number(id) : 0
  const thing = number > 0 ? thingsToDo(context)[number - 1] : undefined
  if (thing !== undefined && thing.kind !== 'retry') return { state, leadsTo: thing }
  if (thing !== undefined || id === TRY_AGAIN_KEY)
    return tryAgain(state, knowledgeOf(context.course, context.progress).openMisses, context)
  if (action === 'next' && missesOnOffer(state, context).length > 0)
    return { state: { ...state, openMistake: { index: 0, scrolledRows: 0 } } }
  const idea = litIdeaOf(state, context)
  if (idea !== undefined) return onIdeaKey(state, idea, key, context)
  const goesBack = hasIdeas(context) && (action === 'next-mode' || action === 'leave' || action === 'previous')
  const record = goesBack ? null : { scrolledRows: scrollWindowOfRecord(state, context).topAfterKey(id) }
  return { state: { ...state, record } }
}
