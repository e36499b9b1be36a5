import type { ReactNode } from 'react'
import { costOf, isOpen } from '../../../design/briefs/brief.ts'
import { resultTitlesOf } from '../../../design/judge-design.ts'
import { sanitizeLine } from '../../terminal/sanitize.ts'
import { StyledText } from '../../widgets/prose/styled-text.tsx'
import type { PracticeScreenProps, ScreenContext } from '../../widgets/screen/context.ts'
import type { KeyHint } from '../../widgets/screen/keys.tsx'
import { isPanel, layoutOf } from '../../widgets/screen/layout.ts'
import { Screen } from '../../widgets/screen/screen.tsx'
import { scrollWindowOf } from '../../widgets/screen/scroll.ts'
import { drawBoard } from './board/board.ts'
import { drawSystemAlone, drawWeekAlone } from './board/board-parts.ts'
import { drawStatus } from './board/week-table.ts'
import { designReadsOn, viewAfterTab } from './design-keys.ts'
import { drawPage } from './design-pages.ts'
import { currentTryOf, type DesignState } from './design-state.ts'
import { type Body, fitToScreen } from './page.ts'
import { drawReport } from './report/report-body.ts'
import { reportKeysOf } from './report/report-keys.ts'

const TIP: KeyHint = { key: 't', label: 'tip', priority: 2 }

const otherLoadKeysOf = ({ challenge }: DesignState): readonly KeyHint[] =>
  challenge.days.length > 1 && challenge.brief.showsLoads !== false
    ? [{ key: 'd', label: "another day's load", short: 'day', priority: 1 }]
    : []

const openBoardKeysOf = (state: DesignState): readonly KeyHint[] => {
  const tried = currentTryOf(state)
  const moves =
    state.focus.row === null
      ? [
          { key: '↑↓', label: 'a step or a part', short: 'choose', priority: 3 },
          { key: tried?.wins ? '→' : 'enter', label: 'change it', short: 'change', priority: 4 },
        ]
      : [
          { key: '↑↓←→', label: 'change', priority: 4 },
          { key: 'esc', label: 'the list', short: 'list', priority: 4 },
        ]
  if (tried === undefined)
    return [
      ...moves,
      { key: 'space', label: 'run the week', isWayOn: true, short: 'run', priority: 4 },
      ...otherLoadKeysOf(state),
    ]
  const days = { key: `1-${resultTitlesOf(state.challenge).length}`, label: 'a day', priority: 2 }
  return tried.wins ? [{ key: 'enter', label: 'go on', priority: 4 }, ...moves, days] : [...moves, days, TIP]
}

const boardKeysOf = (state: DesignState): readonly KeyHint[] => {
  const tried = currentTryOf(state)
  const change = { key: '↑↓←→', label: 'change', priority: 3 }
  if (tried === undefined)
    return [change, { key: 'space', label: 'run the week', isWayOn: true, priority: 4 }, ...otherLoadKeysOf(state)]
  const dayCount = resultTitlesOf(state.challenge).length
  const days = {
    ...(dayCount === 1 ? { key: '1', label: 'the day' } : { key: `1-${dayCount}`, label: 'a day' }),
    priority: 1,
  }
  if (tried.wins) return [{ key: 'enter', label: 'go on', priority: 4 }, change, days]
  const why = tried.results.every(({ passes }) => passes) ? [] : [{ key: 'enter', label: 'why', priority: 4 }]
  return [change, ...why, days, TIP]
}

const keysOf = (state: DesignState, context: ScreenContext, nextOnRoute: string | null): readonly KeyHint[] => {
  const { view, challenge } = state
  const tab = { key: 'tab', label: viewAfterTab(state, context), priority: 2 }
  const back = { key: 'esc', label: 'back', priority: 4 }
  switch (view.kind) {
    case 'board':
      return [...(isOpen(challenge.brief) ? openBoardKeysOf : boardKeysOf)(state), tab]
    case 'week':
      return [...boardKeysOf(state), tab]
    case 'system':
      return [{ key: 'enter', label: 'to the board', priority: 4 }, ...otherLoadKeysOf(state), tab]
    case 'brief':
    case 'facts':
    case 'tries':
      return [{ key: 'enter', label: 'to the board', priority: 4 }, tab]
    case 'restart':
      return [{ key: challenge.brief.rounds.length > 1 ? '1 2' : '1', label: 'start again', priority: 4 }, back]
    case 'day':
      return [
        ...reportKeysOf(view.report),
        ...(view.report.day.result.passes ? [] : [TIP]),
        { key: 'd', label: 'next day', short: 'day' },
        back,
      ]
    case 'win': {
      const isLast = challenge.index === challenge.brief.rounds.length - 1
      const afterBrief = nextOnRoute ? `next: ${nextOnRoute}` : 'done'
      return [{ key: 'enter', label: isLast ? afterBrief : 'next round', priority: 4 }, back]
    }
  }
}

const drawBody = (state: DesignState, context: ScreenContext): Body & { readonly keys?: readonly KeyHint[] } => {
  const { view } = state
  if (view.kind === 'day') return drawReport(view.report, context)
  if (view.kind === 'week') return drawWeekAlone(state, context)
  if (view.kind === 'system') return drawSystemAlone(state, context)
  const page = drawPage(state, context)
  return page ? scrollWindowOf(page, context, state.scrolledRows) : drawBoard(state, context)
}

const describePlace = ({ challenge, view }: DesignState): string => {
  const { brief, round, index } = challenge
  if (view.kind !== 'day') return `round ${index + 1} of ${brief.rounds.length}: ${round.title}`
  return `day ${view.day + 1} of ${resultTitlesOf(challenge).length}: ${view.report.day.result.title}`
}

export const DesignScreen = ({ context, state, nextOnRoute }: PracticeScreenProps<DesignState>): ReactNode => {
  const { view, challenge, pending } = state
  const { brief, round } = challenge
  const { subtitle, lines, keys = [] } = drawBody(state, context)
  const notice = context.notice ?? (pending?.status || null)
  const isBoard = view.kind === 'board' || view.kind === 'week'
  // The board's status has the row of the notices, and yields it to one.
  const status = isBoard && (notice === null || context.theme.screenReader) ? [drawStatus(state, context)] : []
  const layout = layoutOf(context.size)
  const cost = costOf(brief, state.choices)
  const isOver = cost > round.budget
  return (
    <Screen
      context={context}
      title={sanitizeLine(brief.title)}
      status={sanitizeLine(describePlace(state))}
      indicator={
        <StyledText
          style={isOver ? 'bad' : 'plain'}
        >{` ${isOver ? 'over: ' : ''}$${cost} of $${round.budget}`}</StyledText>
      }
      subtitle={subtitle && fitToScreen([subtitle], context)[0]}
      fullWidthLines={fitToScreen(lines, context)}
      verdictLines={fitToScreen(status, context)}
      {...((isBoard || isPanel(layout)) && { keptRows: layout.rows })}
      readsOn={designReadsOn(state, context)}
      notice={notice && sanitizeLine(notice)}
      commonKeyHints={[...keys.map(key => ({ ...key, priority: 3 })), ...keysOf(state, context, nextOnRoute)]}
    />
  )
}
