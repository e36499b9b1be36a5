import { Box } from 'ink'
import type { ReactNode } from 'react'
import { HangingIndent } from './prose.tsx'
import { withNoBreakSpaces } from './prose-lines.ts'
import { StyledText, useTheme } from './styled-text.tsx'

interface ChoicesProps {
  readonly options: readonly string[]
  readonly chosen: readonly number[]
  /** Leaves out the blank rows between options, which short options do not need. */
  readonly compact?: boolean
  /**
   * Shows a checkbox beside each option, for questions with several answers. The option's digit key toggles the
   * checkbox.
   */
  readonly multiSelect?: boolean
  /** The indexes of options to leave out because they are shown elsewhere. The others keep their digits. */
  readonly omitted?: readonly number[]
}

/** Lists the options that the learner chose. They are not numbered, because the digit keys no longer select them. */
export const ChosenOptionList = ({ options }: Pick<ChoicesProps, 'options'>): ReactNode => {
  const { glyph } = useTheme()
  return (
    <Box flexDirection="column" rowGap={1}>
      {options.map(option => (
        <HangingIndent key={option} marker={<StyledText style="accent">{`${glyph.event} `}</StyledText>}>
          <StyledText style="strong">{option}</StyledText>
        </HangingIndent>
      ))}
    </Box>
  )
}

/** A numbered list of options, each chosen by pressing its digit. */
export const Choices = ({
  options,
  chosen,
  compact = false,
  multiSelect = false,
  omitted = [],
}: ChoicesProps): ReactNode => {
  // If an option's text starts with a number, a wider gap separates it from the digit key shown before it.
  const blanks = !multiSelect && options.some(option => /^\d/.test(option)) ? '   ' : ' '
  return (
    <Box flexDirection="column" rowGap={compact ? 0 : 1}>
      {options.map((option, index) => {
        if (omitted.includes(index)) return null
        const isChosen = chosen.includes(index)
        const mark = multiSelect ? (isChosen ? '[x] ' : '[ ] ') : ''
        return (
          <HangingIndent key={option} marker={<StyledText style="key">{`${index + 1}${blanks}${mark}`}</StyledText>}>
            <StyledText style={isChosen ? 'strong' : chosen.length > 0 && !multiSelect ? 'dim' : 'plain'}>
              {withNoBreakSpaces(option)}
            </StyledText>
          </HangingIndent>
        )
      })}
    </Box>
  )
}
