import type { ReactNode } from 'react'
import { sanitizeLine } from '../sanitize.ts'
import type { ScreenComponentProps } from '../screen/context.ts'
import { Screen } from '../screen/screen.tsx'
import { enterKeyLabelAtRouteEnd } from './route-entries.ts'
import { type RouteOverviewState, scrollWindowOfRouteOverview } from './route-overview.ts'

/**
 * Renders a route's introduction or its closing summary. The introduction lists the lessons on the route. The summary
 * lists a piece of practical advice for each lesson, such as "Give each call a timeout".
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
