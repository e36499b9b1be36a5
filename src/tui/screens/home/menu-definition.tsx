import { lookup } from '../../../engine/kernel/lookup.ts'
import type { PressedKey } from '../../widgets/keymap.ts'
import { cursorAfterKey, withViKeys } from '../../widgets/prose/list.ts'
import type { ScreenContext } from '../../widgets/screen/context.ts'
import { helpOfScreenWith, PAGE_VIEWPORT, type ScreenDefinition } from '../../widgets/screen/definition.ts'
import { layoutOf } from '../../widgets/screen/layout.ts'
import { indexOfHighlighted } from '../../widgets/screen/menu.tsx'
import type { LessonState } from '../lesson/lesson-state.ts'
import { FurtherReadingScreen, furtherReadingViewOf } from './further-reading-screen.tsx'
import { MenuScreen, pagedTextOfMenu } from './menu-screen.tsx'
import { type MenuState, menuViewOf } from './menus.ts'

/** `back` does what escape does, and `close` only uncovers the screen below. */
export type MenuTransition = { readonly state: MenuState } | { readonly chosen: string } | 'back' | 'close'

/** A menu can be hidden by a text that it has opened or, on a small screen, by the stage. */
export const showsEntries = (menu: MenuState, { focus, size }: ScreenContext): boolean =>
  !(menu.kind === 'more' && menu.openText !== null) && (focus === 'prose' || layoutOf(size).isSideBySide)

const CLOSING_KEYS = { 'lesson-end': ['left', 'backspace'], more: ['>', 'backspace'] }

/** Handles the keys that ink-select-input leaves over. */
const onKey = (
  state: MenuState,
  key: PressedKey,
  context: ScreenContext,
  origin: LessonState | null,
): MenuTransition => {
  const isReading = state.kind === 'more' && state.openText !== null && origin !== null
  if (isReading) {
    if (key.id === '>' || key.action === 'previous' || key.action === 'next') return 'back'
    return { state: key.id === 's' ? { ...state, openText: null } : state }
  }
  if (lookup(CLOSING_KEYS, state.kind)?.includes(key.id)) return 'close'
  if (!showsEntries(state, context)) return { state }
  const { entries } = menuViewOf(context, state, origin)
  const index = indexOfHighlighted(entries, state)
  if (state.kind !== 'search' && key.id === 'left') return 'back'
  if (state.kind !== 'search' && key.id === 'right' && entries.length > 0) return { chosen: entries[index]!.value }
  const highlighted = entries[cursorAfterKey(withViKeys(key.id), index, entries.length) ?? -1]?.value
  return { state: highlighted === undefined ? state : { ...state, highlighted, jumps: (state.jumps ?? 0) + 1 } }
}

/** `origin` is the page from which the menu was opened. */
export const menuDefinition = (
  state: MenuState,
  context: ScreenContext,
  origin: LessonState | null,
  lastLesson: LessonState | null,
): ScreenDefinition<MenuState, MenuTransition> => {
  const reading = state.kind === 'more' && state.openText !== null ? state : null
  return {
    keys: {
      scopes: reading ? ['text', 'more'] : ['list'],
      onKey: key => onKey(state, key, context, origin),
      isBound: id => id === 'G',
      field: () =>
        state.kind === 'search'
          ? { text: state.query, isNumeric: false, withText: query => ({ ...state, query, highlighted: '' }) }
          : null,
    },
    ticking: null,
    paging: {
      text: () => reading && origin && furtherReadingViewOf(reading, origin, context).text,
      description: () => pagedTextOfMenu({ context, state, origin, lastLesson }),
    },
    cursor: null,
    help: () => (state.kind === 'lesson-end' ? helpOfScreenWith(context, 'pages') : helpOfScreenWith(context)),
    viewport: { ...PAGE_VIEWPORT, fitsShortPane: state.kind === 'exercises' },
    view: send =>
      reading && origin ? (
        <FurtherReadingScreen context={context} state={origin} menu={reading} />
      ) : (
        <MenuScreen context={context} state={state} origin={origin} lastLesson={lastLesson} send={send} />
      ),
  }
}
