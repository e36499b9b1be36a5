import type { Knob } from '../definition/lab.ts'
import { settingsForEveryKnob } from '../definition/lab-spec.ts'
import type { Goal } from '../definition/tasks.ts'
import type { ScheduledCommand } from '../language/command.ts'
import { runUntilGoalOrEnd } from '../run/run-lab.ts'
import type { LabSession } from '../session/session.ts'
import { whyGoalIsUnreachable } from './unreachable-goal.ts'

export type GoalAdvice =
  | { readonly do: 'set-knob'; readonly key: string; readonly times: number }
  /** `afterLine` is a story sentence to wait for. `later` means after a moment, because no sentence marks the time. */
  | { readonly do: 'press'; readonly key: string; readonly when: 'now' | 'later' | { readonly afterLine: string } }
  | { readonly do: 'wait' }
  /** The goal has become unreachable, or the solution's key presses do not reach it from here. */
  | { readonly do: 'restart' }

interface SolutionPress {
  readonly key: string
  /** The time since the solution's previous key press; 0 for the first. */
  readonly waitUs: number
}

/** Null if the learner could not reproduce the solution just by pressing keys at fixed times. */
const solutionPressesOf = ({ solution }: Goal, { commands }: LabSession): readonly SolutionPress[] | null => {
  const presses: SolutionPress[] = []
  let lastUs: number | null = null
  const existing = new Set(commands.map(command => JSON.stringify(command)))
  for (const { do: command, when } of solution.commands) {
    // The learner's run may already have a scripted command, such as a crash, but key presses are theirs to make.
    if (command.verb !== 'key' && existing.has(JSON.stringify({ do: command, when }))) continue
    if (command.verb !== 'key' || when.type !== 'at') return null
    presses.push({ key: command.key, waitUs: lastUs === null ? 0 : when.atUs - lastUs })
    lastUs = when.atUs
  }
  return presses
}

const pressedKeys = ({ commandLog }: LabSession): readonly { readonly key: string; readonly atUs: number }[] =>
  commandLog.flatMap(({ command, isScheduledByKeyPress, state, atUs }) =>
    command.do.verb === 'key' && !isScheduledByKeyPress && state !== 'skipped'
      ? [{ key: command.do.key, atUs: atUs ?? 0 }]
      : [],
  )

/** The order of the `pressed` keys is ignored. */
const remainingPresses = (presses: readonly SolutionPress[], pressed: readonly string[]): readonly SolutionPress[] => {
  const unmatched = [...pressed]
  return presses.filter(({ key }) => {
    const index = unmatched.indexOf(key)
    if (index >= 0) unmatched.splice(index, 1)
    return index < 0
  })
}

const pressesBetween = ({ values }: Knob, from: string | undefined, to: string | undefined): number => {
  const indexOf = (value: string | undefined): number => values.findIndex(({ name }) => name === value)
  return (indexOf(to) - indexOf(from) + values.length) % values.length
}

/** The first press is made `waitUs` from now, and the others follow with the solution's delays. */
const reachesGoal = (session: LabSession, goal: Goal, presses: readonly SolutionPress[], waitUs: number): boolean => {
  const { lab, seed, initialSettings: settings, commandLog, nowUs } = session
  let atUs = nowUs
  const next = presses.map(({ key, waitUs: solutionWaitUs }, index): ScheduledCommand => {
    atUs += Math.max(1, index === 0 ? waitUs : solutionWaitUs)
    return { do: { verb: 'key', key }, when: { type: 'at', atUs } }
  })
  // Commands that the learner has undone by rewinding are absent from `commandLog`.
  const issued = session.commands.filter(command => commandLog.some(entry => entry.command === command))
  const commands = [...issued, ...next]
  const { solution } = goal
  const lastTimeUs = (all: readonly ScheduledCommand[]): number =>
    all.reduce((last, command) => (command.when.type === 'at' ? Math.max(last, command.when.atUs) : last), 0)
  const untilUs = Math.max(atUs, lastTimeUs(issued)) + solution.untilUs - lastTimeUs(solution.commands)
  const run = { seed, settings, commands, untilUs }
  return runUntilGoalOrEnd(lab, goal, run).goals[goal.id] !== undefined
}

/** Considers only the knobs that `keys` set. Null if they already have the values with which the solution starts. */
const adviceForKnobs = (goal: Goal, { lab, settings }: LabSession, keys: readonly string[]): GoalAdvice | null => {
  const wanted = settingsForEveryKnob(lab, goal.solution.settings)
  for (const knob of lab.knobs) {
    const { key, name } = knob
    if (key === null || !keys.includes(key)) continue
    const times = pressesBetween(knob, settings[name], wanted[name])
    if (times > 0) return { do: 'set-knob', key, times }
  }
  return null
}

/**
 * Null if the solution gives no usable advice. A press or a wait is advised only if simulating the rest of the solution
 * reaches the goal.
 */
export const adviceForGoal = (goal: Goal, session: LabSession, offeredKeys: readonly string[]): GoalAdvice | null => {
  const presses = solutionPressesOf(goal, session)
  if (presses === null) return null
  // Exclude the knobs whose keys the solution presses during the run. Otherwise, once the learner had pressed one of
  // those keys, `adviceForKnobs` would tell them to set the knob back to its starting value.
  const keysOutsideSolution = offeredKeys.filter(key => !presses.some(press => press.key === key))
  const knobAdvice = adviceForKnobs(goal, session, keysOutsideSolution)
  if (knobAdvice !== null) return knobAdvice
  if (whyGoalIsUnreachable(goal, session) !== null) return { do: 'restart' }
  const learnerPresses = pressedKeys(session)
  const remaining = remainingPresses(
    presses,
    learnerPresses.map(({ key }) => key),
  )
  const lastUs = learnerPresses.at(-1)?.atUs
  // Each sequence costs a whole simulation, which is slow in a lab with workloads.
  const mayRedoPresses = lastUs !== undefined && session.lab.workloads.length === 0
  // The learner may have mistimed an earlier press.
  // If the solution is a, b, c and only c remains, try [c], then [b, c], then [a, b, c].
  const suffixes = presses.map((_, i) => presses.slice(-1 - i))
  const longerSuffixes = mayRedoPresses ? suffixes.filter(suffix => suffix.length > remaining.length) : []
  for (const candidate of [remaining, ...longerSuffixes]) {
    const advice = adviceForNextPress(candidate, goal, session, lastUs)
    if (advice !== null) return advice
  }
  return lastUs === undefined ? null : { do: 'restart' }
}

/** Null if `presses` do not reach the goal. `lastUs` is the time of the learner's latest key press. */
const adviceForNextPress = (
  presses: readonly SolutionPress[],
  goal: Goal,
  session: LabSession,
  lastUs: number | undefined,
): GoalAdvice | null => {
  const [next] = presses
  if (reachesGoal(session, goal, presses, 0)) return next ? { do: 'press', key: next.key, when: 'now' } : { do: 'wait' }
  if (lastUs === undefined || next === undefined) return null
  const waitUs = lastUs + next.waitUs - session.nowUs
  if (waitUs <= 0 || !reachesGoal(session, goal, presses, waitUs)) return null
  const cueLine = session.advanceTo(session.nowUs + waitUs).story.findLast(line => line.index >= session.eventCount)
  const worksRightAfterCue =
    cueLine !== undefined && reachesGoal(session, goal, presses, cueLine.atUs + 1 - session.nowUs)
  return { do: 'press', key: next.key, when: worksRightAfterCue ? { afterLine: cueLine.text } : 'later' }
}
