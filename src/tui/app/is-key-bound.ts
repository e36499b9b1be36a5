import { keyActionOf } from '../keymap.ts'
import { currentPageOf } from '../lesson/lesson-state.ts'
import { CERTAINTY_KEYS } from '../quiz/answer-input.ts'
import { QUIZ_RETRY_KEY, QUIZ_ROUND_KEY } from '../quiz/quiz-keys.ts'
import type { QuizState } from '../quiz/quiz-state.ts'
import { selectableItemsByLetter } from '../sandbox/sandbox-state.ts'
import { requiredUnlockCode } from '../workshop/workshop.ts'
import { type AppModel, currentScreen, keyScopesOf } from './model.ts'

const isCertaintyOrMinusKey = (quiz: QuizState | null, id: string): boolean =>
  CERTAINTY_KEYS.some(({ key }) => key === id) || (id === '-' && quiz?.input.format === 'number')

/**
 * Whether the keymap or the current screen has a use for this letter or symbol. If not, `resolveIntendedKey` may treat
 * the key as a slip caused by caps lock or by another keyboard layout.
 */
export const isKeyBound = (model: AppModel, id: string): boolean => {
  const screen = currentScreen(model)
  // An unlock code is digits, and AZERTY's unshifted 6 types `-`, which is normally bound. Report all keys as unbound,
  // so that the learner is told to hold shift. Letters such as `q` still work.
  if (screen.kind === 'lesson' && requiredUnlockCode(screen.state, model.workshop) !== null) return false
  if (keyActionOf(id, keyScopesOf(screen)) !== undefined) return true
  if (screen.kind === 'quiz')
    return [QUIZ_RETRY_KEY, QUIZ_ROUND_KEY].includes(id) || isCertaintyOrMinusKey(screen.state.currentQuestion, id)
  if (screen.kind === 'lesson') {
    const { task } = screen.state
    return task.kind === 'questions'
      ? isCertaintyOrMinusKey(task.quiz, id)
      : currentPageOf(screen.state).offeredKeys.includes(id)
  }
  if (screen.kind !== 'sandbox') return false
  const { run, mode } = screen.state
  const { keys, knobs } = run.session.lab
  if (mode.kind === 'letters') return selectableItemsByLetter(run).has(id)
  return keys.some(({ letter }) => letter === id) || knobs.some(({ key }) => key === id)
}
