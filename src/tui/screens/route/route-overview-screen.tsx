import type { ReactNode } from 'react'
import { isQuizDone } from '../../../course/learner/route-progress.ts'
import { sanitizeLine } from '../../terminal/sanitize.ts'
import type { ScreenComponentProps, ScreenContext } from '../../widgets/screen/context.ts'
import { type Define, helpOfScreenWith, PAGE_VIEWPORT } from '../../widgets/screen/definition.ts'
import { readsOn, wordsInView } from '../../widgets/screen/pager.ts'
import { Screen } from '../../widgets/screen/screen.tsx'
import { labelOfNextOnRoute, pagedTextOfRouteOverview, type RouteOverviewState } from './route-overview.ts'

const enterLabelOf = (state: RouteOverviewState, { progress }: ScreenContext): string => {
  if (state.part === 'summary') return `next: ${isQuizDone(state.route, progress) ? 'where to go' : 'a short quiz'}`
  return state.part === 'question' ? 'show an answer' : `next: ${labelOfNextOnRoute(state.route, state.next)}`
}

const RouteOverviewScreen = ({ context, state }: ScreenComponentProps<RouteOverviewState>): ReactNode => {
  const text = pagedTextOfRouteOverview(state, context)
  return (
    <Screen
      context={context}
      title={sanitizeLine('stop' in state ? state.stop.title : state.route.title)}
      fullWidthLines={wordsInView(text, context)}
      readsOn={readsOn(text, context)}
      commonKeyHints={[
        { key: 'enter', label: enterLabelOf(state, context) },
        { key: 'backspace', label: 'previous page', short: 'back' },
        { key: 'esc', label: 'leave route', short: 'leave' },
      ]}
    />
  )
}

/** An overview has no state that a key could change. A key only leaves it, forward or back, or does nothing. */
export type RouteOverviewTurn = 'forward' | 'back' | null

export const routeOverviewDefinition: Define<RouteOverviewState, RouteOverviewTurn> = (state, context) => ({
  keys: {
    scopes: ['text'],
    onKey: ({ id, action }) => (action === 'next' ? 'forward' : id === 'backspace' ? 'back' : null),
  },
  ticking: null,
  paging: { text: () => pagedTextOfRouteOverview(state, context) },
  cursor: null,
  help: () => helpOfScreenWith(context, 'pages'),
  viewport: PAGE_VIEWPORT,
  view: () => <RouteOverviewScreen context={context} state={state} />,
})
