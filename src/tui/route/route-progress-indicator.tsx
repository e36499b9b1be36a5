import { Text } from 'ink'
import type { ReactNode } from 'react'
import { positionOnRoute, type Route } from '../../course/route/route.ts'
import { currentPageOf, type LessonState } from '../lesson/lesson-state.ts'
import { StyledText } from '../prose/styled-text.tsx'
import { sanitizeLine } from '../sanitize.ts'
import type { ScreenComponentProps } from '../screen/context.ts'
import { stringWidth } from '../width.ts'
import { formatRoutePosition } from './route-entries.ts'

const DOT_COUNT = 10
/** How many columns of the title row must stay empty: one at each end, and two after the lesson's title. */
const PADDING_COLUMNS = 4

/**
 * Shows the learner's progress on a route, as ten dots and a page count. If there is room, the route's title precedes
 * the dots. A playback speed other than 1x is shown in place of the title.
 */
export const RouteProgressIndicator = ({
  context,
  state,
  route,
}: ScreenComponentProps<LessonState> & { readonly route: Route }): ReactNode => {
  const { theme, size, settings } = context
  const page = { lesson: state.lesson.id, page: currentPageOf(state).id }
  const title = sanitizeLine(route.title)
  if (theme.screenReader) return <StyledText>{formatRoutePosition(route, page)}</StyledText>
  const { position, count } = positionOnRoute(route, page)
  const done = Math.max(1, Math.floor((DOT_COUNT * position) / count))
  const rest = `${theme.glyph.open.repeat(DOT_COUNT - done)}  ${position}/${count}`
  const prefix = `${settings.speed === 1 ? title : `speed ${settings.speed}x`}  `
  const fits = stringWidth(state.lesson.title + prefix + rest) + done + PADDING_COLUMNS <= size.columns
  return (
    <Text>
      <StyledText style="dim">{fits ? prefix : ''}</StyledText>
      <StyledText style="accent">{theme.glyph.event.repeat(done)}</StyledText>
      <StyledText style="dim">{rest}</StyledText>
    </Text>
  )
}
