import type { Day, Lab, LabRun, Puzzle, Settings } from '../definition/lab.ts'
import type { ScheduledCommand } from '../language/command.ts'
import { type Attempt, attemptGoal } from './lost-goal.ts'

/** A key, and when it is pressed. */
export interface Press {
  readonly key: string
  readonly atUs: number
}

export const pressesIn = (commands: readonly ScheduledCommand[]): readonly Press[] =>
  commands.flatMap(({ do: command, when }) =>
    command.verb === 'key' && when.type === 'at' ? { key: command.key, atUs: when.atUs } : [],
  )

/** The commands that these presses make on the screen, where each comes a microsecond after what went before. */
export const commandsOf = (presses: readonly Press[]): readonly ScheduledCommand[] =>
  presses.map(({ key, atUs }, index) => ({ do: { verb: 'key', key }, when: { type: 'at', atUs: atUs + index + 1 } }))

/** What somebody has done to solve a puzzle. */
export type Moves = Pick<LabRun, 'settings' | 'commands'>

/** Every key is a move, and so is every switch that is not at its initial value. Letting time pass is free. */
export const countMoves = ({ knobs }: Lab, { settings, commands }: Moves): number =>
  commands.length + knobs.filter(({ name, initial }) => (settings[name] ?? initial) !== initial).length

/** When an attempt to break something is over. Only a lab under load has a limit, because any other comes to rest by itself. */
export const timeLimitUs = ({ workloads, untilUs }: Lab): number | null => (workloads.length > 0 ? untilUs : null)

/** The run of a day with the learner's switches. */
export const runOfDay = ({ run }: Day, settings: Settings): LabRun => ({
  ...run,
  settings: { ...settings, ...run.settings },
})

/** The first day that beats these switches; null if they hold on all. */
export const firstBadDay = (
  lab: Lab,
  { days }: Puzzle,
  settings: Settings,
): (Attempt & { readonly day: Day }) | null => {
  for (const day of days) {
    const attempt = attemptGoal(lab, day.goal, runOfDay(day, settings))
    if (!attempt.isReached) return { ...attempt, day }
  }
  return null
}

/** Keys that are closer together than this were pressed while time stood still. */
const AT_ONCE_US = 100

/** Why these moves fail, if they are one of the puzzle's wrong attempts. Attempts with the same keys are told apart by where they wait. */
export const knownMistake = (lab: Lab, { wrong, solution }: Puzzle, moves: Moves): string | null => {
  const keysOf = ({ settings, commands }: Moves): string =>
    [
      ...lab.knobs.map(({ name, initial }) => settings[name] ?? initial),
      ...pressesIn(commands).map(({ key }) => key),
    ].join()
  const waitsOf = ({ commands }: Moves): string =>
    pressesIn(commands)
      .map(({ atUs }, index, all) => atUs - (all[index - 1]?.atUs ?? lab.openAtMs * 1000) > AT_ONCE_US)
      .join()
  const similar = [{ ...solution, because: null }, ...wrong].filter(one => keysOf(one) === keysOf(moves))
  const [match, other] = similar.length > 1 ? similar.filter(one => waitsOf(one) === waitsOf(moves)) : similar
  return other === undefined ? (match?.because ?? null) : null
}
