import { Text } from 'ink'
import type { ReactNode } from 'react'
import { ideaOfQuestion } from '../../../course/ideas/course-ideas.ts'
import { type KnownIdea, knowledgeOf } from '../../../course/ideas/knowledge.ts'
import type { Miss } from '../../../course/review/misses.ts'
import { formatCount } from '../../../engine/kernel/plural.ts'
import { lineWidth, paintLine } from '../../terminal/line.ts'
import { sanitizeLine } from '../../terminal/sanitize.ts'
import { StyledText } from '../../widgets/prose/styled-text.tsx'
import type { ScreenComponentProps } from '../../widgets/screen/context.ts'
import { type Define, helpOfScreenWith, PAGE_VIEWPORT } from '../../widgets/screen/definition.ts'
import type { KeyHint } from '../../widgets/screen/keys.tsx'
import { bodyColumnsOf, layoutOf } from '../../widgets/screen/layout.ts'
import { Screen } from '../../widgets/screen/screen.tsx'
import { NextReview } from '../review/next-review.tsx'
import { drawIdeas, drawNext, NEXT_KEY, TEST_KEY } from './idea-lines.ts'
import { drawCounts } from './idea-wording.ts'
import {
  hasIdeas,
  onProgressKey,
  type ProgressTransition,
  scrollWindowOfMistake,
  scrollWindowOfRecord,
  TRY_AGAIN_KEY,
} from './progress-keys.ts'
import { litIdeaOf, missesOnOffer, openMistakeOf, type ProgressScreenState } from './progress-state.ts'

type Props = ScreenComponentProps<ProgressScreenState>

const BACK: KeyHint = { key: 'esc', label: 'back', priority: 1 }

const hint = (key: string, label: string, applies: unknown, priority = 0): readonly KeyHint[] =>
  applies ? [{ key, label, priority }] : []

const MistakeScreen = ({ context, state, miss }: Props & { readonly miss: Miss }): ReactNode => {
  const { length } = missesOnOffer(state, context)
  const { lines, keys } = scrollWindowOfMistake(state, context)
  const idea = ideaOfQuestion(context.course, miss.ref, miss.attempt.isArchived)
  return (
    <Screen
      context={context}
      title={sanitizeLine(idea?.name ?? 'Your mistake')}
      indicator={<StyledText style="dim">{`mistake ${state.openMistake!.index + 1} of ${length}`}</StyledText>}
      fullWidthLines={lines}
      keys={keys}
      commonKeyHints={[
        ...hint('← →', 'the others', length > 1),
        ...hint('enter', 'read the page', openMistakeOf(state, context)?.mistake?.page, 1),
        ...hint(TRY_AGAIN_KEY, 'try again', miss.status === 'open', 1),
        BACK,
      ]}
    />
  )
}

const RecordScreen = ({ context, state }: Props): ReactNode => {
  const { lines, keys } = scrollWindowOfRecord(state, context)
  return (
    <Screen
      context={context}
      title="What you have done"
      indicator={<NextReview context={context} />}
      fullWidthLines={lines}
      keys={keys}
      commonKeyHints={[
        ...hint('enter', 'your mistakes', missesOnOffer(state, context).length, 1),
        ...hint('tab', 'ideas', hasIdeas(context)),
        BACK,
      ]}
    />
  )
}

const IdeasScreen = ({ context, idea }: Props & { readonly idea: KnownIdea }): ReactNode => {
  const { course, progress, size, theme } = context
  const { ideas, openMisses } = knowledgeOf(course, progress)
  const counts = drawCounts(ideas, theme)
  const total = formatCount(ideas.length, 'idea')
  const title = `Progress: ${total}`
  // The ideas need the blank row under the title, and the row that is kept for a notice.
  const hasSubtitle = layoutOf(size).paneTopRow > 1 && !theme.screenReader && context.notice === null
  const next = drawNext(context)
  const lines = [...(hasSubtitle ? [] : [next]), ...drawIdeas(idea, context)]
  return (
    <Screen
      context={context}
      title={title.length + lineWidth(counts) < bodyColumnsOf(size) ? title : total}
      indicator={<Text>{paintLine(counts, theme)}</Text>}
      subtitle={hasSubtitle ? next : undefined}
      fullWidthLines={lines}
      keptRows={lines.length}
      commonKeyHints={[
        { key: 'enter', label: idea.openMisses.length > 0 ? 'mistake' : 'lesson', priority: 1 },
        { key: TEST_KEY, label: 'test me', priority: idea.openMisses.length > 0 ? -1 : 1 },
        ...hint(TRY_AGAIN_KEY, 'retry all', openMisses.length),
        { key: 'tab', label: 'stories and scores', short: 'scores', priority: 1 },
        { key: '↑ ↓', label: 'choose', priority: -2 },
        BACK,
      ]}
    />
  )
}

const ProgressScreen = (props: Props): ReactNode => {
  const miss = openMistakeOf(props.state, props.context)?.miss
  if (miss !== undefined) return <MistakeScreen {...props} miss={miss} />
  const idea = litIdeaOf(props.state, props.context)
  return idea === undefined ? <RecordScreen {...props} /> : <IdeasScreen {...props} idea={idea} />
}

export const progressDefinition: Define<ProgressScreenState, ProgressTransition> = (state, context) => ({
  keys: {
    scopes: ['list', 'progress'],
    onKey: key => onProgressKey(state, key, context),
    handlesEscape: () => openMistakeOf(state, context) !== undefined || (state.record !== null && hasIdeas(context)),
    handlesTab: () => true,
    isBound: id => ['G', NEXT_KEY, TEST_KEY, TRY_AGAIN_KEY].includes(id),
  },
  ticking: null,
  paging: null,
  cursor: null,
  help: () => helpOfScreenWith(context, 'views'),
  viewport: PAGE_VIEWPORT,
  view: () => <ProgressScreen context={context} state={state} />,
})
