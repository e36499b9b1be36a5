import { lessonProgress, type Progress, sandboxPseudoLessonId } from '../../course/learner/progress.ts'
import type { Lab } from '../../lab/definition/lab.ts'
import type { Goal } from '../../lab/definition/tasks.ts'
import { timedKeyPressesIn } from '../../lab/tasks/puzzle.ts'
import { setupEndUsOf } from '../../player/stage-run.ts'

/** The things to try in a sandbox, which are goals of its lab. */
export interface Experiments {
  readonly goals: readonly Goal[]
  readonly index: number
  readonly doneIds: readonly string[]
  /** Whether the open experiment has succeeded since it was opened. */
  readonly hasSucceeded: boolean
  readonly tipsShown: number
  /** The pseudo lesson under which ticks are saved. Null for a lab that is not one of the course's sandboxes. */
  readonly savedAs: string | null
}

const OFFERED_KEYS = 5

export const experimentsOf = (goals: readonly Goal[]): Experiments => ({
  goals,
  index: 0,
  doneIds: [],
  hasSucceeded: false,
  tipsShown: 0,
  savedAs: null,
})

export const savedExperimentsOf = ({ id, goals }: Lab, progress: Progress): Experiments => {
  const savedAs = sandboxPseudoLessonId(id)
  const reached = lessonProgress(progress, savedAs).goals
  const doneIds = goals.map(goal => goal.id).filter(goal => reached.has(goal))
  const firstOpen = goals.findIndex(goal => !reached.has(goal.id))
  return { ...experimentsOf(goals), savedAs, doneIds, index: Math.max(0, firstOpen) }
}

export const currentExperimentOf = ({ goals, index }: Experiments): Goal | undefined => goals[index]

/** An experiment opens just before its solution's first move, by when the cluster is working. */
export const openingUsOf = (lab: Lab, goal: Goal | undefined): number => {
  const [first] = timedKeyPressesIn(goal?.solution.commands ?? [])
  return Math.max(setupEndUsOf(lab), (first?.atUs ?? 0) - 1)
}

/** The letters that the experiment needs, filled up with the lab's first keys. They are in the lab's order. */
export const offeredLettersOf = ({ keys, knobs }: Lab, goal: Goal | undefined): readonly string[] => {
  const all = [...keys.map(({ letter }) => letter), ...knobs.flatMap(({ key }) => key ?? [])]
  const needed = (goal === undefined ? [] : [goal.solution, ...goal.wrongAttempts]).flatMap(
    ({ commands, settings }) => [
      ...timedKeyPressesIn(commands).map(({ key }) => key),
      ...knobs.filter(({ name }) => settings[name] !== goal?.requiredSettings[name]).flatMap(({ key }) => key ?? []),
    ],
  )
  const offered = [...new Set([...needed, ...all])].slice(0, Math.max(OFFERED_KEYS, new Set(needed).size))
  return all.filter(letter => offered.includes(letter))
}
