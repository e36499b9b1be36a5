import type { Goal, Knob } from '../definition/lab.ts'
import { completeSettings } from '../definition/lab-spec.ts'
import type { ScheduledCommand } from '../language/command.ts'
import { runToGoal } from '../run/run-lab.ts'
import type { Session } from '../session/session.ts'
import { whyLost } from './lost-goal.ts'

/** What brings a run nearer to a goal, as it stands now. */
export type Advice =
  /** Turn a switch, so many times. */
  | { readonly do: 'switch'; readonly key: string; readonly times: number }
  /** Press a key: now, later, or once the run has told something. */
  | { readonly do: 'press'; readonly key: string; readonly when: 'now' | 'later' | { readonly told: string } }
  /** All is done, and time has to pass. */
  | { readonly do: 'wait' }
  /** From here the goal cannot be reached. */
  | { readonly do: 'restart' }

interface Step {
  readonly key: string
  /** How long the solution waits before it, microseconds. */
  readonly waitUs: number
}

/** The keys of the solution in their order. Null where it does more than press keys, and the run does not begin with that anyway. */
const stepsOf = ({ solution }: Goal, { commands }: Session): readonly Step[] | null => {
  const steps: Step[] = []
  let lastUs: number | null = null
  const given = new Set(commands.map(one => JSON.stringify(one)))
  for (const { do: command, when } of solution.commands) {
    if (command.verb !== 'key' && given.has(JSON.stringify({ do: command, when }))) continue
    if (command.verb !== 'key' || when.type !== 'at') return null
    steps.push({ key: command.key, waitUs: lastUs === null ? 0 : when.atUs - lastUs })
    lastUs = when.atUs
  }
  return steps
}

/** The keys that were pressed in this run and did something, with their times. */
const pressedIn = ({ log }: Session): readonly { readonly key: string; readonly atUs: number }[] =>
  log.flatMap(({ command, isPartOfKey, state, atUs }) =>
    command.do.verb === 'key' && !isPartOfKey && state !== 'skipped' ? [{ key: command.do.key, atUs: atUs ?? 0 }] : [],
  )

/** What is left of the solution after these keys, whatever their order was. */
const stepsAfter = (steps: readonly Step[], pressed: readonly string[]): readonly Step[] => {
  const left = [...pressed]
  return steps.filter(({ key }) => {
    const at = left.indexOf(key)
    if (at >= 0) left.splice(at, 1)
    return at < 0
  })
}

const timesToTurn = ({ values }: Knob, from: string | undefined, to: string | undefined): number => {
  const placeOf = (value: string | undefined): number => values.findIndex(({ name }) => name === value)
  return (placeOf(to) - placeOf(from) + values.length) % values.length
}

/** Whether the goal is reached when these keys are pressed with the waits of the solution, the first one after `waitUs`. */
const leadsThere = (session: Session, goal: Goal, steps: readonly Step[], waitUs: number): boolean => {
  const { lab, seed, initialSettings: settings, log, nowUs } = session
  let atUs = nowUs
  const next = steps.map(({ key, waitUs: usual }, index): ScheduledCommand => {
    atUs += Math.max(1, index === 0 ? waitUs : usual)
    return { do: { verb: 'key', key }, when: { type: 'at', atUs } }
  })
  // Whoever has gone back and presses a key takes back what was done after that moment.
  const given = session.commands.filter(command => log.some(entry => entry.command === command))
  const commands = [...given, ...next]
  const { solution } = goal
  const lastOf = (all: readonly ScheduledCommand[]): number =>
    all.reduce((last, one) => (one.when.type === 'at' ? Math.max(last, one.when.atUs) : last), 0)
  const untilUs = Math.max(atUs, lastOf(given)) + solution.untilUs - lastOf(solution.commands)
  const run = { seed, settings, commands, untilUs }
  return runToGoal(lab, goal, run).goals[goal.id] !== undefined
}

/**
 * The next step towards a goal from where the run stands. It was tried: what is left of the solution leads to the goal from here. `letters` are
 * the keys at hand. Null where the solution is of no help.
 */
export const adviceFor = (goal: Goal, session: Session, letters: readonly string[]): Advice | null => {
  const steps = stepsOf(goal, session)
  if (steps === null) return null
  const { lab, settings } = session
  const wanted = completeSettings(lab, goal.solution.settings)
  for (const knob of lab.knobs) {
    const { key, name } = knob
    if (key === null || !letters.includes(key) || steps.some(step => step.key === key)) continue
    const times = timesToTurn(knob, settings[name], wanted[name])
    if (times > 0) return { do: 'switch', key, times }
  }
  if (whyLost(goal, session) !== null) return { do: 'restart' }
  const pressed = pressedIn(session)
  const left = stepsAfter(
    steps,
    pressed.map(({ key }) => key),
  )
  const lastUs = pressed.at(-1)?.atUs
  // After a false start it may be enough to repeat the last steps, or all of them. Under load those runs would hold up the keys.
  const repeats = lastUs === undefined || lab.workloads.length > 0 ? [] : steps.map((_, at) => steps.slice(-1 - at))
  for (const way of [left, ...repeats.slice(left.length)]) {
    const advice = firstStepOf(way, goal, session, lastUs)
    if (advice !== null) return advice
  }
  return lastUs === undefined ? null : { do: 'restart' }
}

/** How to begin with these steps, if they lead to the goal. `lastUs` is the time of the latest key. */
const firstStepOf = (
  steps: readonly Step[],
  goal: Goal,
  session: Session,
  lastUs: number | undefined,
): Advice | null => {
  const [next] = steps
  if (leadsThere(session, goal, steps, 0)) return next ? { do: 'press', key: next.key, when: 'now' } : { do: 'wait' }
  if (lastUs === undefined || next === undefined) return null
  const waitUs = lastUs + next.waitUs - session.nowUs
  if (waitUs <= 0 || !leadsThere(session, goal, steps, waitUs)) return null
  const told = session.advanceTo(session.nowUs + waitUs).story.findLast(line => line.index >= session.index)
  const isEnough = told !== undefined && leadsThere(session, goal, steps, told.atUs + 1 - session.nowUs)
  return { do: 'press', key: next.key, when: isEnough ? { told: told.text } : 'later' }
}
