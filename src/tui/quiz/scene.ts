import { edit } from '../edit.ts'
import { pageOf, predictedRun, withTask } from '../lesson/lesson-state.ts'
import { play, tickLab, withSession } from '../stage/running-lab.ts'
import type { TopicQuiz } from './topic-quiz.ts'

/** Once a prediction is answered, its run plays beside it. */
export const playScene = (state: TopicQuiz): TopicQuiz => {
  const { scene } = state
  if (scene?.task.kind !== 'predict') return state
  const running = play(predictedRun(scene.lab, scene.task.prediction, pageOf(scene).chatter))
  return { ...state, scene: withTask({ ...scene, running }, scene.task, { saved: true }) }
}

/** A run that comes to rest jumps to its end, where the prediction is judged. */
export const tickScene = (state: TopicQuiz, elapsedMs: number): TopicQuiz => {
  const { scene } = state
  if (scene?.task.kind !== 'predict' || !scene.running.playing) return state
  const next = tickLab(scene.running, elapsedMs)
  const running = next.playing ? next : withSession(next, next.session.advanceTo(scene.task.prediction.run.untilUs))
  return edit(state, draft => {
    if (draft.scene) draft.scene.running = running
  })
}
