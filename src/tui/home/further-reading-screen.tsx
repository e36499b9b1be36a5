import type { ReactNode } from 'react'
import { headingOf } from '../../course/lesson/heading.ts'
import { type ProseBlock, paragraphBlock } from '../../course/lesson/prose.ts'
import { isFullWidthPage } from '../../course/lesson/to-remember-page.ts'
import { currentPageOf } from '../../course/play/page-position.ts'
import type { PressedKey } from '../keymap.ts'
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

type HelpMenuState = Extract<MenuState, { readonly kind: 'help' }>

/** A tool's names are too long for the narrow pane. */
const hasStage = (state: LessonState, { openText }: HelpMenuState): boolean =>
  typeof openText === 'string' && currentPageOf(state).showList.length > 0 && !isFullWidthPage(currentPageOf(state))

const columnsOf = (state: LessonState, helpMenu: HelpMenuState, { size }: ScreenContext): number =>
  hasStage(state, helpMenu) ? layoutOf(size).proseColumns : Math.min(MAX_PROSE_COLUMNS, size.columns - 2)

const textOf = ({ openText }: HelpMenuState, state: LessonState): { title: string; blocks: readonly ProseBlock[] } => {
  const { lesson } = state
  const { more, moreSubject } = currentPageOf(state)
  if (openText === 'sources')
    return { title: headingOf(lesson), blocks: lesson.sources.map(({ cite }) => paragraphBlock(cite)) }
  if (openText === 'further-reading' || openText === null) return { title: moreHeadingOf(moreSubject), blocks: more }
  return { title: `This lesson's switches in ${openText.name}`, blocks: [switchListOf(openText)] }
}

const scrollWindowOfOpenText = (helpMenu: HelpMenuState, state: LessonState, context: ScreenContext): ScrollWindow =>
  scrollWindowOf(
    proseLines(textOf(helpMenu, state).blocks, columnsOf(state, helpMenu, context), context.theme.screenReader),
    context,
    helpMenu.scrolledRows,
  )

/** `lessonState` is null outside a lesson, where the help menu offers no text to open. */
export const furtherReadingScrollOffsetAfterKey = (
  helpMenu: HelpMenuState,
  lessonState: LessonState | null,
  key: PressedKey,
  context: ScreenContext,
): number =>
  lessonState === null || helpMenu.openText === null
    ? 0
    : scrollWindowOfOpenText(helpMenu, lessonState, context).topAfterKey(key.id)

export const FurtherReadingScreen = ({
  context,
  state,
  helpMenu,
}: ScreenComponentProps<LessonState> & { readonly helpMenu: HelpMenuState }): ReactNode => {
  const { theme } = context
  const { lines, keys } = scrollWindowOfOpenText(helpMenu, state, context)
  const columns = columnsOf(state, helpMenu, context)
  const beside: LessonState = { ...state, stageMode: 'default', isReadingMore: true }
  return (
    <Screen
      context={context}
      title={textOf(helpMenu, state).title}
      notice={null}
      prose={<Lines lines={lines} />}
      proseColumns={columns}
      stage={rows =>
        hasStage(state, helpMenu)
          ? drawPageStage(pageStageOf(beside), layoutOf(context.size), theme, rows).slice(0, rows)
          : []
      }
      keys={keys}
      commonKeyHints={[{ key: 'esc', label: 'back' }]}
    />
  )
}
