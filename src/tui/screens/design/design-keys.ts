import { formatChoices, isOpen, offeredDecisions } from '../../../design/briefs/brief.ts'
import type { BoardRow } from '../../../design/briefs/open/subject.ts'
import type { DayResult } from '../../../design/explaining/day-result.ts'
import { describeAimedFaults, describeDay } from '../../../design/explaining/facts.ts'
import { resultTitlesOf, SEEDS } from '../../../design/judge-design.ts'
import { editState } from '../../widgets/edit-state.ts'
import { describeIdleKey, optionNumberOf, type PressedKey } from '../../widgets/keymap.ts'
import { cursorAfterKey, withViKeys } from '../../widgets/prose/list.ts'
import type { ScreenContext } from '../../widgets/screen/context.ts'
import { scrollWindowOf } from '../../widgets/screen/scroll.ts'
import { hasRoomForDiagram, hasRoomForWeek } from './board/board-parts.ts'
import { listedSubjectsOf } from './board/subject-list.ts'
import { drawPage } from './design-pages.ts'
import {
  choicesAfter,
  currentTryOf,
  type DesignState,
  type DesignTransition,
  type DesignView,
  focusedRowOf,
  focusedSubjectOf,
  furthestRoundOf,
  resumeRound,
  startRound,
} from './design-state.ts'
import { compareWithRival, runWeek, showNextTip, withoutWork } from './design-work.ts'
import { onPageKey } from './page.ts'
import { onReportKey } from './report/report-keys.ts'
import { openReport, withReport } from './report/report-state.ts'

const NOT_RUN = 'This design has not been run yet. Press space on the board to run the week.'

/** A week that is being run goes on. Other work was meant for the view that the learner is leaving. */
const show = (state: DesignState, view: DesignView): DesignTransition => ({
  state: { ...(state.pending?.judging ? state : withoutWork(state)), view, scrolledRows: 0 },
})

const cycle = (index: number, step: number, length: number): number => (index + step + length) % length

export const viewAfterTab = (state: DesignState, context: ScreenContext) => {
  const { view, challenge } = state
  const hasSystem = (isOpen(challenge.brief) && !context.theme.screenReader) || !hasRoomForDiagram(context)
  const system = hasSystem ? (['system'] as const) : []
  const week = hasRoomForWeek(state, context) ? [] : (['week'] as const)
  const views = ['board', ...system, ...week, 'brief', 'facts', 'tries'] as const
  return views[(views as readonly string[]).indexOf(view.kind) + 1] ?? 'board'
}

const showsLoad = ({ kind }: DesignView): boolean => kind === 'board' || kind === 'week' || kind === 'system'

const notReady = (state: DesignState): DesignTransition => ({
  state,
  notice: state.pending?.judging ? 'The week is still running.' : NOT_RUN,
})

const describeRun = ({ challenge }: DesignState, day: number, { passes, runs }: DayResult): string => {
  const definition = challenge.days[day]
  if (definition === undefined) return describeAimedFaults(challenge.aimed)
  const which = passes
    ? ` This is the first of ${runs} runs, which all passed.`
    : ` This is run ${runs} of ${SEEDS.length}; the runs before it passed.`
  return describeDay(challenge.brief.design, definition, false) + (runs > 1 ? which : '')
}

/** The board goes on to show that day's load. Before a week has been run, that is all that happens. */
const openDay = (before: DesignState, day: number): DesignTransition => {
  const { challenge, view } = before
  const count = resultTitlesOf(challenge).length
  if (day >= count)
    return { state: before, notice: count === 1 ? 'There is only day 1.' : `The days have the numbers 1 to ${count}.` }
  const state = day < challenge.days.length ? { ...before, loadDay: day } : before
  const tried = currentTryOf(state)
  const result = tried?.results[day]
  if (tried === undefined || result === undefined)
    return state.loadDay !== before.loadDay && showsLoad(view) ? { state } : notReady(state)
  const report = openReport({
    design: tried.design,
    demands: challenge,
    result,
    about: describeRun(state, day, result),
  })
  return show(state, { kind: 'day', day, report })
}

const changeDay = (state: DesignState, step: number, context: ScreenContext): DesignTransition => {
  const { view, challenge, loadDay } = state
  if (view.kind === 'day') return openDay(state, cycle(view.day, step, resultTitlesOf(challenge).length))
  const changed = { ...state, loadDay: cycle(loadDay, step, challenge.days.length) }
  if (!hasRoomForDiagram(context) && view.kind !== 'system') return show(changed, { kind: 'system' })
  if (!showsLoad(view)) return show(changed, { kind: hasRoomForWeek(state, context) ? 'board' : 'week' })
  return challenge.days.length > 1 ? { state: changed } : { state, notice: 'This round has only one day with a load.' }
}

