import { editState } from '../edit-state.ts'
import { quizOfPage } from '../lesson/tasks/kinds.ts'
import { isErasingKey, textAfterErasing } from '../prose/text-field.ts'
import { type AnswerInput, isKeyBoundInAnswerInput, withTypedText } from '../question/answer-input.ts'
import type { QuizState } from '../question/quiz-state.ts'
import { sanitizeLine } from '../sanitize.ts'
import { isAmbiguousDigit, resolveIntendedKey } from '../terminal/intended-key.ts'
import type { TerminalKey } from '../terminal/key.ts'
import { typingTargetOf, withTypedValue } from '../what-if/typed-value.ts'
import { requiredUnlockCode } from '../workshop/workshop.ts'
import { pasteUnlockCode } from '../workshop/workshop-keys.ts'
import type { AppUpdateResult } from './app-message.ts'
import { applyLessonTransition } from './lesson-transitions.ts'
import { type AppModel, type AppScreen, currentScreen, isTooSmall, replaceCurrentScreen } from './model.ts'

interface TextField {
  readonly text: string
  readonly isNumeric: boolean
  /** Set while only a number's first character opens the field, and other keys keep their meaning. */
  readonly isClosed?: boolean
  readonly withText: (text: string) => AppScreen
}

const MAX_FIELD_LENGTH = 60

const isCovered = (model: AppModel): boolean =>
  isTooSmall(model) || model.sharedRunCode !== null || model.workshop.banner !== null

/** A workshop's code is checked digit by digit, so `onWorkshopKey` edits that field. */
export const asksForUnlockCode = (model: AppModel): boolean => {
  const screen = currentScreen(model)
  return screen.kind === 'lesson' && !isCovered(model) && requiredUnlockCode(screen.state, model.workshop) !== null
}

const quizOf = (screen: AppScreen): QuizState | null => {
  if (screen.kind === 'quiz') return screen.state.currentQuestionState
  return screen.kind === 'lesson' ? quizOfPage(screen.state) : null
}

const withAnswerInput = (screen: AppScreen, input: AnswerInput): AppScreen =>
  editState(screen, draft => {
    if (draft.kind === 'quiz') draft.state.currentQuestionState!.input = input
    if (draft.kind !== 'lesson' || draft.state.task.kind !== 'questions') return
    draft.state.task.quiz!.input = input
    draft.state.hasWarnedAboutSkipping = false
  })

const openFieldOf = (model: AppModel): TextField | null => {
  const screen = currentScreen(model)
  if (isCovered(model) || asksForUnlockCode(model)) return null
  if (screen.kind === 'search')
    return { text: screen.query, isNumeric: false, withText: query => ({ ...screen, query, highlighted: '' }) }
  if (screen.kind === 'go-to') return { text: screen.state, isNumeric: true, withText: state => ({ ...screen, state }) }
  if (screen.kind === 'incident' && screen.state.phase.kind === 'filter') {
    const { state } = screen
    return {
      text: state.filter,
      isNumeric: false,
      withText: filter => ({ ...screen, state: { ...state, filter, page: 0 } }),
    }
  }
  if (screen.kind === 'what-if') {
    const { state } = screen
    if (state.phase !== 'open' || typingTargetOf(state) === null) return null
    const withText = (text: string): AppScreen => ({ ...screen, state: withTypedValue(state, text) })
    return { text: state.field?.typed ?? '', isNumeric: true, isClosed: state.field === null, withText }
  }
  const input = quizOf(screen)?.input
  if (input?.format !== 'number' || input.phase !== 'answer') return null
  return { text: input.typed, isNumeric: true, withText: text => withAnswerInput(screen, withTypedText(input, text)) }
}

/** Text that is too long is refused as a whole, because a part of a number is another number. */
const withFieldText = (model: AppModel, field: TextField, text: string): AppModel =>
  text.length > MAX_FIELD_LENGTH
    ? { ...model, notice: `That is too long. There is room for ${MAX_FIELD_LENGTH} characters.` }
    : replaceCurrentScreen({ ...model, focus: 'prose' }, field.withText(text))

const typeIntoNumber = (model: AppModel, field: TextField, character: string): AppModel | null => {
  // Help and a workshop's keys are no part of any number. A slash can be, as in 120/s.
  if ('?#@'.includes(character) || (character === '/' && field.text === '')) return null
  // Until a unit begins, a key of AZERTY's digit row means its digit.
  const intended =
    /^[\d.,e-]*$/.test(field.text) || isAmbiguousDigit(character)
      ? resolveIntendedKey(character, id => id === '-')
      : { id: character }
  const typed = 'id' in intended && /^\d$/.test(intended.id) ? intended.id : character
  if (field.isClosed && !/[\d.,-]/.test(typed)) return null
  // An ambiguous key stays in the field, where enter refuses it. Without it, the rest would be another number.
  const notice = 'hint' in intended && (field.text === '' || isAmbiguousDigit(character)) ? intended.hint : null
  return withFieldText({ ...model, notice }, field, (field.text + typed).trimStart())
}

/** Null if no field is open, or the key does not edit it. */
export const onTextFieldKey = (model: AppModel, { id, text }: TerminalKey): AppModel | null => {
  const field = openFieldOf(model)
  if (field === null || (id === '?' && field.text === '')) return null
  if (isErasingKey(id) && field.text !== '') return withFieldText(model, field, textAfterErasing(field.text, id))
  const input = quizOf(currentScreen(model))?.input
  if (text === undefined || (input !== undefined && isKeyBoundInAnswerInput(input, id))) return null
  return field.isNumeric ? typeIntoNumber(model, field, text) : withFieldText(model, field, field.text + text)
}

/** Pasted text goes only to a field, and is never interpreted as commands. */
export const onPaste = (model: AppModel, text: string): AppUpdateResult => {
  const screen = currentScreen(model)
  if (screen.kind === 'lesson' && asksForUnlockCode(model))
    return applyLessonTransition(model, pasteUnlockCode(screen.state, text, model))
  const field = openFieldOf(model)
  if (field === null && screen.kind === 'what-if')
    return [{ ...model, notice: 'To paste a value, first choose a row that takes a number.' }, []]
  if (field === null) return [model, []]
  const joined = (field.text + sanitizeLine(text)).trim()
  return [
    withFieldText({ ...model, notice: null }, field, field.isNumeric ? joined : joined.slice(0, MAX_FIELD_LENGTH)),
    [],
  ]
}
