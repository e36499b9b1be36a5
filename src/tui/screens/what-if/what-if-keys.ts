import { currentPageOf } from '../../../course/play/page-position.ts'
import type { WhatIfQuestion } from '../../../engine/lab/definition/tasks.ts'
import type { DraftRow } from '../../../engine/lab/what-if/draft.ts'
import { formatWhatIfCode } from '../../../engine/lab/what-if/what-if-code.ts'
import { onSpace } from '../../../engine/player/lab-keys.ts'
import { pauseStageRun, stepStoryLine } from '../../../engine/player/stage-run.ts'
import { VERBS } from '../../../engine/player/what-if/subjects.ts'
import { editState } from '../../widgets/edit-state.ts'
import { describeIdleKey, isDigitKey, type PressedKey } from '../../widgets/keymap.ts'
import type { ScreenContext } from '../../widgets/screen/context.ts'
import { layoutOf, type Pane } from '../../widgets/screen/layout.ts'
import type { ScreenTransition } from '../../widgets/screen/transition.ts'
import { digitsOfList } from './list-lines.ts'
import {
  type AnswerPlace,
  changesOf,
  chosenRowOf,
  chosenStopOf,
  draftsOf,
  FIRST_MENU,
  isList,
  stopsOf,
  type WhatIfPlace,
} from './place.ts'
import { submitTypedValue } from './typed-value.ts'
import { whatIfShowListOf } from './what-if-picture.ts'
import {
  finishPlaying,
  goTo,
  menuEntriesOf,
  type OpenWhatIf,
  openQuestion,
  openVerb,
  runsOf,
  type WhatIfState,
  type WhatIfTransition,
} from './what-if-state.ts'

const goInto = (state: OpenWhatIf, place: WhatIfPlace): WhatIfTransition => ({
  state: goTo(state, place, [...state.trail, state.place]),
})

const goBack = (state: OpenWhatIf): WhatIfTransition => {
  if (state.view !== 'picture') return { state: { ...state, view: 'picture' } }
  const previous = state.trail.at(-1)
  return previous ? { state: goTo(state, previous, state.trail.slice(0, -1)) } : { state, leaves: 'back' }
}

/** A screen reader has no picture to watch. */
const ask = (state: OpenWhatIf, question: WhatIfQuestion, { theme }: ScreenContext): WhatIfTransition =>
  theme.screenReader
    ? { state: openQuestion(state, question, 'answer') }
    : { state: openQuestion(state, question, 'watching'), focus: 'stage' }

/** After the last question come those that the learner has skipped. */
export const nextQuestionOf = ({ questions, seenQuestions, place }: OpenWhatIf): WhatIfQuestion | undefined =>
  questions[questions.indexOf(place.question!) + 1] ?? questions.find(one => !seenQuestions.includes(one))

const withCursor = (state: OpenWhatIf, cursor: number): OpenWhatIf =>
  editState(state, ({ place }) => {
    place.cursor = cursor
  })

const moveCursor = (state: OpenWhatIf, delta: 1 | -1): WhatIfTransition => {
  const { place } = state
  if (place.kind === 'watching') return finishPlaying(state)
  const { length } =
    place.kind === 'menu' ? menuEntriesOf(state, place) : isList(place) ? place.choices : stopsOf(place)
  if (length === 1) return { state, notice: 'There is nothing else to choose here.' }
  const moved = withCursor(state, (place.cursor + delta + length) % length)
  if (isList(place)) return { state: goTo(state, moved.place) }
  return { state: moved, focus: chosenStopOf(moved.place) === 'time' ? 'stage' : 'prose' }
}

const changeRow = (state: OpenWhatIf, place: AnswerPlace, row: DraftRow, delta: 1 | -1): WhatIfTransition => {
  const { choices, current, parameter } = row
  if (parameter?.unit !== undefined && choices[current + delta] === undefined)
    return {
      state,
      notice: `This is the ${delta > 0 ? 'last' : 'first'} value in the list. Type digits for any other.`,
    }
  if (choices.length === 1) return { state, notice: 'This row has no other value.' }
  return { state: goTo(state, { ...place, draft: choices.at((current + delta) % choices.length)!.draft }) }
}

const onSideways = (state: OpenWhatIf, delta: 1 | -1): WhatIfTransition => {
  const { place, answer } = state
  const row = chosenRowOf(place)
  if (row && place.kind === 'answer') return changeRow(state, place, row, delta)
  if (delta > 0 && state.run === answer.run) return { state, notice: 'This is the end of the run. ← steps back.' }
  const run = stepStoryLine(pauseStageRun(state.run), delta)
  if (run.session !== state.run.session) return { state: { ...state, run }, focus: 'stage' }
  return delta > 0 ? finishPlaying(state) : { state, notice: 'The story has no earlier line.', focus: 'stage' }
}

const play = (state: OpenWhatIf): WhatIfTransition => ({ state: { ...state, run: onSpace(state.run) }, focus: 'stage' })

const onEnterInAnswer = (state: OpenWhatIf, place: AnswerPlace, context: ScreenContext): WhatIfTransition => {
  const { kept, question } = place
  const stop = chosenStopOf(place)!
  if (stop === 'time') return play(state)
  if (stop === 'also') return goInto(state, { kind: 'menu', kept: draftsOf(place), question, cursor: 0 })
  if (stop === 'next') {
    // An impatient enter must not pass an answer that is still being simulated.
    if (state.nextAnswer) return { state }
    const next = nextQuestionOf(state)
    return next
      ? ask(state, next, context)
      : { state: goTo(state, { ...FIRST_MENU, cursor: state.questions.length }, []) }
  }
  return goInto(state, { kind: 'values', kept, question, choices: stop.choices, cursor: stop.current })
}

