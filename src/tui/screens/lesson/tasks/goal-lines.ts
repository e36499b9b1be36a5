import type { Goal } from '../../../../engine/lab/definition/tasks.ts'
import { goalPartStates } from '../../../../engine/lab/tasks/goal-parts.ts'
import { isPermanentlyFalse } from '../../../../engine/lab/tasks/unreachable-goal.ts'
import { hasMoves } from '../../../../engine/player/direction.ts'
import { isAtFinalMoment } from '../../../../engine/player/playback.ts'
import { type Line, line, lineWidth } from '../../../terminal/line.ts'
import type { Theme } from '../../../terminal/theme.ts'
import { wrapAfterPrefix } from '../../../terminal/wrap-text.ts'
import { conditionMark, stepLines, type TaskRoom } from '../checklist.ts'
import { type PageState, shownRunOf } from '../page-state.ts'

/** A step is ticked while it holds, and crossed once it cannot hold in this run. */
export const goalLines = (goal: Goal, isReached: boolean, state: PageState, room: TaskRoom, theme: Theme): Line[] => {
  const { columns } = room
  const run = shownRunOf(state)
  const parts = goalPartStates(goal, run.session)
  const isOver = hasMoves(run.direction) ? run.session.ended : isAtFinalMoment(run)
  const fails = goal.parts.map(
    ({ when }, index) => !parts[index]?.holds && (isOver || isPermanentlyFalse(when, run.session)),
  )
  const hasFailedSince = fails.includes(true)
  const mark =
    isReached && !hasFailedSince
      ? conditionMark(true, theme)
      : line(`${parts.some(({ holds }) => holds) ? theme.glyph.half : theme.glyph.open} `)
  const checklist = goal.parts.flatMap((part, index) => {
    const { holds = false, progressText = null } = parts[index] ?? {}
    const step = { ...part, progressText: holds && room.isTight ? null : progressText }
    return stepLines(conditionMark(holds || (fails[index] ? false : undefined), theme), step, room)
  })
  const heading = wrapAfterPrefix(mark, line(goal.description, 'strong'), columns)
  if (!isReached || hasFailedSince || parts.every(({ holds }) => holds)) return [...heading, ...checklist]
  // The remark may reach into the gap beside the pane, because a further row would move the steps.
  const remarked = [...(heading.at(-1) ?? []), ...line(' (done before)', 'dim')]
  return [...(lineWidth(remarked) <= columns + 2 ? heading.with(-1, remarked) : heading), ...checklist]
}
