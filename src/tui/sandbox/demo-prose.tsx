import { Box } from 'ink'
import type { ReactNode } from 'react'
import { WrappedText } from '../prose/prose.tsx'
import { StyledText } from '../prose/styled-text.tsx'
import type { SandboxDemo } from './sandbox-state.ts'

/** The text beside a demo: a ready-made run from `netsplit gallery` or the atlas. */
export const DemoProse = ({ demo }: { readonly demo: SandboxDemo }): ReactNode => (
  <Box flexDirection="column" rowGap={1}>
    <StyledText style="title">{demo.title}</StyledText>
    <WrappedText>
      <StyledText>{demo.about}</StyledText>
    </WrappedText>
    <WrappedText>
      <StyledText style="dim">{demo.hint}</StyledText>
    </WrappedText>
  </Box>
)
