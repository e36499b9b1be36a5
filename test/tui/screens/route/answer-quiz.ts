import type { Trial } from '../../app/trial.ts'

const KEYS = { number: '4 enter 2', multiple: '1 enter 2' } as Record<string, string>

/** Answers every question of the quiz on the screen somehow, and leaves its result. Returns how many there were. */
export const answerQuiz = (trial: Trial): number => {
  let count = 0
  for (let steps = 0; steps < 100 && trial.screen.kind === 'quiz'; steps++) {
    const { currentQuestionState } = trial.screen.state
    if (currentQuestionState === null) trial.press('escape')
    else if (currentQuestionState.feedback !== null) trial.press('enter')
    else {
      trial.press(KEYS[currentQuestionState.input.format] ?? '1 2')
      count++
    }
  }
  return count
}
