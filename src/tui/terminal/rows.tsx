import { Box, Text, Transform, useIsScreenReaderEnabled } from 'ink'
import { memo, type ReactElement } from 'react'

/** One space per row, which is all that Ink has to measure. `Rows` replaces them with the real rows. */
const placeholder = (height: number): string => `${' \n'.repeat(height - 1)} `

/**
 * Shows lines that are already laid out and styled, each at most `width` columns wide. Ink measures only a placeholder,
 * and does not wrap them. All panes are shown this way.
 */
export const Rows = memo(({ rows, width, height }: RowsProps): ReactElement | null => {
  const screenReader = useIsScreenReaderEnabled()
  if (width < 1 || height < 1) return null
  if (screenReader) return <Text>{rows.join('\n')}</Text>
  return (
    <Box width={width} height={height} flexShrink={0}>
      <Transform transform={(_, index) => rows[index] ?? ''}>{placeholder(height)}</Transform>
    </Box>
  )
})

interface RowsProps {
  readonly rows: readonly string[]
  /** The pane's width in columns. */
  readonly width: number
  readonly height: number
}
