import type { ReactNode } from 'react'
import { displayedPageNumber } from '../../../course/lesson/counted-pages.ts'
import { headingOf } from '../../../course/lesson/heading.ts'
import { currentPageOf } from '../../../course/play/page-position.ts'
import type { Tone } from '../../terminal/theme.ts'
import { StyledText } from '../../widgets/prose/styled-text.tsx'
import type { ScreenComponentProps, ScreenContext } from '../../widgets/screen/context.ts'
import type { KeyHint } from '../../widgets/screen/keys.tsx'
import { bodyColumnsOf, layoutOf } from '../../widgets/screen/layout.ts'
import { Screen } from '../../widgets/screen/screen.tsx'
import type { LessonState } from '../lesson/lesson-state.ts'
import { drawLargeText } from './large-text.ts'
import { footerDuringVote } from './vote.ts'
import { requiredUnlockCode } from './workshop.ts'

interface BannerContent {
  readonly largeText: string
  readonly tone: Tone
  readonly caption: string
  readonly keys: readonly KeyHint[]
}

/**
 * Each option gets its own colour and shape, so that the instructor can count the votes from across the room. Here
 * names such as `bad` and `ok` only stand for colours. No shape may look like a mark for right or wrong.
 */
const VOTE_TONES: readonly Tone[] = ['message', 'unknown', 'bad', 'ok', 'accent', 'plain']
const VOTE_SHAPES = '■◣◆=◥▲'

const BACK_HINT: KeyHint = { key: 'enter', label: 'back to the page' }

const statusContentOf = (status: 'done' | 'help', back: KeyHint): BannerContent =>
  status === 'done'
    ? { largeText: 'DONE', tone: 'ok', caption: 'I am done.', keys: [{ key: '#', label: 'I need help' }, back] }
    : { largeText: 'HELP', tone: 'bad', caption: 'I need help.', keys: [back] }

const bannerContentOf = ({ workshop }: ScreenContext, state: LessonState): BannerContent => {
  const { task } = state
  const { banner, role, typedUnlockDigits } = workshop
  if (banner === 'done' || banner === 'help') return statusContentOf(banner, BACK_HINT)
  if (banner !== null) {
    const { digit, optionText } = banner
    const playHints = footerDuringVote(state, role)?.keys.filter(({ key }) => key === 'space') ?? []
    return {
      largeText: `${digit}${VOTE_SHAPES[digit - 1] ?? ''}`,
      tone: VOTE_TONES[digit - 1] ?? 'plain',
      caption: `I vote ${digit}: ${optionText}`,
      keys:
        task.kind === 'predict' && task.phase !== 'started'
          ? [{ key: `1-${task.order.length}`, label: 'vote again' }, ...playHints, BACK_HINT]
          : [BACK_HINT],
    }
  }
  const code = requiredUnlockCode(state, workshop) ?? ''
  if (role === 'instructor')
    return {
      largeText: code,
      tone: 'accent',
      caption: `Type ${code} to open this page.`,
      keys: [{ key: 'enter', label: 'go on' }],
    }
  return {
    largeText: typedUnlockDigits.padEnd(code.length, '_'),
    tone: 'accent',
    caption: 'Wait here for the group. The leader has the code.',
    keys: [
      { key: '0-9', label: 'code' },
      { key: '#', label: 'done or help' },
      { key: '←', label: 'previous page' },
    ],
  }
}

interface BannerProps extends BannerContent {
  readonly context: ScreenContext
  readonly title: string
  readonly position?: string
}

/** Large letters that can be read from across the room: a vote, "DONE", "HELP", or the code of a locked page. */
const Banner = ({ context, title, position = '', largeText, tone, caption, keys }: BannerProps): ReactNode => {
  const { size, theme, notice } = context
  return (
    <Screen
      context={context}
      title={title}
      indicator={<StyledText>{position}</StyledText>}
      fullWidthLines={drawLargeText(
        largeText,
        tone,
        { columns: bodyColumnsOf(size), rows: layoutOf(size).rows },
        theme,
      )}
      notice={notice ?? caption}
      commonKeyHints={keys}
      hasHelp={false}
    />
  )
}

export const BannerScreen = ({ context, state }: ScreenComponentProps<LessonState>): ReactNode => (
  <Banner
    context={context}
    title={headingOf(state.lesson)}
    position={`page ${displayedPageNumber(state.lesson, currentPageOf(state))}`}
    {...bannerContentOf(context, state)}
  />
)

/** For the screens that have no page to name: a quiz, and a page on which something has been broken. */
export const StatusBannerScreen = ({ context, state }: ScreenComponentProps<'done' | 'help'>): ReactNode => (
  <Banner context={context} title="Workshop" {...statusContentOf(state, { key: 'enter', label: 'back' })} />
)
