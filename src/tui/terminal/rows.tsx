import { Box, Text, Transform, useIsScreenReaderEnabled } from 'ink'
import { memo, type ReactElement } from 'react'

const placeholder = (height: number): string => `${' \n'.repeat(height - 1)} `

/**
 * Shows lines that are already laid out and styled, each at most `width` columns wide. Ink lays out a blank
 * placeholder, and the lines are substituted on output, so Ink never has to measure or wrap them.
 */
export const PaintedRows = memo(({ rows, width, height }: PaintedRowsProps): ReactElement | null => {
  const screenReader = useIsScreenReaderEnabled()
  if (width < 1 || height < 1) return null
  if (screenReader) return <Text>{rows.join('\n')}</Text>
  return (
    <Box width={width} height={height} flexShrink={0}>
      <Transform transform={(_, index) => rows[index] ?? ''}>{placeholder(height)}</Transform>
    </Box>
  )
})

interface PaintedRowsProps {
  readonly rows: readonly string[]
  readonly width: number
  readonly height: number
}
