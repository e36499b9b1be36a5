import { blankLine, type Line } from '../line.ts'

/** Consecutive lines that are laid out as a unit, like a paragraph: blank rows go only between blocks. */
export type LineBlock = readonly Line[]

/** Joins the non-empty blocks, with a blank row between them. */
export const joinWithBlankRows = (blocks: readonly LineBlock[]): LineBlock =>
  blocks.flatMap(block => (block.length === 0 ? [] : [blankLine, ...block])).slice(1)

/**
 * Returns the first block, which is a heading, and as many of the following blocks as fit in `rows`. Empty if only the
 * heading would fit.
 */
export const takeBlocksThatFit = (blocks: readonly LineBlock[], rows: number): readonly LineBlock[] => {
  const fitting = blocks.filter((_, index) => blocks.slice(0, index + 1).flat().length <= rows)
  return fitting.length > 1 ? fitting : []
}
