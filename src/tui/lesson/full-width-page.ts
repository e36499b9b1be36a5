import type { Page } from '../../course/lesson/page.ts'
import { paragraphBlock } from '../../course/lesson/prose.ts'
import { isFullWidthPage } from '../../course/lesson/to-remember-page.ts'
import { currentPageOf } from '../../course/play/page-position.ts'
import type { KeyAction, PressedKey } from '../keymap.ts'
import type { Line } from '../line.ts'
import { joinWithBlankRows } from '../prose/line-blocks.ts'
import { proseLines } from '../prose/prose-lines.ts'
import { sanitizeLine } from '../sanitize.ts'
import type { ScreenContext } from '../screen/context.ts'
import type { KeyHint } from '../screen/keys.tsx'
import { layoutOf, PAGE_TERMINAL_SIZE, PICTURE_LAYOUT } from '../screen/layout.ts'
import { type ScrollWindow, scrollWindowOf } from '../screen/scroll.ts'
import type { ScreenTransition } from '../screen/transition.ts'
import { stringWidth } from '../width.ts'
import type { LessonState } from './lesson-state.ts'
import { toolsHintOf } from './lesson-tools.ts'
import { moreHintOf, unfoldedMoreLines } from './page-more.ts'
import { lookUpHintOf } from './page-terms.ts'

const FULL_WIDTH_COLUMNS = PAGE_TERMINAL_SIZE.columns - 2
const FULL_WIDTH_ROWS = PICTURE_LAYOUT.rows

const linesOf = ({ title, blocks }: Page, columns: number, screenReader = false): Line[] =>
  proseLines([paragraphBlock({ text: title, style: 'strong' }), ...blocks], columns, screenReader)

export const scrollWindowOfFullWidthPage = (
  state: LessonState,
  context: ScreenContext,
): ScrollWindow & { readonly hints: readonly KeyHint[] } => {
  const { size, theme } = context
  const { rows, isTall } = layoutOf(size)
  const columns = Math.min(size.columns - 2, FULL_WIDTH_COLUMNS)
  const text = linesOf(currentPageOf(state), columns, theme.screenReader)
  const more =
    isTall && !theme.screenReader ? unfoldedMoreLines(state, { columns, rows: rows - text.length - 1 }) : null
  return {
    ...scrollWindowOf(joinWithBlankRows([text, more ?? []]), context, state.scrolledRows),
    hints: [moreHintOf(state), lookUpHintOf(state, text), toolsHintOf(state)].filter(hint => hint !== null),
  }
}

const LESSON_ACTIONS: readonly (KeyAction | undefined)[] = ['next', 'previous', 'tip']

/** Null if the lesson should handle the key. Other keys are swallowed, so that they cannot control the hidden run. */
export const onFullWidthPageKey = (
  state: LessonState,
  { id, action }: PressedKey,
  context: ScreenContext,
): ScreenTransition<LessonState> | null => {
  if (!isFullWidthPage(currentPageOf(state)) || LESSON_ACTIONS.includes(action)) return null
  return { state: { ...state, scrolledRows: scrollWindowOfFullWidthPage(state, context).topAfterKey(id) } }
}

export const fullWidthPageFitErrors = (page: Page): readonly string[] => {
  const code = page.blocks.flatMap(block => (block.kind === 'code' ? block.lines.map(sanitizeLine) : []))
  const tooWide = code.find(line => stringWidth(line) > FULL_WIDTH_COLUMNS)
  if (tooWide !== undefined)
    return [
      `the line of code that begins "${tooWide.trim().slice(0, 24)}" needs ${stringWidth(tooWide)} columns in a terminal of 80x24, and there are ${FULL_WIDTH_COLUMNS}; break it in two`,
    ]
  const rows = linesOf(page, FULL_WIDTH_COLUMNS).length
  if (rows <= FULL_WIDTH_ROWS) return []
  return [
    `this page needs ${rows} rows in a terminal of 80x24, and there are ${FULL_WIDTH_ROWS}; shorten it, or move some words below "### More"`,
  ]
}
