import { Box } from 'ink'
import type { ReactNode } from 'react'
import { findRoute } from '../../course/route/route.ts'
import { displayedPageCount, displayedPageNumber } from '../../course/workshop/counted-pages.ts'
import { selfStudyMinutes } from '../../course/workshop/page-times.ts'
import { formatCount } from '../../kernel/plural.ts'
import type { LessonState } from '../lesson/lesson-state.ts'
import { currentPageOf } from '../lesson/lesson-state.ts'
import { drawPageRun } from '../lesson/page-run.ts'
import { blankLine, type Line, line } from '../line.ts'
import { StyledText } from '../prose/styled-text.tsx'
import { formatRoutePosition } from '../route/route-entries.ts'
import { sanitizeLine } from '../sanitize.ts'
import type { ScreenComponentProps, ScreenContext } from '../screen/context.ts'
import { layoutOf } from '../screen/layout.ts'
import type { MenuMessage } from '../screen/menu.tsx'
import { Menu } from '../screen/menu.tsx'
import { Screen } from '../screen/screen.tsx'
import { stringWidth } from '../width.ts'
import { wrapText } from '../wrap-text.ts'
import type { MenuOrigin, MenuState } from './menus.ts'
import { keyHelpRows, type MenuView, menuViewOf } from './menus.ts'

interface MenuScreenProps extends ScreenComponentProps<MenuState> {
  readonly origin: MenuOrigin
  readonly lastLesson: LessonState | null
  readonly send: (message: MenuMessage) => void
}

const describePosition = (lastLesson: LessonState, { course }: ScreenContext): string => {
  const { id } = lastLesson.lesson
  const route = findRoute(course, lastLesson.lesson.route)
  if (route !== undefined) return formatRoutePosition(route, { lesson: id, page: currentPageOf(lastLesson).id })
  const position = displayedPageNumber(lastLesson.lesson, currentPageOf(lastLesson))
  if (position === 1) return `about ${formatCount(selfStudyMinutes(lastLesson.lesson), 'minute')}`
  return currentPageOf(lastLesson).optional
    ? 'going deeper'
    : `page ${position} of ${displayedPageCount(lastLesson.lesson)}`
}

const drawMenuPreview = ({ context, state, origin, lastLesson }: MenuScreenProps, menu: MenuView): readonly Line[] => {
  const { size, theme } = context
  const layout = layoutOf(size)
  const entry =
    menu.entries.find(({ value }) => value === state.highlighted) ??
    (state.kind === 'help' ? undefined : menu.entries[0])
  // A screen reader cannot see the highlight, so the preview starts by naming the highlighted entry.
  const cursor = theme.screenReader && entry !== undefined ? [line(`${theme.glyph.pointer} ${entry.label.trim()}`)] : []
  if (state.kind === 'home' && state.highlighted === 'continue' && lastLesson !== null) {
    const position = describePosition(lastLesson, context)
    const previewLayout = { ...layout, rows: layout.rows - 2 }
    const title: Line = [
      { text: currentPageOf(lastLesson).title, style: 'title' },
      {
        text: position.padStart(Math.max(1, layout.stageColumns - stringWidth(currentPageOf(lastLesson).title))),
        style: 'dim',
      },
    ]
    return [
      ...cursor,
      title,
      blankLine,
      ...drawPageRun(
        { ...lastLesson, stageMode: 'default' },
        previewLayout,
        theme,
        lastLesson.page === 0 && !lastLesson.lesson.route ? 'how it begins' : 'where you left off',
      ),
    ]
  }
  if (state.kind === 'help') {
    const about = entry === undefined ? [] : [...wrapText(entry.about, layout.stageColumns), blankLine]
    const keys = layout.isSideBySide ? keyHelpRows(origin.scopes) : []
    return [
      ...cursor,
      ...about,
      ...keys.map(row => [{ text: row.keys.padEnd(10), style: 'key' as const }, { text: row.description }]),
    ]
  }
  if (entry === undefined) return []
  const title = theme.screenReader
    ? cursor
    : wrapText(line(sanitizeLine(entry.title ?? entry.label.trim()), 'title'), layout.stageColumns)
  return [...title, blankLine, ...entry.about.split('\n').flatMap(text => wrapText(text, layout.stageColumns))].slice(
    0,
    layout.rows + 1,
  )
}

export const MenuScreen = (props: MenuScreenProps): ReactNode => {
  const { context, state, origin, send } = props
  const menu = menuViewOf(context, state, origin)
  const isSearch = state.kind === 'search'
  return (
    <Screen
      context={context}
      title={menu.title}
      indicator={
        state.kind === 'home' ? <StyledText style="dim">learn distributed systems by breaking them</StyledText> : null
      }
      prose={rows => (
        <Box flexDirection="column">
          {isSearch ? <StyledText style="accent">{`/${state.query}_`}</StyledText> : null}
          {menu.entries.length === 0 ? <StyledText style="dim">Nothing found.</StyledText> : null}
          <Menu
            entries={menu.entries}
            highlightedValue={state.highlighted}
            jumps={state.jumps}
            rows={Math.max(1, rows - (isSearch ? 1 : 0))}
            send={send}
          />
        </Box>
      )}
      stage={drawMenuPreview(props, menu)}
      commonKeyHints={[
        { key: '↑ ↓', label: 'choose' },
        { key: 'enter', label: state.kind === 'home' && state.highlighted === 'continue' ? 'go on' : 'open' },
        ...(state.kind === 'home' && state.expandedTrack === null ? [] : [{ key: 'esc', label: 'back' }]),
        ...(isSearch
          ? []
          : [
              { key: '/', label: 'search' },
              { key: '?', label: 'help' },
              { key: 'q', label: 'quit' },
            ]),
      ]}
    />
  )
}
