import type { Page } from '../../../course/lesson/page.ts'
import type { Lab } from '../../../lab/definition/lab.ts'
import { settingsForEveryKnob } from '../../../lab/definition/lab-spec.ts'
import type { Goal, ResolvedRunDefinition } from '../../../lab/definition/tasks.ts'
import type { ScheduledCommand } from '../../../lab/language/command.ts'
import { labKeyHints } from '../../../tui/lesson/lesson-footer.ts'

const describePause = ({ when: before }: ScheduledCommand, { when }: ScheduledCommand): string => {
  if (before.type !== 'at' || when.type !== 'at') return 'then'
  const ms = Math.round((when.atUs - before.atUs) / 1000)
  return ms <= 1 ? 'at once' : `${ms} ms later`
}

const keyOf = ({ do: command }: ScheduledCommand): string => (command.verb === 'key' ? command.key : '')

const pressesOf = (page: Page, { commands }: ResolvedRunDefinition): readonly ScheduledCommand[] =>
  commands
    .filter(scheduled => page.offeredKeys.includes(keyOf(scheduled)))
    .sort(({ when: a }, { when: b }) => (a.type === 'at' && b.type === 'at' ? a.atUs - b.atUs : 0))

/**
 * Describes what a learner would do on this page to reproduce a run: the knob settings, then the key presses with the
 * simulated time between them. For example, "p (partition), 500 ms later w (write)".
 */
export const describeHowToReproduce = (lab: Lab, page: Page, run: ResolvedRunDefinition): string => {
  const hints = labKeyHints(lab, page.offeredKeys, settingsForEveryKnob(lab, run.settings))
  const knobs = hints.flatMap(({ key, label, current: value }) =>
    value === undefined ? [] : `${key} set to "${label}: ${value}"`,
  )
  const keys = pressesOf(page, run).map((press, index, presses) => {
    const previous = presses[index - 1]
    const name = `${keyOf(press)} (${hints.find(({ key }) => key === keyOf(press))?.label})`
    return previous ? `${describePause(previous, press)} ${name}` : name
  })
  return [...knobs, ...keys].join(', ') || 'Just letting it run'
}

/**
 * The goal's wrong attempts, without those that need a knob setting which a learner cannot choose on this page. If the
 * page does not offer a knob's key, the knob must already have the solution's value, or the goal's solution would be
 * out of reach too. So an attempt with another value for that knob is dropped.
 */
const wrongAttemptsPossibleOn = (lab: Lab, page: Page, { wrongAttempts, solution }: Goal): Goal['wrongAttempts'] =>
  wrongAttempts.filter(({ settings }) =>
    lab.knobs.every(
      ({ key, name, initial }) =>
        page.offeredKeys.includes(key ?? '') || (settings[name] ?? initial) === (solution.settings[name] ?? initial),
    ),
  )

/**
 * Describes, for the instructor, the wrong attempts that the lab's author lists for a goal. Each text says why the
 * attempt fails and, if the page's keys can reproduce it, what the learner does. If only the timing of those keys
 * differs from the solution, the text begins "The right keys at the wrong time".
 */
export const describeWrongAttempts = (lab: Lab, page: Page, goal: Goal): readonly string[] => {
  const inputsWithoutTiming = (run: ResolvedRunDefinition): string =>
    JSON.stringify([settingsForEveryKnob(lab, run.settings), pressesOf(page, run).map(keyOf)])
  // The commands that no key on this page gives, as JSON so that they can be compared.
  const unofferedCommandsOf = ({ commands }: ResolvedRunDefinition): readonly string[] =>
    commands.flatMap(scheduled => (page.offeredKeys.includes(keyOf(scheduled)) ? [] : JSON.stringify(scheduled.do)))
  const unofferedInSolution = unofferedCommandsOf(goal.solution)
  return wrongAttemptsPossibleOn(lab, page, goal).map(wrong => {
    // A learner cannot reproduce an attempt that needs another seed, or an extra command that no key on this page
    // gives. So say only why such an attempt fails.
    const needsExtraCommand = unofferedCommandsOf(wrong).some(command => !unofferedInSolution.includes(command))
    if (wrong.seed !== goal.solution.seed || needsExtraCommand) return wrong.because
    if (inputsWithoutTiming(wrong) !== inputsWithoutTiming(goal.solution))
      return `${describeHowToReproduce(lab, page, wrong)}. ${wrong.because}`
    return pressesOf(page, wrong).length > 0 ? `The right keys at the wrong time. ${wrong.because}` : wrong.because
  })
}
