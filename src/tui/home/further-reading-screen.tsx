import type { ReactNode } from 'react'
import { headingOf } from '../../course/lesson/heading.ts'
import { type ProseBlock, paragraphBlock } from '../../course/lesson/prose.ts'
import { isFullWidthPage } from '../../course/lesson/to-remember-page.ts'
import { currentPageOf } from '../../course/play/page-position.ts'
import type { LessonState } from '../lesson/lesson-state.ts'
import { switchListOf } from '../lesson/lesson-tools.ts'
import { moreHeadingOf } from '../lesson/page-more.ts'
import { pageStageOf } from '../lesson/page-run.ts'
import { drawPageStage } from '../lesson/page-stage.ts'
import { Lines } from '../prose/lines.tsx'
import { proseLines } from '../prose/prose-lines.ts'
import type { ScreenComponentProps, ScreenContext } from '../screen/context.ts'
import { layoutOf } from '../screen/layout.ts'
import { Screen } from '../screen/screen.tsx'
import { type ScrollWindow, scrollWindowOf } from '../screen/scroll.ts'
import { MAX_PROSE_COLUMNS } from '../wrap-text.ts'
import type { MenuState } from './menus.ts'

type MoreState = Extract<MenuState, { readonly kind: 'more' }>

/** A tool's names are too long for the narrow pane. */
const hasStage = (state: LessonState, { openText }: MoreState): boolean =>
  typeof openText === 'string' && currentPageOf(state).showList.length > 0 && !isFullWidthPage(currentPageOf(state))

const columnsOf = (state: LessonState, menu: MoreState, { size }: ScreenContext): number =>
  hasStage(state, menu) ? layoutOf(size).proseColumns : Math.min(MAX_PROSE_COLUMNS, size.columns - 2)

const textOf = ({ openText }: MoreState, state: LessonState): { title: string; blocks: readonly ProseBlock[] } => {
  const { lesson } = state
  const { more, moreSubject } = currentPageOf(state)
  if (openText === 'sources')
    return { title: `Sources: ${headingOf(lesson)}`, blocks: lesson.sources.map(({ cite }) => paragraphBlock(cite)) }
  if (openText === 'further-reading' || openText === null) return { title: moreHeadingOf(moreSubject), blocks: more }
  return { title: `This lesson's switches in ${openText.name}`, blocks: [switchListOf(openText)] }
}

export const scrollWindowOfOpenText = (menu: MoreState, state: LessonState, context: ScreenContext): ScrollWindow =>
  scrollWindowOf(
    proseLines(textOf(menu, state).blocks, columnsOf(state, menu, context), context.theme.screenReader),
    context,
    menu.scrolledRows,
  )

export const FurtherReadingScreen = ({
  context,
  state,
  menu,
}: ScreenComponentProps<LessonState> & { readonly menu: MoreState }): ReactNode => {
  const { theme } = context
  const { lines, keys, isAtEnd } = scrollWindowOfOpenText(menu, state, context)
  const columns = columnsOf(state, menu, context)
  const beside: LessonState = { ...state, stageMode: 'default', isReadingMore: true }
  return (
    <Screen
      context={context}
      title={textOf(menu, state).title}
      notice={null}
      prose={<Lines lines={lines} />}
      proseColumns={columns}
      stage={rows =>
        hasStage(state, menu)
          ? drawPageStage(pageStageOf(beside), layoutOf(context.size), theme, rows).slice(0, rows)
          : []
      }
      keys={keys}
      readsOn={!isAtEnd}
      commonKeyHints={[
        { key: 'esc', label: 'back', priority: 2, isWayOn: isAtEnd },
        ...(menu.openText === 'further-reading'
          ? [
              {
                key: 's',
                label: state.lesson.tools?.length ? 'real settings and sources' : 'sources',
                short: 'sources',
                priority: 1,
              },
            ]
          : []),
      ]}
    />
  )
}
