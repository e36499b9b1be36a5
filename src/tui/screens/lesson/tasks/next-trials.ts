import { memoizeWeakly } from '../../../../engine/kernel/memoize-last.ts'
import { runToCompletion, SharedWork } from '../../../../engine/kernel/sliced.ts'
import { openSituationOf, type Trial, trialAfterChoiceInSlices } from '../../../../engine/lab/tasks/trial.ts'

// A choice that ends one case has to play all the others. The page does that while the learner reads the choices.

const workAfter = memoizeWeakly((trial: Trial) => {
  const choices = openSituationOf(trial)?.choices ?? []
  return new Map(choices.map(choice => [choice, new SharedWork(trialAfterChoiceInSlices(trial, choice))]))
})

export const nextTrialOf = (trial: Trial, choice: string): Trial =>
  runToCompletion(workAfter(trial).get(choice)!.wait())

const unfinishedWorkAfter = memoizeWeakly((trial: Trial) => [...workAfter(trial).values()])

/** Computes one slice. The choices take turns, so that a slow one holds up no other. False when all are done. */
export const prepareNextTrials = (trial: Trial): boolean => {
  const queue = unfinishedWorkAfter(trial)
  const work = queue.shift()
  if (work?.advance()) queue.push(work)
  return work !== undefined
}