/** Only the rounds that have been reached have anything to forget. */
const restart = (state: DesignState, isWholeBrief: boolean, { progress }: ScreenContext): DesignTransition => {
  const { brief, index } = state.challenge
  const indices = isWholeBrief ? [...brief.rounds.keys()].slice(0, furthestRoundOf(brief, progress) + 1) : [index]
  const starts = indices.map(each => startRound(brief, each, progress))
  return {
    state: starts[0] ?? state,
    notice: `This ${isWholeBrief ? 'brief' : 'round'} is back at its start.`,
    events: starts.map(({ challenge, choices }) => ({
      kind: 'design-changed',
      brief: brief.id,
      round: challenge.round.id,
      choices: formatChoices(choices),
      restarts: true,
    })),
  }
}

const onRestartKey = (state: DesignState, key: PressedKey, context: ScreenContext): DesignTransition => {
  const hasRounds = state.challenge.brief.rounds.length > 1
  if (key.id === '1' || (key.id === '2' && hasRounds)) return restart(state, key.id === '2', context)
  if (key.action === 'leave' || key.action === 'previous') return show(state, { kind: 'board' })
  return { state, notice: describeIdleKey(key, `Press 1${hasRounds ? ' or 2' : ''}, or esc to keep everything.`) }
}

const onTip = (state: DesignState): DesignTransition => {
  const { view } = state
  const tried = currentTryOf(state)
  if (tried === undefined) return notReady(state)
  if (tried.wins) return { state, notice: 'Your design passes, so you need no tip.' }
  const shown = 'day' in view && !tried.results[view.day]?.passes ? view.day : -1
  const failed = shown >= 0 ? shown : tried.results.findIndex(({ passes }) => !passes)
  return showNextTip(state, failed < 0 ? 'round' : failed)
}

const changeRound = (state: DesignState, step: number, { progress }: ScreenContext): DesignTransition => {
  const { brief, index } = state.challenge
  const next = index + step
  if (brief.rounds[next] === undefined) return { state, notice: `This is the ${step < 0 ? 'first' : 'last'} round.` }
  if (step > 0 && currentTryOf(state)?.wins) return { state: resumeRound(brief, next, progress, state.choices) }
  if (next > furthestRoundOf(brief, progress))
    return { state, notice: 'The next round opens when a design passes this one. Press t for a tip.' }
  return { state: resumeRound(brief, next, progress) }
}

const changeValue = (state: DesignState, step: number): DesignTransition => {
  const { brief, round } = state.challenge
  const choices = choicesAfter(state, step)
  return {
    state: { ...withoutWork(state), choices, tips: null },
    events: [{ kind: 'design-changed', brief: brief.id, round: round.id, choices: formatChoices(choices) }],
  }
}

const onRun = (state: DesignState, context: ScreenContext): DesignTransition => {
  const view: DesignView = { kind: hasRoomForWeek(state, context) ? 'board' : 'week' }
  if (currentTryOf(state))
    return {
      state: { ...state, view },
      notice: 'These are the results of this design. Another run would give the same.',
    }
  return { state: { ...(state.pending?.judging ? state : runWeek(state)), view } }
}

const onEnter = (state: DesignState, context: ScreenContext): DesignTransition => {
  const tried = currentTryOf(state)
  if (tried === undefined) return onRun(state, context)
  if (tried.wins) return { state: state.pending ? state : compareWithRival(state) }
  const failed = tried.results.findIndex(({ passes }) => !passes)
  return failed >= 0 ? openDay(state, failed) : { state, notice: 'Make the design cheaper, or press t for a tip.' }
}

const withFocus = (state: DesignState, focus: Partial<DesignState['focus']>): DesignTransition => ({
  state: editState(state, draft => {
    Object.assign(draft.focus, focus)
  }),
})

