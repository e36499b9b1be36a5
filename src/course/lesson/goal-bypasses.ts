import type { Goal, Knob, KnobSettings, Lab, RunRecipe } from '../../lab/definition/lab.ts'
import { LabError } from '../../lab/definition/lab-error.ts'
import { completeKnobSettings } from '../../lab/definition/lab-spec.ts'
import { valueCombinations } from '../../lab/definition/resolve-tasks.ts'
import { parseKnobsAndScript, printScript } from '../../lab/language/script-text.ts'
import { settingsAfterPressingEachKnob, settingsAtLastValues } from '../../lab/tasks/knob-settings.ts'
import { commandsOfPresses, type PuzzleMoves } from '../../lab/tasks/puzzle.ts'
import { attemptGoal } from '../../lab/tasks/unreachable-goal.ts'
import { shuffle } from '../quiz/shuffle.ts'
import type { Page } from './page.ts'

/** A goal, and the means that its page gives the learner to reach it. */
interface GoalPage {
  readonly lab: Lab
  readonly goal: Goal
  /** The knob settings and commands that are in place when the page opens. */
  readonly initialRun: PuzzleMoves
  readonly labKeys: readonly string[]
  readonly offeredKnobs: readonly Knob[]
}

/**
 * The knob settings and commands in place when the last of `pages` opens. A page without `start:` continues the run of
 * the page before it. A goal page is assumed to end with the goal's solution, and an answer page with the prediction's
 * run.
 */
const initialRunOfLastPage = (pages: readonly Page[], lab: Lab): PuzzleMoves =>
  pages.reduce<PuzzleMoves>(
    (before, { start, task }, index) => {
      if (task.kind === 'answer') return lab.predictions.find(({ id }) => id === task.prediction)?.run ?? before
      const setup = start === null ? before : parseKnobsAndScript(start, lab.names)
      if (task.kind !== 'goal' || index === pages.length - 1) return setup
      return lab.goals.find(({ id }) => id === task.goals.at(-1))?.solution ?? setup
    },
    { settings: {}, commands: [] },
  )

/** The goal's solution with `settings` forced: commands that would change one of those knobs are removed. */
const solutionWith = ({ lab, goal: { solution } }: GoalPage, settings: KnobSettings): RunRecipe => {
  const fixed = lab.knobs.filter(({ name }) => Object.hasOwn(settings, name))
  const commands = solution.commands.filter(({ do: command }) =>
    fixed.every(({ name, key }) =>
      command.verb === 'set' ? command.knob !== name : command.verb !== 'key' || command.key !== key,
    ),
  )
  return { ...solution, settings: { ...solution.settings, ...settings }, commands }
}

/**
 * How long a simulated learner waits between key presses, as a fraction of the duration of the goal's solution. 0
 * presses all keys at once, and 1 lets the run settle after each.
 */
const WAIT_FRACTIONS = [0, 0.02, 0.2, 1]

const runWithKeyPresses = (
  { lab, goal, initialRun }: GoalPage,
  keys: readonly string[],
  waitFraction: number,
  settings: KnobSettings,
): RunRecipe => {
  const openingUs = lab.openAtMs * 1000
  // The run is normally extended by the waits. With a workload that would be expensive, and the traffic would never
  // settle anyway, so the presses are fitted into the solution's duration.
  const hasWorkload = lab.workloads.length > 0
  const parts = hasWorkload ? keys.length + 1 : 1
  const gapUs = 1000 * Math.round((waitFraction * (goal.solution.untilUs - openingUs)) / parts / 1000)
  const presses = keys.map((key, index) => ({ key, atUs: openingUs + index * gapUs }))
  return {
    ...goal.solution,
    seed: lab.seed,
    untilUs: goal.solution.untilUs + (hasWorkload ? 0 : keys.length * gapUs),
    settings: { ...initialRun.settings, ...settings },
    commands: [...initialRun.commands, ...commandsOfPresses(presses)],
  }
}

/**
 * Runs that a learner might try without changing `knob`. If one reaches the goal, the goal does not really require that
 * knob.
 */
