import { type Line, line, plainText, truncateLine } from '../../terminal/line.ts'
import type { Theme } from '../../terminal/theme.ts'
import { packRows } from '../../widgets/prose/line-blocks.ts'
import type { KeyHint } from '../../widgets/screen/keys.tsx'
import type { LessonState } from './lesson-state.ts'
import { kindOf } from './tasks/kinds.ts'

const INDENT = '  '

export const drawNumberedControls = (
  state: LessonState,
  columns: number,
  isPacked: boolean,
  theme: Theme,
): readonly Line[] => {
  const width = columns - INDENT.length
  const rows = (kindOf(state).controls?.(state, theme) ?? []).map(({ key, text }): Line => {
    const row = [...line(`${key} `, 'key'), ...text]
    return theme.screenReader ? row : truncateLine(row, width, theme)
  })
  const heading = kindOf(state).headingOfControls?.(state)
  const listed = heading ? [line(heading, 'dim'), ...rows] : rows
  return (isPacked ? packRows(rows, width) : listed).map(row => [...line(INDENT), ...row])
}

export const numberedControlsAcross = (state: LessonState, theme: Theme): readonly KeyHint[] =>
  (kindOf(state).controls?.(state, theme) ?? []).map(({ key, text }) => ({ key, label: plainText(text) }))
