import { labKeyBindingOf } from '../../../engine/lab/definition/key-press.ts'
import { describeCommand } from '../../../engine/lab/run/tell-command.ts'
import { hasMoves, linesUpSwitches, moveModeOf } from '../../../engine/player/direction.ts'
import { goesOnByItself } from '../../../engine/player/playback.ts'
import { isPlaying } from '../../../engine/player/playback-state.ts'
import { describeWhatIsUnderWay } from '../../../engine/player/under-way.ts'
import { standingOf } from '../../../engine/player/verdict.ts'
import { type Line, line } from '../../terminal/line.ts'
import { sanitizeLine } from '../../terminal/sanitize.ts'
import type { Theme } from '../../terminal/theme.ts'
import { textLine } from '../../widgets/prose/prose-lines.ts'
import { conditionMark } from './checklist.ts'
import { gameOf, type LessonState } from './lesson-state.ts'
import { shownVerdictOf } from './page-state.ts'
import { stopSentence } from './page-stop.ts'
import { kindOf } from './tasks/kinds.ts'
import { tipOf } from './tips.ts'

const linedUpMoves = ({ run: { session, playback } }: LessonState): Line | null =>
  playback.kind !== 'lined-up'
    ? null
    : session.moves
        .slice(-playback.moves)
        .flatMap(({ command }, index) => [
          ...line(`${index + 1}.\u00a0`, 'dim'),
          ...line(
            `${sanitizeLine(labKeyBindingOf(session.lab, command.do)?.label ?? describeCommand(session.lab, command.do))}\n`,
          ),
        ])

const PRESS_SPACE_TO_PLAY: Line = [...line('Press '), ...line('space', 'key'), ...line(' to play.')]

/** Explains the switch under the cursor, until space has tried the setting. */
const linedUpSetting = (state: LessonState): Line | null => {
  const { run, controls, chosenRow } = state
  if (!linesUpSwitches(run.direction) || isPlaying(run) || run.session.nowUs > run.setupEndUs) return null
  const knob = controls.switches[chosenRow]
  const about = knob?.values.find(({ name }) => name === run.session.settings[knob.name])?.about
  return [
    ...(about ? textLine(about) : []),
    ...line(about ? '\nPress ' : 'Press '),
    ...line('space', 'key'),
    ...line(' to try it.'),
  ]
}

export const waitingLine = (state: LessonState): Line | null => {
  const { run } = state
  if (isPlaying(run) || !hasMoves(run.direction) || standingOf(gameOf(state), run) !== 'waiting') return null
  // Without a goal, nothing says that playing on is the better choice.
  const orMove = goesOnByItself(run) && gameOf(state).goal !== undefined ? '.' : ', or make a move first.'
  return [
    ...textLine(`${describeWhatIsUnderWay(run)} Press `.trimStart()),
    ...line('space', 'key'),
    ...line(` to go on${orMove}`),
  ]
}

/** What to press next, for a page that has no message and room to spare. */
export const promptOf = (state: LessonState, hasTurnedSwitch = false): Line | null => {
  const { run } = state
  const withSpace = (text: string): Line => [...line(`${text} `), ...line('space', 'key'), ...line('.')]
  const own = kindOf(state).prompt?.(state, hasTurnedSwitch) ?? null
  if (isPlaying(run) || own === '') return null
  if (own !== null) return withSpace(own)
  if (moveModeOf(run.direction) === 'lined-up' && run.session.moves.length === 0 && run.story.length === 0)
    return withSpace('Time and your moves wait until you press')
  return waitingLine(state)
}

const tipLine = (state: LessonState): Line | null => {
  const tip = tipOf(state)
  return tip === null ? null : [...line('Tip: ', 'strong'), ...textLine(tip)]
}

/** A tip takes the verdict's place. Where there is room, the reason for a loss stays above it. */
export const reasonBehindTipOf = ({ verdict }: LessonState, theme: Theme): Line | null => {
  const reason = verdict?.kind === 'lost' && verdict.isBehindTip ? verdict.reasons?.[0] : undefined
  return reason === undefined ? null : [...conditionMark(false, theme), ...textLine(reason.text)]
}

/** What a page says about its run right now, below its task. It may have line breaks, and is not wrapped yet. */
export const pageMessageOf = (state: LessonState, theme: Theme): Line | null => {
  const verdict = shownVerdictOf(state)
  const feedback = kindOf(state).feedback?.(state) ?? null
  if (feedback !== null) return textLine(feedback)
  if (verdict?.text && verdict.kind !== 'open')
    return [...(verdict.kind === 'lost' ? conditionMark(false, theme) : []), ...textLine(verdict.text)]
  const remark = verdict?.text ? textLine(verdict.text) : null
  const tip = tipLine(state)
  const moves = linedUpMoves(state)
  if (moves !== null) return [...moves, ...(tip ?? PRESS_SPACE_TO_PLAY)]
  return tip ?? remark ?? stopSentence(state) ?? linedUpSetting(state)
}