const onEnter = (state: OpenWhatIf, context: ScreenContext): WhatIfTransition => {
  const { place, trail } = state
  const { kept, question, cursor } = place
  switch (place.kind) {
    case 'menu': {
      const entry = menuEntriesOf(state, place)[cursor]!
      return 'ask' in entry ? ask(state, entry, context) : openVerb(state, entry)
    }
    case 'objects':
      return goInto(state, { kind: 'answer', kept, question, draft: place.choices[cursor]!.draft, cursor: 0 })
    case 'values':
      return {
        state: goTo(
          state,
          { ...trail.at(-1)!, kind: 'answer', draft: place.choices[cursor]!.draft },
          trail.slice(0, -1),
        ),
      }
    case 'watching':
      return finishPlaying(state)
    case 'answer':
      return onEnterInAnswer(state, place, context)
  }
}

const undo = (state: OpenWhatIf): WhatIfTransition => {
  const { trail, place } = state
  const { length } = draftsOf(place)
  if (length === 0) return { state, notice: 'There is no change to take back.' }
  const index = trail.findLastIndex(one => draftsOf(one).length < length && (length === 1 || one.kind === 'answer'))
  return { state: goTo(state, trail[index] ?? FIRST_MENU, trail.slice(0, Math.max(0, index))) }
}

/** Where tab leads. A small screen shows the words and the stage in turn. */
export const nextViewOf = (
  state: OpenWhatIf,
  { size, focus }: ScreenContext,
): { readonly view: OpenWhatIf['view']; readonly focus: Pane; readonly label: string } => {
  const { isSideBySide } = layoutOf(size)
  if (!isSideBySide && focus === 'prose') return { view: 'picture', focus: 'stage', label: 'picture' }
  if (state.view === 'picture') return { view: 'story', focus: 'stage', label: 'story' }
  if (
    state.view === 'story' &&
    !whatIfShowListOf(state.origin.showList, state.answer.after.lab, state.answer.before.view).includes('map')
  )
    return { view: 'map', focus: 'stage', label: 'map' }
  return { view: 'picture', focus: 'prose', label: isSideBySide ? 'picture' : 'words' }
}

/** Digits get here only if the cursor is on nothing that takes a number. */
const onOtherKey = (state: OpenWhatIf, key: PressedKey, context: ScreenContext): WhatIfTransition => {
  const { place, questions } = state
  const verb = VERBS.find(one => one.key === key.id)
  if (verb) return openVerb(state, verb)
  if (!isDigitKey(key.id)) return { state, notice: describeIdleKey(key) }
  const cursor = isList(place) ? digitsOfList(place).indexOf(Number(key.id)) : -1
  if (cursor >= 0) return onEnter(withCursor(state, cursor), context)
  if (chosenRowOf(place)) return { state, notice: 'This row takes no number. Change it with ← →.' }
  const isAmongQuestions = place.kept.length === 0 && !isList(place) && (place.kind === 'menu' || place.question)
  const question = isAmongQuestions && questions[Number(key.id) - 1]
  return question
    ? ask(state, question, context)
    : { state, notice: describeIdleKey(key, 'Choose with ↑ ↓, and press enter.') }
}

const onKey = (state: OpenWhatIf, key: PressedKey, context: ScreenContext): WhatIfTransition => {
  if (state.field) {
    if (key.action === 'leave') return { state: { ...state, field: null } }
    const submitted = submitTypedValue(state, state.field.typed)
    const movesOn = !submitted.field && (key.action === 'up' || key.action === 'down')
    return movesOn ? onKey(submitted, key, context) : { state: submitted }
  }
  switch (key.action) {
    case 'up':
    case 'down':
      return moveCursor(state, key.action === 'up' ? -1 : 1)
    case 'left':
    case 'right':
      return onSideways(state, key.action === 'left' ? -1 : 1)
    case 'next':
      return onEnter(state, context)
    case 'leave':
      return goBack(state)
    case 'what-if':
      return { state: goTo(state, FIRST_MENU, []) }
    case 'toggle-playback':
      return play(state)
    case 'next-mode': {
      const { view, focus } = nextViewOf(state, context)
      return { state: { ...state, view }, focus }
    }
    case 'undo':
      return undo(state)
    case 'share': {
      const { page } = state.origin
      const { baseline } = runsOf(state).before
      return {
        state,
        runCodeToShare: formatWhatIfCode(baseline, page && currentPageOf(page).id, changesOf(state.place)),
      }
    }
    default:
      return onOtherKey(state, key, context)
  }
}

/** A small screen turns to the words, unless the key is about the run. */
export const onWhatIfKey = (
  state: WhatIfState,
  key: PressedKey,
  context: ScreenContext,
): ScreenTransition<WhatIfState> =>
  state.phase === 'open' ? { focus: 'prose', ...onKey(state, key, context) } : { state }

/** A key takes effect later if it needs the offers of a run that is still being simulated, or plays that run. */
export const mustHoldWhatIfKey = (state: WhatIfState, { action }: PressedKey): boolean => {
  if (state.phase === 'opening') return true
  const { nextAnswer, field, place } = state
  if (nextAnswer === null || field) return false
  if (action === 'next' || action === 'begin-change')
    return place.kind === 'menu' ? place.kept.length > 0 : chosenStopOf(place) === 'time'
  return action === 'toggle-playback' || ((action === 'left' || action === 'right') && !chosenRowOf(place))
}
