import { settingsForEveryKnob } from '../../lab/definition/lab-spec.ts'
import type { Goal } from '../../lab/definition/tasks.ts'
import type { ScheduledCommand } from '../../lab/language/command.ts'
import type { RunView } from '../../lab/run/run-view.ts'
import type { LabSession } from '../../lab/session/session.ts'
import { adviceForGoal, type GoalAdvice } from '../../lab/tasks/advice.ts'
import { attemptGoal, whyGoalIsUnreachable } from '../../lab/tasks/unreachable-goal.ts'
import { jumpToStop, playStageRun } from '../../player/playback.ts'
import type { StageRun } from '../../player/stage-run.ts'
import type { LessonState } from './lesson-state.ts'
import type { PageControls } from './page-controls.ts'

/**
 * Whether a text mentions a keyboard key, as in `Press p.` The letter s in "n1's" or "2 s" is not a mention. To tell
 * the key "a" from the article, it counts only before a comma, a full stop or a word such as "then".
 */
const mentionsKey = (text: string, key: string): boolean =>
  new RegExp(
    `(?<![\\w']|\\d )${key}(?![\\w'])${key === 'a' ? '(?=[,.]| and| then| once| twice| until| first| again)' : ''}`,
  ).test(text)

const hasUsedKeyFromTip = (tip: string, goal: Goal, { lab, settings, moves }: LabSession): boolean => {
  const wanted = settingsForEveryKnob(lab, goal.solution.settings)
  const hasSetKnobToSolutionValue = lab.knobs.some(
    ({ key, name, initial }) =>
      key !== null && mentionsKey(tip, key) && settings[name] === wanted[name] && wanted[name] !== initial,
  )
  if (hasSetKnobToSolutionValue) return true
  return moves.some(({ command }) => command.do.verb === 'key' && mentionsKey(tip, command.do.key))
}

const REPEAT_PHRASES = ['', '', ' twice', ' three times', ' four times']

const formatAdvice = (advice: GoalAdvice, hasSwitches: boolean): string => {
  switch (advice.do) {
    case 'set-knob':
      return `Press ${advice.key}${REPEAT_PHRASES[advice.times] ?? ` ${advice.times} times`}.`
    case 'press': {
      const { key, when } = advice
      if (when === 'now') return `Press ${key}.`
      const howFar = when === 'later' ? 'a few times' : `until you read "${when.afterLine}"`
      return `${hasSwitches ? 'On the time row, press' : 'Press'} → ${howFar}. Then press ${key}.`
    }
    case 'wait':
      return 'Press space, and watch.'
    case 'restart':
      return 'It is easier from the beginning. Press ! to start again.'
  }
}

const serialiseCommands = (commands: readonly ScheduledCommand[]): string =>
  JSON.stringify(commands.map(scheduled => scheduled.do))

/**
 * Matches by knob settings and commands, but not by timing. Null if no known mistake matches, or if several do, because
 * it is then unclear which explanation applies.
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
  // With several commands, timing matters: the same commands as in `knownMistake` may leave the goal within reach.
  const rulesOutGoal = (run: RunView): boolean => whyGoalIsUnreachable(goal, run) !== null
  const hasAvoidedDeadEnd =
    commands.length > 1 && !rulesOutGoal(session) && rulesOutGoal(attemptGoal(lab, goal, knownMistake).run)
  return hasAvoidedDeadEnd ? null : knownMistake.because
}

/** The goal's n-th tip, counting from 1. Somebody who has already done what it says is told the next step instead. */
export const goalTipText = (goal: Goal, tipNumber: number, state: LessonState): string => {
  const { run, controls, openingSettings } = state
  const { session } = run
  const tip = goal.tips[tipNumber - 1] ?? ''
  const wanted = settingsForEveryKnob(session.lab, goal.solution.settings)
  const knobsToChange = controls.switches.filter(({ name }) => openingSettings[name] !== wanted[name])
  const hasCorrectedKnobs =
    knobsToChange.length > 0 && knobsToChange.every(({ name }) => session.settings[name] === wanted[name])
  // Early tips can be vague ("Try another setting"), so they also count as followed once the knobs are right.
  const isEarlyTip = tipNumber < goal.tips.length
  const hasFollowedTip = hasUsedKeyFromTip(tip, goal, session) || (isEarlyTip && hasCorrectedKnobs)
  return hasFollowedTip ? (describeGoalAdvice(goal, run, controls) ?? tip) : tip
}

/**
 * What to do next, such as "Press p twice.", worked out from the goal's solution and the run so far. Null if unknown.
 */
export const describeGoalAdvice = (goal: Goal, run: StageRun, { switches, moves }: PageControls): string | null => {
  const keys = [...switches.flatMap(({ key }) => key ?? []), ...moves]
  const advice = adviceForGoal(goal, run.session, keys)
  if (advice?.do !== 'press' || advice.when === 'now') return advice && formatAdvice(advice, switches.length > 0)
  // The moment for the move may lie between two stops, where only the arrows lead.
  const { session } = jumpToStop(playStageRun(run))
  const there = session.nowUs > run.session.nowUs ? adviceForGoal(goal, session, keys) : null
  const isInTime = there?.do === 'press' && there.key === advice.key
  return isInTime ? 'Press space to let time pass.' : formatAdvice(advice, switches.length > 0)
}
