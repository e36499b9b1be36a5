import type { Goal, KnobSettings } from '../../lab/definition/lab.ts'
import { completeKnobSettings } from '../../lab/definition/lab-spec.ts'
import type { ScheduledCommand } from '../../lab/language/command.ts'
import type { Session } from '../../lab/session/session.ts'
import { adviceForGoal, type GoalAdvice } from '../../lab/tasks/advice.ts'
import { attemptGoal, explainLostGoal } from '../../lab/tasks/lost-goal.ts'
import { keyPressesIn } from '../../lab/tasks/puzzle.ts'

/**
 * Whether a text mentions a key, as in `Press p, then w.` The article "a" and the s in "n1's" or "2 s" do not count.
 */
const mentionsKey = (text: string, key: string): boolean =>
  new RegExp(
    `(?<![\\w']|\\d )${key}(?![\\w'])${key === 'a' ? '(?=[,.]| and| then| once| twice| until| first| again)' : ''}`,
  ).test(text)

/**
 * Whether a tip mentions a key that has been dealt with: a lab key that was pressed, or the key of a knob that has been
 * changed from its initial value to the solution's.
 */
const isAlreadyFollowed = (tip: string, goal: Goal, { lab, settings, log }: Session): boolean => {
  const wanted = completeKnobSettings(lab, goal.solution.settings)
  return (
    lab.knobs.some(
      ({ key, name, initial }) =>
        key !== null && mentionsKey(tip, key) && settings[name] === wanted[name] && wanted[name] !== initial,
    ) ||
    log.some(
      ({ command, state }) => command.do.verb === 'key' && state !== 'skipped' && mentionsKey(tip, command.do.key),
    )
  )
}

const REPEAT_PHRASES = ['', '', ' twice', ' three times', ' four times']

const formatAdvice = (advice: GoalAdvice): string => {
  switch (advice.do) {
    case 'switch':
      return `Press ${advice.key}${REPEAT_PHRASES[advice.times] ?? ` ${advice.times} times`}.`
    case 'press': {
      const { key, when } = advice
      if (when === 'now') return `Press ${key}.`
      return `Let it run ${when === 'later' ? 'for a moment' : `until you read "${when.afterLine}"`}. Then press ${key}.`
    }
    case 'wait':
      return 'Let it run, and watch.'
    case 'restart':
      return 'It is easier from the beginning. Press ! to start again.'
  }
}

const serialiseCommands = (commands: readonly ScheduledCommand[]): string =>
  JSON.stringify(commands.map(scheduled => scheduled.do))

/**
 * Why this run did not reach the goal, if its knob settings and commands (whatever their timing) match exactly one of
 * the wrong attempts that the lab lists for the goal. Null otherwise.
 */
const explainWrongAttempt = (goal: Goal, session: Session): string | null => {
  const { lab, initialSettings: settings, commands } = session
  const [first, ...others] = goal.wrong.filter(attempt => {
    const attemptSettings = completeKnobSettings(lab, attempt.settings)
    return (
      serialiseCommands(attempt.commands) === serialiseCommands(commands) &&
      lab.knobs.every(({ name }) => attemptSettings[name] === settings[name])
    )
  })
  if (first === undefined || others.length > 0) return null
  // The same keys at other times can end differently. So an attempt that makes the goal unreachable cannot explain a
  // run in which it can still be reached.
  const endsDifferently =
    commands.length > 1 &&
    explainLostGoal(goal, session) === null &&
    explainLostGoal(goal, attemptGoal(lab, goal, first).run) !== null
  return endsDifferently ? null : first.because
}

/**
 * Key presses within this time count as simultaneous. Keys that are pressed while the run is paused are a microsecond
 * apart.
 */
const SAME_MOMENT_US = 100

/**
 * The hint for a learner who has the solution's knob settings and has just pressed its keys in the right order, but
 * pressed two at the same moment where the solution lets time pass. Null otherwise.
 */
export const explainMissingPause = ({ solution }: Goal, { commands, settings }: Session): string | null => {
  if (Object.entries(solution.settings).some(([knob, value]) => settings[knob] !== value)) return null
  const wanted = keyPressesIn(solution.commands)
  const pressed = keyPressesIn(commands).slice(-wanted.length)
  if (wanted.length < 2 || wanted.some(({ key }, index) => pressed[index]?.key !== key)) return null
  const pausesBefore = (keys: typeof wanted, index: number): boolean =>
    (keys[index]?.atUs ?? 0) - (keys[index - 1]?.atUs ?? Number.POSITIVE_INFINITY) > SAME_MOMENT_US
  return wanted.some((_, index) => pausesBefore(wanted, index) && !pausesBefore(pressed, index))
    ? 'Those are the right moves, but they came at the same moment. Let time run (space) between them.'
    : null
}

/**
 * The notice for a goal that is still open when playback stops by itself, or that has just become unreachable.
 * `letters` are the lab keys that the page offers.
 */
export const stuckNotice = (goal: Goal, session: Session, letters: readonly string[]): string => {
  const lost = explainLostGoal(goal, session)
  const reason = explainWrongAttempt(goal, session) ?? explainMissingPause(goal, session) ?? lost
  const advice = adviceForGoal(goal, session, letters)
  const hasTried = reason !== null || session.commands.length > 0 || keyPressesIn(goal.solution.commands).length === 0
  // Changing a knob that is not `live` restarts the run anyway, so the notice does not suggest a restart.
  if (hasTried && advice?.do === 'switch' && session.lab.knobs.some(({ key, live }) => key === advice.key && !live))
    return `${reason ?? 'Not there yet.'} Try another setting, or press t for a tip.`
  if (reason !== null)
    return `${reason} ${lost !== null || session.canUndo ? 'Press ! to start again, or t for a tip.' : 'Press t for a tip.'}`
  return advice?.do === 'restart'
    ? 'Not there yet. Keep going, press ! to start again, or t for a tip.'
    : 'Your turn. Press t if you want a tip.'
}

/**
 * The text of the tip at this level, counting from 1. If it asks for something that has been done, the next step from
 * the run's current state replaces it. `letters` are the lab keys that the page offers, and `openingSettings` the knob
 * settings with which it opened.
 */
export const goalTipText = (
  goal: Goal,
  level: number,
  session: Session,
  letters: readonly string[],
  openingSettings: KnobSettings,
): string => {
  const tip = goal.tips[level - 1] ?? ''
  if (isAlreadyFollowed(tip, goal, session)) return describeNextStep(goal, session, letters) ?? tip
  // The tips before the last may point towards the knobs without naming a key, which `isAlreadyFollowed` cannot detect.
  // So they are also replaced once the learner has set all the knobs that needed changing.
  const wanted = completeKnobSettings(session.lab, goal.solution.settings)
  const needed = session.lab.knobs.filter(
    ({ key, name }) => letters.includes(key ?? '') && openingSettings[name] !== wanted[name],
  )
  const areSet = needed.length > 0 && needed.every(({ name }) => session.settings[name] === wanted[name])
  return areSet && level < goal.tips.length ? (describeNextStep(goal, session, letters) ?? tip) : tip
}

/**
 * Describes the next step from the run's current state towards the goal, such as "Press p twice." Null if the goal's
 * solution gives no usable advice. `letters` are the lab keys that the page offers.
 */
export const describeNextStep = (goal: Goal, session: Session, letters: readonly string[]): string | null => {
  const advice = adviceForGoal(goal, session, letters)
  return advice === null ? null : formatAdvice(advice)
}
