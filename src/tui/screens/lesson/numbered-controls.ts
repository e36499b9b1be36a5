import { type Line, line, lineWidth, plainText, truncateLine } from '../../terminal/line.ts'
import type { Theme } from '../../terminal/theme.ts'
import { indentLines } from '../../terminal/wrap-text.ts'
import { fitWords } from '../../widgets/prose/forms.ts'
import { packRows } from '../../widgets/prose/line-blocks.ts'
import type { KeyHint } from '../../widgets/screen/keys.tsx'
import type { LessonState } from './lesson-state.ts'
import { kindOf } from './tasks/kinds.ts'

const INDENT_COLUMNS = 2

export const drawNumberedControls = (
  state: LessonState,
  columns: number,
  isPacked: boolean,
  theme: Theme,
): readonly Line[] => {
  const width = columns - INDENT_COLUMNS
  const rows = (kindOf(state).controls?.(state, theme) ?? []).map(({ key, text, note }): Line => {
    const row = [...line(`${key} `, 'key'), ...text]
    const noted = note ? [...row, ...line(` (${note})`, 'dim')] : row
    return theme.screenReader || lineWidth(noted) <= width ? noted : truncateLine(row, width, theme)
  })
  if (isPacked) return indentLines(packRows(rows, width), INDENT_COLUMNS)
  const heading = fitWords(kindOf(state).headingOfControls?.(state, theme), { columns, rows: 1 }, theme)
  return [...heading, ...indentLines(rows, INDENT_COLUMNS)]
}

export const numberedControlsAcross = (state: LessonState, theme: Theme): readonly KeyHint[] =>
  (kindOf(state).controls?.(state, theme) ?? []).map(({ key, text }) => ({ key, label: plainText(text) }))
