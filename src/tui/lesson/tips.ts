import { settingsForEveryKnob } from '../../lab/definition/lab-spec.ts'
import { restartsRunWhenPressed } from '../../lab/definition/restarts-run.ts'
import type { Goal } from '../../lab/definition/tasks.ts'
import type { ScheduledCommand } from '../../lab/language/command.ts'
import type { KnobSettings } from '../../lab/language/knob-text.ts'
import type { RunView } from '../../lab/run/run-view.ts'
import type { LabSession } from '../../lab/session/session.ts'
import { adviceForGoal, type GoalAdvice } from '../../lab/tasks/advice.ts'
import { timedKeyPressesIn } from '../../lab/tasks/puzzle.ts'
import { attemptGoal, whyGoalIsUnreachable } from '../../lab/tasks/unreachable-goal.ts'

/**
 * Whether a text mentions a keyboard key, as in `Press p.` The article "a" does not count as a mention, and neither
 * does the letter s in "n1's" or "2 s".
 */
const mentionsKey = (text: string, key: string): boolean =>
  new RegExp(
    `(?<![\\w']|\\d )${key}(?![\\w'])${key === 'a' ? '(?=[,.]| and| then| once| twice| until| first| again)' : ''}`,
  ).test(text)

/**
 * Whether the learner has already used a keyboard key that the tip mentions. A key counts as used if its press was
 * carried out in this run. A knob's key also counts if the knob has been changed from its default to the solution's
 * value.
 */
const hasUsedKeyFromTip = (tip: string, goal: Goal, { lab, settings, commandLog }: LabSession): boolean => {
  const wanted = settingsForEveryKnob(lab, goal.solution.settings)
  return (
    lab.knobs.some(
      ({ key, name, initial }) =>
        key !== null && mentionsKey(tip, key) && settings[name] === wanted[name] && wanted[name] !== initial,
    ) ||
    commandLog.some(
      ({ command, state }) => command.do.verb === 'key' && state !== 'skipped' && mentionsKey(tip, command.do.key),
    )
  )
}

const REPEAT_PHRASES = ['', '', ' twice', ' three times', ' four times']

/**
 * The phrases with which a `GoalAdvice` tells its reader to play the run. Learners and instructors get different ones.
 */
export interface LetItRunWording {
  /** Such as "Let it run". */
  readonly play: string
  /** Such as "Let it run until". The line of the story to wait for is appended. */
  readonly playUntil: string
}

const LEARNER_WORDING: LetItRunWording = { play: 'Let it run', playUntil: 'Let it run until' }

const formatAdvice = (advice: GoalAdvice, { play, playUntil }: LetItRunWording): string => {
  switch (advice.do) {
    case 'set-knob':
      return `Press ${advice.key}${REPEAT_PHRASES[advice.times] ?? ` ${advice.times} times`}.`
    case 'press': {
      const { key, when } = advice
      if (when === 'now') return `Press ${key}.`
      return `${when === 'later' ? `${play} for a moment` : `${playUntil} you read "${when.afterLine}"`}. Then press ${key}.`
    }
    case 'wait':
      return `${play}, and watch.`
    case 'restart':
      return 'It is easier from the beginning. Press ! to start again.'
  }
}

const serialiseCommands = (commands: readonly ScheduledCommand[]): string =>
  JSON.stringify(commands.map(scheduled => scheduled.do))

/**
 * The author's explanation of why this run did not reach the goal. The run is compared with the known mistakes in
 * `goal.wrongAttempts`, by knob settings and commands but not by timing. Null unless exactly one of them matches.
 */
const explainWrongAttempt = (goal: Goal, session: LabSession): string | null => {
  const { lab, initialSettings: settings, commands } = session
  const [knownMistake, ...others] = goal.wrongAttempts.filter(attempt => {
    const attemptSettings = settingsForEveryKnob(lab, attempt.settings)
    return (
      serialiseCommands(attempt.commands) === serialiseCommands(commands) &&
      lab.knobs.every(({ name }) => attemptSettings[name] === settings[name])
    )
  })
  if (knownMistake === undefined || others.length > 0) return null
  // The learner may have given the mistake's commands with better timing. Its explanation would mislead if the goal is
  // still reachable in their run, but not in the author's.
  const rulesOutGoal = (run: RunView): boolean => whyGoalIsUnreachable(goal, run) !== null
  const wouldMislead =
    commands.length > 1 && !rulesOutGoal(session) && rulesOutGoal(attemptGoal(lab, goal, knownMistake).run)
  return wouldMislead ? null : knownMistake.because
}

