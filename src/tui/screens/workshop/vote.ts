import { lessonProgress } from '../../../course/learner/progress.ts'
import { optionNumberOf, type PressedKey } from '../../widgets/keymap.ts'
import type { ScreenContext } from '../../widgets/screen/context.ts'
import type { WorkshopRole } from '../../widgets/workshop-state.ts'
import type { LessonScreenTransition } from '../lesson/lesson-keys.ts'
import type { LessonState } from '../lesson/lesson-state.ts'
import { withTaskChanges } from '../lesson/page-state.ts'
import type { TaskState } from '../lesson/tasks/kinds.ts'
import { answerPrediction, startPredictionRun } from '../lesson/tasks/prediction.ts'
import { savedPredictionOptionIndex } from '../lesson/tasks/prediction-options.ts'
import type { WorkshopFooter } from './workshop.ts'

// In a workshop, a prediction is answered by peer instruction (Mazur, 1997): each pair votes, talks to the next
// pair, votes again, and only then sees the run.

/**
 * Returns 0, 1 (voted once) or 2 (voted again). Null if no vote is open: voting closes when the run starts, and
 * outside a workshop it opens only when the learner presses `V`.
 */
const roundsVoted = (task: TaskState, role: WorkshopRole): number | null =>
  task.kind === 'predict' && task.phase !== 'started' && (task.phase === 'voting' || role !== 'alone')
    ? task.lastVoteRound
    : null

export const withSavedVote = (state: LessonState, { progress, workshop }: ScreenContext): LessonState => {
  const { task, lesson } = state
  const awaitsFirstVote = task.kind === 'predict' && roundsVoted(task, workshop.role) === 0
  if (!awaitsFirstVote) return state
  const lastVoteRound = lessonProgress(progress, lesson.id).predictions.get(task.prediction.id)?.lastVoteRound
  const chosenIndex = savedPredictionOptionIndex(task.prediction, lesson.id, progress)
  return lastVoteRound === undefined || chosenIndex === null
    ? state
    : withTaskChanges({ ...state, task }, { phase: 'voting', lastVoteRound, chosenIndex })
}

/** Returns null if the key keeps its normal meaning. */
export const onVoteKey = (
  state: LessonState,
  { id, action }: PressedKey,
  role: WorkshopRole,
): LessonScreenTransition | null => {
  const { task } = state
  const rounds = roundsVoted(task, role)
  if (rounds === null || task.kind !== 'predict') return null
  const voting = { ...state, task }
  const lastRound = state.lesson.isQuick ? 1 : 2
  const digit = optionNumberOf(id)
  if (digit !== null)
    return role === 'instructor' ? { state } : answerPrediction(voting, digit, Math.min(lastRound, rounds + 1))
  if (action !== 'toggle-playback' && action !== 'next') return null
  if (rounds >= lastRound || role === 'instructor')
    return action === 'toggle-playback'
      ? { state: startPredictionRun(voting) }
      : { state, notice: 'Space plays the run.' }
  const notice =
    rounds === 0
      ? 'Vote first: press the number of your answer.'
      : 'Vote again before the run. You may keep your answer.'
  return { state, notice }
}

export const footerDuringVote = ({ task, lesson }: LessonState, role: WorkshopRole): WorkshopFooter | null => {
  const rounds = roundsVoted(task, role)
  if (rounds === null || task.kind !== 'predict') return null
  const digits = task.order.map((_, index) => index + 1).join(' ')
  const holdUpHint = { key: 'V', label: 'hold it up' }
  const votedDigit = task.order.indexOf(task.chosenIndex ?? -1) + 1
  if (lesson.isQuick) {
    const instruction = 'A quick vote: agree with your partner. There is no second round.'
    if (role === 'instructor') return { instruction, keys: [{ key: 'space', label: 'play, after the vote' }] }
    if (rounds === 0) return { instruction, keys: [{ key: digits, label: 'vote', isAnswer: true }] }
    return {
      instruction: `You voted ${votedDigit}. Hold it up, and play when everybody has voted.`,
      keys: [holdUpHint, { key: 'space', label: 'play', isWayOn: true }],
    }
  }
  if (role === 'instructor')
    return {
      instruction: 'Vote in pairs, talk to the next pair, then vote again.',
      keys: [{ key: 'space', label: 'play, after the second vote' }],
    }
  const [decide, others] =
    role === 'alone' ? ['decide on your own', 'your neighbour'] : ['agree with your partner', 'the next pair']
  if (rounds === 0)
    return { instruction: `First vote: ${decide}.`, keys: [{ key: digits, label: 'vote', isAnswer: true }] }
  return rounds === 1
    ? {
        instruction: `You voted ${votedDigit}. Hold it up, then talk to ${others}.`,
        keys: [holdUpHint, { key: digits, label: 'vote again', isWayOn: true }],
      }
    : {
        instruction: `Your second vote is ${votedDigit}. Play it when everybody has voted.`,
        keys: [holdUpHint, { key: 'space', label: 'play', isWayOn: true }],
      }
}
