import type { ReactNode } from 'react'
import { waitsOnSpace } from '../hands-on/hands-on-keys.ts'
import type { FaultList, HandsOnState } from '../hands-on/hands-on-state.ts'
import { phaseOf } from '../hands-on/hands-on-state.ts'
import { handsOnViewOf, statusOf } from '../hands-on/hands-on-view.ts'
import { describeRewind } from '../hands-on/hands-on-words.ts'
import { FAULT_KEYS, faultHintsOf } from '../hands-on/page-scene.ts'
import { enterActionOf } from '../lesson/lesson-keys.ts'
import { countUsedRows } from '../prose/line-blocks.ts'
import { Lines } from '../prose/lines.tsx'
import type { ScreenComponentProps } from '../screen/context.ts'
import type { KeyHint } from '../screen/keys.tsx'
import { stageTopOf, wordsInView } from '../screen/pager.ts'
import { Screen } from '../screen/screen.tsx'
import { formatTimeOf } from '../stage/time-bar.ts'
import { digitsOf } from '../what-if/list-lines.ts'
import { LessonProgressIndicator, titleOf } from './lesson-screen.tsx'

const listHintsOf = ({ offers, letter, cursor }: FaultList): readonly KeyHint[] => {
  const digits = digitsOf(offers, cursor).filter(digit => digit <= 9)
  return [
    ...(offers.length === 0
      ? []
      : [
          {
            key: digits.length > 1 ? `${digits[0]}-${digits.at(-1)} or ↑↓ enter` : 'enter',
            label: offers.length > 1 ? 'choose' : FAULT_KEYS[letter].verb,
          },
        ]),
    { key: '← →', label: 'earlier, later', short: 'when' },
    { key: 'home', label: 'start', priority: -1 },
    { key: 'esc', label: 'cancel', priority: 1 },
  ]
}

const keyHintsOf = (state: HandsOnState): readonly KeyHint[] => {
  if (state.list) return listHintsOf(state.list)
  const phase = phaseOf(state)
  const atRest = waitsOnSpace(state) ? 'wait' : 'replay'
  const space = {
    playing: 'pause',
    paused: 'play on',
    'before repair': 'play on',
    'at rest': atRest,
    'at its limit': null,
  }[phase]
  const enter = phase === 'playing' ? 'skip ahead' : enterActionOf(state.page).does === 'turn' && 'go on'
  return [
    { key: 'esc', label: 'back to the page', short: 'back', isWayOn: true },
    { key: 'u', label: 'undo', priority: 2 },
    ...(space ? [{ key: 'space', label: space, priority: 3 }] : []),
    ...(enter ? [{ key: 'enter', label: enter, priority: 1 }] : []),
  ]
}

export const HandsOnScreen = ({ context, state }: ScreenComponentProps<HandsOnState>): ReactNode => {
  const { page, list, run } = state
  const { head, text, controlsAcross, hasTimeBar, verdictLines, drawStage } = handsOnViewOf(state, context)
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
      readingHints={list || context.notice ? [] : [...faultHintsOf(page), ...time]}
      commonKeyHints={keyHintsOf(state)}
    />
  )
}
