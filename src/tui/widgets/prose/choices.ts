import { type Line, line } from '../../terminal/line.ts'
import type { Theme } from '../../terminal/theme.ts'
import { wrapAfterPrefix } from '../../terminal/wrap-text.ts'
import { joinWithBlankRows } from './line-blocks.ts'
import { hasNumericOption } from './numbered-options.ts'
import { withNoBreakSpaces } from './prose-lines.ts'

interface Choices {
  readonly options: readonly string[]
  readonly chosen?: readonly number[]
  /** Leaves out the blank rows between options. */
  readonly compact?: boolean
  readonly multiSelect?: boolean
  /** Leaves room for the ticks and crosses that will follow the digits. */
  readonly awaitsMarks?: boolean
  /** The indexes of options to leave out because they are shown elsewhere. The others keep their digits. */
  readonly omitted?: readonly number[]
}

/** The options are not numbered, because the digit keys no longer select them. */
export const chosenOptionLines = (options: readonly string[], columns: number, { glyph }: Theme): readonly Line[] =>
  joinWithBlankRows(
    options.map(option => wrapAfterPrefix(line(`${glyph.event} `, 'accent'), line(option, 'strong'), columns)),
  )

export const choiceLines = (
  { options, chosen = [], compact = false, multiSelect = false, awaitsMarks = false, omitted = [] }: Choices,
  columns: number,
): readonly Line[] => {
  const isNumeric = !multiSelect && hasNumericOption(options)
  const blocks = options.map((option, index) => {
    if (omitted.includes(index)) return []
    const isChosen = chosen.includes(index)
    const mark = multiSelect ? (isChosen ? '[x] ' : '[ ] ') : awaitsMarks ? '  ' : ''
    const style = isChosen ? 'strong' : chosen.length > 0 && !multiSelect ? 'dim' : 'plain'
    return wrapAfterPrefix(
      line(`${index + 1}${isNumeric ? ')' : ''} ${mark}`, 'key'),
      line(withNoBreakSpaces(option), style),
      columns,
    )
  })
  return compact ? blocks.flat() : joinWithBlankRows(blocks)
}
