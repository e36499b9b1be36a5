import type { Goal } from '../../lab/definition/tasks.ts'
import type { LabSession } from '../../lab/session/session.ts'
import { goalPartStates, isGoalReached } from '../../lab/tasks/goal-parts.ts'
import { conditionMark, stepLines } from '../lesson/checklist.ts'
import { type Line, line } from '../line.ts'
import { joinWithBlankRows, type LineBlock } from '../prose/line-blocks.ts'
import type { ListItem } from '../prose/list.ts'
import { withNoBreakSpaces } from '../prose/prose-lines.ts'
import { sanitizeLine } from '../sanitize.ts'
import type { Size } from '../screen/layout.ts'
import type { Theme } from '../theme.ts'
import { wrapAfterPrefix, wrapToWidth } from '../wrap-text.ts'
import { currentExperimentOf, type Experiments, offeredLettersOf } from './experiments.ts'
import { labItemsOf } from './menus.ts'

const keyLines = (items: readonly ListItem[], columns: number): LineBlock =>
  items.flatMap(({ key, label }) => wrapAfterPrefix(line(`${key} `, 'key'), line(label), columns))

/** The offered keys, the switches that the experiment sets, and any other that is not at its default. */
const shownItemsOf = (session: LabSession, goal: Goal | undefined): readonly ListItem[] => {
  const { lab, settings } = session
  const turned = lab.knobs
    .filter(({ name, initial }) => settings[name] !== initial || goal?.requiredSettings[name])
    .map(({ key }) => key)
  const letters = [...offeredLettersOf(lab, goal), ...turned]
  return labItemsOf(session).filter(({ key = '' }) => letters.includes(key))
}

const checklistOf = (goal: Goal, session: LabSession, columns: number, theme: Theme): LineBlock =>
  goalPartStates(goal, session).flatMap(({ description, holds, progressText }, index) => {
    const step = { description, progressText, progressTemplate: goal.parts[index]!.progressTemplate }
    const mark = conditionMark(holds || isGoalReached(goal, session) || undefined, theme)
    return stepLines(mark, step, { columns, isTight: true })
  })

/** Where rows are short, a tip or the explanation takes the place of the question. */
export const experimentLines = (
  experiments: Experiments,
  session: LabSession,
  { columns, rows }: Size,
  theme: Theme,
): LineBlock => {
  const { goals, index, doneIds, tipsShown } = experiments
  const goal = currentExperimentOf(experiments)
  const keys = keyLines(shownItemsOf(session, goal), columns)
  if (goal === undefined) return keys
  const paragraph = (text: string | null | undefined): LineBlock =>
    text ? wrapToWidth(line(withNoBreakSpaces(sanitizeLine(text))), columns) : []
  const isReached = isGoalReached(goal, session)
  const heading: Line = [
    ...(doneIds.includes(goal.id) ? conditionMark(true, theme) : []),
    ...line(isReached ? 'Done' : 'Try this', 'strong'),
    ...line(`  ${index + 1} of ${goals.length}`, 'dim'),
  ]
  const question = paragraph(goal.description)
  const steps = checklistOf(goal, session, columns, theme)
  const tip = goal.tips[tipsShown - 1]
  const remark = paragraph(isReached ? goal.successExplanation : tip && `Tip: ${tip}`)
  const versions = [
    joinWithBlankRows([[heading], question, steps, keys, remark]),
    ...(isReached ? [joinWithBlankRows([[heading, ...question], keys, remark])] : []),
    joinWithBlankRows([[heading], remark.length > 0 ? remark : question, steps, keys]),
  ]
  const tight = [heading, ...(remark.length > 0 ? remark : question), ...steps, ...keys]
  return versions.find(({ length }) => theme.screenReader || length <= rows) ?? tight
}
