import { lessonProgress } from '../../course/learner/progress.ts'
import type { PressedKey } from '../keymap.ts'
import { answerPrediction, type LessonTransition, startPredictionRun } from '../lesson/lesson-keys.ts'
import { type LessonState, previousAnswerIndex, type TaskState, withTask } from '../lesson/lesson-state.ts'
import type { ScreenContext } from '../screen/context.ts'
import type { KeyHint } from '../screen/keys.tsx'
import type { WorkshopRole } from './workshop.ts'

// In a workshop, a prediction is answered by peer instruction (Mazur, 1997): participants vote on their own, talk to a
// neighbour, vote again, and only then see the run.

/**
 * How many times the learner has voted on this prediction: 0, 1 (before talking to a neighbour) or 2 (after). Null if
 * no vote is in progress. That is the case once the run has started, and also outside a workshop until the learner
 * presses V to vote.
 */
const votesSoFar = (task: TaskState, role: WorkshopRole): number | null =>
  task.kind !== 'predict' || task.hasRunStarted ? null : (task.votes ?? (role === 'alone' ? null : 0))

/**
 * Restores the learner's latest round of voting on this prediction (1 or 2) and their chosen option from saved
 * progress, if they are in a workshop.
 */
export const withSavedVotes = (state: LessonState, { progress, workshop }: ScreenContext): LessonState => {
  const { task, lesson } = state
  if (task.kind !== 'predict' || votesSoFar(task, workshop.role) !== 0) return state
  const votes = lessonProgress(progress, lesson.id).predictions.get(task.prediction.id)?.lastVoteRound
  const chosen = previousAnswerIndex(task.prediction, lesson.id, progress)
  return votes === undefined || chosen < 0 ? state : withTask(state, task, { votes, chosen })
}

const castVote = (state: LessonState, digit: number, votes: number): LessonTransition => {
  const { task } = state
  if (task.kind !== 'predict') return { state }
  const transition = answerPrediction(withTask(state, task, { chosen: null, votes }), digit)
  return transition.events === undefined ? { state } : transition
}

/**
 * Handles a key press while a workshop votes on a prediction, once before and once after discussing it. A participant
 * votes with a digit, and can start the run with space after the second vote. The instructor does not vote, and can
 * start the run at any time. Returns null if the key keeps its normal meaning.
 */
export const onVoteKey = (
  state: LessonState,
  { id, action }: PressedKey,
  role: WorkshopRole,
): LessonTransition | null => {
  const votes = votesSoFar(state.task, role)
  if (votes === null) return null
  if (/^[1-9]$/.test(id)) return role === 'instructor' ? { state } : castVote(state, Number(id), Math.min(2, votes + 1))
  if (action !== 'run' && action !== 'next') return null
  if (votes === 2 || role === 'instructor')
    return action === 'run' ? { state: startPredictionRun(state) } : { state, notice: 'Space starts the run.' }
  const notice =
    votes === 0
      ? 'Vote first: press the number of your answer.'
      : 'Vote again before the run. You may keep your answer.'
  return { state, notice }
}

/**
 * The instruction and the key hints to show while a workshop votes on the answer to a prediction. Null if no vote is in
 * progress.
 */
export const voteHints = (
  task: TaskState,
  role: WorkshopRole,
): { readonly instruction: string; readonly keys: readonly KeyHint[] } | null => {
  const votes = votesSoFar(task, role)
  if (votes === null || task.kind !== 'predict') return null
  const digits = task.order.map((_, index) => index + 1).join(' ')
  const holdUpHint = { key: 'V', label: 'hold it up' }
  if (role === 'instructor')
    return {
      instruction: 'Vote alone, talk to your neighbour, then vote again.',
      keys: [{ key: 'space', label: 'run, after the second vote' }],
    }
  if (votes === 0) return { instruction: 'First vote: decide on your own.', keys: [{ key: digits, label: 'vote' }] }
  const votedDigit = task.order.indexOf(task.chosen ?? -1) + 1
  return votes === 1
    ? {
        instruction: `You voted ${votedDigit}. Hold it up, then talk to your neighbour.`,
        keys: [holdUpHint, { key: digits, label: 'vote again' }],
      }
    : {
        instruction: `Your second vote is ${votedDigit}. Run it when everybody has voted.`,
        keys: [holdUpHint, { key: 'space', label: 'run' }],
      }
}