const runsWithoutKnob = (page: GoalPage, knob: string): readonly RunRecipe[] => {
  const { lab, goal, initialRun, labKeys, offeredKnobs } = page
  const untouched = { [knob]: completeKnobSettings(lab, initialRun.settings)[knob] ?? '' }
  const others = offeredKnobs.filter(({ name }) => name !== knob)
  const values = Object.fromEntries(others.map(({ name, values }) => [name, values.map(value => value.name)]))
  const solutionKeys = goal.solution.commands.flatMap(({ do: command }) =>
    command.verb === 'key' && labKeys.includes(command.key) ? command.key : [],
  )
  const twice = [...labKeys, ...labKeys]
  const shuffled = (seed: number): readonly string[] => shuffle(twice, `${goal.id} ${seed}`)
  const settings = { ...goal.solution.settings, ...untouched }
  return [
    solutionWith(page, untouched),
    runWithKeyPresses(page, [], 0, settings),
    ...valueCombinations(values).map(combination => solutionWith(page, { ...combination, ...untouched })),
    ...WAIT_FRACTIONS.flatMap((wait, seed) =>
      [solutionKeys, labKeys, shuffled(seed)].map(order => runWithKeyPresses(page, order, wait, settings)),
    ),
  ]
}

/** The first of `runs` that reaches the goal, written in the syntax of `start:`; undefined if none does. */
const findWinningRun = (lab: Lab, goal: Goal, runs: readonly RunRecipe[]): string | undefined => {
  const print = ({ settings, commands }: RunRecipe): string =>
    [...Object.entries(settings).map(entry => entry.join('=')), printScript(commands)].join(' ').trim()
  const distinct = new Map(runs.map(run => [print(run), run]))
  return [...distinct].find(([, run]) => attemptGoal(lab, goal, run).isReached)?.[0]
}

const requiredKnobErrors = (page: GoalPage): readonly LabError[] => {
  const { lab, goal } = page
  return goal.requiredKnobs.flatMap(knob => {
    // Remove the goal's explicit condition on this knob. Otherwise every run without the knob would fail trivially,
    // whether or not the knob makes a difference.
    const { [knob]: _, ...settings } = goal.settings
    const winner = findWinningRun(lab, { ...goal, settings }, runsWithoutKnob(page, knob))
    if (winner === undefined) return []
    return new LabError(
      ['goals', lab.goals.indexOf(goal), 'needs'],
      `"${winner}" reaches the goal ${goal.id} without turning the switch ${knob}. Require something that only that switch achieves.`,
    )
  })
}

const bruteForceErrors = (page: GoalPage): readonly LabError[] => {
  const { lab, goal, initialRun, labKeys, offeredKnobs } = page
  if (!goal.forbidsShortcuts) return []
  const bruteForceRuns = {
    'setting every switch to its last value':
      offeredKnobs.length === 0 ? [] : [solutionWith(page, settingsAtLastValues(offeredKnobs))],
    'pressing each key once': WAIT_FRACTIONS.map(wait =>
      runWithKeyPresses(page, labKeys, wait, settingsAfterPressingEachKnob(offeredKnobs, initialRun.settings)),
    ),
  }
  return Object.entries(bruteForceRuns).flatMap(([name, runs]) => {
    const winner = findWinningRun(lab, goal, runs)
    if (winner === undefined) return []
    return new LabError(
      ['goals', lab.goals.indexOf(goal), 'tradeoff'],
      `${name} ("${winner}") reaches the goal ${goal.id}, so it is not a trade-off. Add a step that limits the cost.`,
    )
  })
}

/**
 * Reports goals that a learner could reach without grasping their point. A lab file can make two promises about a goal:
 * - `needs`: it cannot be reached without changing these knobs.
 * - `tradeoff`: it cannot be reached by turning every knob all the way up (to its last value), or by pressing each lab
 *   key once.
 *
 * Only a sample of runs is tried, so a broken promise can go unnoticed.
 */
export const goalBypassErrors = (pages: readonly Page[], lab: Lab): readonly LabError[] =>
  pages.flatMap(({ task, keys: letters }, index) => {
    if (task.kind !== 'goal') return []
    const initialRun = initialRunOfLastPage(pages.slice(0, index + 1), lab)
    const labKeys = letters.filter(letter => lab.keys.some(key => key.letter === letter))
    const offeredKnobs = lab.knobs.filter(({ key }) => key !== null && letters.includes(key))
    return lab.goals
      .filter(({ id }) => task.goals.includes(id))
      .map(goal => ({ lab, goal, initialRun, labKeys, offeredKnobs }))
      .flatMap(page => [...requiredKnobErrors(page), ...bruteForceErrors(page)])
  })
