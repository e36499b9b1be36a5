import type { ReactNode } from 'react'
import { sanitizeLine } from '../sanitize.ts'
import type { ScreenComponentProps } from '../screen/context.ts'
import { Screen } from '../screen/screen.tsx'
import { enterKeyLabelAtRouteEnd } from './route-entries.ts'
import { type RouteOverviewState, scrollWindowOfRouteOverview } from './route-overview.ts'

/**
 * The screen that opens or closes a route. Before the first page it lists the route's lessons. After the last page it
 * sums up what to do about the problem that each lesson showed.
 */
export const RouteOverviewScreen = ({ context, state }: ScreenComponentProps<RouteOverviewState>): ReactNode => {
  const { route, part } = state
  const { lines, keys } = scrollWindowOfRouteOverview(state, context)
  const navigationKeys =
    part === 'introduction'
      ? [{ key: 'enter', label: 'begin' }]
      : [
          { key: 'enter', label: `next: ${enterKeyLabelAtRouteEnd(route, context)}` },
          { key: 'backspace', label: 'previous page', short: 'back' },
        ]
  return (
    <Screen
      context={context}
      title={sanitizeLine(route.title)}
      fullWidthLines={lines}
      keys={keys}
      commonKeyHints={[...navigationKeys, { key: 'esc', label: 'leave route', short: 'leave' }]}
    />
  )
}
