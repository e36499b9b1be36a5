import { memoizeWeakly } from '../../kernel/memoize-last.ts'
import type { Lab } from '../../lab/definition/lab.ts'
import type { Goal } from '../../lab/definition/tasks.ts'
import { controlsOf } from '../../player/controls.ts'
import type { Game } from '../../player/game.ts'
import { experimentsOf, offeredLettersOf } from './experiments.ts'
import { initialSandboxState, type SandboxState } from './sandbox-state.ts'

export const openExperiment = (lab: Lab, goal: Goal): SandboxState =>
  initialSandboxState(lab, {}, null, { ...experimentsOf(lab.goals), index: lab.goals.indexOf(goal) })

const gamesOf = memoizeWeakly((lab: Lab) =>
  memoizeWeakly(
    (goal: Goal): Game => ({
      goal,
      puzzle: null,
      controls: controlsOf(offeredLettersOf(lab, goal), lab, []),
      opening: initialSandboxState(lab, {}, null, experimentsOf([goal])).run,
      movesBeginAt: null,
    }),
  ),
)

/** A game is made only once, because the results of searches are kept beside it. */
export const gameOfExperiment = (lab: Lab, goal: Goal): Game => gamesOf(lab)(goal)