const onSubjectKey = (state: DesignState, key: PressedKey): DesignTransition => {
  const arrow = withViKeys(key.id)
  if (key.action === 'next' || arrow === 'right')
    return withFocus(state, {
      row: Math.max(0, focusedSubjectOf(state)?.rows.findIndex(row => 'valueIds' in row) ?? 0),
    })
  if (key.action === 'previous') return show(state, { kind: 'brief' })
  const ids = listedSubjectsOf(state).map(({ id }) => id)
  const cursor = cursorAfterKey(arrow, ids.indexOf(state.focus.subject), ids.length)
  if (cursor !== null) return withFocus(state, { subject: ids[cursor] as string })
  return {
    state,
    notice: describeIdleKey(
      key,
      `Press ${currentTryOf(state)?.wins ? '→' : 'enter'} to change the selected step or part.`,
    ),
  }
}

const onRowKey = (state: DesignState, key: PressedKey): DesignTransition => {
  const arrow = withViKeys(key.id)
  if (key.action === 'next' || key.action === 'previous') return withFocus(state, { row: null })
  const row = cursorAfterKey(arrow, state.focus.row, focusedSubjectOf(state)?.rows.length ?? 0)
  if (row !== null) return withFocus(state, { row })
  if (arrow !== 'left' && arrow !== 'right') return { state, notice: describeIdleKey(key) }
  if ('whyNot' in (focusedRowOf(state) as BoardRow))
    return { state, notice: 'This row cannot be changed here. Press esc for the list.' }
  return changeValue(state, arrow === 'left' ? -1 : 1)
}

const onBoardKey = (state: DesignState, key: PressedKey, context: ScreenContext): DesignTransition => {
  const { id, action } = key
  if (action === 'toggle-playback') return onRun(state, context)
  const goesOn = action === 'next' && currentTryOf(state)?.wins
  if (isOpen(state.challenge.brief) && state.view.kind === 'board' && !goesOn)
    return state.focus.row === null ? onSubjectKey(state, key) : onRowKey(state, key)
  if (action === 'next') return onEnter(state, context)
  if (action === 'previous') return show(state, { kind: 'brief' })
  const arrow = withViKeys(id)
  const cursor = cursorAfterKey(arrow, state.cursor, offeredDecisions(state.challenge).length)
  if (cursor === null && arrow !== 'left' && arrow !== 'right') return { state, notice: describeIdleKey(key) }
  if (state.view.kind === 'week') return show(state, { kind: 'board' })
  return cursor === null ? changeValue(state, arrow === 'left' ? -1 : 1) : { state: { ...state, cursor } }
}

/** Enter pages through the brief and through the words after a win before it leaves them. */
export const designReadsOn = (state: DesignState, context: ScreenContext): boolean =>
  (state.view.kind === 'brief' || state.view.kind === 'win') &&
  !scrollWindowOf(drawPage(state, context) ?? [], context, state.scrolledRows).isAtEnd

export const onDesignKey = (state: DesignState, key: PressedKey, context: ScreenContext): DesignTransition => {
  const { view, challenge } = state
  const { id, action } = key
  if (view.kind === 'restart') return onRestartKey(state, key, context)
  if (action === 'restart') return show(state, { kind: 'restart' })
  if (action === 'next-mode' && view.kind !== 'day') return show(state, { kind: viewAfterTab(state, context) })
  if (action === 'next-day' || action === 'previous-day')
    return changeDay(state, action === 'next-day' ? 1 : -1, context)
  if (action === 'tip') return onTip(state)
  if (action === 'next-round' || action === 'previous-round')
    return changeRound(state, action === 'next-round' ? 1 : -1, context)
  const day = optionNumberOf(id)
  if (day !== null) return openDay(state, day - 1)
  if (action === 'leave')
    return view.kind === 'board' ? withFocus(state, { row: null }) : show(state, { kind: 'board' })
  if (view.kind === 'board' || view.kind === 'week') return onBoardKey(state, key, context)
  if (action === 'next' && designReadsOn(state, context))
    return onPageKey(state, drawPage(state, context), { ...key, id: 'pagedown' }, context)
  if (view.kind === 'win' && action === 'next')
    return challenge.index < challenge.brief.rounds.length - 1
      ? changeRound(state, 1, context)
      : { state, leaves: 'back' }
  if (view.kind === 'day' && action !== 'next' && action !== 'previous') {
    const transition = onReportKey(view.report, key, context)
    return { ...transition, state: withReport(state, transition.state) }
  }
  if (action === 'next' || action === 'previous' || action === 'toggle-playback') return show(state, { kind: 'board' })
  if (view.kind === 'system') return { state, notice: describeIdleKey(key, 'Press enter for the board.') }
  return onPageKey(state, drawPage(state, context), key, context)
}
