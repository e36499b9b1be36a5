import type { Goal, Knob, KnobSettings, Lab, LabRun } from '../../lab/definition/lab.ts'
import { LabError } from '../../lab/definition/lab-error.ts'
import { completeKnobSettings } from '../../lab/definition/lab-spec.ts'
import { valueCombinations } from '../../lab/definition/resolve-tasks.ts'
import { parseKnobsAndScript, printScript } from '../../lab/language/script-text.ts'
import { settingsAfterOnePress, settingsAtLastValues } from '../../lab/tasks/knob-settings.ts'
import { attemptGoal } from '../../lab/tasks/lost-goal.ts'
import { commandsOfPresses, type PuzzleMoves } from '../../lab/tasks/puzzle.ts'
import { shuffle } from '../quiz/shuffle.ts'
import type { Page } from './page.ts'

/**
 * A goal, with what its page gives the learner: the setup that the run starts from (`start`), the letters of the lab's
 * keys (`keys`), and the knobs (`switches`).
 */
interface GoalPage {
  readonly lab: Lab
  readonly goal: Goal
  readonly start: PuzzleMoves
  readonly keys: readonly string[]
  readonly switches: readonly Knob[]
}

/**
 * The knob settings and commands that the last of `pages` starts from. A page without `start:` continues the run before
 * it: after a goal page that is taken to be the goal's solution, and after an answer page the prediction's run.
 */
const startOf = (pages: readonly Page[], lab: Lab): PuzzleMoves =>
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
const solutionWith = ({ lab, goal: { solution } }: GoalPage, settings: KnobSettings): LabRun => {
  const fixed = lab.knobs.filter(({ name }) => Object.hasOwn(settings, name))
  const commands = solution.commands.filter(({ do: command }) =>
    fixed.every(({ name, key }) =>
      command.verb === 'set' ? command.knob !== name : command.verb !== 'key' || command.key !== key,
    ),
  )
  return { ...solution, settings: { ...solution.settings, ...settings }, commands }
}

/**
 * Delays between key presses, as fractions of the run's length: from pressing all keys at once to letting the run
 * settle after each.
 */
const WAIT_FRACTIONS = [0, 0.02, 0.2, 1]

const runWithKeyPresses = (
  { lab, goal, start }: GoalPage,
  keys: readonly string[],
  waitFraction: number,
  settings: KnobSettings,
): LabRun => {
  const openingUs = lab.openAtMs * 1000
  // A run with a workload is expensive and never settles, so all key presses have to fit into its original length.
  const hasWorkload = lab.workloads.length > 0
  const parts = hasWorkload ? keys.length + 1 : 1
  const gapUs = 1000 * Math.round((waitFraction * (goal.solution.untilUs - openingUs)) / parts / 1000)
  const presses = keys.map((key, index) => ({ key, atUs: openingUs + index * gapUs }))
  return {
    ...goal.solution,
    seed: lab.seed,
    untilUs: goal.solution.untilUs + (hasWorkload ? 0 : keys.length * gapUs),
    settings: { ...start.settings, ...settings },
    commands: [...start.commands, ...commandsOfPresses(presses)],
  }
}

/** Runs that a learner might try without touching `knob`. */
const runsWithoutKnob = (page: GoalPage, knob: string): readonly LabRun[] => {
  const { lab, goal, start, keys, switches } = page
  const untouched = { [knob]: completeKnobSettings(lab, start.settings)[knob] ?? '' }
  const others = switches.filter(({ name }) => name !== knob)
  const values = Object.fromEntries(others.map(({ name, values }) => [name, values.map(value => value.name)]))
  const solutionKeys = goal.solution.commands.flatMap(({ do: command }) =>
    command.verb === 'key' && keys.includes(command.key) ? command.key : [],
  )
  const twice = [...keys, ...keys]
  const shuffled = (seed: number): readonly string[] => shuffle(twice, `${goal.id} ${seed}`)
  const settings = { ...goal.solution.settings, ...untouched }
  return [
    solutionWith(page, untouched),
    runWithKeyPresses(page, [], 0, settings),
    ...valueCombinations(values).map(combination => solutionWith(page, { ...combination, ...untouched })),
    ...WAIT_FRACTIONS.flatMap((wait, seed) =>
      [solutionKeys, keys, shuffled(seed)].map(order => runWithKeyPresses(page, order, wait, settings)),
    ),
  ]
}

/** The first of `runs` that reaches the goal, written in the syntax of `start:`; undefined if none does. */
const findWinningRun = (lab: Lab, goal: Goal, runs: readonly LabRun[]): string | undefined => {
  const print = ({ settings, commands }: LabRun): string =>
    [...Object.entries(settings).map(entry => entry.join('=')), printScript(commands)].join(' ').trim()
  const distinct = new Map(runs.map(run => [print(run), run]))
  return [...distinct].find(([, run]) => attemptGoal(lab, goal, run).isReached)?.[0]
}

const needsErrors = (page: GoalPage): readonly LabError[] => {
  const { lab, goal } = page
  return goal.needs.flatMap(knob => {
    // Drop the knob from the goal's `settings`, because the run must fail on its own and not merely because the goal
    // requires that setting.
    const { [knob]: _, ...settings } = goal.settings
    const winner = findWinningRun(lab, { ...goal, settings }, runsWithoutKnob(page, knob))
    if (winner === undefined) return []
    return new LabError(
      ['goals', lab.goals.indexOf(goal), 'needs'],
      `"${winner}" reaches the goal ${goal.id} without turning the switch ${knob}. Require something that only that switch achieves.`,
    )
  })
}

const tradeoffErrors = (page: GoalPage): readonly LabError[] => {
  const { lab, goal, start, keys, switches } = page
  if (!goal.tradeoff) return []
  const shortcuts = {
    'setting every switch to its last value':
      switches.length === 0 ? [] : [solutionWith(page, settingsAtLastValues(switches))],
    'pressing each key once': WAIT_FRACTIONS.map(wait =>
      runWithKeyPresses(page, keys, wait, settingsAfterOnePress(switches, start.settings)),
    ),
  }
  return Object.entries(shortcuts).flatMap(([name, runs]) => {
    const winner = findWinningRun(lab, goal, runs)
    if (winner === undefined) return []
    return new LabError(
      ['goals', lab.goals.indexOf(goal), 'tradeoff'],
      `${name} ("${winner}") reaches the goal ${goal.id}, so it is not a trade-off. Add a step that limits the cost.`,
    )
  })
}

/**
 * Reports shortcuts: runs that reach a goal without turning a knob that it `needs`, or that reach a `tradeoff` goal
 * just by setting every knob to its last value or pressing each key once. It tries a sample of runs with the keys that
 * the goal's page offers, so it can miss some.
 */
export const goalShortcutErrors = (pages: readonly Page[], lab: Lab): readonly LabError[] =>
  pages.flatMap(({ task, keys: letters }, index) => {
    if (task.kind !== 'goal') return []
    const start = startOf(pages.slice(0, index + 1), lab)
    const keys = letters.filter(letter => lab.keys.some(key => key.letter === letter))
    const switches = lab.knobs.filter(({ key }) => key !== null && letters.includes(key))
    return lab.goals
      .filter(({ id }) => task.goals.includes(id))
      .map(goal => ({ lab, goal, start, keys, switches }))
      .flatMap(page => [...needsErrors(page), ...tradeoffErrors(page)])
  })
