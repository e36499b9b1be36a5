import type { ReactNode } from 'react'
import { StyledText } from '../../widgets/prose/styled-text.tsx'
import type { ScreenContext } from '../../widgets/screen/context.ts'
import { describeNextReview } from './review.ts'

/** For the title row of a screen on which something ends. */
export const NextReview = ({ context }: { readonly context: ScreenContext }): ReactNode => (
  <StyledText style="highlight">{describeNextReview(context) ?? ''}</StyledText>
)
