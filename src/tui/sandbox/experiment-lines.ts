import { scriptLetterOf } from '../../lab/definition/screen-letter.ts'
import type { Goal } from '../../lab/definition/tasks.ts'
import type { LabSession } from '../../lab/session/session.ts'
import { goalPartStates, isGoalReached } from '../../lab/tasks/goal-parts.ts'
import { offeredLettersOf } from '../../player/experiment-game.ts'
import { isSteady } from '../../player/playback.ts'
import { isPlaying } from '../../player/playback-state.ts'
import { repairKeysOf } from '../../player/repair-keys.ts'
import { verdictOnExperiment } from '../../player/verdict.ts'
import { conditionMark, stepLines } from '../lesson/checklist.ts'
import { type Line, line } from '../line.ts'
import { joinWithBlankRows, type LineBlock } from '../prose/line-blocks.ts'
import type { ListItem } from '../prose/list.ts'
import { withNoBreakSpaces } from '../prose/prose-lines.ts'
import { sanitizeLine } from '../sanitize.ts'
import { layoutOf, PAGE_TERMINAL_SIZE } from '../screen/layout.ts'
import type { Size } from '../size.ts'
import type { Theme } from '../theme.ts'
import { wrapAfterPrefix, wrapToWidth } from '../wrap-text.ts'
import { experimentTipOf } from './experiment-tips.ts'
import { currentExperimentOf } from './experiments.ts'
import { labItemsOf } from './menus.ts'
import type { SandboxState } from './sandbox-state.ts'

const keyLines = (items: readonly ListItem[], columns: number): LineBlock =>
  items.flatMap(({ key, label }) => wrapAfterPrefix(line(`${key} `, 'key'), line(label), columns))

/**
 * The offered keys, the switches that the experiment sets, and any other that is not at its default. A key that ends a
 * lasting fault is listed while that lasts.
 */
const shownItemsOf = (session: LabSession, goal: Goal | undefined): readonly ListItem[] => {
  const { lab, settings } = session
  const turned = lab.knobs
    .filter(({ name, initial, inSandbox = initial }) => settings[name] !== inSandbox || goal?.requiredSettings[name])
    .map(({ key }) => key)
  const letters = [...offeredLettersOf(lab, goal), ...turned, ...repairKeysOf(session).map(({ letter }) => letter)]
  return labItemsOf(session).filter(({ key = '' }) => letters.includes(scriptLetterOf(lab, key)!))
}

const checklistOf = (goal: Goal, session: LabSession, columns: number, theme: Theme): LineBlock =>
  goalPartStates(goal, session).flatMap(({ holds, progressText }, index) => {
    const step = { ...goal.parts[index]!, progressText }
    const mark = conditionMark(holds || undefined, theme)
    return stepLines(mark, step, { columns, isTight: true })
  })

/** Whether a verdict fits between the heading and the keys at 80x24. */
export const hasRoomInExperiment = (goal: Goal, session: LabSession, verdict: string): boolean => {
  const { proseColumns, rows } = layoutOf(PAGE_TERMINAL_SIZE)
  const keys = keyLines(shownItemsOf(session, goal), proseColumns)
  return 1 + wrapToWidth(line(verdict), proseColumns).length + keys.length <= rows
}

/** Where rows are short, a tip or the verdict takes the place of the question. */
export const experimentLines = (state: SandboxState, { columns, rows }: Size, theme: Theme): LineBlock => {
  const { experiments, run } = state
  const { session } = run
  const { goals, index, doneIds } = experiments
  const goal = currentExperimentOf(experiments)
  const keys = keyLines(shownItemsOf(session, goal), columns)
  if (goal === undefined) return keys
  const paragraph = (text: string | null | undefined): LineBlock =>
    text ? wrapToWidth(line(withNoBreakSpaces(sanitizeLine(text))), columns) : []
  const isReached = isGoalReached(goal, session)
  const done = goalPartStates(goal, session).every(({ holds }) => holds) ? 'Done' : 'Done earlier'
  const heading: Line = [
    ...(doneIds.includes(goal.id) ? conditionMark(true, theme) : []),
    ...line(isReached ? done : 'Try this', 'strong'),
    ...line(goals.length > 1 ? `  ${index + 1} of ${goals.length}` : '', 'dim'),
  ]
  const question = paragraph(goal.description)
  const steps = checklistOf(goal, session, columns, theme)
  const hasVerdict = isReached || !isPlaying(run) || isSteady(run)
  const verdict = paragraph(hasVerdict ? verdictOnExperiment(goal, run).text : null)
  const tipText = isReached ? undefined : experimentTipOf(state, goal)
  const tip = paragraph(tipText && `Tip: ${tipText}`)
  const remark = [...verdict, ...tip]
  const text = remark.length > 0 ? remark : question
  const versions = [
    joinWithBlankRows([[heading], question, steps, keys, verdict, tip]),
    ...(isReached ? [joinWithBlankRows([[heading, ...question], keys, remark])] : []),
    ...(verdict.length > 0 ? [joinWithBlankRows([[heading, ...question, ...steps], keys, remark])] : []),
    joinWithBlankRows([[heading], text, steps, keys]),
    [heading, ...text, ...steps, ...keys],
  ]
  const tightest = [heading, ...text, ...(verdict.length > 0 ? [] : steps), ...keys]
  return versions.find(({ length }) => theme.screenReader || length <= rows) ?? tightest
}
