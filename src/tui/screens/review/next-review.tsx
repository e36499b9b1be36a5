import type { ReactNode } from 'react'
import { describeNextReview } from '../../../course/review/due.ts'
import { StyledText } from '../../widgets/prose/styled-text.tsx'
import type { ScreenContext } from '../../widgets/screen/context.ts'

/** For the title row of a screen on which something ends. */
export const NextReview = ({ context: { schedule, nowMs } }: { readonly context: ScreenContext }): ReactNode => (
  <StyledText style="highlight">{describeNextReview(schedule, nowMs) ?? ''}</StyledText>
)
