import type { PressedKey } from '../../widgets/keymap.ts'
import { cursorAfterKey, withViKeys } from '../../widgets/prose/list.ts'
import type { ScreenContext } from '../../widgets/screen/context.ts'
import { type Define, helpOfScreenWith, PAGE_VIEWPORT } from '../../widgets/screen/definition.ts'
import type { ScreenTransition } from '../../widgets/screen/transition.ts'
import { entryToContinue, isPractice, routeListOf } from './route-list.ts'
import { RouteListScreen, type RouteListView, SKIP_PRACTICE_KEY } from './route-list-screen.tsx'

export interface RouteListState {
  /** Null for the whole course. */
  readonly route: string | null
  /** The cursor's index in the list. While it is null, the cursor is wherever the learner is on the route. */
  readonly cursor: number | null
}

export interface RouteListTransition extends ScreenTransition<RouteListState> {
  /** What the app is to do with the highlighted entry. */
  readonly entry?: 'open' | 'skip'
}

export const routeListViewOf = (context: ScreenContext, { route, cursor }: RouteListState): RouteListView => {
  const list = routeListOf(route, context)
  return { list, highlighted: list.entries[cursor ?? -1] ?? entryToContinue(list, context) ?? list.entries[0]! }
}

const onKey = (state: RouteListState, { id }: PressedKey, context: ScreenContext): RouteListTransition => {
  const { list, highlighted } = routeListViewOf(context, state)
  if (id === 'enter' || id === 'right') return { state, entry: 'open' }
  if (id === 'left') return { state, leaves: 'back' }
  if (id === SKIP_PRACTICE_KEY && isPractice(highlighted)) return { state, entry: 'skip' }
  const cursor = cursorAfterKey(withViKeys(id), list.entries.indexOf(highlighted), list.entries.length)
  return { state: cursor === null ? state : { ...state, cursor } }
}

export const routeListDefinition: Define<RouteListState, RouteListTransition> = (state, context) => ({
  keys: {
    scopes: ['list', 'route-list'],
    onKey: key => onKey(state, key, context),
    isBound: id => id === 'G' || id === SKIP_PRACTICE_KEY,
  },
  ticking: null,
  paging: null,
  cursor: null,
  help: () => helpOfScreenWith(context),
  viewport: PAGE_VIEWPORT,
  view: () => <RouteListScreen context={context} state={routeListViewOf(context, state)} />,
})
