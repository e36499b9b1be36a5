import type { ReactNode } from 'react'
import { isLastPage } from '../../../../course/play/page-position.ts'
import { formatTimeOf } from '../../../stage/time-bar.ts'
import { countUsedRows } from '../../../widgets/prose/line-blocks.ts'
import { Lines } from '../../../widgets/prose/lines.tsx'
import type { ScreenComponentProps } from '../../../widgets/screen/context.ts'
import type { KeyHint } from '../../../widgets/screen/keys.tsx'
import { stageTopOf, wordsInView } from '../../../widgets/screen/pager.ts'
import { Screen } from '../../../widgets/screen/screen.tsx'
import { attackVerdictOf } from '../../experiment/act.ts'
import { enterActionInAttack } from '../../experiment/attack-keys.ts'
import { skipsGoal } from '../../experiment/experiment-keys.ts'
import type { ExperimentState } from '../../experiment/experiment-state.ts'
import { isAttack } from '../../experiment/experiment-state.ts'
import { statusOf } from '../../experiment/experiment-status.ts'
import { experimentViewOf } from '../../experiment/experiment-view.ts'
import { describeRewind, listHintsOf } from '../../experiment/experiment-words.ts'
import { phaseOf } from '../../experiment/playing.ts'
import { waitsOnSpace } from '../../experiment/run-keys.ts'
import { faultHintsOf } from '../fault-keys.ts'
import { moreHintOf } from '../page-more.ts'
import { whatIfHintOf } from '../page-what-if.ts'
import { LessonProgressIndicator, titleOf } from './lesson-screen.tsx'

const SKIPS_GOAL = { label: 'skip the goal', short: 'skip goal', isQuiet: true }

const attackHintsOf = (state: ExperimentState, showsText: boolean): readonly KeyHint[] => {
  const enter = enterActionInAttack(state)
  const isOpen = attackVerdictOf(state).kind !== 'solved'
  return [
    { key: 'enter', label: enter, ...(enter === 'skip the goal' && SKIPS_GOAL) },
    { key: 'u', label: 'undo', priority: 6 },
    { key: '!', label: 'start again', short: 'restart', priority: 4 },
    ...(isOpen ? [{ key: 't', label: state.scene.goal!.tips.length > 0 ? 'tip' : 'solution', priority: 5 }] : []),
    ...(showsText ? [] : [{ key: 'esc', label: 'the text', short: 'text', priority: 3.5 }]),
  ]
}

/** The teacher's question comes with the win. */
const furtherReadingOf = ({ page }: ExperimentState): readonly KeyHint[] =>
  [whatIfHintOf(page), moreHintOf(page)].filter(hint => hint !== null)

const keyHintsOf = (state: ExperimentState, showsText: boolean): readonly KeyHint[] => {
  if (state.list) return listHintsOf(state.list)
  const phase = phaseOf(state)
  const atRest = waitsOnSpace(state) ? 'wait' : 'replay'
  const space = {
    playing: 'pause',
    paused: 'play on',
    'before repair': 'play on',
    'stopped early': 'play on',
    'at the win': 'play on',
    'at rest': atRest,
    'at its limit': null,
  }[phase]
  if (isAttack(state))
    return [...attackHintsOf(state, showsText), ...(space ? [{ key: 'space', label: space, priority: 2 }] : [])]
  const goesOn = skipsGoal(state) ? SKIPS_GOAL : { label: isLastPage(state.page) ? 'go on' : 'next page' }
  return [
    { key: 'enter', ...(phase === 'playing' ? { label: 'skip ahead' } : goesOn) },
    ...(space ? [{ key: 'space', label: space, priority: 3 }] : []),
    { key: 'u', label: 'undo', priority: 2 },
    { key: 'esc', label: 'back to the page', short: 'back', priority: 4 },
  ]
}

export const ExperimentScreen = ({ context, state }: ScreenComponentProps<ExperimentState>): ReactNode => {
  const { page, list, run } = state
  const { head, text, controlsAcross, hasTimeBar, showsText, verdictLines, drawStage } = experimentViewOf(
    state,
    context,
  )
  const title = titleOf(page, context)
  const lines = [...head, ...wordsInView(text, context)]
  const stage = drawStage(stageTopOf(text, context))
  const time = hasTimeBar
    ? []
    : [{ key: '', label: `time ${formatTimeOf(run)}  ${statusOf(state, context.theme)}`, short: formatTimeOf(run) }]
  return (
    <Screen
      context={context}
      title={title}
      indicator={<LessonProgressIndicator context={context} state={page} title={title} />}
      prose={<Lines lines={lines} />}
      stage={stage}
      screenReaderGetsFullStage
      keptRows={Math.max(text.isHidden ? 0 : countUsedRows(lines), countUsedRows(stage))}
      verdictLines={verdictLines}
      controls={controlsAcross}
      notice={context.notice ?? (list && describeRewind(state, list))}
      readingHints={
        list || context.notice ? [] : [...(isAttack(state) ? furtherReadingOf(state) : faultHintsOf(page)), ...time]
      }
      commonKeyHints={keyHintsOf(state, showsText)}
    />
  )
}
