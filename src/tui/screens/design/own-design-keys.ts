import { lookup } from '../../../engine/kernel/lookup.ts'
import type { PressedKey } from '../../widgets/keymap.ts'
import { withViKeys } from '../../widgets/prose/list.ts'
import type { ScreenContext } from '../../widgets/screen/context.ts'
import type { ScreenTransition } from '../../widgets/screen/transition.ts'
import { describeMissingResult, drawOwnPage } from './own-design-pages.ts'
import {
  type OwnDesignState,
  type OwnDesignTab,
  type OwnDesignView,
  openOwnDay,
  selectedFindingOf,
  TABS,
  toldFindingsOf,
} from './own-design-state.ts'
import { onPageKey } from './page.ts'
import { lookUpMechanism, onReportKey } from './report/report-keys.ts'
import { withReport } from './report/report-state.ts'

type Transition = ScreenTransition<OwnDesignState>

const PAGE_ROWS = 10
const STEPS = { up: -1, down: 1, pageup: -PAGE_ROWS, pagedown: PAGE_ROWS, home: -Infinity, end: Infinity }

const show = (state: OwnDesignState, view: OwnDesignView): Transition => ({
  state: { ...state, view, scrolledRows: 0 },
})

/** Null unless the key moves a cursor. */
const positionAfter = ({ id }: PressedKey, position: number, count: number): number | null => {
  const step = lookup(STEPS, withViKeys(id))
  return step === undefined ? null : Math.max(0, Math.min(count - 1, position + step))
}

const howToChange = ({ example }: OwnDesignState): string =>
  example ? `copy it with: netsplit design new FILE --from ${example}` : 'edit the file to change the design.'

const onDaysKey = (state: OwnDesignState, key: PressedKey, context: ScreenContext): Transition => {
  const { action } = key
  const result = state.days[state.cursor]?.result
  const cursor = positionAfter(key, state.cursor, state.days.length)
  if (cursor !== null) return { state: { ...state, cursor } }
  if (action === 'next') return { state: openOwnDay(state, state.cursor) }
  if (action !== 'toggle-playback' && action !== 'open-lesson')
    return { state, notice: `Press enter for this day, or ${howToChange(state)}` }
  if (result === undefined) return { state, notice: describeMissingResult(state) }
  return action === 'open-lesson'
    ? { state, ...lookUpMechanism(state.own.design, result.examples[0], context) }
    : onOwnDesignKey(openOwnDay(state, state.cursor), key, context)
}

const onFindingsKey = (state: OwnDesignState, key: PressedKey, context: ScreenContext): Transition => {
  const { id, action } = key
  const [findings, selected] = [toldFindingsOf(state), selectedFindingOf(state)]
  if (selected === undefined)
    return { state, notice: `There is no finding${state.running ? ' yet' : ''}. Press tab for the days.` }
  const { example, replayed } = selected.finding
  const position = positionAfter(key, findings.indexOf(selected), findings.length)
  const chosen = { ...state, finding: findings[position ?? -1]?.finding.key ?? selected.finding.key }
  const watching = (): OwnDesignState => openOwnDay(chosen, state.days.indexOf(replayed), example)
  if (action === 'next') return { state: watching() }
  if (action === 'toggle-playback') return onOwnDesignKey(watching(), key, context)
  if (action === 'open-lesson') return { state, ...lookUpMechanism(state.own.design, example, context) }
  if (state.view.kind === 'finding')
    return id === 'left'
      ? show(state, { kind: 'findings' })
      : onPageKey(state, drawOwnPage(state, context), key, context)
  if (id === 'right') return show(chosen, { kind: 'finding' })
  return position === null
    ? { state, notice: `Press enter to see it happen, or ${howToChange(state)}` }
    : { state: chosen }
}

export const onOwnDesignKey = (state: OwnDesignState, key: PressedKey, context: ScreenContext): Transition => {
  const { view, days, cursor, tab } = state
  const { action } = key
  const showTab = (kind: OwnDesignTab): Transition => show({ ...state, tab: kind }, { kind })
  if (action === 'next-day' || action === 'previous-day')
    return { state: openOwnDay(state, (cursor + (action === 'next-day' ? 1 : -1) + days.length) % days.length) }
  if (action === 'leave' && view.kind === 'findings')
    return { state, notice: 'Edit the file and save it to run it again, or press q to quit.' }
  const goesBack =
    action === 'leave' || action === 'previous' || (action === 'next' && (view.kind === 'day' || view.kind === 'parts'))
  if (goesBack && view.kind !== 'findings') return showTab(view.kind === tab ? 'findings' : tab)
  if (view.kind === 'day') {
    if (view.report === null) return { state, notice: describeMissingResult(state) }
    const transition = onReportKey(view.report, key, context)
    return { ...transition, state: withReport(state, transition.state) }
  }
  if (action === 'next-mode') return showTab(TABS[TABS.indexOf(tab) + 1] ?? TABS[0])
  if (view.kind === 'parts') return onPageKey(state, drawOwnPage(state, context), key, context)
  return view.kind === 'days' ? onDaysKey(state, key, context) : onFindingsKey(state, key, context)
}
