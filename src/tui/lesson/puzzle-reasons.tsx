import { Box } from 'ink'
import { type ReactNode, useContext } from 'react'
import type { PuzzleExplanation } from '../../lab/definition/lab.ts'
import { ProseColumnsContext, WrappedText } from '../prose/prose.tsx'
import { StyledText } from '../prose/styled-text.tsx'
import { layoutOf, MIN_TERMINAL_SIZE } from '../screen/layout.ts'
import { wrapText } from '../wrap-text.ts'

interface Props {
  readonly why: PuzzleExplanation
  readonly isSideBySide: boolean
}

/**
 * The explanation that replaces a puzzle's prose once it is solved or its solution is shown. Its parts are separated by
 * blank lines if those fit in the smallest terminal for the layout: 80x24 side by side, and otherwise
 * `MIN_TERMINAL_SIZE`.
 */
export const PuzzleReasons = ({ why, isSideBySide }: Props): ReactNode => {
  const columns = useContext(ProseColumnsContext)
  const reasons = [
    ['Why it works: ', why.works],
    ['The trap: ', why.tempting],
    ['In production: ', why.production],
  ] as const
  const spacedRows = reasons.flatMap(reason => wrapText(reason.join(''), columns)).length + reasons.length - 1
  const { rows } = layoutOf(isSideBySide ? { columns: 80, rows: 24 } : MIN_TERMINAL_SIZE)
  return (
    <Box flexDirection="column" rowGap={spacedRows <= rows ? 1 : 0} flexShrink={0}>
      {reasons.map(([label, text]) => (
        <WrappedText key={label}>
          <StyledText style="title">{label}</StyledText>
          <StyledText>{text}</StyledText>
        </WrappedText>
      ))}
    </Box>
  )
}
