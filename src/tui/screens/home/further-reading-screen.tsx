import type { ReactNode } from 'react'
import { deeperLessonsOf } from '#/course/content/catalogue/deeper-lessons.ts'
import { headingOf } from '#/course/content/lesson/heading.ts'
import type { Lesson } from '#/course/content/lesson/lesson.ts'
import { type ProseBlock, paragraphBlock } from '#/course/content/lesson/prose.ts'
import { isFullWidthPage } from '#/course/content/lesson/to-remember-page.ts'
import { currentPageOf } from '#/course/content/play/page-position.ts'
import { MAX_PROSE_COLUMNS } from '#/tui/terminal/wrap-text.ts'
import { proseLines } from '#/tui/widgets/prose/prose-lines.ts'
import type { ScreenComponentProps, ScreenContext } from '#/tui/widgets/screen/context.ts'
import { bodyColumnsOf, layoutOf } from '#/tui/widgets/screen/layout.ts'
import type { PagedText, PagedView } from '#/tui/widgets/screen/paged-text.ts'
import { Screen } from '#/tui/widgets/screen/screen.tsx'
import { layOutPageStage } from '../lesson/draw-stage.ts'
import type { LessonState } from '../lesson/lesson-state.ts'
import { switchListOf } from '../lesson/lesson-tools.ts'
import { moreHeadingOf } from '../lesson/page-more.ts'
import { pageStageOf } from '../lesson/page-run.ts'
import type { MenuState } from './menus.ts'

type MoreState = Extract<MenuState, { readonly kind: 'more' }>

/** A tool's names are too long for the narrow pane. */
const hasStage = (state: LessonState, { openText }: MoreState): boolean =>
  typeof openText === 'string' && currentPageOf(state).showList.length > 0 && !isFullWidthPage(currentPageOf(state))

const columnsOf = (state: LessonState, menu: MoreState, { size }: ScreenContext): number =>
  hasStage(state, menu) ? layoutOf(size).proseColumns : Math.min(MAX_PROSE_COLUMNS, bodyColumnsOf(size))

const textOf = ({ openText }: MoreState, state: LessonState): { title: string; blocks: readonly ProseBlock[] } => {
  const { lesson } = state
  const { more, moreSubject } = currentPageOf(state)
  if (openText === 'sources')
    return { title: `Sources: ${headingOf(lesson)}`, blocks: lesson.sources.map(({ cite }) => paragraphBlock(cite)) }
  if (openText === 'further-reading' || openText === null) return { title: moreHeadingOf(moreSubject), blocks: more }
  return { title: `This lesson's switches in ${openText.name}`, blocks: [switchListOf(openText)] }
}

export const furtherReadingViewOf = (menu: MoreState, state: LessonState, context: ScreenContext): PagedView => {
  const { size, theme, focus } = context
  const layout = layoutOf(size)
  const { rows } = layout
  const { title: id, blocks } = textOf(menu, state)
  const columns = columnsOf(state, menu, context)
  const text: PagedText = { id, lines: proseLines(blocks, columns, theme.screenReader), rows, use: 'article' }
  if (!hasStage(state, menu)) return { text, columns }
  const { height, draw } = layOutPageStage(
    pageStageOf({ ...state, stageMode: 'default', isReadingMore: true }),
    layout,
    theme,
  )
  const isHidden = !layout.isSideBySide && focus === 'stage'
  return { text: { ...text, isHidden, stage: { id, height, rows } }, columns, drawStage: draw }
}

export const labelsOfMenu = (lesson: Lesson, { course }: ScreenContext): { label: string; short: string } => {
  if (deeperLessonsOf(lesson, course).length > 0) return { label: 'lessons that go deeper', short: 'lessons' }
  if (lesson.sources.length === 0) return { label: 'glossary', short: 'glossary' }
  return { label: lesson.tools?.length ? 'real settings and sources' : 'sources', short: 'sources' }
}

export const FurtherReadingScreen = ({
  context,
  state,
  menu,
}: ScreenComponentProps<LessonState> & { readonly menu: MoreState }): ReactNode => (
  <Screen
    context={context}
    header={{ title: textOf(menu, state).title }}
    body={{ kind: 'text', ...furtherReadingViewOf(menu, state, context) }}
    footer={{ notice: null }}
  />
)
