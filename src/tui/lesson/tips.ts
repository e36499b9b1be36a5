import { settingsForEveryKnob } from '../../lab/definition/lab-spec.ts'
import type { Goal } from '../../lab/definition/tasks.ts'
import type { ScheduledCommand } from '../../lab/language/command.ts'
import type { KnobSettings } from '../../lab/language/knob-text.ts'
import type { RunView } from '../../lab/run/run-view.ts'
import type { LabSession } from '../../lab/session/session.ts'
import { adviceForGoal, type GoalAdvice } from '../../lab/tasks/advice.ts'
import { attemptGoal, whyGoalIsUnreachable } from '../../lab/tasks/unreachable-goal.ts'

/**
 * Whether a text mentions a keyboard key, as in `Press p.` The letter s in "n1's" or "2 s" is not a mention. To tell
 * the key "a" from the article, it counts only before a comma, a full stop or a word such as "then".
 */
const mentionsKey = (text: string, key: string): boolean =>
  new RegExp(
    `(?<![\\w']|\\d )${key}(?![\\w'])${key === 'a' ? '(?=[,.]| and| then| once| twice| until| first| again)' : ''}`,
  ).test(text)

/** Whether the learner has already used a keyboard key that the tip mentions. */
const hasUsedKeyFromTip = (tip: string, goal: Goal, { lab, settings, commandLog }: LabSession): boolean => {
  const wanted = settingsForEveryKnob(lab, goal.solution.settings)
  const hasSetKnobToSolutionValue = lab.knobs.some(
    ({ key, name, initial }) =>
      key !== null && mentionsKey(tip, key) && settings[name] === wanted[name] && wanted[name] !== initial,
  )
  if (hasSetKnobToSolutionValue) return true
  return commandLog.some(
    ({ command, state }) => command.do.verb === 'key' && state !== 'skipped' && mentionsKey(tip, command.do.key),
  )
}

const REPEAT_PHRASES = ['', '', ' twice', ' three times', ' four times']

/**
 * The wording for "start playback" in generated advice on how to reach a goal. A learner sees "Let it run", whereas an
 * instructor sees "Press space to run".
 */
export interface PlaybackPhrases {
  /** The words that ask the user to start playback, such as "Let it run". */
  readonly play: string
  readonly playBriefly: string
  /**
   * The words that ask the user to play until a given line of the story appears, such as "Let it run until".
   * `formatAdvice` appends `you read "<line>"`.
   */
  readonly playUntil: string
}

const LEARNER_PHRASES: PlaybackPhrases = {
  play: 'Let it run',
  playBriefly: 'Let it run for a moment',
  playUntil: 'Let it run until',
}

const formatAdvice = (advice: GoalAdvice, { play, playBriefly, playUntil }: PlaybackPhrases): string => {
  switch (advice.do) {
    case 'set-knob':
      return `Press ${advice.key}${REPEAT_PHRASES[advice.times] ?? ` ${advice.times} times`}.`
    case 'press': {
      const { key, when } = advice
      if (when === 'now') return `Press ${key}.`
      return `${when === 'later' ? playBriefly : `${playUntil} you read "${when.afterLine}"`}. Then press ${key}.`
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
 * `goal.wrongAttempts`, by knob settings and commands but not by timing. Null if none matches, or if several do,
 * because it is then unclear which explanation applies.
 */
export const explainWrongAttempt = (goal: Goal, session: LabSession): string | null => {
  const { lab, initialSettings: settings, commands } = session
  const [knownMistake, ...others] = goal.wrongAttempts.filter(attempt => {
    const attemptSettings = settingsForEveryKnob(lab, attempt.settings)
    return (
      serialiseCommands(attempt.commands) === serialiseCommands(commands) &&
      lab.knobs.every(({ name }) => attemptSettings[name] === settings[name])
    )
  })
  if (knownMistake === undefined || others.length > 0) return null
  // With several commands, timing matters: the learner may have issued the same commands as `knownMistake` and still be
  // able to reach the goal. In that case, do not tell them that they made the mistake.
  const rulesOutGoal = (run: RunView): boolean => whyGoalIsUnreachable(goal, run) !== null
  const hasAvoidedDeadEnd =
    commands.length > 1 && !rulesOutGoal(session) && rulesOutGoal(attemptGoal(lab, goal, knownMistake).run)
  return hasAvoidedDeadEnd ? null : knownMistake.because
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
  const hasCorrectedKnobs =
    knobsToChange.length > 0 && knobsToChange.every(({ name }) => session.settings[name] === wanted[name])
  // If the learner has already followed the tip, tell them what to do next instead. Tips before the last can be vague
  // ("Try another setting"), so they also count as followed once the knobs have the right values.
  const isEarlyTip = tipNumber < goal.tips.length
  const hasFollowedTip = hasUsedKeyFromTip(tip, goal, session) || (isEarlyTip && hasCorrectedKnobs)
  return hasFollowedTip ? (describeGoalAdvice(goal, session, offeredKeys) ?? tip) : tip
}

/**
 * Describes what to do next to reach the goal, such as "Press p twice." Unlike a tip, which the author writes, this
 * advice is worked out from the goal's solution and the run so far. Null if the solution gives no usable advice.
 *
 * `offeredKeys` are the lab's keyboard keys that work on this page. `playbackPhrases` are the words for "play the run",
 * which differ on an instructor's screen.
 */
export const describeGoalAdvice = (
  goal: Goal,
  session: LabSession,
  offeredKeys: readonly string[],
  playbackPhrases: PlaybackPhrases = LEARNER_PHRASES,
): string | null => {
  const advice = adviceForGoal(goal, session, offeredKeys)
  return advice === null ? null : formatAdvice(advice, playbackPhrases)
}
