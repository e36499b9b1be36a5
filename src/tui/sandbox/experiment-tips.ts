import type { SharedWork } from '../../kernel/sliced.ts'
import { screenLettersOf } from '../../lab/definition/screen-letter.ts'
import type { Goal } from '../../lab/definition/tasks.ts'
import { isGoalReached } from '../../lab/tasks/goal-parts.ts'
import { gameOfExperiment } from '../../player/experiment-game.ts'
import { experimentWayOf } from '../../player/experiment-ways.ts'
import { NEXT_EVENT, positionKeyOf, WAIT } from '../../player/game.ts'
import { isSteady } from '../../player/playback.ts'
import { isPlaying } from '../../player/playback-state.ts'
import { RESTART, UNDO } from '../../player/ways.ts'
import { describeRepeats } from '../lesson/tips.ts'
import { currentExperimentOf } from './experiments.ts'
import type { SandboxState } from './sandbox-state.ts'

/** The author's last tip names the keys from the experiment's opening. */
const isOutdated = ({ experiments: { tipsShown }, run }: SandboxState, goal: Goal): boolean =>
  tipsShown > 0 &&
  tipsShown === goal.tips.length &&
  (isPlaying(run) || positionKeyOf(run) !== positionKeyOf(gameOfExperiment(run.session.lab, goal).opening))

/** The search for the keys that replace the author's tip. Null if no tip needs one. */
export const searchForExperimentTip = (state: SandboxState): SharedWork<readonly string[] | null> | null => {
  const { run, experiments } = state
  const goal = currentExperimentOf(experiments)
  if (!goal || isPlaying(run) || !isOutdated(state, goal) || isGoalReached(goal, run.session)) return null
  return experimentWayOf(gameOfExperiment(run.session.lab, goal), run)
}

const KEY_PHRASES: Readonly<Record<string, string>> = {
  [UNDO]: 'u to undo',
  [RESTART]: '! to start again',
  [NEXT_EVENT]: '→',
}

const describePresses = (keys: readonly string[]): readonly string[] => {
  const [key] = keys
  if (key === undefined) return []
  const count = [...keys, null].findIndex(other => other !== key)
  return [`${KEY_PHRASES[key] ?? key}${describeRepeats(count)}`, ...describePresses(keys.slice(count))]
}

/** With background clients, any move sets time going, and a further space would pause it. */
const withoutPauses = (keys: readonly string[]): readonly string[] =>
  keys.filter((key, index) => key !== WAIT || [undefined, UNDO, RESTART].includes(keys[index - 1]))

export const experimentTipOf = (state: SandboxState, goal: Goal): string | undefined => {
  const { run, experiments } = state
  const tip = goal.tips[experiments.tipsShown - 1]
  if (!isOutdated(state, goal)) return tip
  if (isPlaying(run)) return isSteady(run) ? 'Watch, or pause with space to see the next keys.' : undefined
  const keys = searchForExperimentTip(state)?.result
  if (keys === undefined) return 'Looking for a way from here.'
  if (keys === null) return `From the start of the task: ${tip}`
  const hasLoad = isSteady(gameOfExperiment(run.session.lab, goal).opening)
  const presses = screenLettersOf(run.session.lab, hasLoad ? withoutPauses(keys) : keys)
  return `Press ${describePresses(presses).join(', then ')}.`
}