/**
 * Key presses that are at most this far apart in simulated time count as simultaneous. Even while the run is paused,
 * each press comes a microsecond after the previous one.
 */
const SAME_MOMENT_US = 100

/**
 * The advice for a learner whose only mistake is not to have waited. They have the right knob settings and have just
 * pressed the solution's keys in order, but pressed two keys at once where the solution lets time pass. Null in any
 * other case.
 */
export const explainKeysPressedTooSoon = ({ solution }: Goal, { commands, settings }: LabSession): string | null => {
  if (Object.entries(solution.settings).some(([knob, value]) => settings[knob] !== value)) return null
  const wanted = timedKeyPressesIn(solution.commands)
  const pressed = timedKeyPressesIn(commands).slice(-wanted.length)
  if (wanted.length < 2 || wanted.some(({ key }, index) => pressed[index]?.key !== key)) return null
  const waitsBefore = (keys: typeof wanted, index: number): boolean =>
    (keys[index]?.atUs ?? 0) - (keys[index - 1]?.atUs ?? Number.POSITIVE_INFINITY) > SAME_MOMENT_US
  return wanted.some((_, index) => waitsBefore(wanted, index) && !waitsBefore(pressed, index))
    ? 'Those are the right moves, but they came at the same moment. Let time run (space) between them.'
    : null
}

/**
 * The notice to show when playback stops by itself before the goal is reached, or when the goal has just become
 * unreachable. `offeredKeys` are the lab's keyboard keys that the learner can press on this page.
 */
export const unreachedGoalNotice = (goal: Goal, session: LabSession, offeredKeys: readonly string[]): string => {
  const whyUnreachable = whyGoalIsUnreachable(goal, session)
  const reason = explainWrongAttempt(goal, session) ?? explainKeysPressedTooSoon(goal, session) ?? whyUnreachable
  const advice = adviceForGoal(goal, session, offeredKeys)
  const goalNeedsNoKeyPress = timedKeyPressesIn(goal.solution.commands).length === 0
  const hasTried = reason !== null || session.commands.length > 0 || goalNeedsNoKeyPress
  const adviceRestartsRun =
    advice?.do === 'set-knob' && session.lab.knobs.some(knob => knob.key === advice.key && restartsRunWhenPressed(knob))
  if (hasTried && adviceRestartsRun) return `${reason ?? 'Not there yet.'} Try another setting, or press t for a tip.`
  if (reason !== null)
    return `${reason} ${whyUnreachable !== null || session.canUndo ? 'Press ! to start again, or t for a tip.' : 'Press t for a tip.'}`
  return advice?.do === 'restart'
    ? 'Not there yet. Keep going, press ! to start again, or t for a tip.'
    : 'Your turn. Press t if you want a tip.'
}

/**
 * The text of the goal's n-th tip, counting from 1. If the learner has already done what the tip says, they are told
 * the next step of the goal's solution instead. `offeredKeys` are the lab's keyboard keys that work on this page, and
 * `openingSettings` are the knob settings with which the page opened.
 */
export const goalTipText = (
  goal: Goal,
  tipNumber: number,
  session: LabSession,
  offeredKeys: readonly string[],
  openingSettings: KnobSettings,
): string => {
  const tip = goal.tips[tipNumber - 1] ?? ''
  const wanted = settingsForEveryKnob(session.lab, goal.solution.settings)
  const knobsToChange = session.lab.knobs.filter(
    ({ key, name }) => offeredKeys.includes(key ?? '') && openingSettings[name] !== wanted[name],
  )
  const areKnobsSet =
    knobsToChange.length > 0 && knobsToChange.every(({ name }) => session.settings[name] === wanted[name])
  // An earlier tip may hint at a knob without naming its key, so setting the knobs counts as following it. The last tip
  // names its keys by convention, so only pressing one of those counts.
  const isLastTip = tipNumber >= goal.tips.length
  const hasFollowedTip = hasUsedKeyFromTip(tip, goal, session) || (!isLastTip && areKnobsSet)
  return hasFollowedTip ? (describeGoalAdvice(goal, session, offeredKeys) ?? tip) : tip
}

/**
 * Describes what to do next to reach the goal, such as "Press p twice." Null if the goal's solution gives no usable
 * advice. `offeredKeys` are the lab's keyboard keys that the learner can press on this page.
 */
export const describeGoalAdvice = (
  goal: Goal,
  session: LabSession,
  offeredKeys: readonly string[],
  prompts: LetItRunWording = LEARNER_WORDING,
): string | null => {
  const advice = adviceForGoal(goal, session, offeredKeys)
  return advice === null ? null : formatAdvice(advice, prompts)
}
