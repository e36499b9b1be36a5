import type { History, Operation } from '../../kernel/operation.ts'
import type { Goal } from '../definition/tasks.ts'
import type { ScheduledCommand } from '../language/command.ts'
import { runUntilGoalOrEnd } from '../run/run-lab.ts'
import type { LabSession } from '../session/session.ts'
import { commandsOfKeyPresses, SIMULTANEOUS_US, type TimedLabKeyPress, timedKeyPressesIn } from './puzzle.ts'

/** Vaguer than any reason that the goal's author has given. */
export const WRONG_MOMENT = 'Those are the right moves, but one came at the wrong moment.'

const waitsBefore = (presses: readonly TimedLabKeyPress[], index: number): boolean =>
  index > 0 && presses[index]!.atUs - presses[index - 1]!.atUs > SIMULTANEOUS_US

const endsBefore = (a: Operation | undefined, b: Operation | undefined): boolean =>
  a !== undefined && b !== undefined && a.returnedUs !== null && a.returnedUs <= b.invokedUs

/** Two requests that overlap in `history`, although the first is over before the second begins in `wanted`. */
const findOverlap = (history: History, wanted: History): readonly [Operation, Operation] | undefined => {
  const counterpart = ({ id }: Operation): Operation | undefined => wanted.find(op => op.id === id)
  const recent = history.slice(-8)
  return recent
    .flatMap((a, index) => recent.slice(index + 1).map(b => [a, b] as const))
    .findLast(([a, b]) => !endsBefore(a, b) && endsBefore(counterpart(a), counterpart(b)))
}

const pressesOf = (
  commands: readonly ScheduledCommand[],
  others: readonly ScheduledCommand[],
): readonly TimedLabKeyPress[] =>
  timedKeyPressesIn(
    commands.filter(command => others.every(other => JSON.stringify(other) !== JSON.stringify(command))),
  )

/** Explains a run that has the settings and the moves of the goal's solution, and only its timing wrong. */
export const explainNearMiss = (goal: Goal, session: LabSession): string | null => {
  const { solution } = goal
  if (Object.entries(solution.settings).some(([knob, value]) => session.settings[knob] !== value)) return null
  const script = session.commands.slice(0, session.commands.length - session.moves.length)
  const wanted = pressesOf(solution.commands, script)
  const pressed = timedKeyPressesIn(session.moves.map(({ command }) => command)).slice(-wanted.length)
  const keysOf = (presses: readonly TimedLabKeyPress[]): string[] => presses.map(({ key }) => key)
  if (wanted.length < 2 || `${keysOf(wanted).sort()}` !== `${keysOf(pressed).sort()}`) return null
  const overlap =
    session.lab.workloads.length === 0 &&
    findOverlap(session.history, runUntilGoalOrEnd(session.lab, goal, solution).history)
  if (overlap) {
    const [{ kind: first }, { kind: second }] = overlap
    const both = first === second ? `the two ${first}s` : `the ${first} and the ${second}`
    return `Those are the right moves, but ${both} overlapped. Let the first one finish.`
  }
  if (`${keysOf(wanted)}` !== `${keysOf(pressed)}`) return null
  if (wanted.some((_, index) => waitsBefore(wanted, index) && !waitsBefore(pressed, index))) {
    // A solution may have pauses that it does not need.
    const timeOf = (index: number): number =>
      index === 0 || waitsBefore(pressed, index) ? wanted[index]!.atUs : timeOf(index - 1)
    const commands = [
      ...script,
      ...commandsOfKeyPresses(wanted.map(({ key }, index) => ({ key, atUs: timeOf(index) }))),
    ]
    return goal.id in runUntilGoalOrEnd(session.lab, goal, { ...solution, commands }).goals
      ? WRONG_MOMENT
      : 'Those are the right moves, but they came at the same moment. Let time pass between them.'
  }
  return wanted.every((_, index) => waitsBefore(wanted, index) === waitsBefore(pressed, index))
    ? null
    : 'Those are the right moves, but too much time passed between them.'
}
